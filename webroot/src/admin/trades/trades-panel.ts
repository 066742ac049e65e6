import { html } from 'lit';
import type { Schema, WholeTrade } from '../../../../clients/typescript/src/bourse.ts';
import { numberColumn } from '../../account/columns.ts';
import { showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form, type Input } from '../../console/form.ts';
import { badgeColumn, DetailedList, filterInput, section } from '../../console/parts.ts';
import { tradeFacts } from '../../console/trade-facts.ts';
import { periodOf, timeText, wordText, type Values } from '../../console/values.ts';
import { formatQuantity } from '../../format/number.ts';
import { openDialog } from '../../kit/dialog.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

type Row = Schema<'ReportedTrade'>;

const REASON: Input = { name: 'reason', label: 'Reason', hint: 'Visible to both counterparties. Up to 80 characters.' };

const COLUMNS: readonly Column<Row>[] = [
  { title: 'Time', text: ({ time }) => timeText(time) },
  { title: 'Trade', text: ({ match }) => match, numeric: true },
  { title: 'Account', text: ({ account }) => String(account), numeric: true },
  { title: 'Symbol', text: ({ symbol }) => symbol },
  { title: 'Side', text: ({ side }) => wordText(side) },
  {
    title: 'Quantity',
    text: ({ quantity }) => quantity,
    cell: ({ quantity }) => formatQuantity(quantity),
    numeric: true,
  },
  numberColumn('Price', ({ price }) => price),
  badgeColumn('Status', ({ amendment }) => amendment ?? 'matched'),
];

const FIND: Form = {
  title: 'Find a trade',
  inputs: [{ name: 'execution', label: 'Execution', hint: 'The execution ID reported to the trader (ExecID in FIX).' }],
  action: 'Find',
  submit: ({ execution = '' }) => get(`/v1/trades/${encodeURIComponent(execution)}`),
  next: (trade: WholeTrade) =>
    openDialog(
      `Trade ${trade.match}`,
      (close) =>
        html`<div class="console-form" @click=${(event: Event) => event.target instanceof HTMLButtonElement && close()}>
          ${details(trade)}
        </div>`,
    ),
};

/** The executions of all accounts, newest first. Operators cancel or correct their trades. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let filter: Values = {};
    const narrow = (part: Values): void => {
      filter = { ...filter, ...part };
      list.rows.restart();
    };
    const list = new DetailedList<Row>(view, {
      label: 'All executions',
      columns: COLUMNS,
      key: ({ sequence }) => String(sequence),
      csv: 'trades',
      empty: 'No trades found.',
      tools: () => [
        filterInput('Account', (account) => narrow({ account })),
        filterInput('Symbol', (symbol) => narrow({ symbol })),
        filterInput('Day', (day) => narrow({ day }), 'date'),
        formButton(FIND, 'Find by ID'),
      ],
      page: async (after) => {
        const { day, ...named } = filter;
        const { rows, next } = await get('/v1/reports/trades', { ...named, ...periodOf(day, day), after, limit: 200 });
        return { rows: rows.filter(({ executionId }) => executionId !== undefined), next };
      },
      heading: ({ match }) => `Trade ${match}`,
      details: async ({ executionId }) => details(await get(`/v1/trades/${executionId}`)),
    });
    return list.element;
  });
}

function details(trade: WholeTrade): unknown {
  const { match, revision, status, buyer } = trade;
  const path = `/v1/trades/${buyer.executionId}` as const;
  const cancellation: Form = {
    title: `Bust trade ${match}`,
    text: [
      tradeFacts(trade),
      html`<p>The trade is reversed for both counterparties, and fees are refunded. This cannot be undone.</p>`,
    ],
    inputs: [REASON],
    action: 'Bust trade',
    danger: true,
    done: `Trade ${match} busted.`,
    submit: (values) => change('POST', `${path}/cancellation`, { ...values, revision }),
  };
  const correction: Form = {
    title: `Correct trade ${match}`,
    text: tradeFacts(trade),
    inputs: [
      { name: 'price', type: 'number', label: 'Price', value: buyer.price },
      {
        name: 'quantity',
        type: 'number',
        label: 'Quantity',
        value: buyer.quantity,
        hint: 'Cannot exceed the matched quantity.',
      },
      REASON,
    ],
    action: 'Correct',
    danger: true,
    done: `Trade ${match} corrected.`,
    submit: (values) => change('POST', `${path}/correction`, { ...values, revision }),
  };
  return section(
    'Counterparties',
    tradeFacts(trade),
    ...(status === 'cancelled' ? [] : [formButton(correction), formButton(cancellation)]),
  );
}
