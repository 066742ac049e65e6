import { html, nothing } from 'lit';
import type { HopBursts, HopLatency } from '../../../clients/typescript/src/bourse.ts';
import { showTo, STAFF, type ConsoleView } from '../console/access.ts';
import { showChosen } from '../console/parts.ts';
import { formatPlain } from '../format/number.ts';
import { Surface } from '../kit/canvas.ts';
import { segments } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { offered } from '../offered.ts';
import type { Panel } from '../workspace/panel.ts';
import { breachList } from './breaches.ts';
import { formatCount, formatNanos, placeOf } from './figures.ts';
import { countColumn, keepLive, nanosColumn, system } from './live.ts';
import { drawBursts } from './plots.ts';

const LISTS = [
  { value: 'order', label: 'Order' },
  { value: 'tick', label: 'Tick' },
  { value: 'breaches', label: 'Breaches' },
];
const PERIODS = [1, 10, 60].map((value) => ({ value, label: `${value} s` }));

const COLUMNS: readonly Column<HopLatency>[] = [
  { title: 'Hop', text: (row) => row.hop, cell: (row) => html`<span title=${row.meaning}>${row.hop}</span>` },
  {
    title: 'Type',
    text: (row) => row.kind,
    cell: (row) => html`<span class="system-${row.kind}">${row.kind}</span>`,
  },
  nanosColumn('p50', (row) => row.nanos.p50),
  nanosColumn('p99', (row) => row.nanos.p99),
  nanosColumn('Max', (row) => row.nanos.max),
  countColumn('Late', (row) => row.late, 'warn'),
  countColumn('Lost', (row) => row.lost, 'down'),
  { title: '1 µs – 10 s', cell: range },
];

export function mount(panel: Panel): void {
  const lists = LISTS.filter(({ value }) => offered.value.trading || value !== 'order');
  const choice = panel.setting('view', { list: lists[0].value, seconds: 10 });
  const tools = (): unknown => {
    const { list, seconds } = choice.value;
    return [
      segments({ label: 'List', options: lists, value: list, change: (next) => choice.set({ list: next, seconds }) }),
      html`<span class="gap"></span>`,
      list === 'breaches'
        ? nothing
        : segments({
            label: 'Period',
            options: PERIODS,
            value: seconds,
            change: (next) => choice.set({ list, seconds: next }),
          }),
    ];
  };
  showTo(panel, STAFF, (view) =>
    showChosen(view, choice, tools, ({ list, seconds }, part) =>
      list === 'breaches' ? breachList(part) : hopList(part, list, seconds),
    ),
  );
}

/** The hops of a flow, and the bursts of the selected one. */
function hopList(view: ConsoleView, flow: string, seconds: number): HTMLElement {
  let selected = flow === 'order' ? 'match' : 'state';
  let shown: HopBursts | undefined;
  const caption = make('p', 'quiet padded');
  const plot = new Surface('Traffic per 5 ms window', (...canvas) => shown && drawBursts(shown, ...canvas), view.until);
  const table = new DataTable<HopLatency>({
    label: 'Hops',
    empty: 'No data for these hops.',
    columns: COLUMNS,
    key: (row) => row.hop,
    isSelected: (row) => row.hop === selected,
    activate: (row) => {
      selected = row.hop;
      reload();
    },
  });
  const reload = keepLive(
    view,
    () => Promise.all([system.latency(seconds), system.bursts(selected, seconds)]),
    ([{ hops }, bursts]) => {
      const mean = bursts.counts.reduce((sum, count) => sum + count, 0) / bursts.counts.length;
      shown = bursts;
      caption.textContent = `${bursts.hop} microbursts: peak ${formatCount(bursts.peak)} per 5 ms, average ${formatPlain(mean, 1)}`;
      table.setRows(hops.filter((hop) => hop.flow === flow));
      plot.invalidate();
    },
  );
  return make('div', 'system-hops', table.element, caption, plot.element);
}

/** Bars up to the maximum, p99 and p50, and a mark at the threshold. */
function range({ kind, nanos: { p50, p99, max, threshold } }: HopLatency): unknown {
  const bars = [max, p99, p50, threshold].map((nanos) => html`<i .style=${`width: ${100 * placeOf(nanos)}%`}></i>`);
  const label = `Threshold ${formatNanos(threshold)}`;
  return html`<div class="system-range system-${kind}" role="img" aria-label=${label} title=${label}>${bars}</div>`;
}
