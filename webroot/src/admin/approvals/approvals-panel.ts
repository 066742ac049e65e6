import { html } from 'lit';
import type { Transfer } from '../../../../clients/typescript/src/bourse.ts';
import { amountColumn } from '../../account/columns.ts';
import { destinationsButton, destinationText } from '../../balances/destinations.ts';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { attempt, formButton } from '../../console/form.ts';
import { onArrival } from '../../console/links.ts';
import { RemoteTable, SELDOM } from '../../console/loading.ts';
import { badgeColumn, filterInput, filterSelect } from '../../console/parts.ts';
import { periodOf, timeText, wordText, type Values } from '../../console/values.ts';
import { formatAmount } from '../../format/number.ts';
import { segments } from '../../kit/controls.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';
import { APPROVAL_LIMIT, depositForm, formsOf, withdrawFees } from './transfer-forms.ts';

const STATUSES = ['requested', 'approved', 'sent', 'paid', 'refused', 'failed', ''].map((value) => ({
  value,
  label: wordText(value || 'all'),
}));

const COLUMNS: readonly Column<Transfer>[] = [
  { title: 'Time', text: ({ creationTime }) => timeText(creationTime) },
  { title: 'Account', text: ({ account }) => String(account), numeric: true },
  { title: 'Name', text: ({ legalName }) => legalName ?? '', wrap: true },
  { title: 'Type', text: ({ type }) => wordText(type) },
  amountColumn(
    'Amount',
    ({ amount }) => amount,
    ({ asset }) => asset,
  ),
  {
    title: 'Asset',
    text: ({ asset, cost }) => (cost === undefined ? asset : `${asset} (cost ${formatAmount(cost)})`),
  },
  { title: 'Destination', text: ({ destination }) => (destination ? destinationText(destination) : '') },
  badgeColumn('Status', ({ status }) => status),
  {
    title: 'Reference',
    text: ({ reference, reason }) => (reason ? `${reference} (${reason})` : reference),
    wrap: true,
  },
  { title: '', cell: (transfer) => ifOperator(formsOf(transfer).map((form) => html`${formButton(form)} `)) },
];

/** The deposits and withdrawals of all accounts. At first it shows those that wait for an operator. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let filter: Values = { status: 'requested' };
    const narrow = (part: Values): void => {
      filter = { ...filter, ...part };
      list.restart();
    };
    const list = new RemoteTable<Transfer>(view, {
      label: 'All transfers',
      columns: COLUMNS,
      key: ({ id }) => id,
      csv: 'transfers',
      empty: 'No transfers found.',
      every: SELDOM,
      tools: () => [
        segments({ label: 'Status', options: STATUSES, value: filter.status, change: (status) => narrow({ status }) }),
        filterInput('Account', (account) => narrow({ account })),
        filterSelect('Type', ['deposit', 'withdrawal'], filter.type, (type) => narrow({ type })),
        filterInput('Day', (day) => narrow({ day }), 'date'),
        ifOperator([
          formButton(depositForm()),
          html`<button type="button" class="button" @click=${() => attempt(withdrawFees())}>Withdraw fees</button>`,
          destinationsButton('Fee destinations'),
          formButton(APPROVAL_LIMIT, 'Approval limit'),
        ]),
      ],
      page: async (after) => {
        const { day, ...named } = filter;
        const { transfers, next } = await get('/v1/transfers', {
          ...named,
          ...periodOf(day, day),
          after,
          limit: 500,
        });
        return { rows: transfers, next };
      },
    });
    onArrival(view, 'approvals', (wanted) => narrow({ type: '', ...wanted }));
    return list.table.element;
  });
}
