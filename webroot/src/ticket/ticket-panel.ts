import { html, nothing, type TemplateResult } from 'lit';
import type { Instrument, NewOrder, Side } from '../../../clients/typescript/src/bourse.ts';
import { tookEffect } from '../actions/applied.ts';
import { showAccount } from '../account/account-panel.ts';
import { review } from '../account/confirmation.ts';
import { factsOf, warningsOf, type DryRun } from '../account/order-review.ts';
import { formatAverage } from '../account/order-text.ts';
import { messageOf } from '../account/problem-text.ts';
import { profit } from '../account/profit.ts';

import { mayReverse, maySellShort, reduceOnlyWarning } from '../account/short-sales.ts';
import { instrumentOf, marketPrice, trading } from '../account/trading.ts';
import { registrationButton } from '../account/sign-in-dialog.ts';
import { isZero } from '../format/decimal.ts';
import { formatDecimal } from '../format/number.ts';
import { closeOn, onNextFrame, poll } from '../kit/schedule.ts';
import { marketTime } from '../market-time.ts';
import { markets } from '../market/markets.ts';
import { decimalText } from '../market/scaled.ts';
import type { Panel, PanelStatus, PickedPrice } from '../workspace/panel.ts';
import { check, EMPTY, FIELDS, forNewInstrument, has, orderOf, type Draft, type Faults, type Field } from './draft.ts';
import { ticketFields } from './ticket-fields.ts';
import './ticket.css';

const { session, account, orders } = trading;

/** A changed order gets its dry run within this time, in milliseconds. */
const ESTIMATE_WITHIN = 250;
/** Age at which a dry run is repeated, since the market moves. */
const ESTIMATE_AGAIN = 3_000;

/** The dry run of an order, or the reason for its rejection. */
interface Estimate {
  readonly order: string;
  readonly time: number;
  readonly run?: DryRun;
  readonly rejection?: string;
}

/** Another layout has another ticket, which starts with this. */
let lastDraft = EMPTY;
session.watch(() => (lastDraft = EMPTY));

export function mount(panel: Panel): void {
  new Ticket(panel).start();
}

class Ticket {
  private draft = EMPTY;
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
    const earlier = lastDraft;
    session.watch(() => this.change(EMPTY), panel.closed);
    this.change(earlier);
    panel.symbol.watch(() => this.change(forNewInstrument(this.draft)), panel.closed);
    // A price or a quantity from before a split would make another order.
    tookEffect.on(
      ({ type, symbol }) => type === 'split' && symbol === this.symbol && this.change({ values: {} }),
      panel.closed,
    );
    orders.asksFirst.watch(this.draw, panel.closed);
    panel.picked.on((picked) => this.take(picked), panel.closed);
    panel.whileShowing((symbol, until) => {
      closeOn(until, markets.watch(symbol, onNextFrame(this.draw)));
      poll(ESTIMATE_WITHIN, () => this.runDry(), until);
      if (account.state === 'live') {
        account.findInstrument(symbol).catch(console.warn);
      }
    });
    const key = (letter: string, label: string, run: () => unknown): void =>
      panel.hotkey({ key: `Shift+${letter}`, label, global: true, run });
    key('B', 'Buy at the market', () => this.quickOrder('buy', 'market'));
    key('S', 'Sell at the market', () => this.quickOrder('sell', 'market'));
    key('D', 'Buy at the bid', () => this.quickOrder('buy', 'limit'));
    key('A', 'Sell at the ask', () => this.quickOrder('sell', 'limit'));
    key('C', 'Close the position', () => this.send(() => orders.close(this.symbol)));
    key('R', 'Reverse the position', () => this.send(() => orders.reverse(this.symbol)));
    key('X', 'Cancel the orders of the instrument', () => this.send(() => orders.cancelAll(this.symbol)));
  }

  private get symbol(): string {
    return this.panel.symbol.value ?? '';
  }

  private get instrument(): Instrument | undefined {
    const instrument = instrumentOf(this.symbol);
    return instrument?.tickSize === undefined ? undefined : instrument;
  }

  /** The order of the draft, if it has no faults. */
  private get order(): NewOrder | undefined {
    const { instrument, draft } = this;
    const isValid = instrument !== undefined && Object.keys(check(draft, instrument, marketTime())).length === 0;
    return isValid ? orderOf(draft, instrument.symbol) : undefined;
  }

  private change(change: Partial<Draft>): void {
    this.draft = lastDraft = { ...this.draft, ...change };
    this.faults = {};
    this.error = undefined;
    this.draw();
  }

  /** A market order has no price, so it becomes a limit order. */
  private take({ price, side = this.draft.side, quantity }: PickedPrice): void {
    const { kind, values } = this.draft;
    const field = kind === 'stop' || kind === 'trailing' ? 'stopPrice' : 'price';
    this.change({
      side,
      kind: kind === 'market' ? 'limit' : kind,
      values: { ...values, [field]: price, ...(quantity && { quantity }) },
      ...(quantity && { size: 'quantity' }),
    });
  }

  private best(side: Side): string | undefined {
    const market = markets.get(this.symbol);
    const level = (side === 'buy' ? market?.bids : market?.asks)?.[0];
    return market && level && decimalText(level[0], market.scale.price);
  }

  /** An order with the size of the draft, and none of its options but the short sale. */
  private quickOrder(side: Side, kind: 'market' | 'limit'): void {
    const { values } = this.draft;
    const size = has('amount', this.draft) ? 'amount' : 'quantity';
    const price = this.best(side) ?? '';
    if (kind === 'limit' && price === '') {
      this.showFaults({}, `The book has no ${side === 'buy' ? 'bid' : 'ask'}.`);
    } else {
      this.submit({
        ...EMPTY,
        side,
        kind,
        size,
        sellShort: this.draft.sellShort && this.draft.side === 'sell',
        values: { [size]: values[size], price },
      });
    }
  }

  private submit(draft: Draft): void {
    const { instrument } = this;
    if (instrument === undefined) {
      return;
    }
    const failed = (message: string, field = ''): void =>
      field in FIELDS && has(field as Field, this.draft)
        ? this.showFaults({ [field]: message })
        : this.showFaults({}, message);
    this.showFaults(check(draft, instrument, marketTime()));
    if (Object.keys(this.faults).length === 0) {
      void this.send(() => orders.place(orderOf(draft, instrument.symbol), { failed }));
    }
  }

  /** Runs one command at a time, so that a double click or a held key sends nothing twice. */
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

  private async runDry(): Promise<void> {
    const { order, estimate } = this;
    const asked = { order: JSON.stringify(order), time: performance.now() };
    const isFresh =
      estimate !== undefined && estimate.order === asked.order && asked.time - estimate.time < ESTIMATE_AGAIN;
    if (order !== undefined && account.state === 'live' && !isFresh) {
      this.estimate = await orders.dryRun(order).then(
        (run) => ({ ...asked, run }),
        (error: unknown) => ({ ...asked, rejection: messageOf(error) }),
      );
      this.draw();
    }
  }

  private status(): PanelStatus {
    const { state, phase = '' } = markets.get(this.symbol) ?? {};
    return state === 'stale' ? state : phase === 'halted' ? phase : phase.includes('auction') ? 'auction' : 'ready';
  }

  private content(): TemplateResult {
    const { instrument, draft, faults } = this;
    if (instrument === undefined || !account.canTrade) {
      return html`<div class="account-notice">${this.obstacle()}</div>`;
    }
    const asset = draft.side === 'buy' ? instrument.quote : instrument.base;
    const available = { asset, amount: account.balance(asset)?.available ?? '0' };
    const submit = (event: Event): void => {
      event.preventDefault();
      this.submit(this.draft);
    };
    return html`<form class="ticket" data-side=${draft.side} autocomplete="off" novalidate @submit=${submit}>
      <div class="scroll stack padded">
        <div class="ticket-quotes">
          ${this.quote('Bid', this.best('buy'))}${this.quote('Last', marketPrice(this.symbol))}${this.quote('Ask', this.best('sell'))}
        </div>
        ${ticketFields({ draft, faults, instrument, available, maySellShort: maySellShort(account.details, instrument.quote), change: (change) => this.change(change) })}
      </div>
      <div class="ticket-send stack padded">
        ${reduceOnlyWarning(account.details)} ${this.outlook(instrument)} ${this.position()}
        <label
          ><input
            type="checkbox"
            .checked=${orders.asksFirst.value}
            @change=${() => orders.asksFirst.set(!orders.asksFirst.value)}
          />Ask before sending</label
        >
        <button class="button ${draft.side}" data-testid="review" aria-disabled=${this.isSending}>
          Review: ${draft.side}${draft.sellShort && has('sellShort', draft) ? ' short' : ''} ${instrument.symbol}
        </button>
      </div>
    </form>`;
  }

  private obstacle(): unknown {
    if (account.canTrade) {
      return this.symbol === '' ? 'Select an instrument.' : `${this.symbol} is not traded on the exchange.`;
    }
    if (!account.hasTradingRole) {
      return `The role ${account.firm?.role} cannot trade.`;
    }
    return account.details?.killed
      ? 'An operator has blocked this account.'
      : html`<p>You can trade when your account is verified. It is ${account.details?.verification}.</p>
          ${registrationButton('Show verification')}`;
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

  /** Cost, risk and warnings. A dry run is shown only with the order that it was made for. */
  private outlook(instrument: Instrument): unknown {
    const { order, estimate, error } = this;
    if (error !== undefined) {
      return html`<p class="error" role="alert">${error}</p>`;
    }
    if (order === undefined || Object.keys(this.faults).length > 0) {
      return nothing;
    }
    const { run, rejection } = estimate?.order === JSON.stringify(order) ? estimate : {};
    const warnings = warningsOf(order, marketPrice(order.symbol), run);
    return review(run ? factsOf(order, instrument, run) : [], rejection ? [...warnings, rejection] : warnings);
  }

  private position(): unknown {
    const { symbol } = this;
    const position = account.position(symbol);
    if (position === undefined || isZero(position.quantity)) {
      return nothing;
    }
    const { quantity, averagePrice, unrealisedProfit } = position;
    return html`<div class="ticket-position">
      <span class="number gap"
        ><span class="quiet">${quantity.startsWith('-') ? 'Short' : 'Own'}</span>
        ${formatDecimal(quantity.replace('-', ''))}${averagePrice && ` at ${formatAverage(averagePrice)}`} ·
        ${profit(unrealisedProfit)}</span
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
