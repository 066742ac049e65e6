import { html, nothing, type TemplateResult } from 'lit';
import type { Instrument, Problem, Side } from '../../../clients/typescript/src/bourse.ts';
import { asksFirstSwitch } from '../account/asks-first.ts';
import { tookEffect } from '../actions/applied.ts';
import { showAccount } from '../account/account-panel.ts';
import { review } from '../account/confirmation.ts';
import { coverable, sellable } from '../account/exits.ts';
import type { TradedInstrument } from '../account/fees.ts';
import { hasCredit, marginWarning, mayReverse } from '../account/margin.ts';
import { byKey, type EntryOptions } from '../account/order-entry.ts';
import { algorithmFacts, factsOf, warningsOf, type DryRun } from '../account/order-review.ts';
import { enterOrderSize, isOrderSize, orderSize } from '../account/order-size.ts';
import { formatAverage, sideOf, type EnteredOrder } from '../account/order-text.ts';
import { messageOf } from '../account/problem-text.ts';
import { openProfit, profit } from '../account/profit.ts';
import { protectionBadge } from '../account/protection.ts';
import { instrumentOf, marketPrice, trading } from '../account/trading.ts';
import { registrationButton } from '../account/sign-in-dialog.ts';
import { decimal, isZero, parse, plus, text } from '../format/decimal.ts';
import { fieldText, formatDecimal, formatQuantity } from '../format/number.ts';
import { closeOn, onNextFrame, poll } from '../kit/schedule.ts';
import { stored } from '../kit/storage.ts';
import { toast } from '../kit/toast.ts';
import { marketTime } from '../market-time.ts';
import { markets } from '../market/markets.ts';
import { decimalText } from '../market/scaled.ts';
import { lends } from '../offered.ts';
import { configuration } from '../shell/services.ts';
import type { Panel, PanelStatus, PickedPrice } from '../workspace/panel.ts';
import { borrowable, highestThatFits, spendable, type Prices } from './credit.ts';
import {
  EMPTY,
  FIELDS,
  forNewInstrument,
  has,
  isAlgorithm,
  isEntered,
  numberOf,
  reduces,
  sized,
  sizeOf,
  type Draft,
  type Faults,
  type Field,
} from './draft.ts';
import { KeptDrafts, type KeptDraft } from './kept-drafts.ts';
import { ORDER_KEYS } from './keys.ts';
import { plan, type Plan } from './plan.ts';
import { ticketFields } from './ticket-fields.ts';
import './ticket.css';

const { session, account, orders } = trading;

/** A changed order gets its dry run within this time, in milliseconds. */
const ESTIMATE_WITHIN = 250;
/** Age at which a dry run is repeated, since the market moves. */
const ESTIMATE_AGAIN = 3_000;
/** Age at which the margin terms and mark prices are read again. */
const TERMS_AGAIN = 30_000;
/** A key waits this long for the account and the book of a ticket that it has just opened. */
const KEY_WAITS = 3_000;
const BEYOND_CREDIT = ['insufficient-margin', 'credit-limit', 'nothing-to-borrow'];

/** The dry run of a draft's order, or the reason for its rejection. */
interface Estimate {
  readonly key: string;
  readonly order: EnteredOrder;
  readonly time: number;
  readonly run?: DryRun;
  readonly rejection?: string;
}

const drafts = new KeptDrafts(stored<readonly KeptDraft[]>('drafts', []));

export function mount(panel: Panel): void {
  new Ticket(panel).start();
}

/** Drops a quantity that another panel has replaced. */
function withOrderSize(draft: Draft): Draft {
  const { quantity = '', ...others } = draft.values;
  return isOrderSize(quantity) ? draft : { ...draft, values: others };
}

class Ticket {
  /** What the user has entered. Without a quantity, the ticket has the order size that all panels share. */
  private typed = EMPTY;
  /** The user whose draft it is, or nobody. */
  private owner = '';
  /** The limit of a draft in which the user has entered none. */
  private suggested: { readonly key: string; readonly price: string | undefined } | undefined;
  private faults: Faults = {};
  /** An error that belongs to no field. */
  private error: string | undefined;
  private estimate: Estimate | undefined;
  private isSending = false;
  private readonly draw: () => void;

  constructor(private readonly panel: Panel) {
    this.draw = showAccount(panel, { purpose: 'trade', content: () => this.content(), status: () => this.status() });
  }

  start(): void {
    const { panel } = this;
    panel.symbol.watch(() => this.restore() || this.keep(forNewInstrument(this.typed)), panel.closed);
    session.watch(() => this.restore(), panel.closed);
    orderSize.watch(() => this.show(withOrderSize(this.typed)), panel.closed);
    // After a split, the entered price and quantity would mean a different order. Clear them, and the suggested limit
    // too.
    tookEffect.on(({ type, symbol }) => {
      if (type === 'split' && symbol === this.symbol) {
        this.keep({ ...this.typed, values: { ...EMPTY.values, quantity: '', price: '' } });
      }
    }, panel.closed);
    orders.asksFirst.watch(this.draw, panel.closed);
    panel.picked.on((picked) => this.take(picked), panel.closed);
    panel.whileShowing((symbol, until) => {
      closeOn(until, markets.watch(symbol, onNextFrame(this.draw)));
      poll(ESTIMATE_WITHIN, () => this.runDry(), until);
      poll(TERMS_AGAIN, () => account.refreshTerms(), until);
      if (account.state === 'live') {
        account.findInstrument(symbol).catch(console.warn);
      }
    });
    const key = (name: keyof typeof ORDER_KEYS, run: (options: EntryOptions) => unknown): void =>
      panel.hotkey({
        key: name,
        label: ORDER_KEYS[name],
        global: true,
        run: (mayBeText) => void this.pressed(name, () => run(byKey(mayBeText))),
      });
    key('Shift+B', (options) => this.quickOrder('buy', 'market', options));
    key('Shift+S', (options) => this.quickOrder('sell', 'market', options));
    key('Shift+D', (options) => this.quickOrder('buy', 'limit', options));
    key('Shift+A', (options) => this.quickOrder('sell', 'limit', options));
    key('Shift+C', (options) => this.send(() => orders.close(this.symbol, options)));
    key('Shift+R', (options) => this.send(() => orders.reverse(this.symbol, options)));
    key('Shift+X', () => this.send(() => orders.cancelAll(this.symbol)));
  }

  private get symbol(): string {
    return this.panel.symbol.value ?? '';
  }

  private get instrument(): TradedInstrument | undefined {
    const instrument = instrumentOf(this.symbol);
    return instrument?.tickSize === undefined ? undefined : instrument;
  }

  private get hasFocus(): boolean {
    return this.panel.root.contains(document.activeElement);
  }

  /** Whether the side of the draft reduces a position. */
  private get mayReduce(): boolean {
    const held = account.position(this.symbol)?.quantity ?? '0';
    return !isZero(held) && held.startsWith('-') === (this.typed.side === 'buy');
  }

  /** The draft as the ticket shows it. A stop that protects a position follows it, unless the user decides otherwise. */
  private get draft(): Draft {
    const protects = this.mayReduce && has('stopPrice', this.typed);
    const values = { quantity: fieldText(orderSize.value), ...this.typed.values };
    const typed = { ...this.typed, values, reduceOnly: this.typed.reduceOnly ?? protects };
    const price = this.suggested?.key === this.situation ? this.suggested.price : undefined;
    return price === undefined || typed.values.price !== undefined || !['limit', 'iceberg'].includes(typed.kind)
      ? typed
      : { ...typed, values: { ...typed.values, price: fieldText(price) } };
  }

  private get situation(): string {
    return [this.owner, this.symbol, this.typed.side, this.typed.kind].join();
  }

  /** The limit follows the market until the user begins to enter the order. */
  private suggest(): void {
    const { typed, suggested, situation } = this;
    const focused = this.panel.root.querySelector<HTMLInputElement>('[name=price]:focus');
    const hasBegun = isEntered(sizeOf(this.draft), typed) || focused !== null;
    const isStale = suggested?.key !== situation || suggested.price === undefined || !hasBegun;
    if (isStale && (markets.get(this.symbol)?.state ?? 'loading') !== 'loading') {
      const resting = typed.kind === 'iceberg' ? this.best(typed.side) : undefined;
      this.suggested = { key: situation, price: resting ?? this.touch(typed.side) };
      if (focused !== null && typed.values.price === undefined) {
        // What the user is about to type must replace the suggestion, and not be added to it.
        queueMicrotask(() => focused.select());
      }
    }
  }

  private plan(draft: Draft, instrument: TradedInstrument): Plan {
    return plan(draft, instrument, this.touch(draft.side), marketTime());
  }

  /** Shows the draft of the present user. Returns false if that user had it before. */
  private restore(): boolean {
    const owner = session.state === 'in' && this.symbol !== '' ? session.user : '';
    if (owner === this.owner) {
      return false;
    }
    this.owner = owner;
    this.show(owner === '' ? EMPTY : withOrderSize(drafts.find(owner, this.symbol, Date.now())));
    return true;
  }

  /** Changes the draft. A suggested value remains a suggestion if the change merely repeats it. */
  private change({ reduceOnly, ...change }: Partial<Draft>): void {
    const isDecided = reduceOnly !== undefined && reduceOnly !== this.draft.reduceOnly;
    const next = { ...this.typed, ...change, ...(isDecided && { reduceOnly }) };
    const entered = Object.entries(next.values).filter(
      ([field, value]) =>
        this.typed.values[field as Field] !== undefined || value !== this.draft.values[field as Field],
    );
    this.keep({ ...next, values: Object.fromEntries(entered) });
  }

  private keep(next: Draft): void {
    const draft = next.side === this.typed.side ? next : { ...next, reduceOnly: undefined };
    const isNewSize = draft.values.quantity !== this.typed.values.quantity;
    if (this.owner !== '') {
      drafts.keep(this.owner, this.symbol, draft, Date.now());
    }
    this.show(draft);
    if (isNewSize) {
      enterOrderSize(draft.values.quantity ?? '', instrumentOf(this.symbol)?.lotSize);
    }
  }

  private show(draft: Draft): void {
    this.typed = draft;
    this.faults = {};
    this.error = undefined;
    this.draw();
  }

  /** A market order has no price, so it becomes a limit order if it gets one. */
  private take({ price, side = this.typed.side, quantity }: PickedPrice): void {
    const { kind, values } = this.typed;
    if (price === undefined && kind === 'limit') {
      // Choosing only a side starts a new order, so its limit follows the market again.
      const { price: _, ...others } = values;
      this.suggested = undefined;
      this.keep({ ...this.typed, side, values: others });
      return;
    }
    const field = kind === 'stop' || kind === 'trailing' ? 'stopPrice' : 'price';
    this.keep({
      ...this.typed,
      side,
      kind: kind === 'market' && price !== undefined ? 'limit' : kind,
      values: {
        ...values,
        ...(price && { [field]: fieldText(price) }),
        ...(quantity && { quantity: fieldText(quantity) }),
      },
      ...(quantity && { size: 'quantity' }),
    });
  }

  private best(side: Side): string | undefined {
    const market = markets.get(this.symbol);
    const level = (side === 'buy' ? market?.bids : market?.asks)?.[0];
    return market && level && decimalText(level[0], market.scale.price);
  }

  /** The price at which an order would trade now, or else the last one. */
  private touch(side: Side): string | undefined {
    return this.best(side === 'buy' ? 'sell' : 'buy') ?? marketPrice(this.symbol) ?? this.best(side);
  }

  /** Runs the command of a key, or says why it cannot. */
  private async pressed(key: keyof typeof ORDER_KEYS, run: () => unknown): Promise<void> {
    const { symbol } = this;
    const { epoch } = trading.bourse.session;
    const isLoading = (): boolean =>
      account.state === 'loading' ||
      (account.state === 'live' && (markets.get(symbol)?.state ?? 'loading') === 'loading');
    for (const end = performance.now() + KEY_WAITS; symbol !== '' && isLoading() && performance.now() < end;) {
      await new Promise((resume) => setTimeout(resume, 25));
    }
    if (this.instrument === undefined && account.state === 'live') {
      await account.findInstrument(symbol).catch(console.warn);
    }
    const hasChanged = symbol !== this.symbol || epoch !== trading.bourse.session.epoch;
    // Some members of a firm may cancel and not trade.
    const obstacle = this.obstacle(key !== 'Shift+X');
    const reason = hasChanged
      ? 'The instrument or the account has changed.'
      : this.isSending
        ? 'The previous order is still being sent.'
        : obstacle;
    if (reason === undefined) {
      run();
    } else {
      toast(`${key} ignored. ${reason}`, 'warning', 'key');
    }
  }

  /** An order with the size of the draft, and none of its options but the short sale. */
  private quickOrder(side: Side, kind: 'market' | 'limit', options: EntryOptions): void {
    const { draft } = this;
    const size = sizeOf(draft);
    const price = this.best(side) ?? '';
    if (size === 'risk') {
      this.showFaults({}, 'Shortcuts do not attach a stop loss, so enter a quantity or an amount.');
    } else if (kind === 'limit' && price === '') {
      this.showFaults({}, `The book has no ${side === 'buy' ? 'bid' : 'ask'}.`);
    } else {
      this.submit(
        {
          ...EMPTY,
          side,
          kind,
          size,
          sellShort: draft.sellShort && has('sellShort', draft),
          values: { [size]: draft.values[size], price: fieldText(price) },
        },
        options,
      );
    }
  }

  private submit(draft: Draft, options: EntryOptions = {}): void {
    const { instrument } = this;
    if (instrument === undefined) {
      return;
    }
    const failed = (message: string, field = ''): void =>
      field in FIELDS && has(field as Field, this.draft)
        ? this.showFaults({ [field]: message })
        : this.showFaults({}, message);
    const { faults, order } = this.plan(draft, instrument);
    this.showFaults(faults);
    if (order !== undefined) {
      void this.send(() => orders.place(order, { ...options, failed }));
    }
  }

  /** Runs one command at a time, so that an impatient second press sends nothing twice. */
  private async send(command: () => Promise<boolean>): Promise<void> {
    if (!this.isSending) {
      this.isSending = true;
      this.draw();
      await command();
      this.isSending = false;
      this.draw();
    }
  }

  private showFaults(faults: Faults, error?: string): void {
    this.faults = faults;
    this.error = error;
    this.draw();
    const wrong = this.panel.root.querySelector<HTMLElement>('[aria-invalid=true]');
    wrong?.closest('details')?.setAttribute('open', '');
    wrong?.focus();
  }

  /** Exits at a distance from the market move with it, so an estimate belongs to a draft and not to an order. */
  private get estimateKey(): string {
    return JSON.stringify([this.owner, this.symbol, this.draft]);
  }

  private async runDry(): Promise<void> {
    const { instrument, estimate, estimateKey: key } = this;
    const time = performance.now();
    const isFresh = estimate?.key === key && time - estimate.time < ESTIMATE_AGAIN;
    // A ticket that nobody has touched is a complete order too, but must not keep the exchange busy.
    const isWanted = isEntered(sizeOf(this.draft), this.typed) || isEntered('price', this.typed) || this.hasFocus;
    const order = instrument && isWanted && !isFresh ? this.plan(this.draft, instrument).order : undefined;
    if (order !== undefined && order.algorithm === undefined && account.state === 'live') {
      this.estimate = await orders.dryRun(order).then(
        (run) => ({ key, order, time, run }),
        (error: unknown) => ({ key, order, time, rejection: messageOf(error) }),
      );
      this.draw();
    }
  }

  private status(): PanelStatus {
    const { state, phase = '' } = markets.get(this.symbol) ?? {};
    return state === 'stale' ? state : phase === 'halted' ? phase : phase.includes('auction') ? 'auction' : 'ready';
  }

  private content(): TemplateResult {
    const { instrument, faults, error } = this;
    if (instrument === undefined || !account.canTrade) {
      const isUnverified = account.hasTradingRole && account.details?.verification !== 'verified';
      return html`<div class="account-notice">
        <p>${this.obstacle()}</p>
        ${isUnverified ? registrationButton('Show verification') : nothing}
      </div>`;
    }
    this.suggest();
    const { draft } = this;
    const { order, derived } = this.plan(draft, instrument);
    const fields = ticketFields({
      draft,
      faults,
      derived,
      instrument,
      available: this.available(instrument),
      maySellShort: hasCredit(account.details),
      mayReduce: this.mayReduce,
      maySimulate: configuration.value.simulated === true,
      change: (change) => this.change(change),
      resize: (percent) => void this.resize(percent, instrument),
      enter: (field, input) => this.keep({ ...this.typed, values: { ...this.typed.values, [field]: input } }),
    });
    const submit = (event: Event): void => {
      event.preventDefault();
      this.submit(this.draft);
    };
    const side = sideOf({ side: draft.side, sellShort: draft.sellShort && has('sellShort', draft) });
    return html`<form class="ticket" data-side=${draft.side} autocomplete="off" novalidate @submit=${submit}>
      <div class="scroll stack padded">
        <div class="ticket-quotes">
          ${this.quote('Bid', this.best('buy'))}${this.quote('Last', marketPrice(this.symbol))}${this.quote('Ask', this.best('sell'))}
        </div>
        ${fields}
        <div class="ticket-outlook stack" data-testid="outlook">
          ${marginWarning(account.details)}${this.shortSaleHint()}${order && this.outlook(order, instrument)}
        </div>
      </div>
      <div class="ticket-send stack padded">
        ${error === undefined ? this.position() : html`<p class="error" role="alert">${error}</p>`}
        <div class="ticket-action">
          <button class="button ${draft.side}" data-testid="review" aria-disabled=${this.isSending}>
            ${side} ${order?.quantity && formatQuantity(String(order.quantity))} ${instrument.symbol}
          </button>
          ${asksFirstSwitch()}
        </div>
      </div>
    </form>`;
  }

  /** Sizes the draft as a part of what is available, and lowers that to what the exchange would lend. */
  private async resize(percent: number, instrument: TradedInstrument): Promise<void> {
    const [draft, available, last] = [this.draft, this.available(instrument), marketPrice(this.symbol)];
    const at = (part: number): Draft => sized(draft, instrument, available, part, last);
    this.change(at(percent));
    if (!hasCredit(account.details) || has('risk', draft) || reduces(draft) || isAlgorithm(draft.kind)) {
      return;
    }
    const key = this.estimateKey;
    const part = await highestThatFits(percent, async (each) => {
      const { order } = this.plan(at(each), instrument);
      const refusal =
        order &&
        (await orders.dryRun(order).then(
          () => '',
          (error: Problem) => error.code,
        ));
      return !BEYOND_CREDIT.includes(refusal ?? '');
    });
    if (part > 0 && part < percent && key === this.estimateKey) {
      this.change(at(part));
    }
  }

  /** What the percentages are parts of. */
  private available(instrument: TradedInstrument): string {
    const { base, quote } = instrument;
    const { draft, symbol } = this;
    if (reduces(draft)) {
      return this.mayReduce ? (account.position(symbol)?.quantity.replace('-', '') ?? '0') : '0';
    }
    if (has('risk', draft)) {
      return account.totals.find(({ asset }) => asset === quote)?.equity ?? '0';
    }
    const { details } = account;
    const prices = this.prices();
    if (draft.side === 'buy') {
      const owed = coverable(account.position(symbol), account.ordersOf(symbol));
      return details && prices && lends()
        ? text(spendable(details, instrument, prices, owed))
        : (account.balance(quote)?.available ?? '0');
    }
    const own = sellable(account.balance(base), account.ordersOf(symbol));
    return details && prices && draft.sellShort && has('sellShort', draft)
      ? text(plus(decimal(own), borrowable(details, instrument, prices)))
      : own;
  }

  /** A sale that waits for its stop price counts at the last price. */
  private prices(): Prices | undefined {
    const { draft } = this;
    const last = parse(marketPrice(this.symbol) ?? this.instrument?.margin?.markPrice ?? '');
    const limit = numberOf('stopLimitPrice', draft) ?? numberOf('price', draft);
    const order =
      draft.side === 'sell' && has('stopPrice', draft) ? last : (limit ?? parse(this.touch(draft.side) ?? ''));
    return last && { order: order ?? last, last };
  }

  /** Why no order can be sent. */
  private obstacle(trades = true): string | undefined {
    if (account.state === 'out' || account.state === 'no-account') {
      return session.role === 'trader' ? 'Open an account first.' : 'Log in as a trader first.';
    }
    if (account.state === 'loading') {
      return 'Your account is still loading.';
    }
    if (account.canTrade || !trades) {
      const unknown = this.symbol === '' ? 'Select an instrument.' : `${this.symbol} is not traded on the exchange.`;
      return this.instrument === undefined ? unknown : undefined;
    }
    if (!account.hasTradingRole) {
      return `The ${account.firm?.role} role cannot trade.`;
    }
    return account.details?.killed
      ? 'An operator has blocked this account.'
      : `You can trade once your account is verified. Current status: ${account.details?.verification}.`;
  }

  private quote(label: string, price: string | undefined): TemplateResult {
    return html`<button
      type="button"
      class="button ghost"
      title="Use this price"
      ?disabled=${price === undefined}
      @click=${() => price && this.take({ price })}
    >
      <small>${label}</small><b class="number">${price === undefined ? '–' : formatDecimal(price)}</b>
    </button>`;
  }

  /** Warnings, cost and risk. They are shown below the fields, so that they never shift a field. */
  private outlook(current: EnteredOrder, instrument: Instrument): unknown {
    if (Object.keys(this.faults).length > 0 || this.error !== undefined) {
      return nothing;
    }
    const { order = current, run, rejection } = this.estimate?.key === this.estimateKey ? this.estimate : {};
    const last = marketPrice(order.symbol);
    const warnings = warningsOf(order, last, run);
    const facts = run ? factsOf(order, instrument, run, account.details) : algorithmFacts(order, instrument, last);
    return review(facts, rejection ? [...warnings, rejection] : warnings);
  }

  /** A newcomer who sells without shares means a short sale, and may not know its name. */
  private shortSaleHint(): unknown {
    const { draft } = this;
    const quantity = account.position(this.symbol)?.quantity ?? '0';
    const isLong = !isZero(quantity) && !quantity.startsWith('-');
    return has('sellShort', draft) && !draft.sellShort && !isLong && hasCredit(account.details)
      ? html`<p class="quiet">You have no position to sell. To go short, select “Sell short”.</p>`
      : nothing;
  }

  private position(): unknown {
    const { symbol } = this;
    const position = account.position(symbol);
    if (position === undefined || isZero(position.quantity)) {
      return nothing;
    }
    const { quantity, averagePrice } = position;
    return html`<div class="ticket-position">
      <span class="number gap"
        ><span class="quiet">${quantity.startsWith('-') ? 'Short' : 'Long'}</span>
        ${formatQuantity(quantity.replace('-', ''))}${averagePrice && ` at ${formatAverage(averagePrice)}`}<br />${profit(openProfit(position, marketPrice(symbol)), position.asset)}
        ${protectionBadge(account, symbol)}</span
      >
      <button type="button" class="button" title="Shift+C" @click=${() => this.send(() => orders.close(symbol))}>
        Close
      </button>
      <button
        type="button"
        class="button"
        title="Shift+R"
        ?disabled=${!mayReverse(account.details, position)}
        @click=${() => this.send(() => orders.reverse(symbol))}
      >
        Reverse
      </button>
    </div>`;
  }
}
