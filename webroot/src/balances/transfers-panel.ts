import type { Transfer } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { numberColumn, timeColumn } from '../account/columns.ts';
import { trading } from '../account/trading.ts';
import { poll } from '../kit/schedule.ts';
import { DataTable } from '../kit/table.ts';
import type { Panel } from '../workspace/panel.ts';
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
    tools: transferButtons,
    columns: [
      timeColumn((row) => row.creationTime),
      { title: 'Type', text: (row) => (row.corrects === undefined ? row.type : `${row.type} (correction)`) },
      numberColumn('Amount', (row) => row.amount),
      { title: 'Asset', text: (row) => row.asset },
      { title: 'Status', text: (row) => (row.reason === undefined ? row.status : `${row.status}: ${row.reason}`) },
      { title: 'Reference', text: (row) => row.reference },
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
      ({ transfers } = await bourse.call('GET', '/v1/transfers?limit=1000'));
      draw();
    }
  };
  session.watch(() => (transfers = undefined), panel.closed);
  panel.whileVisible((until) => poll(LOAD_EVERY, load, until));
}
