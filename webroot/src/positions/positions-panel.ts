import { html, nothing } from 'lit';
import type { Position, PositionTotal } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { amountColumn, numberColumn, SYMBOL } from '../account/columns.ts';
import { marginWarning, mayReverse } from '../account/margin.ts';
import { formatAverage } from '../account/order-text.ts';
import { profit } from '../account/profit.ts';
import { protectionBadge } from '../account/protection.ts';
import { trading } from '../account/trading.ts';
import { isZero } from '../format/decimal.ts';
import { formatAmount, formatQuantity } from '../format/number.ts';
import { secondary } from '../kit/table-rows.ts';
import { DataTable } from '../kit/table.ts';
import type { Panel } from '../workspace/panel.ts';

const { account, orders } = trading;
const assetOf = (position: Position): string => position.asset;

export function mount(panel: Panel): void {
  const table = new DataTable<Position>({
    label: 'Positions',
    key: (row) => row.symbol,
    empty: 'No positions yet.',
    filter: true,
    csv: 'positions',
    tools: () => [account.totals.map(total), marginWarning(account.details)],
    activate: (row) => panel.select(row.symbol),
    columns: [
      { ...SYMBOL, cell: ({ symbol }) => html`${symbol} ${protectionBadge(account, symbol)}` },
      numberColumn('Quantity', (row) => row.quantity, formatQuantity),
      secondary(numberColumn('Average', (row) => row.averagePrice, formatAverage)),
      amountColumn('Unrealized', (row) => row.unrealisedProfit, assetOf, profit),
      secondary(numberColumn('Mark price', (row) => row.markPrice)),
      secondary(amountColumn('Value', (row) => row.value, assetOf)),
      secondary(amountColumn('Realized', (row) => row.realisedProfit, assetOf, profit)),
      secondary(amountColumn('Day P&L', (row) => row.dayProfit, assetOf, profit)),
      secondary(amountColumn('Fees', (row) => row.fees, assetOf)),
      secondary(amountColumn('Dividends', (row) => row.dividends, assetOf)),
      { title: '', cell: buttons },
    ],
  });
  const content = (): HTMLElement => {
    // Hide instruments that have open orders but no trades yet.
    table.setRows(
      account.positions.filter((row) => ![row.quantity, row.soldQuantity, row.realisedProfit].every(isZero)),
    );
    return table.element;
  };
  showAccount(panel, { purpose: 'see your positions', content });
}

function buttons(position: Position): unknown {
  const { symbol, quantity } = position;
  const button = (label: string, run: () => unknown): unknown =>
    html`<button type="button" class="button ghost" aria-label="${label} ${symbol}" @click=${run}>${label}</button>`;
  return isZero(quantity)
    ? nothing
    : [
        button('Close', () => orders.close(symbol)),
        mayReverse(account.details, position) ? button('Reverse', () => orders.reverse(symbol)) : nothing,
      ];
}

function total(sum: PositionTotal): unknown {
  return html`<dl class="account-totals">
    <div>
      <dt>Value</dt>
      <dd>${formatAmount(sum.value, sum.asset)} ${sum.asset}</dd>
    </div>
    <div>
      <dt>Unrealized</dt>
      <dd>${profit(sum.unrealisedProfit, sum.asset)}</dd>
    </div>
    <div>
      <dt>Realized</dt>
      <dd>${profit(sum.realisedProfit, sum.asset)}</dd>
    </div>
  </dl>`;
}
