import {
  Problem,
  randomId,
  type Bourse,
  type Instrument,
  type NewOrder,
  type OpenOrder,
  type OrderAnswer,
  type OrderChange,
  type Schema,
  type Side,
} from '../../../clients/typescript/src/bourse.ts';
import { abs, decimal, isZero, plus, text, type Decimal } from '../format/decimal.ts';
import { Value } from '../kit/value.ts';
import type { AccountStore } from './account-store.ts';
import { parentOf, type ParentOrder } from './algorithms.ts';
import { isExit } from './exits.ts';
import { algorithmFacts, factsOf, warningsOf, type DryRun, type Fact } from './order-review.ts';
import { describeAlgorithm, describeAnswer, describeOrder, SIDES, type EnteredOrder } from './order-text.ts';
import { closedBy, hasChanged, hasMoved, remember, termsOfOrder, type Facts } from './outdated.ts';
import { messageOf } from './problem-text.ts';

const WHY_ASKED =
  'Shift shortcuts always need confirmation, in case you meant to type a capital letter. Add Alt to send immediately.';
const SESSION_ENDED = 'The session has ended. Nothing was sent.';

type Sent = OrderAnswer | ParentOrder;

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
  /** Returns a message once the facts of the question have changed, which ends it. */
  readonly outdated?: () => Promise<string | undefined> | string | undefined;
}

/** What order entry needs from the page. */
export interface OrderEntryHost {
  ask(question: OrderQuestion): Promise<boolean>;
  notify(text: string, tone: 'success' | 'warning' | 'error'): void;
  marketPrice(symbol: string): string | undefined;
  /** What gives the prices and quantities of an instrument their meaning, such as its phase and its splits. */
  marketFacts(symbol: string): Facts;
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
  /** The symbols whose position is being closed or reversed. */
  private readonly closing = new Set<string>();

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
      if (!(await this.askToChange(order, warnings, options, id))) {
        return false;
      }
      await this.bourse.call('PUT', `/v1/orders/${id}`, change);
      return this.done('Order modified.');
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
      return this.done('Order cancelled.');
    });
  }

  /** Cancels the orders at one price. It asks if the user wants that, since a click there can be a near miss. */
  cancelRow(orders: readonly OpenOrder[]): Promise<boolean> {
    return this.attempt({}, async () => {
      const what = orders.length === 1 ? 'the order' : `${orders.length} orders`;
      const question = {
        title: `Cancel ${what}`,
        text: `Cancel ${what} at this price level?`,
        action: `Cancel ${what}`,
      };
      const outdated = remember(() => ({
        'The price level': orders.map(({ id }) => termsOfOrder(this.account.orders.get(id))).join(),
      }));
      return (
        (await this.askIfNeeded({ ...question, tone: 'danger', outdated }, {})) &&
        (await Promise.all(orders.map((order) => this.cancel(order)))).every(Boolean)
      );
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
      const orders = side === undefined ? 'orders' : `${side} orders`;
      const text = `Cancel all open ${orders} in ${symbol ?? 'all instruments'}? This includes protective stops.`;
      if (!(await this.ask({ title: 'Cancel all orders', text, action: 'Cancel all', tone: 'danger' }))) {
        return false;
      }
      const count = await this.cancelOpen(symbol, side);
      return this.done(count === 1 ? '1 order cancelled.' : `${count} orders cancelled.`);
    });
  }

  /** Cancels the orders of an instrument, and trades its position at the market. The exchange finds the quantity. */
  close(symbol: string, options: EntryOptions = {}): Promise<boolean> {
    return this.tradePosition(symbol, false, options);
  }

  /** Like `close`, and then opens as much on the other side as the exchange has closed. */
  reverse(symbol: string, options: EntryOptions = {}): Promise<boolean> {
    return this.tradePosition(symbol, true, options);
  }

  /**
   * Puts an order in the place of an open one, with no other command in between, so that a position is never without
   * its exit. If the exchange rejects it, `before` is placed again.
   */
  substitute(id: string, order: NewOrder, before: NewOrder, options: EntryOptions = {}): Promise<boolean> {
    return this.attempt(options, async () => {
      const warnings = warningsOf(order, this.page.marketPrice(order.symbol));
      if (!(await this.askToChange(order, warnings, options, id))) {
        return false;
      }
      // Dry run first: during a halt, the batch would cancel the old order and place neither. Ignore insufficient
      // funds, which the old order may be holding.
      await this.dryRun(order).catch(
        (error: Problem) => error.code.startsWith('insufficient-') || Promise.reject(error),
      );
      if (this.account.orders.get(id)?.remainingQuantity !== before.quantity) {
        refuse('The order has changed or is no longer open. Nothing was sent.');
      }
      const [cancelled, placed] = await this.bourse.batch([{ cancel: { id } }, { place: order }]);
      if (placed?.problem === undefined) {
        return this.done('Order modified.');
      }
      const isLost =
        cancelled?.problem === undefined &&
        (await this.bourse.place(before).then(
          () => false,
          () => true,
        ));
      return refuse(placed.problem.detail + (isLost ? ' The previous order was cancelled. Check your position.' : ''));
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
    return decimal(this.account.position(symbol)?.quantity ?? '0');
  }

  private tradePosition(symbol: string, reverses: boolean, options: EntryOptions): Promise<boolean> {
    return this.attempt(options, async () => {
      if (this.closing.has(symbol)) {
        refuse(`The position in ${symbol} is already being closed.`);
      }
      this.closing.add(symbol);
      return this.confirmAndClose(symbol, reverses, options).finally(() => this.closing.delete(symbol));
    });
  }

  private async confirmAndClose(symbol: string, reverses: boolean, options: EntryOptions): Promise<boolean> {
    const { epoch } = this.bourse.session;
    const currentOrder = async (): Promise<NewOrder> => {
      await this.account.refresh();
      this.requireSession(epoch);
      const held = this.held(symbol);
      const side = held.units > 0n ? 'sell' : held.units < 0n ? 'buy' : refuse(`You have no position in ${symbol}.`);
      return reverses
        ? opening(symbol, side, text(abs(plus(held, held))))
        : { symbol, side, quantity: text(abs(held)), closePosition: true };
    };
    const order = await currentOrder();
    // An order that closes may use what exits hold, and they go on to protect what it cannot trade.
    const others = this.account.ordersOf(symbol).filter((open) => !isExit(open));
    if (others.length + this.account.algorithms.of(symbol).length === 0) {
      return (await this.isConfirmed(order, options)) && this.sendClosing(order, reverses);
    }
    // Open orders hold shares, money or margin. They stay if the order would be rejected for another reason, or
    // if the account has too little margin even without them.
    const lacksMargin = (this.account.details?.margin?.state ?? 'normal') !== 'normal';
    const run = await this.dryRun(order).catch((error: Problem) =>
      (error.code.startsWith('insufficient-') && !(reverses && lacksMargin)) ||
      (!reverses && error.code === 'position-in-orders')
        ? undefined
        : Promise.reject(error),
    );
    const question = {
      ...this.questionAbout(order, '', run),
      text: `${describeOrder(order, '')} Your open orders in ${symbol}, including stops, will be cancelled first.`,
    };
    if (!(await this.askIfNeeded(question, options))) {
      return false;
    }
    await this.cancelOpen(symbol);
    let isPlaced = false;
    try {
      // Fills before the cancellation can change the quantity, and even the side.
      const now = await currentOrder();
      const again = this.keyOf(now) === this.keyOf(order) ? { confirm: false } : options;
      isPlaced = (await this.isConfirmed(now, again, question.warnings)) && (await this.sendClosing(now, reverses));
      return isPlaced;
    } finally {
      if (!isPlaced) {
        this.page.notify(
          `Your orders in ${symbol}, including stops, were cancelled, but the new order was not confirmed.`,
          'error',
        );
      }
    }
  }

  /** Sends no quantity that the page has remembered, so a position that is gone cannot turn into its opposite. */
  private async sendClosing({ symbol, side }: NewOrder, reverses: boolean): Promise<boolean> {
    const { epoch } = this.bourse.session;
    const closed = await this.send({ symbol, side, closePosition: true }, randomId());
    if (closed === undefined || !reverses) {
      return closed !== undefined;
    }
    try {
      this.requireSession(epoch);
      const quantity = closed.status === 'filled' ? closed.filledQuantity : undefined;
      await this.send(opening(symbol, side, quantity ?? refuse('It could not be closed immediately.')), randomId());
    } catch (error) {
      this.page.notify(`The position in ${symbol} was not reversed. ${messageOf(error)}`, 'error');
    }
    return true;
  }

  private async enter(order: EnteredOrder, options: EntryOptions): Promise<boolean> {
    const answer =
      this.unsettled?.key === this.keyOf(order)
        ? await this.sendAgain(order, this.unsettled.clientOrderId)
        : (await this.isConfirmed(order, options)) && (await this.send(order, randomId()));
    return Boolean(answer);
  }

  /** `accepted` has the warnings that the user has already confirmed. */
  private async isConfirmed(
    order: EnteredOrder,
    options: EntryOptions,
    accepted?: readonly string[],
  ): Promise<boolean> {
    const instrument = await this.instrument(order.symbol);
    // A limit protects an order, so one click need not wait for a dry run.
    const isProtected = order.price !== undefined && (order.stopLossPrice ?? order.takeProfitPrice) === undefined;
    const run = !order.algorithm && (this.asks(options) || !isProtected) ? await this.dryRun(order) : undefined;
    const last = this.page.marketPrice(order.symbol);
    const facts = run ? factsOf(order, instrument, run, this.account.details) : algorithmFacts(order, instrument, last);
    return this.askIfNeeded({ ...this.questionAbout(order, instrument.quote, run), facts }, options, accepted);
  }

  private questionAbout(order: EnteredOrder, quote: string, run: DryRun | undefined): OrderQuestion {
    return {
      title: 'Confirm order',
      text: describeOrder(order, quote),
      warnings: warningsOf(order, this.page.marketPrice(order.symbol), run),
      action: SIDES[order.side],
      tone: order.side,
      outdated: this.watchFacts(order, run),
    };
  }

  /** `id` is that of the open order. An algorithm has none. */
  private askToChange(
    order: NewOrder,
    warnings: readonly string[],
    options: EntryOptions,
    id?: string,
  ): Promise<boolean> {
    const outdated = this.watchFacts(order, undefined, id);
    const question = { title: 'Modify order', text: describeOrder(order, ''), warnings, outdated };
    return this.askIfNeeded({ ...question, action: 'Modify', tone: order.side }, options);
  }

  /** The facts of a question about an order: the position that it closes, the market, and its dry run if it has one. */
  private watchFacts(order: EnteredOrder, run: DryRun | undefined, id?: string): () => Promise<string | undefined> {
    const { symbol } = order;
    const changed = remember(() => ({
      'The order': id && termsOfOrder(this.account.orders.get(id)),
      'The position': closedBy(order, this.held(symbol)),
      ...this.page.marketFacts(symbol),
    }));
    const last = this.page.marketPrice(symbol);
    return async () => {
      // If the exchange does not answer, the order itself will say so.
      const now = run && (await this.bourse.preview(sendable(order)).catch(() => undefined));
      const isOther =
        run &&
        now?.accepted &&
        (hasMoved(run.averagePrice, now.averagePrice) ||
          isZero(run.cancelledQuantity) !== isZero(now.cancelledQuantity));
      return (
        changed() ??
        (hasMoved(last, this.page.marketPrice(symbol)) ? hasChanged('The market price') : undefined) ??
        (isOther ? hasChanged('The order book') : undefined) ??
        (now?.accepted === false ? `Nothing was sent. ${now.problem.detail}` : undefined)
      );
    };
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
          'Orders are now sent without confirmation. To undo this, turn on “Confirm” in the ticket or ladder.',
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
  async dryRun(order: EnteredOrder): Promise<DryRun> {
    const preview = await this.bourse.preview(sendable(order));
    if (!preview.accepted) {
      const { status, code, detail, field } = preview.problem;
      throw new Problem(status, code, detail, { field });
    }
    return preview;
  }

  /** Returns undefined if there is no answer, and the user does not send the order again. */
  private async send(order: EnteredOrder, clientOrderId: string): Promise<Sent | undefined> {
    const key = this.keyOf(order);
    try {
      const named = { ...order, clientOrderId };
      const answer = await (order.algorithm ? this.route(named) : this.transmit(named));
      if (this.unsettled?.clientOrderId === clientOrderId) {
        this.unsettled = undefined;
      }
      return answer;
    } catch (error) {
      if (error instanceof Problem && error.code === 'unknown-outcome' && key === this.keyOf(order)) {
        this.unsettled = { key, clientOrderId };
        return this.sendAgain(order, clientOrderId);
      }
      throw error;
    }
  }

  /** An order that ends with the connection is sent by WebSocket. */
  private async transmit({ cancelOnDisconnect, ...order }: EnteredOrder): Promise<Sent> {
    const answer = await (cancelOnDisconnect
      ? this.account.stream.placeUntilDisconnect(order)
      : this.bourse.place(order));
    // The message of a fill also says what happened to the rest of the order.
    const isAnnounced = !isZero(answer.filledQuantity ?? '0') && !answer.repeated && this.account.state === 'live';
    if (!isAnnounced) {
      this.page.notify(describeAnswer(order, answer), answer.status === 'cancelled' ? 'warning' : 'success');
    }
    return answer;
  }

  private async route(order: EnteredOrder): Promise<Sent> {
    const body = { ...order, account: this.bourse.firm.account };
    const parent = await this.bourse.call('POST', '/v1/routing/orders', body, { repeatable: true });
    // For an order that is filled at once, the message about its fills is enough.
    if (parent.status !== 'filled' || parent.paper || this.account.state !== 'live') {
      this.report(parent);
    }
    return parent;
  }

  private async sendAgain(order: EnteredOrder, clientOrderId: string): Promise<Sent | undefined> {
    const text = 'The order status is unknown. It is safe to resend: the order will not be placed twice.';
    const isWanted = await this.ask({ title: 'No response', text, action: 'Resend', tone: order.side });
    return isWanted ? this.send(order, clientOrderId) : undefined;
  }

  /** Equal for equal orders of the same user. */
  private keyOf(order: NewOrder): string {
    return JSON.stringify([this.bourse.session.user, this.account.details?.account, order]);
  }

  private async instrument(symbol: string): Promise<Instrument> {
    return (await this.account.findInstrument(symbol)) ?? refuse(`${symbol} is not traded on the exchange.`);
  }

  /** A confirmation counts only for the user who was asked, and only while its facts hold. */
  private async ask(question: OrderQuestion): Promise<boolean> {
    const { epoch } = this.bourse.session;
    const outdated = async (): Promise<string | undefined> => {
      const message = await question.outdated?.();
      return epoch === this.bourse.session.epoch ? message : SESSION_ENDED;
    };
    const isConfirmed = await this.page.ask({ ...question, outdated });
    const message = isConfirmed ? await outdated() : undefined;
    return message === undefined ? isConfirmed : refuse(message);
  }

  private requireSession(epoch: number): true {
    return epoch === this.bourse.session.epoch || refuse(SESSION_ENDED);
  }

  private done(text: string): true {
    this.page.notify(text, 'success');
    return true;
  }

  private async attempt({ failed }: EntryOptions, command: () => Promise<boolean>): Promise<boolean> {
    try {
      return this.account.state === 'out' ? refuse('Log in as a trader first.') : await command();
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

function opening(symbol: string, side: Side, quantity: string): NewOrder {
  return { symbol, side, quantity, ...(side === 'sell' && { sellShort: true }) };
}

/** An order for a dry run. The quantity of one that closes the position is only for the user to read. */
function sendable({ cancelOnDisconnect: _, ...order }: EnteredOrder): NewOrder {
  const { quantity: __, ...unsized } = order;
  return order.closePosition ? unsized : order;
}

function refuse(reason: string): never {
  throw new Problem(0, 'not-sent', reason);
}
