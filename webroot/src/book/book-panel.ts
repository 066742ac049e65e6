import type { BookMessage, Problem } from '../../../clients/typescript/src/bourse.ts';
import { formatDecimal, formatPercent, formatScaled } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import { fetchTrades, server, type VenueBook } from '../rest.ts';
import { byId, setText } from '../shell/dom.ts';
import { Segments } from '../shell/segments.ts';
import { KeyDialog } from './key-dialog.ts';
import { Ladder } from './ladder.ts';
import { LevelRows } from './level-rows.ts';
import { Tape } from './tape.ts';
import { TradeRows } from './trade-rows.ts';
import { asMessage, pollVenue } from './venue-poll.ts';

/** Levels of each side that are visible without a key. */
const PUBLIC_DEPTH = 5;
const TRADES_SHOWN = 50;

export interface BookListener {
  /** The user clicked a level. The price is an exact decimal text. */
  priceChosen(price: string): void;
}

/** The order book of the selected instrument with its last trades. */
export class BookPanel {
  /** Number of applied messages. */
  parts = 0;
  /** Number of changes that did not follow the book on the page. The page then requests the whole book. */
  gaps = 0;
  /** `unlisted`: the instrument is not traded. `absent`: no service has order books. */
  state: 'waiting' | 'live' | 'unlisted' | 'absent' = 'waiting';

  private symbol: string | undefined;
  /** Whether a service has order books. */
  private isOpen = false;
  /** Whether the panel is on the screen. */
  private isVisible = false;
  private readonly ladder = new Ladder();
  private readonly tape = new Tape(TRADES_SHOWN);
  private readonly asks = new LevelRows(byId('asks'), 'ask', (price) => this.priceChosen(price));
  private readonly bids = new LevelRows(byId('bids'), 'bid', (price) => this.priceChosen(price));
  private readonly trades = new TradeRows(byId('book-trades'));
  private readonly depths = new Segments<string>('depths', String(PUBLIC_DEPTH), () => this.depthChosen());
  private readonly keys = new KeyDialog(
    (key) => this.logIn(key),
    () => this.keyCancelled(),
  );
  private readonly stream = server.marketStream({
    connected: () => this.connected(),
    book: (message) => this.apply(message),
    trades: (trades) => {
      this.tape.add(trades);
      this.show(true);
    },
    missed: () => void this.fetchTrades(),
    refused: (problem) => this.refused(problem),
    lost: (isAbsent) => this.empty(isAbsent ? 'absent' : 'waiting'),
  });
  /** The other venue whose book is shown, because the exchange has none. */
  private venue: string | undefined;
  private stopPolling: (() => void) | undefined;
  private key: string | undefined;
  /** Levels that this connection may see. */
  private allowed = PUBLIC_DEPTH;
  private followedDepth = PUBLIC_DEPTH;

  constructor(private readonly listener: BookListener) {
    this.show(false);
  }

  /** Starts the panel when the configuration is loaded. */
  open(hasExchange: boolean): void {
    this.isOpen = hasExchange;
    if (hasExchange) {
      this.follow();
    } else {
      this.empty('absent');
    }
  }

  /** Levels of each side on the page. */
  get depth(): number {
    return Math.min(Number(this.depths.current), this.venue === undefined ? this.allowed : Infinity);
  }

  get number(): number | undefined {
    return this.ladder.sequence;
  }

  get levels(): number {
    return this.asks.length + this.bids.length;
  }

  get tradeCount(): number {
    return this.tape.all().length;
  }

  choose(symbol: string): void {
    if (symbol !== this.symbol) {
      this.stream.unfollow(this.symbol ?? '');
      this.symbol = symbol;
      this.follow();
    }
  }

  /** An invisible panel has no subscription. A visible one first gets the whole book. */
  setVisible(isVisible: boolean): void {
    if (isVisible !== this.isVisible) {
      this.isVisible = isVisible;
      this.follow();
    }
  }

  focus(): void {
    byId('book-body').focus();
  }

  private apply(message: BookMessage): void {
    if (message.previous !== undefined && this.ladder.sequence === undefined) {
      return; // The whole book has been requested and will follow.
    }
    if (!this.ladder.apply(message)) {
      this.gaps++;
      this.follow();
      return;
    }
    this.parts++;
    if (this.state !== 'live') {
      this.state = 'live';
      this.stopPolling?.();
      this.keyCancelled();
      void this.fetchTrades();
    }
    this.show(message.previous !== undefined);
  }

  private priceChosen(price: number): void {
    this.listener.priceChosen(formatScaled(price, this.ladder.scale.price).replaceAll(',', ''));
  }

  /** Subscribes to the selected book, which arrives as a whole first. */
  private follow(): void {
    if (!this.isOpen) {
      this.empty(this.state);
      return;
    }
    const { symbol, depth } = this;
    this.followedDepth = depth;
    this.empty('waiting');
    if (symbol !== undefined && this.isVisible) {
      this.stream.follow({ symbol, depth });
    }
  }

  private empty(state: BookPanel['state']): void {
    this.state = state;
    this.ladder.clear();
    this.tape.clear();
    this.venue = undefined;
    this.stopPolling?.();
    if (state !== 'waiting' && this.symbol !== undefined && this.isVisible) {
      this.stopPolling = pollVenue(this.symbol, (book) => this.showVenue(book));
    }
    this.show(false);
  }

  private showVenue(book: VenueBook | undefined): void {
    const moves = this.venue !== undefined;
    this.venue = book?.venue;
    this.ladder.clear();
    if (book !== undefined) {
      this.ladder.apply(asMessage(book, this.depth));
    }
    this.show(moves);
  }

  /** A new connection has no key yet. */
  private connected(): void {
    this.allowed = PUBLIC_DEPTH;
    this.follow();
    if (this.key !== undefined) {
      this.logIn(this.key);
    }
  }

  private refused({ code, message }: Problem): void {
    if (code === 'unknown-instrument') {
      this.empty('unlisted');
    } else if (code === 'not-entitled' || code === 'sessions-unknown') {
      this.allowed = PUBLIC_DEPTH;
      this.depths.set(String(PUBLIC_DEPTH));
      this.follow();
    } else {
      console.error('order book:', message);
    }
  }

  private async fetchTrades(): Promise<void> {
    const { symbol = '' } = this;
    try {
      const trades = await fetchTrades(symbol, TRADES_SHOWN);
      if (symbol === this.symbol && this.state === 'live') {
        this.tape.add(trades);
        this.show(false);
      }
    } catch (error) {
      console.error(`trades of ${symbol}:`, error);
    }
  }

  private depthChosen(): void {
    if (this.venue !== undefined) {
      return;
    }
    if (Number(this.depths.current) > this.allowed) {
      this.keys.open();
      return;
    }
    if (this.depth !== this.followedDepth) {
      this.follow();
    }
  }

  private logIn(key: string): void {
    this.stream.logIn(key, (depth, fault) => {
      if (fault !== '') {
        this.key = undefined;
        this.keys.refused(fault);
        this.keyCancelled();
        return;
      }
      this.key = key;
      this.allowed = depth;
      this.keys.close();
      this.depthChosen();
    });
  }

  /** Resets the depth if no key was entered. */
  private keyCancelled(): void {
    if (Number(this.depths.current) > this.allowed && !byId<HTMLDialogElement>('key-dialog').open) {
      this.depths.set(String(PUBLIC_DEPTH));
    }
  }

  private show(moves: boolean): void {
    const { ladder, depth } = this;
    const isLive = this.state === 'live' || this.venue !== undefined;
    byId('book').classList.toggle('venue', this.venue !== undefined);
    setText(byId('book-symbol'), this.venue === undefined ? (this.symbol ?? '') : humanise(this.venue));
    byId('book-empty').hidden = isLive;
    byId('book-body').classList.toggle('waiting', !isLive);
    setText(byId('book-empty'), this.emptyText());
    const largest = ladder.largest;
    this.asks.show(ladder.asks, depth, largest, ladder.scale, moves);
    this.bids.show(ladder.bids, depth, largest, ladder.scale, moves);
    this.trades.show(this.tape.all());
    byId('no-trades').hidden = this.tape.all().length > 0;
    this.showMiddle();
  }

  private showMiddle(): void {
    const { spread, relativeSpread, auction, phase, scale } = this.ladder;
    const isCalm = phase === 'continuous' || phase === '';
    setText(byId('spread'), spread === undefined ? '\u2013' : formatScaled(spread, scale.price));
    setText(
      byId('spread-percent'),
      relativeSpread === undefined ? '' : formatPercent(relativeSpread).replace(/^\+/, ''),
    );
    byId('book-phase').hidden = isCalm;
    setText(byId('book-phase'), isCalm ? '' : humanise(phase.replaceAll('-', '_')));
    byId('auction').hidden = auction === undefined;
    if (auction !== undefined) {
      setText(byId('auction'), `Auction: ${formatDecimal(auction.volume)} at ${formatDecimal(auction.price)}`);
    }
  }

  private emptyText(): string {
    if (this.symbol === undefined) {
      return 'Select an instrument to see its order book.';
    }
    switch (this.state) {
      case 'unlisted':
        return `${this.symbol} is not traded on the exchange.`;
      case 'absent':
        return 'Order books are not available at the moment.';
      default:
        return `Loading the order book of ${this.symbol}.`;
    }
  }
}
