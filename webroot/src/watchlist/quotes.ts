import { LiveBook, type Bourse, type MarketStream } from '../../../clients/typescript/src/bourse.ts';

/** The best bid and ask of some instruments. It asks for one level and no trades, which costs far less than a book. */
export class Quotes {
  private readonly books = new Map<string, LiveBook>();
  private readonly stream: MarketStream;

  constructor(server: Pick<Bourse, 'marketStream'>, changed: () => void) {
    this.stream = server.marketStream({
      book: (message) => {
        const book = this.books.get(message.symbol);
        const awaitsWholeBook = book?.sequence === undefined && message.previous !== undefined;
        if (!awaitsWholeBook && book?.apply(message) === false) {
          book.clear();
          this.subscribe(message.symbol);
        }
        changed();
      },
      // An old price that looks current is worse than none.
      lost: () => {
        this.books.forEach((book) => book.clear());
        changed();
      },
    });
  }

  /** Follows these instruments and no others. */
  follow(symbols: readonly string[]): void {
    for (const symbol of this.books.keys()) {
      if (!symbols.includes(symbol)) {
        this.books.delete(symbol);
        this.stream.unfollow(symbol);
      }
    }
    for (const symbol of symbols.filter((each) => !this.books.has(each))) {
      this.books.set(symbol, new LiveBook());
      this.subscribe(symbol);
    }
  }

  /** The best price of a side as a decimal text. */
  best(symbol: string, side: 'bids' | 'asks'): string | undefined {
    return this.books.get(symbol)?.[side][0]?.[0];
  }

  close(): void {
    this.stream.stop();
  }

  private subscribe(symbol: string): void {
    this.stream.follow({ symbol, depth: 1, trades: false });
  }
}
