import { html } from 'lit';
import { randomId } from '../../../clients/typescript/src/bourse.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { messageOf } from '../account/problem-text.ts';
import { trading } from '../account/trading.ts';
import { text, type Decimal } from '../format/decimal.ts';
import { formatDecimal } from '../format/number.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { toast } from '../kit/toast.ts';

const { bourse, account } = trading;
const PATHS = { Deposit: '/v1/deposits/requests', Withdraw: '/v1/withdrawals' } as const;

export function transferButtons(): unknown {
  return Object.entries(PATHS).map(
    ([title, path]) =>
      html`<button type="button" class="button" @click=${() => openTransfer(title, path)}>${title}</button>`,
  );
}

function openTransfer(title: string, path: (typeof PATHS)[keyof typeof PATHS]): void {
  // All attempts of a dialog have one reference, so the exchange books the transfer once.
  const reference = randomId();
  const send = async ({ asset, amount }: HTMLFormElement): Promise<undefined> => {
    const body = { asset: asset.value.trim(), amount: text(readNumber(amount.value) as Decimal), reference };
    const made = await bourse.call('POST', path, body, { repeatable: true });
    const state = made.status === 'requested' ? 'waits for an operator' : `is ${made.status}`;
    toast(`The ${made.type} of ${formatDecimal(made.amount)} ${made.asset} ${state}.`, 'success');
    await account.refresh();
  };
  let error: string | undefined;
  void openDialog(title, (close, update) => {
    const submit = async (event: Event): Promise<void> => {
      event.preventDefault();
      const form = event.target as HTMLFormElement;
      error = faultOf(form['amount'].value) ?? (await send(form).catch(messageOf));
      return error === undefined ? close() : update();
    };
    return html`<form class="stack" autocomplete="off" @submit=${submit}>
      ${field('Asset', html`<input name="asset" value=${account.totals[0]?.asset ?? 'USD'} required />`)}
      ${field('Amount', html`<input name="amount" inputmode="decimal" autofocus />`, { error })}
      <div class="actions"><button class="button primary">${title}</button></div>
    </form>`;
  });
}
