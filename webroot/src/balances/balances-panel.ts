import type { Balance } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { amountColumn } from '../account/columns.ts';
import { marginTotals, marginWarning } from '../account/margin.ts';
import { trading } from '../account/trading.ts';
import { decimal, plus, text } from '../format/decimal.ts';
import { DataTable } from '../kit/table.ts';
import type { Panel } from '../workspace/panel.ts';
import { transferButtons } from './transfer-dialog.ts';

export function mount(panel: Panel): void {
  const table = new DataTable<Balance>({
    label: 'Balances',
    key: (row) => row.asset,
    empty: 'No balances yet.',
    filter: true,
    csv: 'balances',
    tools: () => [transferButtons(), marginTotals(trading.account.details), marginWarning(trading.account.details)],
    columns: [
      { title: 'Asset', text: (row) => row.asset },
      amountColumn(
        'Available',
        (row) => row.available,
        (row) => row.asset,
      ),
      amountColumn(
        'Held',
        (row) => row.held,
        (row) => row.asset,
      ),
      amountColumn(
        'Total',
        (row) => text(plus(decimal(row.available), decimal(row.held))),
        (row) => row.asset,
      ),
    ],
  });
  const content = (): HTMLElement => {
    table.setRows(trading.account.details?.balances ?? []);
    return table.element;
  };
  showAccount(panel, { purpose: 'see your balances', content });
}
