import { html } from 'lit';
import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { amountColumn, numberColumn, SIDE, SYMBOL, timeColumn } from '../account/columns.ts';
import { trading } from '../account/trading.ts';
import { formatAmount, formatQuantity } from '../format/number.ts';
import { poll } from '../kit/schedule.ts';
import type { Panel } from '../workspace/panel.ts';
import { amendmentText, executionIdOf, type Fill } from './fill.ts';
import { HistoryTable, UPDATE_EVERY } from './history-table.ts';

const LIQUIDITY: Readonly<Record<string, string>> = { maker: 'Added', taker: 'Removed', auction: 'Auction' };

function quoteOf({ symbol }: Fill): string | undefined {
  return trading.account.instrument(symbol)?.quote;
}

/** Only a fee in the base asset names its asset. */
function feeText(fill: Fill): string {
  const { symbol, fee, baseFee } = fill;
  return baseFee === undefined
    ? formatAmount(fee, quoteOf(fill))
    : `${formatQuantity(baseFee)} ${trading.account.instrument(symbol)?.base ?? ''}`;
}

export function mount(panel: Panel): void {
  const history = new HistoryTable<Fill>({
    label: 'Fills',
    report: 'trades',
    empty: 'No fills.',
    key: (fill) => fill.sequence,
    recent: () => trading.account.fills,
    remembered: async (query) => {
      const page = await trading.bourse.call('GET', pathOf('/v1/execution', query));
      return { ...page, rows: page.executions };
    },
    activate: (fill) => panel.select(fill.symbol),
    columns: [
      timeColumn((fill) => fill.time),
      SYMBOL,
      {
        ...SIDE,
        text: (fill) => `${SIDE.text?.(fill)}${fill.liquidation ? ' (liquidation)' : ''}`,
        cell: (fill) => [SIDE.cell?.(fill), fill.liquidation ? html` <span class="badge down">Liquidation</span>` : ''],
      },
      numberColumn('Quantity', (fill) => fill.quantity, formatQuantity),
      numberColumn('Price', (fill) => fill.price),
      amountColumn('Value', (fill) => fill.value, quoteOf),
      { ...numberColumn<Fill>('Fee', (fill) => fill.baseFee ?? fill.fee), cell: feeText },
      {
        title: 'Liquidity',
        text: (fill) => fill.liquidity,
        cell: (fill) => LIQUIDITY[fill.liquidity] ?? fill.liquidity,
      },
      { title: 'Amended', text: amendmentText },
      { title: 'Execution', text: executionIdOf },
      { title: 'Order', text: (fill) => fill.orderId ?? '' },
    ],
  });
  trading.session.watch(() => history.reset(), panel.closed);
  showAccount(panel, { purpose: 'see your fills', content: () => history.show() });
  panel.whileVisible((until) => poll(UPDATE_EVERY, () => history.update(), until));
}
