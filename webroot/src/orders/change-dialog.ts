import { html, nothing } from 'lit';
import type { OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { fieldTime, readTime } from '../format/time.ts';
import { SIDES } from '../account/order-text.ts';
import { instrumentOf, trading } from '../account/trading.ts';
import { text, type Decimal } from '../format/decimal.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { tickAt } from '../format/tick-sizes.ts';

const LABELS = {
  price: 'Limit',
  stopPrice: 'Stop price',
  quantity: 'Quantity, with the filled part',
  displayQuantity: 'Displayed size',
  expireTime: 'Expires',
  trailingDistance: 'Trail by',
  trailingBps: 'Trail by, in basis points',
  takeProfitPrice: 'Take profit',
  stopLossPrice: 'Stop loss',
  stopLossLimitPrice: 'Loss limit',
};
type Name = keyof typeof LABELS;
const UNTIL_TRIGGERED: readonly Name[] = ['stopPrice', 'trailingDistance', 'trailingBps'];
/** A bracket can get the prices that it lacks. */
const BRACKET: readonly Name[] = ['takeProfitPrice', 'stopLossPrice', 'stopLossLimitPrice'];

/** Changes an open order. It sends changed fields only. */
export function openChange(order: OpenOrder): void {
  const isBracket = BRACKET.some((name) => name in order);
  const names = (Object.keys(LABELS) as Name[]).filter((name) =>
    BRACKET.includes(name) ? isBracket : name in order && !(order.triggered && UNTIL_TRIGGERED.includes(name)),
  );
  const waits = order.orderType.startsWith('stop') && !order.triggered;
  const instrument = instrumentOf(order.symbol);
  const stepOf = (name: Name, input: string): string | undefined => {
    const others: Partial<Record<Name, string | undefined>> = {
      quantity: instrument?.lotSize,
      displayQuantity: instrument?.lotSize,
      trailingDistance: undefined,
      trailingBps: '1',
    };
    return name in others ? others[name] : instrument && tickAt(instrument, readNumber(input));
  };
  const shown = (name: Name): string =>
    name === 'expireTime' ? fieldTime(Number(order[name]) / 1_000) : String(order[name] ?? '');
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
    const number = text(readNumber(input) as Decimal);
    return name === 'trailingBps' ? Number(number) : number;
  };
  let faults: Partial<Record<Name | 'order', string | undefined>> = {};

  const send = async (form: HTMLFormElement): Promise<boolean> => {
    const changed = names.filter((name) => form[name].value.trim() !== shown(name));
    faults = Object.fromEntries(changed.map((name) => [name, check(name, form[name].value)]));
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
    return changed.length === 0 || trading.orders.replace(order.id, change, { confirm: false, failed });
  };
  const input = (name: Name): unknown =>
    field(
      LABELS[name],
      html`<input
        name=${name}
        type=${name === 'expireTime' ? 'datetime-local' : 'text'}
        inputmode=${name === 'expireTime' ? nothing : 'decimal'}
        value=${shown(name)}
        aria-invalid=${faults[name] !== undefined}
      />`,
      { error: faults[name] },
    );

  void openDialog(`${SIDES[order.side]} ${order.symbol}, ${order.orderType}`, (close, update) => {
    const submit = async (event: Event): Promise<void> => {
      event.preventDefault();
      return (await send(event.target as HTMLFormElement)) ? close() : update();
    };
    return html`<form class="stack" autocomplete="off" @submit=${submit}>
      ${names.map(input)}
      ${waits ? html`<label><input type="checkbox" name="triggerAtOnce" />The stop may trigger at once</label>` : nothing}
      ${faults.order ? html`<p class="error" role="alert">${faults.order}</p>` : nothing}
      <div class="actions">
        <button type="button" class="button" @click=${() => close()}>Back</button
        ><button class="button primary">Change</button>
      </div>
    </form>`;
  });
}
