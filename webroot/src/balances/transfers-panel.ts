import { html, nothing } from 'lit';
import type { Transfer } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { amountColumn, numberColumn, timeColumn } from '../account/columns.ts';
import { trading } from '../account/trading.ts';
import { formButton, type Form } from '../console/form.ts';
import { formatAmount } from '../format/number.ts';
import { poll } from '../kit/schedule.ts';
import { DataTable } from '../kit/table.ts';
import type { Panel } from '../workspace/panel.ts';
import { destinationsButton, destinationText } from './destinations.ts';
import { transferButtons } from './transfer-dialog.ts';

const { bourse, session, account } = trading;

/** No event reports the changes of a transfer. */
const LOAD_EVERY = 1_000;

export function mount(panel: Panel): void {
  const table = new DataTable<Transfer>({
    label: 'Transfers',
    key: (row) => row.id,
    empty: 'No deposits or withdrawals yet.',
    filter: true,
    csv: 'transfers',
    tools: () => [transferButtons(), destinationsButton('Destinations'), freezeButton()],
    columns: [
      timeColumn((row) => row.creationTime),
      { title: 'Type', text: (row) => (row.corrects === undefined ? row.type : `${row.type} (correction)`) },
      amountColumn(
        'Amount',
        (row) => row.amount,
        (row) => row.asset,
      ),
      { title: 'Asset', text: (row) => row.asset },
      numberColumn('Cost basis', (row) => row.cost, formatAmount),
      { title: 'Status', text: (row) => (row.reason === undefined ? row.status : `${row.status}: ${row.reason}`) },
      { title: 'Reference', text: (row) => row.reference },
      { title: 'Destination', text: ({ destination }) => (destination ? destinationText(destination) : '') },
      {
        title: '',
        cell: (row) =>
          ['requested', 'approved'].includes(row.status) ? formButton(cancellation(row), 'Cancel') : nothing,
      },
    ],
  });
  let transfers: readonly Transfer[] | undefined;
  const content = (): HTMLElement => {
    table.setRows(transfers ?? []);
    return table.element;
  };
  const draw = showAccount(panel, {
    purpose: 'deposit and withdraw',
    content,
    status: () => (transfers ? 'ready' : 'loading'),
  });
  const load = async (): Promise<void> => {
    if (account.state === 'live') {
      transfers = await bourse.transfers.list({ limit: 1_000 });
      draw();
    }
  };
  session.watch(() => (transfers = undefined), panel.closed);
  panel.whileVisible((until) => poll(LOAD_EVERY, load, until));
}

function cancellation({ id, type, amount, asset }: Transfer): Form {
  return {
    title: `Cancel the ${type} of ${formatAmount(amount, asset)} ${asset}`,
    text: 'You can cancel until the bank sends the payment.',
    action: `Cancel ${type}`,
    done: `The ${type} was cancelled.`,
    submit: () => bourse.transfers.cancel(id).then(() => account.refresh()),
  };
}

function freezeButton(): unknown {
  const { details } = account;
  if (details === undefined || details.withdrawalsFrozen) {
    return (
      details &&
      html`<span class="badge down" title="Only an operator can unfreeze withdrawals">Withdrawals frozen</span>`
    );
  }
  const form: Form = {
    title: 'Freeze withdrawals',
    text: 'Do this if your password or an API key may be compromised. No funds can leave your account until an operator lifts the freeze. You can still trade.',
    action: 'Freeze withdrawals',
    danger: true,
    submit: () => bourse.transfers.freeze(details.account).then(() => account.refresh()),
  };
  return formButton(form, 'Freeze');
}
