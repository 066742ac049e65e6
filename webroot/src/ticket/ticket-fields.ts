import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { Instrument, Side, TimeInForce } from '../../../clients/typescript/src/bourse.ts';
import type { Algorithm } from '../account/algorithms.ts';
import { ambiguityOf, readNumber } from '../account/entered-number.ts';
import { SIDES, TIMES_IN_FORCE } from '../account/order-text.ts';
import { marketPrice, trading } from '../account/trading.ts';
import { parse, stepped, text } from '../format/decimal.ts';
import { fieldText, formatAmount, formatDecimal, formatQuantity } from '../format/number.ts';
import { field, segments } from '../kit/controls.ts';
import {
  contentOf,
  EMPTY,
  has,
  isAlgorithm,
  isEntered,
  isOptional,
  KINDS,
  reduces,
  sizeOf,
  sizesOf,
  stepOf,
  timeInForce,
  withExitUnit,
  withSize,
  type Draft,
  type Faults,
  type Field,
  type Flag,
  type Kind,
} from './draft.ts';
import type { Plan } from './plan.ts';

const PERCENTAGES = [10, 25, 50, 100];
const RISKS = [0.25, 0.5, 1, 2];
const STEPS: Partial<Record<string, 1 | -1>> = { ArrowUp: 1, ArrowDown: -1 };
const SELF_TRADES = {
  'cancel-resting': 'Cancel resting order',
  'cancel-incoming': 'Cancel this order',
  'cancel-both': 'Cancel both orders',
};
const PURPOSES: Record<Algorithm, string> = {
  twap: 'Trades equal slices over the duration.',
  vwap: 'Follows the historical volume profile.',
  pov: 'Trades a fixed percentage of market volume.',
  iceberg: 'Rests at the limit and displays only part of its size.',
  sweep: 'Immediately takes the best prices, net of fees.',
};

export interface TicketForm {
  readonly draft: Draft;
  readonly faults: Faults;
  readonly derived: Plan['derived'];
  readonly instrument: Instrument;
  /** Money for a buy and shares for a sell, both with what the account can borrow, and equity for a risk. */
  readonly available: string;
  readonly maySellShort: boolean;
  /** There is a position on the other side. */
  readonly mayReduce: boolean;
  readonly maySimulate: boolean;
  change(change: Partial<Draft>): void;
  /** Sets the size to a percentage of `available`. */
  resize(percent: number): void;
  enter(field: Field, text: string): void;
}

type Options = readonly (readonly [value: string, words: string])[];

/** The controls of a draft. It has only those that its kind of order can have. */
export function ticketFields(form: TicketForm): TemplateResult {
  const { draft, instrument, change } = form;
  const { kind } = draft;
  const { orderType, times } = KINDS[kind];
  const isBudget = timeInForce(draft) === 'fok-budget';
  const isPair = kind === 'oco';
  const sides = (['buy', 'sell'] as const).map((value) => ({ value, label: SIDES[value] }));
  const kinds = (ofAlgorithms: boolean): Options =>
    Object.entries(KINDS).flatMap(([each, { label }]) =>
      isAlgorithm(each as Kind) === ofAlgorithms ? [[each, label]] : [],
    );
  const lasts = times.map((time) => [time, TIMES_IN_FORCE[time]] as const);
  const units = { quantity: unitOf(instrument, 'Shares'), amount: instrument.quote, risk: 'Risk' };
  const sizes = sizesOf(draft).map((size) => [size, units[size]] as const);
  const trails = Object.entries({ trailingBps: 'Percent', trailingDistance: instrument.quote });
  return html`<div class="ticket-side">
      ${segments<Side>({ label: 'Side', options: sides, value: draft.side, change: (side) => change({ side }) })}
    </div>
    <div class="ticket-row ticket-type">
      ${select<Kind>('Type', 'kind', kinds(false), kind, (next) => change({ kind: next }), kinds(true))}
      ${isAlgorithm(kind) ? nothing : select<TimeInForce>('Time in force', 'timeInForce', lasts, timeInForce(draft), (time) => change({ times: { ...draft.times, [kind]: time } }))}
      ${input(form, 'durationSeconds', 'Duration (min)')}
    </div>
    <div class="ticket-row">${input(form, 'expireTime', 'Expires')}</div>
    <div class="ticket-row">
      ${input(form, 'quantity', 'Quantity')}${input(form, 'amount', 'Amount')}${input(form, 'risk', `Risk (${instrument.quote})`)}
      ${isBudget ? input(form, 'funds', draft.side === 'buy' ? 'Max. cost' : 'Min. proceeds') : nothing}
      ${sizes.length > 1 ? select('Size in', 'size', sizes, sizeOf(draft), (size) => change(withSize(draft, size))) : nothing}
      ${isPair ? nothing : input(form, 'price', orderType === 'stop' ? 'Max. price' : 'Limit')}
    </div>
    ${percentages(form)}
    <div class="ticket-row">
      ${isPair ? input(form, 'price', 'Take profit') : nothing}${input(form, draft.trail, 'Trail by')}
      ${has(draft.trail, draft) ? select('Trail in', 'trail', trails, draft.trail, (trail) => change({ trail })) : nothing}
      ${input(form, 'stopPrice', isPair ? 'Stop loss' : 'Stop price')}${input(form, 'stopLimitPrice', 'Stop-loss limit')}
      ${input(form, 'participationBps', 'Participation (%)')}${kind === 'iceberg' ? input(form, 'displayQuantity', 'Display size') : nothing}
      ${input(form, 'intervalSeconds', 'Slice interval (s)', '5')}
    </div>
    ${isAlgorithm(kind) ? html`<small class="quiet">${PURPOSES[kind]}</small>` : nothing}
    <div class="ticket-flags">
      ${form.maySellShort || draft.sellShort ? flag(form, 'sellShort', 'Sell short') : nothing}
      ${has('risk', draft) ? nothing : flag(form, 'bracket', 'Bracket')}${flag(form, 'postOnly', 'Post-only')}
      ${form.mayReduce || draft.reduceOnly ? flag(form, 'reduceOnly', 'Reduce only') : nothing}
      ${form.maySimulate || draft.paper ? flag(form, 'paper', 'Simulate only') : nothing}
    </div>
    ${has('stopLossPrice', draft) ? bracket(form) : nothing} ${kind === 'sweep' ? nothing : moreOptions(form, isBudget)}`;
}

/** What a quantity counts. A stock is its own asset, while a pair such as BTCUSDT trades a coin. */
function unitOf({ symbol, base }: Instrument, shares = 'shares'): string {
  return base === symbol ? shares : base;
}

/** The exits, and what follows from them. */
function bracket(form: TicketForm): TemplateResult {
  const { draft, derived, instrument, change } = form;
  const units = {
    price: 'Price',
    ticks: 'Ticks',
    percent: 'Percent',
    ...(draft.size !== 'risk' && { money: instrument.quote }),
  };
  const results = [
    derived.quantity && `${formatQuantity(derived.quantity)} ${unitOf(instrument)}`,
    derived.takeProfitPrice && `target ${formatDecimal(derived.takeProfitPrice)}`,
    derived.stopLossPrice && `stop ${formatDecimal(derived.stopLossPrice)}`,
  ].filter(Boolean);
  return html`<div class="ticket-row">
      ${input(form, 'takeProfitPrice', 'Take profit')}${input(form, 'stopLossPrice', 'Stop loss')}
      ${select('Exits in', 'exitUnit', Object.entries(units), draft.exitUnit, (unit) => change(withExitUnit(draft, unit)))}
    </div>
    ${results.length > 0 ? html`<small class="ticket-derived number" data-testid="derived">${results.join(' · ')}</small>` : nothing}`;
}

function percentages({ draft, instrument, available, resize }: TicketForm): TemplateResult {
  const isRisk = has('risk', draft);
  const isMoney = isRisk || (draft.side === 'buy' && !reduces(draft));
  const button = (percent: number): TemplateResult =>
    html`<button type="button" class="button ghost" @click=${() => resize(percent)}>
      ${formatDecimal(String(percent))}%
    </button>`;
  const label = isRisk
    ? 'Percent of equity'
    : isMoney
      ? 'Percent of buying power'
      : `Percent of the amount available to ${draft.side}`;
  // From 100 on, money needs no cents here.
  const whole = isMoney
    ? `${formatAmount(available.replace(/(\d{3})\..*/, '$1'), instrument.quote)} ${instrument.quote}`
    : `${formatQuantity(available)} ${unitOf(instrument)}`;
  return html`<div class="ticket-percentages" role="group" aria-label=${label}>
    ${(isRisk ? RISKS : PERCENTAGES).map(button)}<span class="quiet number" data-testid="available" title=${label}
      >${isMoney && !isRisk ? 'Buying power' : 'of'} ${whole}</span
    >
  </div>`;
}

/** The summary counts the options that are set, so that none is sent unseen. */
function moreOptions(form: TicketForm, isBudget: boolean): TemplateResult {
  const { draft, change } = form;
  const isPlain = !isAlgorithm(draft.kind);
  const count = [
    isEntered('startTime', draft),
    isEntered('stopLossLimitPrice', draft),
    isPlain && isEntered('displayQuantity', draft),
    isEntered('minimumQuantity', draft),
    !isBudget && isEntered('funds', draft),
    draft.cancelOnDisconnect && has('cancelOnDisconnect', draft),
    isPlain && draft.selfTradePrevention !== EMPTY.selfTradePrevention,
    isPlain && draft.withinFirm,
    draft.triggerAtOnce && has('triggerAtOnce', draft),
  ].filter(Boolean).length;
  return html`<details>
    <summary>More options${count > 0 ? html` <span class="badge">${count} set</span>` : nothing}</summary>
    <div class="stack">
      <div class="ticket-row">
        ${input(form, 'startTime', 'Start time')}${input(form, 'stopLossLimitPrice', 'Stop-loss limit')}
        ${isPlain ? input(form, 'displayQuantity', 'Display size') : nothing}${input(form, 'minimumQuantity', 'Minimum fill')}${isBudget ? nothing : input(form, 'funds', 'Max. cost')}
      </div>
      ${isPlain ? select('Self-trade prevention', 'selfTradePrevention', Object.entries(SELF_TRADES), draft.selfTradePrevention, (selfTradePrevention) => change({ selfTradePrevention })) : nothing}
      ${trading.account.firm !== undefined || draft.withinFirm ? flag(form, 'withinFirm', 'Prevent self-trades across the firm') : nothing}
      ${flag(form, 'triggerAtOnce', 'Allow the stop to trigger immediately')}
      ${flag(form, 'cancelOnDisconnect', 'Cancel on disconnect')}
    </div>
  </details>`;
}

/** An error takes the whole width below its row, so it names its field. */
function input(
  { draft, faults, instrument, enter }: TicketForm,
  name: Field,
  label: string,
  absent = 'Optional',
): unknown {
  if (!has(name, draft)) {
    return nothing;
  }
  const value = draft.values[name] ?? '';
  const content = contentOf(name, draft);
  const pressed = (event: KeyboardEvent): void => {
    const way = STEPS[event.key];
    const number = readNumber(value) ?? (content === 'price' ? parse(marketPrice(instrument.symbol) ?? '') : undefined);
    const step = stepOf(name, draft, instrument, number, way);
    if (way !== undefined && step !== undefined && !ambiguityOf(value, step)) {
      event.preventDefault();
      enter(name, fieldText(stepped(number === undefined ? '' : text(number), step, way)));
    }
  };
  const control = html`<input
    name=${name}
    type=${content === 'time' ? 'datetime-local' : 'text'}
    inputmode=${content === 'time' ? nothing : 'decimal'}
    placeholder=${isOptional(name, draft) ? absent : nothing}
    aria-invalid=${name in faults}
    ?data-autofocus=${name === sizeOf(draft)}
    .value=${live(value)}
    @input=${(event: Event) => enter(name, (event.target as HTMLInputElement).value)}
    @keydown=${pressed}
  />`;
  return field(label, control, { error: faults[name] && `${label}: ${faults[name]}` });
}

function select<V extends string>(
  label: string,
  name: string,
  options: Options,
  chosen: V,
  change: (value: V) => void,
  algorithms?: Options,
): TemplateResult {
  const items = (group: Options): unknown =>
    repeat(
      group,
      ([value]) => value,
      ([value, words]) => html`<option value=${value} .selected=${live(value === chosen)}>${words}</option>`,
    );
  return field(
    label,
    html`<select name=${name} @input=${(event: Event) => change((event.target as HTMLSelectElement).value as V)}>
      ${items(options)}${algorithms && html`<optgroup label="Algorithms">${items(algorithms)}</optgroup>`}
    </select>`,
  );
}

function flag({ draft, change }: TicketForm, name: Flag, label: string): unknown {
  return has(name, draft)
    ? html`<label
        ><input
          type="checkbox"
          .checked=${live(draft[name] === true)}
          @change=${() => change({ [name]: !draft[name] })}
        />${label}</label
      >`
    : nothing;
}
