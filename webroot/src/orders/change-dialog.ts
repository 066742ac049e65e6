import { html, nothing } from 'lit';
import type { OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { SIDES } from '../account/order-text.ts';
import { trading } from '../account/trading.ts';
import { text, type Decimal } from '../format/decimal.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';

const LABELS = { price: 'Limit', stopPrice: 'Stop price', quantity: 'Quantity, with the filled part' };
type Name = keyof typeof LABELS;

/** Changes prices or quantity of an open order. It sends changed fields only. */
export function openChange(order: OpenOrder): void {
  const names = (Object.keys(LABELS) as Name[]).filter(
    (name) => name in order && !(name === 'stopPrice' && order.triggered),
  );
  const { tickSize, lotSize } = trading.account.instrument(order.symbol) ?? {};
  let faults: Partial<Record<Name | 'order', string | undefined>> = {};

  const send = async (form: HTMLFormElement): Promise<boolean> => {
    const changed = names.filter((name) => form[name].value.trim() !== order[name]);
    faults = Object.fromEntries(
      changed.map((name) => [name, faultOf(form[name].value, name === 'quantity' ? lotSize : tickSize)]),
    );
    if (Object.values(faults).some(Boolean)) {
      return false;
    }
    const change = Object.fromEntries(changed.map((name) => [name, text(readNumber(form[name].value) as Decimal)]));
    const failed = (message: string, wrong: string | undefined): void => {
      faults = { [names.find((name) => name === wrong) ?? 'order']: message };
    };
    return changed.length === 0 || trading.orders.replace(order.id, change, { confirm: false, failed });
  };
  const input = (name: Name): unknown =>
    field(
      LABELS[name],
      html`<input name=${name} inputmode="decimal" value=${order[name]} aria-invalid=${faults[name] !== undefined} />`,
      { error: faults[name] },
    );

  void openDialog(`${SIDES[order.side]} ${order.symbol}, ${order.orderType}`, (close, update) => {
    const submit = async (event: Event): Promise<void> => {
      event.preventDefault();
      return (await send(event.target as HTMLFormElement)) ? close() : update();
    };
    return html`<form class="stack" autocomplete="off" @submit=${submit}>
      ${names.map(input)} ${faults.order ? html`<p class="error" role="alert">${faults.order}</p>` : nothing}
      <div class="actions">
        <button type="button" class="button" @click=${() => close()}>Back</button
        ><button class="button primary">Change</button>
      </div>
    </form>`;
  });
}
