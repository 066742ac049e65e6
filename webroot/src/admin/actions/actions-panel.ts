import { html, nothing } from 'lit';
import { termsText, type Action } from '../../actions/terms.ts';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form, type Input } from '../../console/form.ts';
import { RemoteTable, SELDOM } from '../../console/loading.ts';
import { badgeColumn, filterInput } from '../../console/parts.ts';
import { filled, timeText, wordText } from '../../console/values.ts';
import { formatDay } from '../../format/time.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

const COLUMNS: readonly Column<Action>[] = [
  { title: 'Ex-date', text: ({ exDate }) => formatDay(exDate) },
  { title: 'Symbol', text: ({ symbol }) => symbol },
  { title: 'Type', text: ({ type }) => wordText(type) },
  { title: 'Terms', text: termsText, wrap: true },
  badgeColumn('Status', ({ status }) => status),
  { title: 'Since', text: ({ updateTime }) => timeText(updateTime) },
  { title: 'Reason', text: ({ reason = '' }) => wordText(reason) },
  { title: '', cell: (row) => (row.status === 'scheduled' ? ifOperator(formButton(cancellation(row))) : nothing) },
];

const FORMS: readonly (readonly [label: string, form: Form])[] = [
  [
    'Split',
    scheduling('split', 'Balances, prices and open orders are adjusted. Fractional shares are paid out in cash.', [
      { name: 'newShares', label: 'New shares', type: 'number', hint: 'Enter 2 for a 2-for-1 split.' },
      {
        name: 'oldShares',
        label: 'Old shares',
        type: 'number',
        value: '1',
        hint: 'Enter 10 for a 1-for-10 reverse split.',
      },
      {
        name: 'cashInLieuPrice',
        label: 'Cash-in-lieu price',
        type: 'number',
        optional: true,
        hint: 'Per pre-split share. Required in a real market if the split can leave fractional shares.',
      },
    ]),
  ],
  [
    'Dividend',
    scheduling(
      'dividend',
      'Long positions receive the dividend, and short positions pay it. Buy limit and sell stop prices are reduced.',
      [{ name: 'amount', label: 'Amount per share', type: 'number', hint: 'In the quote currency.' }],
    ),
  ],
  [
    'New symbol',
    scheduling(
      'symbol-change',
      'Open orders are not affected. The old symbol cannot be reused by another instrument.',
      [{ name: 'newSymbol', label: 'New symbol' }],
    ),
  ],
];

/** Splits, dividends and changes of symbols, newest first. Operators schedule and cancel them. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let symbol = '';
    const narrow = (typed: string): void => {
      symbol = typed;
      list.restart();
    };
    const list = new RemoteTable<Action>(view, {
      label: 'Corporate actions',
      columns: COLUMNS,
      key: ({ id }) => id,
      csv: 'corporate-actions',
      empty: 'No corporate actions found.',
      every: SELDOM,
      tools: () => [filterInput('Symbol', narrow), ifOperator(FORMS.map(([label, form]) => formButton(form, label)))],
      page: async (after) => {
        const { actions, next } = await get('/v1/corporateActions', { symbol, after, limit: 200 });
        return { rows: actions, next };
      },
    });
    return list.table.element;
  });
}

/** The form that schedules an action. "Now" is an explicit choice, so that a forgotten date cannot mean now. */
function scheduling(type: Action['type'], effect: string, terms: readonly Input[]): Form {
  return {
    title: `Schedule a ${wordText(type).toLowerCase()}`,
    text: html`<p>${effect} Once it has taken effect, it cannot be undone.</p>`,
    inputs: [
      { name: 'symbol', label: 'Symbol' },
      ...terms,
      {
        name: 'when',
        label: 'Effective',
        options: [
          ['date', 'On the ex-date'],
          ['now', 'Now'],
        ],
      },
      {
        name: 'exDate',
        label: 'Ex-date',
        type: 'date',
        optional: true,
        hint: 'The first trading day on the new terms.',
      },
    ],
    action: 'Schedule',
    danger: true,
    done: 'Corporate action accepted.',
    submit: ({ when, ...values }) =>
      change('POST', '/v1/corporateActions', {
        type,
        ...filled(values),
        ...(when === 'now' && { now: true }),
      }),
  };
}

function cancellation(action: Action): Form {
  const { id, type, symbol, exDate } = action;
  return {
    title: `Cancel ${symbol} ${wordText(type).toLowerCase()}`,
    text: `${termsText(action)}, on ${exDate}.`,
    action: 'Cancel action',
    danger: true,
    done: 'Corporate action cancelled.',
    submit: () => change('DELETE', `/v1/corporateActions/${id}`),
  };
}
