import { nothing } from 'lit';
import type { Order } from '../../../../clients/typescript/src/bourse.ts';
import { sideOf } from '../../account/order-text.ts';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton } from '../../console/form.ts';
import { RemoteTable, SELDOM } from '../../console/loading.ts';
import { badgeColumn, filterInput } from '../../console/parts.ts';
import { timeText, wordText, type Values } from '../../console/values.ts';
import { formatDecimal, formatQuantity } from '../../format/number.ts';
import { facts, segments } from '../../kit/controls.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

/** An order with its own account, which differs from the chosen number if that is a firm's. */
type Row = Order & { readonly account: number };

const STATUSES = ['open', 'ended', 'all'].map((value) => ({ value, label: wordText(value) }));

const COLUMNS: readonly Column<Row>[] = [
  { title: 'Time', text: ({ creationTime }) => timeText(creationTime) },
  { title: 'Order', text: ({ id }) => id, numeric: true },
  { title: 'Account', text: ({ account }) => String(account), numeric: true },
  { title: 'Symbol', text: ({ symbol }) => symbol },
  { title: 'Side', text: sideOf },
  { title: 'Type', text: ({ orderType }) => wordText(orderType) },
  { title: 'TIF', text: ({ timeInForce }) => timeInForce.toUpperCase() },
  amount('Quantity', ({ quantity }) => quantity, formatQuantity),
  amount('Filled', ({ filledQuantity }) => filledQuantity, formatQuantity),
  amount('Price', ({ price }) => price),
  amount('Stop', ({ stopPrice }) => stopPrice),
  badgeColumn('Status', ({ status }) => (status === 'new' ? 'open' : status)),
  { title: '', cell: (order) => (order.status === 'new' ? ifOperator(cancelButton(order)) : nothing) },
];

/** The orders of any account or firm. Operators cancel single ones. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let filter: Values = { status: 'open' };
    const narrow = (part: Values): void => {
      filter = { ...filter, ...part };
      list.restart();
    };
    const list = new RemoteTable<Row>(view, {
      label: 'Account orders',
      columns: COLUMNS,
      key: ({ id }) => id,
      csv: 'orders',
      empty: 'No orders found. Enter an account or firm number.',
      every: SELDOM,
      tools: () => [
        filterInput('Account', (account) => narrow({ account })),
        filterInput('Symbol', (symbol) => narrow({ symbol })),
        segments({ label: 'Status', options: STATUSES, value: filter.status, change: (status) => narrow({ status }) }),
      ],
      page: async (after) => {
        const { account = '', ...named } = filter;
        if (account === '') {
          return { rows: [] };
        }
        const { orders, next } = await get(`/v1/accounts/${encodeURIComponent(account)}/orders`, {
          ...named,
          after,
          limit: 500,
        });
        return { rows: orders.map((order) => ({ ...order, account: order.account ?? Number(account) })), next };
      },
    });
    return list.table.element;
  });
}

function amount(title: string, of: (order: Row) => string | undefined, format = formatDecimal): Column<Row> {
  const cell = (order: Row): string => {
    const value = of(order);
    return value === undefined ? '' : format(value);
  };
  return { title, text: (order) => of(order) ?? '', cell, numeric: true };
}

function cancelButton({ id, account, side, remainingQuantity, symbol, price }: Row): unknown {
  return formButton(
    {
      title: `Cancel order ${id}`,
      text: facts({
        Account: account,
        Open: `${wordText(side)} ${formatQuantity(remainingQuantity)} ${symbol}`,
        Price: price && formatDecimal(price),
      }),
      action: 'Cancel order',
      danger: true,
      done: `Order ${id} cancelled.`,
      submit: () => change('DELETE', `/v1/accounts/${account}/orders/${id}`),
    },
    'Cancel',
  );
}
