import { html, nothing } from 'lit';
import { pathOf, type OpenOrder, type Schema } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { filled } from '../account/blotter.ts';
import { numberColumn, SIDE, SYMBOL, timeColumn } from '../account/columns.ts';
import { describeOptions, formatAverage } from '../account/order-text.ts';
import { trading } from '../account/trading.ts';
import { iconButton, segments } from '../kit/controls.ts';
import { poll } from '../kit/schedule.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { during } from '../kit/value.ts';
import type { Panel } from '../workspace/panel.ts';
import { openChange } from './change-dialog.ts';
import { HistoryTable, UPDATE_EVERY } from './history-table.ts';

const { session, account, orders } = trading;

/** A row of GET /v1/reports/orders. */
type ReportedOrder = Omit<Schema<'ReportedOrder'>, 'account'>;

/** The buttons come first, so that they are in view in a narrow panel. */
const OPEN: readonly Column<OpenOrder>[] = [
  {
    title: '',
    cell: (order) => [
      iconButton('close', `Cancel order ${order.id}`, () => orders.cancel(order.id)),
      iconButton('edit', `Change order ${order.id}`, () => openChange(order)),
    ],
  },
  SYMBOL,
  SIDE,
  { title: 'Type', text: (order) => order.orderType },
  numberColumn('Quantity', (order) => order.quantity),
  numberColumn('Filled', filled),
  numberColumn('Limit', (order) => order.price),
  numberColumn('Stop', (order) => order.stopPrice),
  { title: 'In force', text: (order) => order.timeInForce.toUpperCase() },
  timeColumn((order) => order.creationTime),
  { title: 'Options', text: (order) => describeOptions({ ...order }).join(', ') },
];

const HISTORY: readonly Column<ReportedOrder>[] = [
  timeColumn((order) => order.time),
  SYMBOL,
  SIDE,
  { title: 'Type', text: (order) => order.orderType },
  numberColumn('Quantity', (order) => order.quantity),
  numberColumn('Filled', (order) => order.filledQuantity),
  numberColumn('Limit', (order) => order.price),
  numberColumn('Stop', (order) => order.stopPrice),
  { title: 'In force', text: (order) => order.timeInForce?.toUpperCase() ?? '' },
  numberColumn('Average', (order) => order.averagePrice, formatAverage),
  { title: 'Status', text: (order) => (order.status === 'new' ? 'open' : order.status) },
  { title: 'Reason', text: (order) => order.cancelReason ?? '' },
  { title: 'Order', text: (order) => order.orderId },
];

export function mount(panel: Panel): void {
  const view = panel.setting('view', 'Open');
  const change = (next: string): void => {
    view.set(next);
    draw();
    panel.root.querySelector<HTMLElement>('[aria-checked=true]')?.focus();
  };
  const views = (value: string): unknown => segments({ label: 'Orders', options: ['Open', 'History'], value, change });
  const activate = ({ symbol }: { readonly symbol: string }): void => panel.select(symbol);
  const cancelSide = (side: OpenOrder['side']): unknown =>
    html`<button
      type="button"
      class="button ghost"
      ?disabled=${account.orders.size === 0}
      @click=${() => orders.cancelAll(undefined, side)}
    >
      Cancel ${side}s
    </button>`;
  const open = new DataTable<OpenOrder>({
    label: 'Open orders',
    columns: OPEN,
    key: (order) => order.id,
    empty: 'No open orders.',
    filter: true,
    csv: 'open-orders',
    activate,
    tools: () =>
      html`${views('Open')}
        <button
          type="button"
          class="button"
          ?disabled=${account.orders.size === 0}
          @click=${() => orders.cancelAll(undefined)}
        >
          Cancel all
        </button>
        ${(['buy', 'sell'] as const).map(cancelSide)}
        ${account.hasMoreOrders ? html`<span class="warn">Only the oldest ${account.orders.size} are shown.</span>` : nothing}`,
  });
  const history = new HistoryTable<ReportedOrder>({
    label: 'Order history',
    report: 'orders',
    remembered: async (query) => {
      const page = await trading.bourse.call('GET', pathOf('/v1/orders', { ...query, status: 'all' }));
      return { ...page, rows: page.orders.map((order) => ({ ...order, orderId: order.id, time: order.creationTime })) };
    },
    columns: HISTORY,
    key: (order) => order.orderId,
    empty: 'No orders.',
    activate,
    tools: () => views('History'),
  });
  const content = (): HTMLElement => {
    open.setRows([...account.orders.values()].reverse());
    return view.value === 'Open' ? open.element : history.show();
  };
  const draw = showAccount(panel, { purpose: 'see your orders', content });
  session.watch(() => history.reset(), panel.closed);
  panel.whileVisible((visible) =>
    during(view, (shown, until) => shown === 'History' && poll(UPDATE_EVERY, () => history.update(), until), visible),
  );
}
