import { Problem, type BookMessage, type Clock } from '../../../clients/typescript/src/bourse.ts';
import type { Action } from '../actions/terms.ts';
import type { InstrumentMarket, MarketListener, MarketState, Print } from './instrument-market.ts';
import { MarketRecord, TRADES_KEPT } from './market-record.ts';
import type { MarketSource } from './market-source.ts';

const PUBLIC_DEPTH = 5;
const FULL_DEPTH = 50;

/* Times in milliseconds. */
const TURN = 500;
const NOTICE = 3_000;
const HASH_INTERVAL = 2_000;
const TOKEN_INTERVAL = 15_000;

interface Watched {
  readonly market: MarketRecord;
  readonly listeners: Set<MarketListener>;
  /** The end of the state `reconnected` or `conflated`. */
  noticeEnd: number;
  hashDue: number;
  needsTrades: boolean;
  isCalling: boolean;
}

/**
 * Books, trades and last prices of the instruments that panels watch, from one connection. For an instrument that the
 * exchange does not list, it polls the analysis.
 */
export class MarketStore {
  private readonly watched = new Map<string, Watched>();
  private readonly stream: ReturnType<MarketSource['stream']>;
  /** The store asks for all levels until the server refuses them. */
  private depth = FULL_DEPTH;
  private hasTurns = false;
  private isAbsent = false;
  private token: (() => Promise<string | undefined>) | undefined;
  private tokenDue = 0;
  private actions: readonly Action[] = [];

  constructor(
    private readonly source: MarketSource,
    private readonly clock: Clock,
    private readonly hasOrderBooks = () => true,
  ) {
    this.stream = source.stream({
      connected: () => this.connected(),
      book: (message) => this.update(message.symbol, (each) => this.applyBook(each, message)),
      trades: (trades, symbol) => this.update(symbol, (each) => notify(each, each.market.addTrades(trades))),
      amended: (id, terms, symbol) =>
        this.update(symbol, (each) => {
          each.market.amendTrade(id, terms);
          // A request in flight may return the trade without the amendment, so load the trades again.
          each.needsTrades ||= each.isCalling;
          notify(each, []);
        }),
      subscribed: (symbol) => this.update(symbol, (each) => this.loadTrades(each)),
      missed: (symbol) =>
        this.update(symbol, (each) => {
          this.enter(each, 'conflated');
          this.loadTrades(each);
        }),
      refused: (problem, symbol) => this.update(symbol, (each) => this.refused(each, problem)),
      stale: (isStale) => this.stale(isStale),
      lost: (isAbsent) => this.lost(isAbsent),
    });
  }

  /** Calls the listener now and after each change. Returns the function that ends this. */
  watch(symbol: string, listener: MarketListener): () => void {
    const { market, listeners } = this.watched.get(symbol) ?? this.add(symbol);
    listeners.add(listener);
    listener(market, []);
    return () => void listeners.delete(listener);
  }

  /** Returns the market of an instrument if a panel watches it. */
  get(symbol: string): InstrumentMarket | undefined {
    return this.watched.get(symbol)?.market;
  }

  /** Sets the source of the user's access tokens, which allow all levels. Undefined signs out. */
  setUser(token: (() => Promise<string | undefined>) | undefined): void {
    this.token = token;
    void this.logIn();
  }

  /** Takes the corporate actions that have taken effect, by which last prices are converted. */
  setActions(actions: readonly Action[]): void {
    this.actions = actions;
    this.watched.forEach((each) => {
      each.market.actions = this.actionsOf(each.market.symbol);
      notify(each, []);
    });
  }

  private actionsOf(symbol: string): readonly Action[] {
    return this.actions.filter((action) => action.symbol === symbol);
  }

  private add(symbol: string): Watched {
    const market = new MarketRecord(symbol);
    market.actions = this.actionsOf(symbol);
    const added: Watched = {
      market,
      listeners: new Set(),
      noticeEnd: 0,
      hashDue: 0,
      needsTrades: false,
      isCalling: false,
    };
    market.setListed(this.hasOrderBooks() && !this.isAbsent);
    this.watched.set(symbol, added);
    if (this.hasOrderBooks()) {
      this.stream.follow({ symbol, depth: this.depth });
    }
    if (!this.hasTurns) {
      this.hasTurns = true;
      this.clock.after(TURN, () => this.turn());
    }
    return added;
  }

  private update(symbol: string, change: (each: Watched) => void): void {
    const each = this.watched.get(symbol);
    if (each !== undefined) {
      change(each);
    }
  }

  /** Does all that is due. A market outlives its last listener until here, so a panel can move without a reload. */
  private turn(): void {
    for (const [symbol, each] of this.watched) {
      if (each.listeners.size === 0) {
        this.watched.delete(symbol);
        this.stream.unfollow(symbol);
      } else {
        this.maintain(each);
      }
    }
    if (this.clock.now() >= this.tokenDue) {
      void this.logIn();
    }
    this.hasTurns = this.watched.size > 0;
    if (this.hasTurns) {
      this.clock.after(TURN, () => this.turn());
    } else {
      this.stream.stop();
    }
  }

  private maintain(each: Watched): void {
    const { market } = each;
    const now = this.clock.now();
    if ((market.state === 'reconnected' || market.state === 'conflated') && now >= each.noticeEnd) {
      this.enter(each, 'live');
    }
    if (!market.isListed) {
      void call(each, () => this.poll(each));
    } else if (market.state === 'disconnected') {
      return;
    } else if (each.needsTrades) {
      this.loadTrades(each);
    } else if (market.isUnchecked && now >= each.hashDue) {
      this.postponeHash(each);
      void call(each, () => this.source.requestHash(market.symbol));
    }
  }

  /** All pages receive the hash that one of them requests. The random delay lets one page go first. */
  private postponeHash(each: Watched): void {
    each.hashDue = this.clock.now() + HASH_INTERVAL * (1 + Math.random());
  }

  private applyBook(each: Watched, message: BookMessage): void {
    const { market } = each;
    const result = market.applyBook(message);
    if (message.hash !== undefined) {
      this.postponeHash(each);
    }
    if (result === 'broken') {
      this.stream.follow({ symbol: market.symbol, depth: this.depth });
      this.enter(each, 'stale');
    } else if (result === 'applied' && message.conflated !== undefined) {
      this.enter(each, 'conflated');
    } else if (result === 'applied') {
      this.refreshed(each);
    }
  }

  private loadTrades(each: Watched): void {
    each.market.setListed(true);
    each.needsTrades = true;
    void call(each, async () => {
      each.needsTrades = false;
      const known = each.market.trades;
      const trades = await this.source.trades(each.market.symbol, TRADES_KEPT).catch(() => undefined);
      each.needsTrades ||= trades === undefined;
      notify(each, trades === undefined ? [] : each.market.replaceTrades(known, trades));
    });
  }

  private async poll(each: Watched): Promise<void> {
    const { market } = each;
    try {
      const [ticks, book] = await Promise.all([this.source.ticks(market.symbol), this.source.venueBook(market.symbol)]);
      if (!market.isListed) {
        market.applyVenue(book);
        this.refreshed(each, market.addTrades(ticks));
      }
    } catch (error) {
      if (!market.isListed) {
        this.enter(each, error instanceof Problem && error.code === 'unknown-instrument' ? 'live' : 'disconnected');
      }
    }
  }

  private connected(): void {
    for (const each of this.watched.values()) {
      if (this.isAbsent && !each.market.isListed) {
        each.market.setListed(true);
        this.enter(each, 'loading');
      }
    }
    this.isAbsent = false;
    void this.logIn();
  }

  private refused(each: Watched, { code }: Problem): void {
    if (code === 'not-entitled' || code === 'sessions-unknown') {
      this.setDepth(PUBLIC_DEPTH);
    } else if (code === 'unknown-instrument') {
      each.market.setListed(false);
      this.maintain(each);
    } else {
      this.enter(each, 'disconnected');
    }
  }

  private stale(isStale: boolean): void {
    for (const each of this.watched.values()) {
      if (each.market.isListed && each.market.state === (isStale ? 'live' : 'stale')) {
        this.enter(each, isStale ? 'stale' : 'live');
      }
    }
  }

  /** Handles a lost connection. If it never opened, instruments that are still loading fall back to the analysis. */
  private lost(isAbsent: boolean): void {
    this.isAbsent = isAbsent;
    for (const each of this.watched.values()) {
      if (isAbsent && each.market.state === 'loading') {
        each.market.setListed(false);
      } else if (each.market.isListed) {
        this.enter(each, 'disconnected');
      }
    }
  }

  private async logIn(): Promise<void> {
    this.tokenDue = this.clock.now() + TOKEN_INTERVAL;
    const token = await this.token?.().catch(() => undefined);
    if (token !== undefined) {
      this.stream.logIn(token, (depth) => this.setDepth(Math.max(depth, this.depth)));
    }
  }

  private setDepth(depth: number): void {
    if (depth !== this.depth) {
      this.depth = depth;
      this.watched.forEach((_, symbol) => this.stream.follow({ symbol, depth }));
    }
  }

  /** New data has arrived. */
  private refreshed(each: Watched, fresh: readonly Print[] = []): void {
    const { state } = each.market;
    if (state === 'reconnected' || state === 'conflated') {
      notify(each, fresh);
    } else {
      this.enter(each, state === 'disconnected' ? 'reconnected' : 'live', fresh);
    }
  }

  private enter(each: Watched, state: MarketState, fresh: readonly Print[] = []): void {
    each.market.state = state;
    each.noticeEnd = this.clock.now() + NOTICE;
    notify(each, fresh);
  }
}

function notify({ market, listeners }: Watched, fresh: readonly Print[]): void {
  listeners.forEach((listener) => listener(market, fresh));
}

/** Makes one call at a time for an instrument. If it fails, a later turn repeats it. */
async function call(each: Watched, action: () => Promise<unknown>): Promise<void> {
  if (!each.isCalling) {
    each.isCalling = true;
    await action().catch(() => undefined);
    each.isCalling = false;
  }
}
