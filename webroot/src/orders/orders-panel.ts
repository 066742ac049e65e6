import { html, nothing } from 'lit';
import { pathOf, type OpenOrder, type Schema } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { parentOf, type ParentOrder } from '../account/algorithms.ts';
import { filled } from '../account/blotter.ts';
import { numberColumn, SIDE, SYMBOL, timeColumn } from '../account/columns.ts';
import {
  ALGORITHMS,
  describeOptions,
  formatAverage,
  orderName,
  reasonText,
  TIMES_IN_FORCE,
} from '../account/order-text.ts';
import { trading } from '../account/trading.ts';
import { formatQuantity } from '../format/number.ts';
import { formatClock, formatRecent } from '../format/time.ts';
import { iconButton, segments } from '../kit/controls.ts';
import { poll } from '../kit/schedule.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { during } from '../kit/value.ts';
import { marketTime } from '../market-time.ts';
import type { Panel } from '../workspace/panel.ts';
import { HistoryTable, UPDATE_EVERY } from './history-table.ts';

const { session, account, orders } = trading;

const DAY = 86_400_000;

/** A row of GET /v1/reports/orders. */
type ReportedOrder = Omit<Schema<'ReportedOrder'>, 'account'> &
  Pick<OpenOrder, 'orderType'> &
  Partial<Pick<OpenOrder, 'timeInForce'>>;

type Row = OpenOrder | ParentOrder;

function isParent(order: Row): order is ParentOrder {
  return 'algorithm' in order;
}

/** Buttons, size and prices come first, so that they are in view in a narrow panel. */
const OPEN: readonly Column<Row>[] = [
  { title: '', cell: buttons },
  SYMBOL,
  SIDE,
  numberColumn('Quantity', (order) => order.quantity, formatQuantity),
  numberColumn('Limit', (order) => order.price),
  numberColumn('Stop', (order) => (isParent(order) ? undefined : order.stopPrice)),
  { title: 'Type', text: (order) => (isParent(order) ? ALGORITHMS[order.algorithm] : orderName(order)) },
  {
    ...numberColumn<Row>('Filled', (order) => (isParent(order) ? order.filledQuantity : filled(order))),
    cell: (order) => (isParent(order) ? progress(order) : formatQuantity(filled(order))),
  },
  { title: 'TIF', text: (order) => (isParent(order) ? stateOf(order) : inForce(order)) },
  timeColumn((order) => (isParent(order) ? order.startTime : order.creationTime)),
  {
    title: 'Details',
    text: (order) => (isParent(order) ? detailsOf(order) : describeOptions({ ...order })).join(', '),
  },
];

function inForce({ suspended, timeInForce }: OpenOrder): string {
  return suspended ? 'Suspended' : TIMES_IN_FORCE[timeInForce];
}

function buttons(order: Row): unknown {
  const { id } = order;
  const change = async (): Promise<void> => (await import('./change-dialog.ts')).openChange(order);
  if (!isParent(order)) {
    return [
      iconButton('close', `Cancel order ${id}`, () => orders.cancel(order)),
      iconButton('edit', `Modify order ${id}`, change),
    ];
  }
  const name = `${ALGORITHMS[order.algorithm]} order ${id}`;
  const paused = order.status !== 'paused';
  const toggle = (): unknown => orders.changeAlgorithm(id, { paused });
  return [
    iconButton('close', `Cancel ${name}`, () => orders.cancelAlgorithm(id)),
    order.algorithm !== 'sweep'
      ? [
          iconButton('edit', `Modify ${name}`, change),
          iconButton(paused ? 'pause' : 'play', `${paused ? 'Pause' : 'Resume'} ${name}`, toggle),
        ]
      : nothing,
  ];
}

function progress({ filledQuantity, quantity }: ParentOrder): unknown {
  return html`<progress
      class="orders-progress"
      aria-label="Fill progress"
      max=${quantity}
      value=${filledQuantity}
    ></progress
    >${formatQuantity(filledQuantity)}`;
}

function stateOf({ status, startTime, endTime }: ParentOrder): string {
  const now = marketTime();
  const [start, end] = [startTime / 1_000, endTime / 1_000];
  const at = (time: number): string => (time - now > DAY ? formatRecent(time, now) : formatClock(time));
  return status === 'paused' ? 'Paused' : start > now + 5_000 ? `Starts ${at(start)}` : `Until ${at(end)}`;
}

function detailsOf({ startTime: _, reason, averagePrice, flatProfile, ...order }: ParentOrder): readonly string[] {
  return [
    reason ? reasonText(reason) : '',
    averagePrice ? `average ${formatAverage(averagePrice)}` : '',
    ...describeOptions(order),
    flatProfile ? 'equal slices (no volume history)' : '',
  ].filter(Boolean);
}

const HISTORY: readonly Column<ReportedOrder>[] = [
  timeColumn((order) => order.time),
  SYMBOL,
  SIDE,
  {
    title: 'Type',
    text: (order) => (order.liquidation ? 'liquidation' : order.orderType),
    cell: (order) => orderName(order),
  },
  numberColumn('Quantity', (order) => order.quantity, formatQuantity),
  numberColumn('Filled', (order) => order.filledQuantity, formatQuantity),
  numberColumn('Limit', (order) => order.price),
  numberColumn('Stop', (order) => order.stopPrice),
  {
    title: 'TIF',
    text: (order) => order.timeInForce?.toUpperCase() ?? '',
    cell: ({ timeInForce }) => timeInForce && TIMES_IN_FORCE[timeInForce],
  },
  numberColumn('Average', (order) => order.averagePrice, formatAverage),
  { title: 'Status', text: (order) => (order.status === 'new' ? 'open' : order.status) },
  { title: 'Reason', text: (order) => order.cancelReason ?? '', cell: (order) => reasonText(order.cancelReason ?? '') },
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
  const isIdle = (): boolean => account.orders.size + account.algorithms.open.length === 0;
  const cancelSide = (side: OpenOrder['side']): unknown =>
    html`<button
      type="button"
      class="button ghost"
      ?disabled=${isIdle()}
      @click=${() => orders.cancelAll(undefined, side)}
    >
      Cancel ${side}s
    </button>`;
  const open = new DataTable<Row>({
    label: 'Open orders',
    columns: OPEN,
    key: (order) => (isParent(order) ? `algorithm ${order.id}` : order.id),
    empty: 'No open orders.',
    filter: true,
    csv: 'open-orders',
    activate,
    tools: () =>
      html`${views('Open')}
        <button type="button" class="button" ?disabled=${isIdle()} @click=${() => orders.cancelAll(undefined)}>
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
    const { algorithms } = account;
    // The row of an algorithm represents its slices.
    const plain = [...account.orders.values()].filter((order) => algorithms.get(parentOf(order)) === undefined);
    open.setRows([...plain, ...algorithms.open].reverse());
    return view.value === 'Open' ? open.element : history.show();
  };
  const draw = showAccount(panel, { purpose: 'see your orders', content });
  session.watch(() => history.reset(), panel.closed);
  // Another window or a program may have started an algorithm that has not traded yet.
  panel.whileVisible(() => account.algorithms.expect());
  panel.whileVisible((visible) =>
    during(view, (shown, until) => shown === 'History' && poll(UPDATE_EVERY, () => history.update(), until), visible),
  );
}
