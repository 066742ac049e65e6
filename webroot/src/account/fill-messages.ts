/* Tells the trader about fills: what has traded at which price, its result, and the position after it. */
import type {
  AccountEvent,
  Clock,
  Execution,
  OpenOrder,
  Portfolio,
  Position,
} from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal, isZero, minus, plus, sum, text, type Decimal } from '../format/decimal.ts';
import { formatAmount, formatDecimal, formatQuantity } from '../format/number.ts';
import { parentOf } from './algorithms.ts';
import { describeTrades, orderName, reasonText } from './order-text.ts';
import { positionText } from './profit.ts';
import { wholePosition } from './whole-position.ts';

/** Fills within this time are one message, in milliseconds. */
const GATHER = 150;
/** The least time between two rounds of messages. */
const PAUSE = 1_000;
/** A message waits no longer than this for the positions. It is completed when they arrive. */
const PATIENCE = 2_000;
/** A round with more instruments, or an instrument with more kinds of orders, is summed up. */
const MAX_PARTS = 3;
const MAX_PORTFOLIOS = 16;
const SEE_FILLS = 'See the Fills panel for details.';

type Executed = AccountEvent & { readonly event: 'executed' };

interface Fill {
  readonly event: Executed;
  /** The order as it was before. */
  readonly order: OpenOrder | undefined;
  /** The newest positions that do not include this fill. */
  readonly before: Portfolio | undefined;
  /** Why the rest of the order was cancelled. */
  reason?: string;
}

export interface FillMessagesHost {
  /** Loads the positions. It returns undefined if that fails. */
  load(): Promise<Portfolio | undefined>;
  /** The name of the algorithm of a parent order. */
  algorithm(id: string): string | undefined;
  /** A message replaces an earlier one with the same subject. */
  notify(text: string, tone: 'success' | 'warning', subject: string): void;
}

/**
 * Announces the fills of an account, in one message for each instrument. Only the gateway knows which shares a sale has
 * taken, so the result is the difference of its realised profit before and after the fills.
 */
export class FillMessages {
  private fills: Fill[] = [];
  /** The last portfolios that differ in their trades, oldest first. An answer can arrive before the fill that it includes. */
  private portfolios: readonly Portfolio[] = [];
  /** The portfolio of the last round. */
  private announced: Portfolio | undefined;
  /** The fills of the last round, while its message lacks the positions and no newer fill has come. */
  private incomplete: readonly Fill[] | undefined;
  private isPlanned = false;
  private lastRound = -Infinity;

  constructor(
    private readonly page: FillMessagesHost,
    private readonly clock: Clock,
  ) {}

  /** Records the positions. If there are none, the account has changed, and all state is reset. */
  see(portfolio: Portfolio | undefined): void {
    const last = this.portfolios.at(-1);
    if (portfolio === undefined) {
      [this.fills, this.portfolios, this.announced, this.incomplete] = [[], [], undefined, undefined];
    } else if (portfolio !== last) {
      const kept = last && tradesOf(last) === tradesOf(portfolio) ? this.portfolios.slice(0, -1) : this.portfolios;
      this.portfolios = [...kept, portfolio].slice(-MAX_PORTFOLIOS);
    }
  }

  /** Returns whether the event will be part of a message. */
  take(event: AccountEvent, order: OpenOrder | undefined): boolean {
    if (event.event === 'executed') {
      this.fills.push({ event, order, before: this.portfolios.findLast(({ sequence }) => sequence < event.sequence) });
      this.incomplete = undefined;
      this.plan();
      return true;
    }
    const last = this.fills.findLast((fill) => fill.event.orderId === event.orderId);
    if (event.event === 'cancelled' && last !== undefined) {
      last.reason = event.reason;
      return true;
    }
    return false;
  }

  /** Announces what was filled while the page was closed, in one message for each instrument. */
  tellMissed(fills: readonly Execution[], hasMore: boolean, portfolio: Portfolio | undefined): void {
    const tell = (sentences: readonly string[], subject: string): void =>
      this.page.notify(['While you were away:', ...sentences].join(' '), 'warning', `missed ${subject}`);
    const bySymbol = grouped(fills, ({ symbol }) => symbol);
    if (hasMore || bySymbol.length > MAX_PARTS) {
      const where = bySymbol.length === 1 ? fills[0]?.symbol : `${bySymbol.length} instruments`;
      tell([`${hasMore ? 'At least ' : ''}${fills.length} fills in ${where}.`, SEE_FILLS, ...liquidated(fills)], '');
      return;
    }
    for (const ofSymbol of bySymbol) {
      const { symbol } = ofSymbol[0] as Execution;
      const trades = grouped(ofSymbol, ({ side, liquidation }) => side + liquidation).map((part) =>
        describeTrades(part, part[0]?.liquidation ? 'Liquidation' : ''),
      );
      tell([...trades, ...outcome([], undefined, portfolio && holdingOf(portfolio, symbol))], symbol);
    }
  }

  private plan(): void {
    if (!this.isPlanned && this.fills.length > 0) {
      this.isPlanned = true;
      this.clock.after(Math.max(GATHER, this.lastRound + PAUSE - this.clock.now()), async () => {
        const patience = new Promise<undefined>((resolve) => this.clock.after(PATIENCE, () => resolve(undefined)));
        const after = await Promise.race([this.page.load(), patience]);
        // The events that the answer includes may not have arrived yet.
        this.clock.after(GATHER, () => this.announce(after));
      });
    }
  }

  private announce(after: Portfolio | undefined): void {
    const included = this.fills.filter((fill) => after !== undefined && includes(after, fill));
    const round = included.length > 0 ? included : this.fills;
    const { announced } = this;
    this.fills = this.fills.slice(round.length);
    this.announced = included.length > 0 ? after : undefined;
    this.lastRound = this.clock.now();
    this.isPlanned = false;
    this.plan();
    this.tell(round, announced, this.announced);
    if (included.length === 0) {
      void this.complete(round, announced);
    }
  }

  /** Replaces a message that had to go without the positions. */
  private async complete(round: readonly Fill[], announced: Portfolio | undefined): Promise<void> {
    this.incomplete = round;
    const after = await this.page.load();
    if (after !== undefined && this.incomplete === round && round.every((fill) => includes(after, fill))) {
      this.tell(round, announced, after);
    }
  }

  private tell(round: readonly Fill[], announced: Portfolio | undefined, after: Portfolio | undefined): void {
    const bySymbol = grouped(round, ({ event }) => event.symbol);
    if (bySymbol.length > MAX_PARTS) {
      const count = formatDecimal(String(round.length));
      const forced = liquidated(round.map(({ event }) => event));
      const sentences = [`${count} fills in ${bySymbol.length} instruments.`, SEE_FILLS, ...forced];
      this.page.notify(sentences.join(' '), forced.length > 0 ? 'warning' : 'success', 'fills');
      return;
    }
    for (const fills of bySymbol) {
      const { event, before } = fills[0] as Fill;
      const start = announced !== undefined && announced.sequence > (before?.sequence ?? -1) ? announced : before;
      const [from, to] = [start, after].map((each) => each && holdingOf(each, event.symbol));
      const orders = new Set(fills.map((fill) => parentOf(fill.event) ?? fill.event.orderId));
      const tone = fills.some((fill) => fill.reason !== undefined || fill.event.liquidation) ? 'warning' : 'success';
      this.page.notify(
        [...this.describe(fills, from), ...outcome(fills, from, to)].join(' '),
        tone,
        [...orders].join(),
      );
    }
  }

  /** One sentence for each side and kind of order. */
  private describe(fills: readonly Fill[], from: Holding | undefined): readonly string[] {
    const roleOf = (fill: Fill): string => this.page.algorithm(parentOf(fill.event) ?? '') ?? role(fill, from);
    const byRole = grouped(fills, (fill) => fill.event.side + roleOf(fill));
    const hasRoles = byRole.length <= MAX_PARTS;
    return (hasRoles ? byRole : grouped(fills, ({ event }) => event.side)).map((part) => {
      const last = part.at(-1) as Fill;
      const events = part.map(({ event }) => event);
      const isOneOrder = events.every(({ orderId }) => orderId === last.event.orderId);
      const isSlice = parentOf(last.event) !== undefined;
      return describeTrades(events, hasRoles ? roleOf(last) : '') + (isOneOrder && !isSlice ? rest(last) : '');
    });
  }
}

type Holding = Pick<
  Position,
  'quantity' | 'boughtQuantity' | 'soldQuantity' | 'realisedProfit' | 'dividends' | 'asset' | 'combined'
>;
const NO_HOLDING: Holding = { quantity: '0', boughtQuantity: '0', soldQuantity: '0', realisedProfit: '0', asset: '' };

function holdingOf({ positions }: Portfolio, symbol: string): Holding {
  return wholePosition(positions, symbol) ?? NO_HOLDING;
}

function includes({ sequence }: Portfolio, { event }: Fill): boolean {
  return event.sequence <= sequence;
}

function tradesOf({ positions }: Portfolio): string {
  return positions.map(({ boughtQuantity, soldQuantity }) => `${boughtQuantity} ${soldQuantity}`).join();
}

function reduces({ event }: Fill, from: Holding | undefined): boolean {
  return from !== undefined && !isZero(from.quantity) && from.quantity.startsWith('-') === (event.side === 'buy');
}

/** What the order was for. A plain order has no role. */
function role(fill: Fill, from: Holding | undefined): string {
  const { order } = fill;
  if (order?.orderType === 'oco') {
    return order.triggered ? orderName(order) : 'Take profit';
  }
  const name = orderName(order ?? fill.event);
  if (name === 'Stop' || name === 'Stop limit') {
    return reduces(fill, from) ? 'Stop loss' : name;
  }
  return name === 'Limit' || name === 'Market' ? '' : name;
}

/** A summary must not hide that the exchange has closed positions. */
function liquidated(fills: readonly Pick<Execution, 'liquidation'>[]): readonly string[] {
  return fills.some(({ liquidation }) => liquidation) ? ['Your account was liquidated.'] : [];
}

function rest({ event: { remainingQuantity }, order, reason }: Fill): string {
  const left = formatQuantity(remainingQuantity) + (order ? ` of ${formatQuantity(order.quantity)}` : '');
  if (isZero(remainingQuantity)) {
    return '';
  }
  return reason === undefined ? ` Remaining: ${left}.` : ` Cancelled: ${left} (${reasonText(reason)}).`;
}

/** The result is left out unless the two holdings differ by exactly these fills. */
function outcome(fills: readonly Fill[], from: Holding | undefined, to: Holding | undefined): readonly string[] {
  if (to === undefined) {
    return [];
  }
  const position = isZero(to.quantity) ? 'Position closed.' : `Position: ${positionText(to).toLowerCase()}.`;
  // Shares that were bought in another currency have no known result.
  if (from === undefined || (from.combined !== undefined && from.combined.averagePrice === undefined)) {
    return [position];
  }
  const change = (field: Exclude<keyof Holding, 'asset' | 'combined'>): Decimal =>
    minus(decimal(to[field] ?? '0'), decimal(from[field] ?? '0'));
  const traded = sum(fills.map(({ event }) => event.quantity));
  const isExact = compare(plus(change('boughtQuantity'), change('soldQuantity')), traded) === 0;
  const result = minus(change('realisedProfit'), change('dividends'));
  if (!isExact || (result.units === 0n && !fills.some((fill) => reduces(fill, from)))) {
    return [position];
  }
  return [
    `${result.units < 0n ? 'Loss' : 'Profit'} ${formatAmount(text(result).replace('-', ''), to.asset)} ${to.asset}.`,
    position,
  ];
}

function grouped<T>(fills: readonly T[], keyOf: (fill: T) => string): readonly (readonly T[])[] {
  const groups = new Map<string, T[]>();
  for (const fill of fills) {
    const key = keyOf(fill);
    groups.get(key)?.push(fill) ?? groups.set(key, [fill]);
  }
  return [...groups.values()];
}
