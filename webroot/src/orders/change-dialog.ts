import { html, nothing } from 'lit';
import type { OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import type { ParentOrder } from '../account/algorithms.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { ALGORITHMS, orderName, SIDES } from '../account/order-text.ts';
import { remember, termsOfOrder } from '../account/outdated.ts';
import { instrumentOf, marketFacts, trading } from '../account/trading.ts';
import { text, type Decimal } from '../format/decimal.ts';
import { fieldText } from '../format/number.ts';
import { tickAt } from '../format/tick-sizes.ts';
import { fieldTime, readTime } from '../format/time.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';

const LABELS = {
  price: 'Limit',
  stopPrice: 'Stop price',
  quantity: 'Total quantity (including filled)',
  displayQuantity: 'Display size',
  expireTime: 'Expires',
  trailingDistance: 'Trail by',
  trailingBps: 'Trail by (%)',
  takeProfitPrice: 'Take profit',
  stopLossPrice: 'Stop loss',
  stopLossLimitPrice: 'Stop-loss limit',
  durationSeconds: 'Total duration (min)',
  intervalSeconds: 'Slice interval (s)',
  participationBps: 'Participation (%)',
};
type Name = keyof typeof LABELS;
const OF_EXITS: Partial<Record<Name, string>> = { price: 'Take profit', stopPrice: 'Stop loss' };
/** Whole numbers of the API, and how many of them are one unit of the field. */
const FACTORS: Partial<Record<Name, number>> = {
  trailingBps: 100,
  participationBps: 100,
  durationSeconds: 60,
  intervalSeconds: 1,
};
const UNTIL_TRIGGERED: readonly Name[] = ['stopPrice', 'trailingDistance', 'trailingBps'];
/** A bracket can get the prices that it lacks. */
const BRACKET: readonly Name[] = ['takeProfitPrice', 'stopLossPrice', 'stopLossLimitPrice'];

/** The fields that can be changed, with their values. */
function termsOf(order: OpenOrder | ParentOrder): Partial<Record<Name, string | number | undefined>> {
  if ('algorithm' in order) {
    return { price: '', ...order, durationSeconds: Math.round((order.endTime - order.startTime) / 1_000_000) };
  }
  const lacking = BRACKET.some((name) => name in order) ? BRACKET.map((name) => [name, '']) : [];
  const past = order.triggered ? UNTIL_TRIGGERED.map((name) => [name, undefined]) : [];
  return { ...Object.fromEntries(lacking), ...order, ...Object.fromEntries(past) };
}

/** Changes an open order or an algorithm. It sends changed fields only. */
export function openChange(order: OpenOrder | ParentOrder): void {
  const terms = termsOf(order);
  const names = (Object.keys(LABELS) as Name[]).filter((name) => terms[name] !== undefined);
  const plain = 'algorithm' in order ? undefined : order;
  const waits = plain?.orderType.startsWith('stop') && !plain.triggered;
  const labels = plain?.orderType === 'oco' && !plain.triggered ? { ...LABELS, ...OF_EXITS } : LABELS;
  const instrument = instrumentOf(order.symbol);
  const stepOf = (name: Name, input: string): string | undefined => {
    const others: Partial<Record<Name, string | undefined>> = {
      quantity: instrument?.lotSize,
      displayQuantity: instrument?.lotSize,
      trailingDistance: undefined,
      trailingBps: '0.01',
      participationBps: '0.01',
      durationSeconds: '1',
      intervalSeconds: '1',
    };
    return name in others ? others[name] : instrument && tickAt(instrument, readNumber(input));
  };
  const shown = (name: Name): string => {
    const [value, factor] = [terms[name], FACTORS[name]];
    if (name === 'expireTime') {
      return fieldTime(Number(value) / 1_000);
    }
    return fieldText(String(factor === undefined ? value : Math.round((Number(value) * 100) / factor) / 100));
  };
  const check = (name: Name, input: string): string | undefined => {
    if (name !== 'expireTime') {
      return faultOf(input, stepOf(name, input));
    }
    return input === '' ? 'Required' : undefined;
  };
  const sent = (name: Name, input: string): string | number => {
    if (name === 'expireTime') {
      return `${readTime(input)}000`;
    }
    const [number, factor] = [text(readNumber(input) as Decimal), FACTORS[name]];
    return factor === undefined ? number : Math.round(Number(number) * factor);
  };
  let faults: Partial<Record<Name | 'order', string | undefined>> = {};

  const { account } = trading;
  const outdated = remember(() => ({
    'The order': plain
      ? termsOfOrder(account.orders.get(order.id))
      : String(account.algorithms.get(order.id) !== undefined),
    ...marketFacts(order.symbol),
  }));
  let isSending = false;

  const send = async (form: HTMLFormElement): Promise<boolean> => {
    const changed = names.filter((name) => form[name].value.trim() !== shown(name));
    faults = Object.fromEntries(changed.map((name) => [name, check(name, form[name].value)]));
    faults.order = outdated();
    if (Object.values(faults).some(Boolean)) {
      return false;
    }
    const change = {
      ...Object.fromEntries(changed.map((name) => [name, sent(name, form[name].value)])),
      ...(form['triggerAtOnce']?.checked && { triggerAtOnce: true }),
    };
    const failed = (message: string, wrong: string | undefined): void => {
      faults = { [names.find((name) => name === wrong) ?? 'order']: message };
    };
    const [{ orders }, options] = [trading, { confirm: false, failed }];
    return (
      changed.length === 0 ||
      (plain ? orders.replace(plain, change, options) : orders.changeAlgorithm(order.id, change, options))
    );
  };
  const input = (name: Name): unknown =>
    field(
      labels[name] as string,
      html`<input
        name=${name}
        type=${name === 'expireTime' ? 'datetime-local' : 'text'}
        inputmode=${name === 'expireTime' ? nothing : 'decimal'}
        value=${shown(name)}
        aria-invalid=${faults[name] !== undefined}
      />`,
      { error: faults[name] },
    );

  const kind = 'algorithm' in order ? ALGORITHMS[order.algorithm] : orderName(order);
  const content = (close: () => void, update: () => void): unknown => {
    const submit = async (event: Event): Promise<void> => {
      event.preventDefault();
      if (!isSending) {
        isSending = true;
        const isSent = await send(event.target as HTMLFormElement).finally(() => (isSending = false));
        return isSent ? close() : update();
      }
    };
    return html`<form class="stack" autocomplete="off" @submit=${submit}>
      ${names.map(input)}
      ${waits ? html`<label><input type="checkbox" name="triggerAtOnce" />Allow the stop to trigger immediately</label>` : nothing}
      ${faults.order ? html`<p class="error" role="alert">${faults.order}</p>` : nothing}
      <div class="actions">
        <button type="button" class="button" @click=${() => close()}>Back</button
        ><button class="button primary">Modify</button>
      </div>
    </form>`;
  };
  // The dialog's own change does not count.
  void openDialog(`${SIDES[order.side]} ${order.symbol}: ${kind}`, content, () => (isSending ? undefined : outdated()));
}
