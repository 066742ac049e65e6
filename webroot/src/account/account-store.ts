import {
  pathOf,
  Problem,
  type Account,
  type AccountEvent,
  type Balance,
  type BalanceEvent,
  type Bourse,
  type Clock,
  type EventStream,
  type Execution,
  type FirmAccounts,
  type Instrument,
  type OpenOrder,
  type Portfolio,
  type Position,
  type PositionTotal,
  type Schema,
} from '../../../clients/typescript/src/bourse.ts';
import { isZero } from '../format/decimal.ts';
import type { Stored } from '../kit/storage.ts';
import { Emitter, type Value } from '../kit/value.ts';
import { marketTime } from '../market-time.ts';
import { offered } from '../offered.ts';
import { Algorithms, parentOf } from './algorithms.ts';
import { Blotter, MAX_EXECUTIONS, MAX_ORDERS } from './blotter.ts';
import { forAccount, type TradedInstrument } from './fees.ts';
import type { SessionStore } from './session-store.ts';
import { Store } from './store.ts';
import { StreamedBalances } from './streamed-balances.ts';
import { wholePosition } from './whole-position.ts';

const DAY_MICROS = 86_400_000_000;
const PAGE = 1_000;
/** All events within this time cause one refresh. */
const REFRESH_DELAY = 150;

/** Operators and auditors have no account, so their state is `out`. */
export type AccountState = 'out' | 'loading' | 'no-account' | 'live' | 'lost';

/** For each user and account, the sequence and the time up to which a window of this browser has seen its fills. */
export type SeenFills = Readonly<Record<string, { readonly sequence: number; readonly time: number }>>;

/** The account of the signed-in trader. Orders, fills and balances follow its events. The gateway computes all money. */
export class AccountStore extends Store {
  state: AccountState = 'out';
  details: Account | undefined;
  /** The user's firm and role in it. */
  firm: FirmAccounts | undefined;
  /** Whether the last refresh of balances and positions has failed. */
  isStale = false;
  /** Each event, with its order as it was before. */
  readonly events = new Emitter<{ readonly event: AccountEvent; readonly order: OpenOrder | undefined }>();
  /** The fills that have happened while no window was open, oldest first. `hasMore` if they are only the newest. */
  readonly missed = new Emitter<{ readonly fills: readonly Execution[]; readonly hasMore: boolean }>();
  readonly stream: EventStream;
  readonly algorithms: Algorithms;
  /** The positions and totals, with the sequence up to which they include all events. */
  portfolio: Portfolio | undefined;

  private readonly blotter = new Blotter();
  private readonly streamed = new StreamedBalances();
  private instruments = new Map<string, Instrument>();
  private loadedSequence = 0;
  private isRefreshPlanned = false;
  private user = '';

  constructor(
    private readonly bourse: Bourse,
    private readonly session: SessionStore,
    private readonly clock: Clock,
    private readonly lastChosen: Value<number>,
    private readonly seen: Stored<SeenFills>,
  ) {
    super();
    this.algorithms = new Algorithms(bourse, () => this.changed());
    // Only traders have events. Other roles connect too, to notice at once when their session ends.
    this.stream = bourse.eventStream({
      entered: (role) => role === 'trader',
      load: () => this.load(),
      event: (event) => this.received(event),
      balances: (event) => this.balancesChanged(event),
      margin: () => this.planRefresh(),
      live: (isLive) => this.enter(isLive ? 'live' : this.state === 'live' ? 'lost' : this.state),
      failed: (error) => this.failed(error),
    });
    session.subscribe(() => this.reload());
    offered.watch(() => this.reload());
  }

  get canTrade(): boolean {
    return this.details?.verification === 'verified' && !this.details.killed && this.hasTradingRole;
  }

  get hasTradingRole(): boolean {
    return [undefined, 'admin', 'trader'].includes(this.firm?.role);
  }

  /** Open orders by id, oldest first. */
  get orders(): ReadonlyMap<string, OpenOrder> {
    return this.blotter.orders;
  }

  /** Whether the account has more open orders than `orders`. */
  get hasMoreOrders(): boolean {
    return this.blotter.beyond;
  }

  /** The last fills, newest first. */
  get fills(): readonly Execution[] {
    return this.blotter.executions;
  }

  get positions(): readonly Position[] {
    return this.portfolio?.positions ?? [];
  }

  /** Equity and profit for each quote asset. */
  get totals(): readonly PositionTotal[] {
    return this.portfolio?.totals ?? [];
  }

  ordersOf(symbol: string): readonly OpenOrder[] {
    return [...this.orders.values()].filter((order) => order.symbol === symbol);
  }

  /** Leaves out those that the exchange has cancelled. */
  fillsOf(symbol: string): readonly Execution[] {
    return this.fills.filter((fill) => fill.symbol === symbol && !isZero(fill.quantity));
  }

  position(symbol: string): Position | undefined {
    return wholePosition(this.positions, symbol);
  }

  balance(asset: string): Balance | undefined {
    return this.details?.balances.find((balance) => balance.asset === asset);
  }

  /** An instrument with the fees that the account pays. */
  instrument(symbol: string): TradedInstrument | undefined {
    const instrument = this.instruments.get(symbol);
    return instrument && forAccount(instrument, this.details);
  }

  /** Like `instrument`, and also finds one that was listed after the sign-in. */
  async findInstrument(symbol: string): Promise<Instrument | undefined> {
    if (!this.instruments.has(symbol)) {
      await this.loadInstruments();
      this.changed();
    }
    return this.instrument(symbol);
  }

  /** Loads the instruments again for a margin account. No event reports their mark prices, or the shares to borrow. */
  async refreshTerms(): Promise<void> {
    if (this.details?.margin !== undefined) {
      await this.loadInstruments();
      this.changed();
    }
  }

  /** Changes to another account of the user's firm. Other windows keep theirs. */
  choose(account: number): void {
    this.bourse.firm.account = account;
    this.lastChosen.set(account);
    this.session.restart();
  }

  /** Deletes all data, and loads the account of the present user. */
  reload(): void {
    if (this.user !== this.session.user) {
      this.user = this.session.user;
      this.firm = this.bourse.firm.account = undefined;
    }
    this.stream.stop();
    this.blotter.clear();
    this.algorithms.clear();
    this.streamed.clear();
    this.details = this.portfolio = undefined;
    this.isStale = false;
    const { trading } = offered.value;
    this.enter(trading && (this.session.role === 'trader' || this.session.state === 'restoring') ? 'loading' : 'out');
    if (trading && this.session.state === 'in') {
      this.stream.start();
    }
  }

  /** Loads balances and positions again. No event reports new prices or a verification. */
  async refresh(): Promise<void> {
    if (this.details !== undefined) {
      void this.algorithms.refresh();
      this.isStale = await this.loadHoldings().then(
        () => false,
        () => true,
      );
      this.changed();
    }
  }

  /** A member of a firm starts with the account that was chosen last, or else with the first one. */
  private async findFirm(): Promise<void> {
    const { firm } = this.bourse;
    const found = await firm.accounts({ limit: 1 });
    if (found.firm === undefined) {
      return;
    }
    this.firm = found;
    const wanted = firm.account ?? this.lastChosen.value;
    const { accounts } = await firm.accounts({ search: wanted });
    const chosen = accounts.find(({ account }) => account === wanted) ?? found.accounts[0];
    if (chosen === undefined) {
      throw new Problem(409, 'no-account', 'This user has no account with the firm.');
    }
    if (chosen.account !== firm.account) {
      this.choose(chosen.account);
      throw new Problem(0, 'signed-out', 'Loading the selected account instead.');
    }
  }

  private async load(): Promise<number> {
    await this.findFirm();
    // After a restore of the exchange, newer holdings can have a lower sequence.
    this.loadedSequence = 0;
    this.streamed.clear();
    const [{ executions, sequence }] = await Promise.all([this.newestExecutions(), this.loadInstruments()]);
    // Balances and orders are loaded last. They then include at least all events up to the sequence.
    await this.loadHoldings();
    const path = pathOf('/v1/orders', { limit: MAX_ORDERS });
    const { orders, next } = await this.bourse.call('GET', path);
    this.blotter.load(orders, next !== undefined, executions);
    this.algorithms.expect();
    void this.algorithms.refresh();
    this.reportMissed(executions, sequence);
    return sequence;
  }

  private get seenKey(): string {
    return [this.user, this.bourse.firm.account].join();
  }

  private markSeen(sequence: number, time: number): void {
    this.seen.set({ ...this.seen.read(), [this.seenKey]: { sequence, time } });
  }

  /** At the first visit, nothing counts as missed. */
  private reportMissed(executions: readonly Execution[], sequence: number): void {
    const seen = this.seen.read()[this.seenKey]?.sequence ?? sequence;
    const missed = executions.filter((fill) => fill.sequence > seen);
    const fills = missed.filter(({ quantity }) => !isZero(quantity));
    this.markSeen(sequence, marketTime() * 1_000);
    if (fills.length > 0) {
      this.missed.emit({ fills, hasMore: missed.length === MAX_EXECUTIONS });
    }
  }

  private async loadInstruments(): Promise<void> {
    const { instruments } = await this.bourse.call('GET', '/v1/instruments');
    this.instruments = new Map((instruments as Instrument[]).map((instrument) => [instrument.symbol, instrument]));
  }

  private async loadHoldings(): Promise<void> {
    const [details, portfolio] = await Promise.all([this.bourse.call('GET', '/v1/account'), this.bourse.portfolio()]);
    // Answers can overtake each other.
    if (portfolio.sequence >= (this.portfolio === undefined ? 0 : this.loadedSequence)) {
      this.loadedSequence = portfolio.sequence;
      this.details = this.streamed.over(details);
      this.portfolio = portfolio;
    }
  }

  /** Loads the last executions, from 24 hours before the last visit on. The pages begin with the oldest one. */
  private async newestExecutions(): Promise<Schema<'Executions'>> {
    const lastVisit = this.seen.read()[this.seenKey]?.time ?? Infinity;
    const startTime = Math.min(marketTime() * 1_000, lastVisit) - DAY_MICROS;
    let executions: readonly Execution[] = [];
    for (let after = '0'; ;) {
      const page = await this.bourse.call('GET', pathOf('/v1/execution', { startTime, after, limit: PAGE }));
      executions = [...executions, ...page.executions].slice(-MAX_EXECUTIONS);
      if (page.next === undefined) {
        return { ...page, executions };
      }
      after = page.next;
    }
  }

  private received(event: AccountEvent): void {
    const order = this.orders.get(event.orderId);
    this.blotter.apply(event);
    if (event.event === 'executed') {
      this.markSeen(event.sequence, event.time);
    }
    if (parentOf(event) !== undefined) {
      this.algorithms.expect();
    }
    if (this.hasMoreOrders && this.orders.size < MAX_ORDERS / 2) {
      // Loads the orders that were left out before.
      this.stream.stop();
      this.stream.start();
    }
    this.events.emit({ event, order });
    this.changed();
    this.planRefresh();
  }

  private balancesChanged(event: BalanceEvent): void {
    this.streamed.add(event);
    this.details &&= this.streamed.over(this.details);
    if (event.orderId === undefined) {
      this.changed();
      this.planRefresh();
    }
  }

  /** Schedules a refresh, because only the gateway computes positions and their profit. */
  private planRefresh(): void {
    if (!this.isRefreshPlanned) {
      this.isRefreshPlanned = true;
      this.clock.after(REFRESH_DELAY, () => {
        this.isRefreshPlanned = false;
        void this.refresh();
      });
    }
  }

  private failed(error: unknown): void {
    if (error instanceof Problem && error.code === 'no-account') {
      this.enter('no-account');
    } else {
      console.warn('account events:', error);
    }
  }

  private enter(state: AccountState): void {
    this.state = state;
    this.changed();
  }
}
