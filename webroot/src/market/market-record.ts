import { LiveBook, type BookMessage, type LevelText } from '../../../clients/typescript/src/bourse.ts';
import { newestTime, splitSince, type Action } from '../actions/terms.ts';
import { decimalsOf } from '../format/number.ts';
import type { BookCheck, InstrumentMarket, Level, MarketState, Print, Scale } from './instrument-market.ts';
import type { ReportedTrade, VenueBook } from './market-source.ts';
import { unitsOf } from './scaled.ts';
import { decimal } from '../format/decimal.ts';
import { tickAt, type TickSizes } from '../format/tick-sizes.ts';

export const TRADES_KEPT = 1_000;

/** The market of one instrument, and the rules by which messages change it. */
export class MarketRecord implements InstrumentMarket {
  state: MarketState = 'loading';
  isListed = true;
  venue: string | undefined;
  phase = '';
  haltReason: string | undefined;
  auction: BookMessage['auction'];
  scale: Scale = { price: 0, size: 0 };
  tick = 1;
  tickSizes: TickSizes | undefined;
  depth = 0;
  time = 0;
  bids: readonly Level[] = [];
  asks: readonly Level[] = [];
  trades: readonly Print[] = [];
  amendments = 0;
  check: BookCheck = { result: 'pending', sequence: 0, hash: '', mismatches: 0 };
  /** The corporate actions that have taken effect. */
  actions: readonly Action[] = [];
  private readonly book = new LiveBook();

  constructor(readonly symbol: string) {}

  get last(): number | undefined {
    const [newest] = this.trades;
    if (newest === undefined) {
      return undefined;
    }
    const [old, now] = splitSince(this.actions, this.symbol, newest.time, newest.sequence);
    return old === now ? newest.price : Math.max(1, Math.floor((newest.price * old) / now));
  }

  get splitTime(): number {
    return newestTime(this.actions.filter(({ type }) => type === 'split'));
  }

  /** Whether the book has changed since it was compared with the core's. */
  get isUnchecked(): boolean {
    const { sequence } = this.book;
    return sequence !== undefined && (sequence !== this.check.sequence || this.check.result !== 'equal');
  }

  /** After `broken`, changes are `ignored` until a whole book arrives. */
  applyBook(message: BookMessage): 'applied' | 'ignored' | 'broken' {
    const { book } = this;
    if (message.previous !== undefined && book.sequence === undefined) {
      return 'ignored';
    }
    if (!book.apply(message) || !this.compare(message)) {
      book.clear();
      return 'broken';
    }
    this.setListed(true);
    this.phase = message.phase;
    this.haltReason = message.haltReason;
    this.auction = message.auction;
    this.depth = message.depth;
    this.time = Math.floor(message.time / 1_000);
    this.widen(book.tickSize, book.lotSize);
    this.setLevels(book.bids, book.asks);
    this.tickSizes = message.tickSize === undefined ? this.tickSizes : tickSizesOf(message.tickSize, message.tickTable);
    const [price] = book.asks[0] ?? book.bids[0] ?? [];
    const tick = this.tickSizes && tickAt(this.tickSizes, price === undefined ? undefined : decimal(price));
    this.tick = tick === undefined ? this.tick : unitsOf(tick, this.scale.price);
    return 'applied';
  }

  /** Another venue reports no tick size, so the tick is the largest step that all prices share. */
  applyVenue(book: VenueBook | undefined): void {
    const texts = (side: VenueBook['bids'] = []): LevelText[] =>
      side.map(({ price, quantity }) => [price, quantity, 0]);
    const known = this.venue === undefined ? 0 : this.tick;
    this.venue = book?.venue;
    this.time = Math.floor((book?.time ?? 0) / 1_000);
    this.setLevels(texts(book?.bids), texts(book?.asks));
    this.depth = Math.max(this.bids.length, this.asks.length);
    this.tick = [...this.bids, ...this.asks].reduce((step, [price]) => divisor(step, Math.abs(price)), known) || 1;
  }

  /** Adds trades in any order and drops repeated ones. Returns the new ones, oldest first. */
  addTrades(trades: readonly ReportedTrade[]): readonly Print[] {
    trades.forEach(({ price, quantity }) => this.widen(price, quantity));
    const prints = trades.map((trade) => this.printOf(trade)).sort(newestFirst);
    const [oldest, newest] = [prints.at(-1), this.trades[0]];
    const overlaps = oldest !== undefined && newest !== undefined && newestFirst(oldest, newest) >= 0;
    const known = new Set(overlaps ? this.trades.map(({ id }) => id) : []);
    const fresh = prints.filter(({ id }) => !known.has(id) && known.add(id));
    if (fresh.length > 0) {
      const all = fresh.concat(this.trades);
      this.trades = (overlaps ? all.sort(newestFirst) : all).slice(0, TRADES_KEPT);
    }
    return fresh.reverse();
  }

  /** Amends a trade, or drops it if there are no terms. */
  amendTrade(id: string, terms: Pick<ReportedTrade, 'price' | 'quantity'> | undefined): void {
    this.amendments++;
    const old = this.trades.find((print) => print.id === id);
    this.trades = this.trades.filter((print) => print !== old);
    if (old !== undefined && terms !== undefined) {
      const { time, sequence, aggressor } = old;
      this.addTrades([{ ...terms, id, time: time * 1_000, sequence, ...(aggressor && { aggressor }) }]);
    }
  }

  /** Replaces trades that may have been amended unseen by those of the server. Returns the new ones, oldest first. */
  replaceTrades(outdated: readonly Print[], trades: readonly ReportedTrade[]): readonly Print[] {
    const ids = new Set(outdated.map(({ id }) => id));
    this.trades = this.trades.filter(({ id }) => !ids.has(id));
    return this.addTrades(trades).filter(({ id }) => !ids.has(id));
  }

  /** The exchange and the analysis number their trades differently, so a change of the source drops them. */
  setListed(isListed: boolean): void {
    if (isListed !== this.isListed) {
      this.isListed = isListed;
      this.venue = this.tickSizes = undefined;
      this.scale = { price: 0, size: 0 };
      this.trades = this.bids = this.asks = [];
    }
  }

  private compare(message: BookMessage): boolean {
    const isEqual = this.book.matches(message);
    if (message.hash !== undefined) {
      this.check = {
        result: isEqual ? 'equal' : 'mismatch',
        sequence: message.sequence,
        hash: message.hash.value,
        mismatches: this.check.mismatches + (isEqual ? 0 : 1),
      };
    }
    return isEqual;
  }

  private printOf({ id, time, price, quantity, aggressor, sequence }: ReportedTrade): Print {
    const size = unitsOf(quantity, this.scale.size);
    return { id, time: Math.floor(time / 1_000), price: unitsOf(price, this.scale.price), size, aggressor, sequence };
  }

  private setLevels(bids: readonly LevelText[], asks: readonly LevelText[]): void {
    [...bids, ...asks].forEach(([price, size]) => this.widen(price, size));
    const { scale } = this;
    const level = ([price, size, orders]: LevelText): Level => [
      unitsOf(price, scale.price),
      unitsOf(size, scale.size),
      orders,
    ];
    this.bids = bids.map(level);
    this.asks = asks.map(level);
  }

  /** Makes room for the decimals of a price and a size. A feed can send more of them at any time. */
  private widen(priceText: string, sizeText: string): void {
    const price = Math.max(this.scale.price, decimalsOf(priceText));
    const size = Math.max(this.scale.size, decimalsOf(sizeText));
    if (price > this.scale.price || size > this.scale.size) {
      const [byPrice, bySize] = [10 ** (price - this.scale.price), 10 ** (size - this.scale.size)];
      const widened = (level: Level): Level => [level[0] * byPrice, level[1] * bySize, level[2]];
      this.scale = { price, size };
      this.bids = this.bids.map(widened);
      this.asks = this.asks.map(widened);
      this.trades = this.trades.map((print) => ({ ...print, price: print.price * byPrice, size: print.size * bySize }));
    }
  }
}

/** With a tick table, a book's tick size is only the unit of its prices, so the table's smallest step is used. */
function tickSizesOf(unit: string, table: TickSizes['tickTable']): TickSizes {
  const [tickSize = unit] = table?.map((row) => row.tickSize).sort((one, other) => Number(one) - Number(other)) ?? [];
  return { tickSize, tickTable: table ?? [] };
}

/** Ids are growing numbers, but too long for a double. */
function newestFirst(left: Print, right: Print): number {
  return right.time - left.time || right.id.length - left.id.length || right.id.localeCompare(left.id);
}

function divisor(left: number, right: number): number {
  return right > 0 ? divisor(right, left % right) : left;
}
