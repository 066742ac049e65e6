import {
  Problem,
  randomId,
  type Bourse,
  type Instrument,
  type NewOrder,
  type OpenOrder,
  type OrderChange,
  type Schema,
  type Side,
} from '../../../clients/typescript/src/bourse.ts';
import { abs, compare, decimal, isZero, plus, text, type Decimal } from '../format/decimal.ts';
import { Value } from '../kit/value.ts';
import type { AccountStore } from './account-store.ts';
import { parentOf, type ParentOrder } from './algorithms.ts';
import { isExit } from './exits.ts';
import { algorithmFacts, factsOf, warningsOf, type DryRun, type Fact } from './order-review.ts';
import { describeAlgorithm, describeAnswer, describeOrder, SIDES, type EnteredOrder } from './order-text.ts';
import { messageOf } from './problem-text.ts';

const WHY_ASKED = 'A capital letter may be meant as text, so it asks. Add Alt to the key to send at once.';

export interface OrderQuestion {
  readonly title: string;
  readonly text: string;
  readonly facts?: readonly Fact[];
  readonly warnings?: readonly string[];
  readonly note?: string;
  /** Text and colour of the button that confirms. */
  readonly action: string;
  readonly tone: Side | 'danger';
  /** Turns such confirmations off. It is missing for a confirmation that is always required. */
  readonly stopAsking?: (() => void) | undefined;
}

/** What order entry needs from the page. */
export interface OrderEntryHost {
  ask(question: OrderQuestion): Promise<boolean>;
  notify(text: string, tone: 'success' | 'warning' | 'error'): void;
  marketPrice(symbol: string): string | undefined;
}

export interface EntryOptions {
  /** Whether to ask, whatever `asksFirst` says. A warning needs a confirmation nevertheless. */
  readonly confirm?: boolean;
  /** Shows an error in place of the notification. */
  failed?(message: string, field: string | undefined): void;
}

/** The options for an order sent by a hotkey. It needs a confirmation if the user may have meant to type text. */
export function byKey(mayBeText = false): EntryOptions {
  return mayBeText ? { confirm: true } : {};
}

/**
 * The one way by which panels place, change and cancel orders. Each method asks, sends and reports. It returns whether
 * the exchange has accepted the command, and never fails.
 */
export class OrderEntry {
  /** Whether orders and their changes need a confirmation. It is a preference of the user, and all panels obey it. */
  readonly asksFirst = new Value(true);

  /** An order with an unknown outcome. If the user enters it again, it gets the same id, and is placed once. */
  private unsettled: { readonly key: string; readonly clientOrderId: string } | undefined;

  constructor(
    private readonly bourse: Bourse,
    private readonly account: AccountStore,
    private readonly page: OrderEntryHost,
  ) {}

  /** Places an order, or starts its algorithm. */
  place(order: EnteredOrder, options: EntryOptions = {}): Promise<boolean> {
    return this.attempt(options, () => this.enter(order, options));
  }

  /** Changes an order. A slice's new price is sent to its algorithm, or the next slice would use the old price. */
  replace({ id, ...seen }: OpenOrder, change: OrderChange, options: EntryOptions = {}): Promise<boolean> {
    const parent = this.account.algorithms.get(parentOf(seen));
    if (parent !== undefined && change.price !== undefined && Object.keys(change).length === 1) {
      return this.changeAlgorithm(parent.id, { price: change.price }, options);
    }
    return this.attempt(options, async () => {
      const before = this.account.orders.get(id) ?? refuse('The order is no longer open.');
      // The text has only the fields that the user can change.
      const { symbol, side, orderType, quantity, price, stopPrice, triggered } = { ...before, ...change };
      const order = {
        symbol,
        side,
        quantity,
        ...(price && { price }),
        ...(!triggered && { orderType, stopPrice }),
      } as NewOrder;
      const warnings = (change.price ?? change.stopPrice) ? warningsOf(order, this.page.marketPrice(symbol)) : [];
      if (!(await this.askToChange(order, warnings, options))) {
        return false;
      }
      await this.bourse.call('PUT', `/v1/orders/${id}`, change);
      return this.done('The order was changed.');
    });
  }

  /** Cancels an order, or the algorithm whose slice it is, since that would send the next one. */
  cancel({ id, ...seen }: OpenOrder): Promise<boolean> {
    const parent = this.account.algorithms.get(parentOf(seen));
    if (parent !== undefined) {
      return this.cancelAlgorithm(parent.id);
    }
    return this.attempt({}, async () => {
      await this.bourse.cancel(id);
      return this.done('The order was cancelled.');
    });
  }

  /** Changes, pauses or resumes an algorithm. Only a price far from the market needs a confirmation. */
  changeAlgorithm(id: string, change: Schema<'ParentOrderChange'>, options: EntryOptions = {}): Promise<boolean> {
    return this.attempt(options, async () => {
      const { symbol, side, quantity } = this.account.algorithms.get(id) ?? refuse('The order is no longer open.');
      const order = { symbol, side, quantity, ...change };
      const warnings = warningsOf(order, this.page.marketPrice(symbol));
      return (
        (await this.askToChange(order, warnings, { confirm: false })) &&
        this.report(await this.bourse.call('PUT', `/v1/routing/orders/${id}`, change))
      );
    });
  }

  cancelAlgorithm(id: string): Promise<boolean> {
    return this.attempt({}, async () => this.report(await this.bourse.call('DELETE', `/v1/routing/orders/${id}`)));
  }

  /** Cancels the orders and algorithms of one instrument or of all, on one side or both. It always asks. */
  cancelAll(symbol: string | undefined, side?: Side, options: EntryOptions = {}): Promise<boolean> {
    return this.attempt(options, async () => {
      const orders = side === undefined ? 'orders' : `orders to ${side}`;
      const text = `Cancel all open ${orders} in ${symbol ?? 'all instruments'}? This includes stops that protect a position.`;
      if (!(await this.ask({ title: 'Cancel all orders', text, action: 'Cancel all', tone: 'danger' }))) {
        return false;
      }
      const count = await this.cancelOpen(symbol, side);
      return this.done(count === 1 ? '1 order was cancelled.' : `${count} orders were cancelled.`);
    });
  }

  /** Cancels the orders of an instrument, and trades its position at the market. */
  close(symbol: string, options: EntryOptions = {}): Promise<boolean> {
    return this.tradePosition(symbol, options, () => {
      const held = this.held(symbol);
      return { symbol, side: held.units > 0n ? 'sell' : 'buy', quantity: text(abs(held)) };
    });
  }

  /** Cancels the orders of an instrument, and turns a long position into a short one of the same size, or back. */
  reverse(symbol: string, options: EntryOptions = {}): Promise<boolean> {
    return this.tradePosition(symbol, options, () => {
      const held = this.held(symbol);
      const quantity = text(abs(plus(held, held)));
      return held.units > 0n ? { symbol, side: 'sell', quantity, sellShort: true } : { symbol, side: 'buy', quantity };
    });
  }

  /**
   * Puts an order in the place of an open one, with no other command in between, so that a position is never without
   * its exit. If the exchange rejects it, `before` is placed again.
   */
  substitute(id: string, order: NewOrder, before: NewOrder, options: EntryOptions = {}): Promise<boolean> {
    return this.attempt(options, async () => {
      const warnings = warningsOf(order, this.page.marketPrice(order.symbol));
      if (!(await this.askToChange(order, warnings, options))) {
        return false;
      }
      // Dry run first: during a halt, the batch would cancel the old order and place neither. Ignore insufficient
      // funds, which the old order may be holding.
      await this.dryRun(order).catch(
        (error: Problem) => error.code.startsWith('insufficient-') || Promise.reject(error),
      );
      if (this.account.orders.get(id)?.remainingQuantity !== before.quantity) {
        refuse('The order has changed or ended meanwhile. Nothing was sent.');
      }
      const [cancelled, placed] = await this.bourse.batch([{ cancel: { id } }, { place: order }]);
      if (placed?.problem === undefined) {
        return this.done('The order was changed.');
      }
      const isLost =
        cancelled?.problem === undefined &&
        (await this.bourse.place(before).then(
          () => false,
          () => true,
        ));
      return refuse(placed.problem.detail + (isLost ? ' The order before it was cancelled. Check your position.' : ''));
    });
  }

  /** A mass cancel stops algorithms too, but their state would follow only after seconds. */
  private async cancelOpen(symbol: string | undefined, side?: Side): Promise<number> {
    const { algorithms } = this.account;
    const running = algorithms.of(symbol, side);
    const count = await this.bourse.cancelAll(symbol, side);
    for (const { id } of running) {
      this.bourse.call('DELETE', `/v1/routing/orders/${id}`).then((order) => algorithms.take(order), console.warn);
    }
    // The exchange's count already includes the resting slice of an iceberg, so do not count it twice.
    return count + running.filter(({ algorithm, working }) => algorithm !== 'iceberg' || !working).length;
  }

  private report(order: ParentOrder): true {
    this.account.algorithms.take(order);
    const isTrouble = order.status !== 'running' && order.reason !== undefined;
    this.page.notify(describeAlgorithm(order), isTrouble ? 'warning' : 'success');
    return true;
  }

  private held(symbol: string): Decimal {
    const held = decimal(this.account.position(symbol)?.quantity ?? '0');
    return held.units === 0n ? refuse(`You have no position in ${symbol}.`) : held;
  }

  private tradePosition(symbol: string, options: EntryOptions, orderOf: () => NewOrder): Promise<boolean> {
    return this.attempt(options, async () => {
      const { epoch } = this.bourse.session;
      const currentOrder = async (): Promise<NewOrder> => {
        await this.account.refresh();
        this.requireSession(epoch);
        return orderOf();
      };
      const order = await currentOrder();
      // A sale may use the shares of exits, which go on to protect what it cannot sell.
      const others = this.account.ordersOf(symbol).filter((open) => order.side === 'buy' || !isExit(open));
      if (others.length + this.account.algorithms.of(symbol).length === 0) {
        return this.enter(order, options);
      }
      // Open orders hold shares, money or collateral. They stay if the order would be rejected for another reason.
      const closes = compare(decimal(String(order.quantity)), abs(this.held(symbol))) === 0;
      const run = await this.dryRun(order).catch((error: Problem) =>
        error.code.startsWith('insufficient-') || (closes && error.code === 'reduce-only')
          ? undefined
          : Promise.reject(error),
      );
      const warnings = warningsOf(order, this.page.marketPrice(symbol), run);
      const text = `${describeOrder(order, '')} Your open orders in ${symbol} are cancelled first, stops included.`;
      const { side } = order;
      const question = { title: 'Confirm the order', text, warnings, action: SIDES[side], tone: side };
      if (!(await this.askIfNeeded(question, options))) {
        return false;
      }
      await this.cancelOpen(symbol);
      let isPlaced = false;
      try {
        // Fills before the cancellation can change the quantity, and even the side.
        const now = await currentOrder();
        isPlaced = await this.enter(
          now,
          this.keyOf(now) === this.keyOf(order) ? { confirm: false } : options,
          warnings,
        );
        return isPlaced;
      } finally {
        if (!isPlaced) {
          this.page.notify(
            `Your orders in ${symbol} were cancelled, stops included, but no new order is confirmed.`,
            'error',
          );
        }
      }
    });
  }

  /** `accepted` has the warnings that the user has already confirmed. */
  private async enter(order: EnteredOrder, options: EntryOptions, accepted: readonly string[] = []): Promise<boolean> {
    if (this.unsettled?.key === this.keyOf(order)) {
      return this.sendAgain(order, this.unsettled.clientOrderId);
    }
    return (await this.isConfirmed(order, options, accepted)) && this.send(order, randomId());
  }

  private async isConfirmed(order: EnteredOrder, options: EntryOptions, accepted: readonly string[]): Promise<boolean> {
    const instrument = await this.instrument(order.symbol);
    // A limit protects an order, so one click need not wait for a dry run.
    const isProtected = order.price !== undefined && (order.stopLossPrice ?? order.takeProfitPrice) === undefined;
    const run = !order.algorithm && (this.asks(options) || !isProtected) ? await this.dryRun(order) : undefined;
    const last = this.page.marketPrice(order.symbol);
    const warnings = warningsOf(order, last, run);
    const question = {
      title: 'Confirm the order',
      text: describeOrder(order, instrument.quote),
      facts: run === undefined ? algorithmFacts(order, instrument, last) : factsOf(order, instrument, run),
      warnings,
      action: SIDES[order.side],
      tone: order.side,
    };
    return this.askIfNeeded(question, options, accepted);
  }

  private askToChange(order: NewOrder, warnings: readonly string[], options: EntryOptions): Promise<boolean> {
    const text = describeOrder(order, '');
    return this.askIfNeeded({ title: 'Change the order', text, warnings, action: 'Change', tone: order.side }, options);
  }

  private asks({ confirm }: EntryOptions): boolean {
    return confirm ?? this.asksFirst.value;
  }

  /** Asks if the user wants it, or if there is a warning that is not among the accepted ones. */
  private async askIfNeeded(
    question: OrderQuestion,
    options: EntryOptions,
    accepted: readonly string[] = [],
  ): Promise<boolean> {
    const { epoch } = this.bourse.session;
    const stopAsking = (): void => {
      if (epoch === this.bourse.session.epoch) {
        this.asksFirst.set(false);
        this.page.notify(
          'Orders are now sent at once. “Ask first” in the ticket or the ladder undoes that.',
          'warning',
        );
      }
    };
    return question.warnings?.some((warning) => !accepted.includes(warning))
      ? this.ask(question)
      : !this.asks(options) ||
          this.ask(this.asksFirst.value ? { ...question, stopAsking } : { ...question, note: WHY_ASKED });
  }

  /** What the order would do now. Fails with the rejection of the exchange. */
  async dryRun({ cancelOnDisconnect: _, ...order }: EnteredOrder): Promise<DryRun> {
    const preview = await this.bourse.preview(order);
    if (!preview.accepted) {
      const { status, code, detail, field } = preview.problem;
      throw new Problem(status, code, detail, { field });
    }
    return preview;
  }

  private async send(order: EnteredOrder, clientOrderId: string): Promise<boolean> {
    const key = this.keyOf(order);
    try {
      await (order.algorithm ? this.route({ ...order, clientOrderId }) : this.transmit({ ...order, clientOrderId }));
      if (this.unsettled?.clientOrderId === clientOrderId) {
        this.unsettled = undefined;
      }
      return true;
    } catch (error) {
      if (error instanceof Problem && error.code === 'unknown-outcome' && key === this.keyOf(order)) {
        this.unsettled = { key, clientOrderId };
        return this.sendAgain(order, clientOrderId);
      }
      throw error;
    }
  }

  /** An order that ends with the connection is sent by WebSocket. */
  private async transmit({ cancelOnDisconnect, ...order }: EnteredOrder): Promise<void> {
    const answer = await (cancelOnDisconnect
      ? this.account.stream.placeUntilDisconnect(order)
      : this.bourse.place(order));
    // The message of a fill also says what happened to the rest of the order.
    const isAnnounced = !isZero(answer.filledQuantity ?? '0') && !answer.repeated && this.account.state === 'live';
    if (!isAnnounced) {
      this.page.notify(describeAnswer(order, answer), answer.status === 'cancelled' ? 'warning' : 'success');
    }
  }

  private async route(order: EnteredOrder): Promise<void> {
    const body = { ...order, account: this.bourse.firm.account };
    const parent = await this.bourse.call('POST', '/v1/routing/orders', body, { repeatable: true });
    // For an order that is filled at once, the message about its fills is enough.
    if (parent.status !== 'filled' || parent.paper || this.account.state !== 'live') {
      this.report(parent);
    }
  }

  private async sendAgain(order: EnteredOrder, clientOrderId: string): Promise<boolean> {
    const text = 'It is not known if the order was placed. You can send it again. It is placed only once.';
    return (
      (await this.ask({ title: 'No answer', text, action: 'Send again', tone: order.side })) &&
      this.send(order, clientOrderId)
    );
  }

  /** Equal for equal orders of the same user. */
  private keyOf(order: NewOrder): string {
    return JSON.stringify([this.bourse.session.user, this.account.details?.account, order]);
  }

  private async instrument(symbol: string): Promise<Instrument> {
    return (await this.account.findInstrument(symbol)) ?? refuse(`${symbol} is not traded on the exchange.`);
  }

  /** A confirmation counts only for the user who was asked. */
  private async ask(question: OrderQuestion): Promise<boolean> {
    const { epoch } = this.bourse.session;
    return (await this.page.ask(question)) && this.requireSession(epoch);
  }

  private requireSession(epoch: number): true {
    return epoch === this.bourse.session.epoch || refuse('The session has ended. Nothing was sent.');
  }

  private done(text: string): true {
    this.page.notify(text, 'success');
    return true;
  }

  private async attempt({ failed }: EntryOptions, command: () => Promise<boolean>): Promise<boolean> {
    try {
      return this.account.state === 'out' ? refuse('Sign in as a trader first.') : await command();
    } catch (error) {
      if (failed === undefined) {
        this.page.notify(messageOf(error), 'error');
      } else {
        failed(messageOf(error), error instanceof Problem ? error.field : undefined);
      }
      return false;
    }
  }
}

function refuse(reason: string): never {
  throw new Problem(0, 'not-sent', reason);
}
