import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { Instrument, Side, TimeInForce } from '../../../clients/typescript/src/bourse.ts';
import { readNumber } from '../account/entered-number.ts';
import { SIDES, TIMES_IN_FORCE } from '../account/order-text.ts';
import { marketPrice, trading } from '../account/trading.ts';
import { stepped, text } from '../format/decimal.ts';
import { formatDecimal } from '../format/number.ts';
import { field, segments } from '../kit/controls.ts';
import {
  EMPTY,
  FIELDS,
  has,
  isEntered,
  isOptional,
  KINDS,
  sized,
  stepOf,
  takesAmount,
  timeInForce,
  type Draft,
  type Faults,
  type Field,
  type Flag,
  type Kind,
} from './draft.ts';

const PERCENTAGES = [10, 25, 50, 100];
const STEPS: Partial<Record<string, 1 | -1>> = { ArrowUp: 1, ArrowDown: -1 };
const SELF_TRADES = {
  'cancel-resting': 'Cancel the older order',
  'cancel-incoming': 'Cancel this order',
  'cancel-both': 'Cancel both orders',
};

export interface TicketForm {
  readonly draft: Draft;
  readonly faults: Faults;
  readonly instrument: Instrument;
  /** Money for a buy, and shares for a sell. */
  readonly available: { readonly amount: string; readonly asset: string };
  readonly maySellShort: boolean;
  change(change: Partial<Draft>): void;
}

/** The controls of a draft. It has only those that its kind of order can have. */
export function ticketFields(form: TicketForm): TemplateResult {
  const { draft, instrument, change } = form;
  const { orderType, times } = KINDS[draft.kind];
  const isBudget = timeInForce(draft) === 'fok-budget';
  const sides = (['buy', 'sell'] as const).map((value) => ({ value, label: SIDES[value] }));
  const kinds = Object.entries(KINDS).map(([kind, { label }]) => [kind, label] as const);
  const lasts = times.map((time) => [time, TIMES_IN_FORCE[time]] as const);
  const sizes = Object.entries({ quantity: 'Shares', amount: instrument.quote });
  const unit = takesAmount(draft) ? select('Unit', 'size', sizes, draft.size, (size) => change({ size })) : nothing;
  const trails = Object.entries({ trailingBps: 'Percent', trailingDistance: instrument.quote });
  return html`<div class="ticket-side">
      ${segments<Side>({ label: 'Side', options: sides, value: draft.side, change: (side) => change({ side }) })}
    </div>
    <div class="ticket-row ticket-type">
      ${select<Kind>('Type', 'kind', kinds, draft.kind, (kind) => change({ kind }))}
      ${select<TimeInForce>('Time in force', 'timeInForce', lasts, timeInForce(draft), (time) => change({ times: { ...draft.times, [draft.kind]: time } }))}
    </div>
    ${input(form, 'expireTime', 'Expires')}
    <div class="ticket-row">
      ${input(form, 'quantity', 'Quantity')}${input(form, 'amount', 'Amount')}
      ${isBudget ? input(form, 'funds', draft.side === 'buy' ? 'Highest cost' : 'Lowest proceeds') : unit}
      ${input(form, 'price', orderType === 'stop' ? 'Highest price' : 'Limit')}
    </div>
    <div class="ticket-row">
      ${input(form, draft.trail, 'Trail by')}
      ${has(draft.trail, draft) ? select('Trail in', 'trail', trails, draft.trail, (trail) => change({ trail })) : nothing}
      ${input(form, 'stopPrice', 'Stop price')}${input(form, 'stopLimitPrice', 'Limit after the stop')}
    </div>
    ${takesAmount(draft) || draft.side === 'sell' ? percentages(form) : nothing}
    <div class="ticket-flags">
      ${form.maySellShort || draft.sellShort ? flag(form, 'sellShort', 'Sell short') : nothing}${flag(form, 'bracket', 'Bracket')}${flag(form, 'postOnly', 'Post-only')}
    </div>
    <div class="ticket-row">
      ${input(form, 'takeProfitPrice', 'Take profit')}${input(form, 'stopLossPrice', 'Stop loss')}${input(form, 'stopLossLimitPrice', 'Loss limit')}
    </div>
    ${moreOptions(form, isBudget)}`;
}

function percentages({ draft, instrument, available, change }: TicketForm): TemplateResult {
  const button = (percent: number): TemplateResult =>
    html`<button
      type="button"
      class="button ghost"
      @click=${() => change(sized(draft, instrument, available.amount, percent))}
    >
      ${percent}%
    </button>`;
  return html`<div class="ticket-percentages" role="group" aria-label="Part of the available balance">
    ${PERCENTAGES.map(button)}<span class="quiet number" data-testid="available"
      >of ${formatDecimal(available.amount)} ${available.asset}</span
    >
  </div>`;
}

/** The summary counts the options that are set, so that none is sent unseen. */
function moreOptions(form: TicketForm, isBudget: boolean): TemplateResult {
  const { draft, change } = form;
  const count = [
    isEntered('displayQuantity', draft),
    isEntered('minimumQuantity', draft),
    !isBudget && isEntered('funds', draft),
    draft.cancelOnDisconnect && has('cancelOnDisconnect', draft),
    draft.selfTradePrevention !== EMPTY.selfTradePrevention,
    draft.withinFirm,
    draft.triggerAtOnce && has('triggerAtOnce', draft),
  ].filter(Boolean).length;
  return html`<details>
    <summary>More options${count > 0 ? html` <span class="badge">${count} set</span>` : nothing}</summary>
    <div class="stack">
      <div class="ticket-row">
        ${input(form, 'displayQuantity', 'Displayed size')}${input(form, 'minimumQuantity', 'Minimum fill')}${isBudget ? nothing : input(form, 'funds', 'Highest cost')}
      </div>
      ${select('If it meets your own order', 'selfTradePrevention', Object.entries(SELF_TRADES), draft.selfTradePrevention, (selfTradePrevention) => change({ selfTradePrevention }))}
      ${trading.account.firm !== undefined || draft.withinFirm ? flag(form, 'withinFirm', 'Orders of the firm count as your own') : nothing}
      ${flag(form, 'triggerAtOnce', 'The stop may trigger at once')}
      ${flag(form, 'cancelOnDisconnect', 'Cancel on disconnect')}
    </div>
  </details>`;
}

function input({ draft, faults, instrument, change }: TicketForm, name: Field, label: string): unknown {
  if (!has(name, draft)) {
    return nothing;
  }
  const value = draft.values[name] ?? '';
  const set = (next: string): void => change({ values: { ...draft.values, [name]: next } });
  const pressed = (event: KeyboardEvent): void => {
    const way = STEPS[event.key];
    const start = FIELDS[name] === 'price' ? marketPrice(instrument.symbol) : undefined;
    const number = readNumber(value) ?? readNumber(start ?? '');
    const step = stepOf(name, instrument, number, way);
    if (way !== undefined && step !== undefined) {
      event.preventDefault();
      set(stepped(number === undefined ? '' : text(number), step, way));
    }
  };
  const isTime = FIELDS[name] === 'time';
  const control = html`<input
    name=${name}
    type=${isTime ? 'datetime-local' : 'text'}
    inputmode=${isTime ? nothing : 'decimal'}
    placeholder=${isOptional(name, draft) ? 'Optional' : nothing}
    aria-invalid=${name in faults}
    ?data-autofocus=${name === draft.size}
    .value=${live(value)}
    @input=${(event: Event) => set((event.target as HTMLInputElement).value)}
    @keydown=${pressed}
  />`;
  return field(label, control, { error: faults[name] });
}

function select<V extends string>(
  label: string,
  name: string,
  options: readonly (readonly [string, string])[],
  chosen: V,
  change: (value: V) => void,
): TemplateResult {
  const items = repeat(
    options,
    ([value]) => value,
    ([value, words]) => html`<option value=${value} .selected=${live(value === chosen)}>${words}</option>`,
  );
  return field(
    label,
    html`<select name=${name} @input=${(event: Event) => change((event.target as HTMLSelectElement).value as V)}>
      ${items}
    </select>`,
  );
}

function flag({ draft, change }: TicketForm, name: Flag, label: string): unknown {
  return has(name, draft)
    ? html`<label
        ><input
          type="checkbox"
          .checked=${live(draft[name])}
          @change=${() => change({ [name]: !draft[name] })}
        />${label}</label
      >`
    : nothing;
}
