import { html } from 'lit';
import { randomId } from '../../../clients/typescript/src/bourse.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { messageOf } from '../account/problem-text.ts';
import { rememberUser, trading } from '../account/trading.ts';
import { text, type Decimal } from '../format/decimal.ts';
import { formatAmount } from '../format/number.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { toast } from '../kit/toast.ts';

const { bourse, account } = trading;

export function transferButtons(): unknown {
  return html`<button type="button" class="button" @click=${() => openTransfer('Deposit')}>Deposit</button>
    <button
      type="button"
      class="button"
      @click=${() => openWithdrawal().catch((error) => toast(messageOf(error), 'error'))}
    >
      Withdraw
    </button>`;
}

async function openWithdrawal(): Promise<void> {
  const destinations = await (await import('./destinations.ts')).destinationOptions();
  if (destinations.length > 0) {
    openTransfer('Withdraw', destinations);
  }
}

function costOf(entered: string): string | undefined {
  return entered.trim() === '' ? undefined : text(readNumber(entered) as Decimal);
}

function openTransfer(title: string, destinations?: readonly (readonly [id: string, text: string])[]): void {
  // All attempts of a dialog have one reference, so the exchange books the transfer once.
  const reference = randomId();
  const send = async ({ asset, amount, cost, destination }: HTMLFormElement): Promise<undefined> => {
    const terms = [asset.value.trim(), text(readNumber(amount.value) as Decimal)] as const;
    const made = await (destinations
      ? bourse.transfers.withdraw(...terms, destination.value, reference)
      : bourse.transfers.deposit(...terms, reference, costOf(cost.value)));
    const state = made.status === 'requested' ? 'is awaiting approval' : `is ${made.status}`;
    toast(`The ${made.type} of ${formatAmount(made.amount, made.asset)} ${made.asset} ${state}.`, 'success');
    await account.refresh();
  };
  let error: string | undefined;
  const outdated = rememberUser();
  const content = (close: () => void, update: () => void): unknown => {
    const submit = async (event: Event): Promise<void> => {
      event.preventDefault();
      const form = event.target as HTMLFormElement;
      const cost = destinations ? '' : form['cost'].value.trim();
      error =
        outdated() ??
        faultOf(form['amount'].value) ??
        (cost === '' ? undefined : faultOf(cost)) ??
        (await send(form).catch(messageOf));
      return error === undefined ? close() : update();
    };
    return html`<form class="stack" autocomplete="off" @submit=${submit}>
      ${
        destinations &&
        field(
          'Destination',
          html`<select name="destination">
            ${destinations.map(([id, name]) => html`<option value=${id}>${name}</option>`)}
          </select>`,
          { hint: `Paid to ${account.details?.legalName ?? 'the account holder'}` },
        )
      }
      ${field('Asset', html`<input name="asset" value=${account.totals[0]?.asset ?? 'USD'} required />`)}
      ${field('Amount', html`<input name="amount" inputmode="decimal" autofocus />`, { error })}
      ${destinations ? '' : field('Cost basis', html`<input name="cost" inputmode="decimal" />`, { hint: 'Total acquisition cost of shares or coins. Enter 0 for cash.' })}
      <div class="actions"><button class="button primary">${title}</button></div>
    </form>`;
  };
  void openDialog(title, content, outdated);
}
