import { html, nothing } from 'lit';
import { pathOf, Problem, type Query } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { showTo, USERS, type ConsoleView } from '../console/access.ts';
import { get } from '../console/calls.ts';
import { attempt } from '../console/form.ts';
import { onArrival } from '../console/links.ts';
import { RemoteTable, type Page } from '../console/loading.ts';
import { filterInput, filterSelect, showChosen } from '../console/parts.ts';
import { wordText } from '../console/values.ts';
import { fieldDate } from '../format/time.ts';
import { icon, segments } from '../kit/controls.ts';
import { saveFile } from '../kit/download.ts';
import { Value } from '../kit/value.ts';
import type { Panel } from '../workspace/panel.ts';
import {
  OF_FIRMS,
  queryOf,
  reportsFor,
  textOf,
  type ReportFilter,
  type Filter,
  type Report,
  type Row,
} from './report-list.ts';

const PAGE = 200;
const RANKED = 1_000;
const MAX_ROWS_OF_A_FILE = 10_000;

const INPUTS: readonly (readonly [ReportFilter, name: keyof Filter, label: string, type: string])[] = [
  ['account', 'account', 'Account', 'search'],
  ['symbol', 'symbol', 'Symbol', 'search'],
  ['period', 'from', 'From', 'date'],
  ['period', 'to', 'To', 'date'],
  ['date', 'date', 'Date', 'date'],
];

/** The options of the filters that are a choice. The first one is the default. */
const CHOICES = {
  days: [
    { value: 'day', label: 'Today' },
    { value: 'all', label: 'All days' },
  ],
  balances: [
    { value: 'different', label: 'Differences' },
    { value: 'all', label: 'All balances' },
  ],
};
const CHECKS = ['large-order', 'wash-trade', 'layering', 'cancel-ratio', 'amended-trade'];

/** The reports that the user's role can read, with a filter and a file for spreadsheets. */
export function mount(panel: Panel): void {
  showTo(panel, USERS, (view) => {
    const account = String(trading.bourse.firm.account ?? '');
    const reports = account ? new Map(Object.entries(OF_FIRMS)) : reportsFor(trading.session.role === 'trader');
    const options = [...reports].map(([value, { title }]) => ({ value, label: title }));
    const chosen = new Value('trades');
    const filter = new Value<Filter>({ account, symbol: '', from: '', to: '', date: fieldDate(Date.now()) });
    onArrival(view, 'reports', ({ report = '' }) => chosen.set(report));
    const tabs = (): unknown =>
      segments({ label: 'Report', options, value: chosen.value, change: (name) => chosen.set(name) });
    showChosen(view, chosen, tabs, (name, part) => tableOf(part, name, reports.get(name) as Report, filter));
  });
}

function tableOf(view: ConsoleView, name: string, report: Report, filter: Value<Filter>): HTMLElement {
  const query = (limit: number): Query => ({
    ...(trading.account.firm?.firm && { account: trading.account.firm.firm }),
    ...queryOf(report.fields, filter.value),
    ...(report.hasLimit && { limit }),
  });
  const changed =
    (key: keyof Filter) =>
    (text: string): void => {
      filter.set({ ...filter.value, [key]: text });
      rows.restart();
    };
  const inputs = (): unknown => [
    INPUTS.filter(([field]) => report.fields.includes(field)).map(([, key, label, type]) =>
      filterInput(label, changed(key), type, filter.value[key]),
    ),
    (['days', 'balances'] as const)
      .filter((key) => report.fields.includes(key))
      .map((key) => {
        const value = filter.value[key] ?? CHOICES[key][0]?.value;
        return segments({ label: wordText(key), options: CHOICES[key], value, change: changed(key) });
      }),
    report.fields.includes('check') ? filterSelect('Check', CHECKS, filter.value.check, changed('check')) : nothing,
  ];
  const file = html`<button
    type="button"
    class="button ghost"
    @click=${() => attempt(save(name, query(MAX_ROWS_OF_A_FILE)))}
  >
    ${icon('download')}CSV
  </button>`;
  const rows: RemoteTable<Row> = new RemoteTable<Row>(view, {
    label: report.title,
    columns: report.columns.map(([key, title, kind]) => ({
      title,
      text: (row) => String(row[key] ?? ''),
      cell: (row) => textOf(row[key], kind, row['asset']?.toString()),
      numeric: ['number', 'quantity', 'amount'].includes(kind),
    })),
    key: (row) => row.place,
    empty: report.none,
    ...(report.isLive && { csv: name }),
    tools: () => [inputs(), report.isLive ? nothing : file],
    page: async (after) => {
      if (['tax', 'journal'].includes(name) && report.fields.includes('account') && filter.value.account === '') {
        throw new Problem(400, 'missing-field', 'Enter an account to run this report.');
      }
      const answer = await get(report.readFrom, { ...query(report.isLive ? RANKED : PAGE), after });
      const { rows, instruments = rows, next } = answer as Page<Row> & { instruments?: readonly Row[] };
      return { next, rows: instruments.map((row, index) => ({ ...row, place: `${after} ${index}` })) };
    },
  });
  return rows.table.element;
}

/** The file of the server has more columns than the table. */
async function save(name: string, query: Query): Promise<void> {
  const headers = { authorization: `Bearer ${await trading.bourse.session.token()}` };
  const answer = await fetch(pathOf(`v1/reports/${name}`, { ...query, format: 'csv' }), { headers });
  if (!answer.ok) {
    throw new Problem(answer.status, 'http-error', `Download failed (HTTP ${answer.status}).`);
  }
  saveFile(await answer.blob(), `${name}.csv`);
}
