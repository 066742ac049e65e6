import './signals.css';
import { html } from 'lit';
import { formatBrief, formatCompact } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { directionOf } from '../format/word.ts';
import { keyOf } from '../frame/signals.ts';
import type { SignalPart } from '../frame/wire.ts';
import { iconButton, segments } from '../kit/controls.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { during } from '../kit/value.ts';
import { showFeedStatus } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { classLabel, explain } from './explanation.ts';
import { watchSignals } from './watch.ts';

const SCOPES = [
  { value: 'all', label: 'All' },
  { value: 'directed', label: 'Up and down' },
  { value: 'chosen', label: 'This instrument' },
] as const;
type Scope = (typeof SCOPES)[number]['value'];

const COLUMNS: readonly Column<SignalPart>[] = [
  { title: 'Time', text: ({ time }) => formatClock(time) },
  { title: 'Symbol', text: ({ symbol }) => symbol },
  { title: 'Signal', text: (signal) => signal.class, cell: (signal) => classLabel(signal.class) },
  { title: 'Engine', text: ({ engine }) => engine },
  {
    title: 'Price',
    numeric: true,
    text: ({ price, priceDecimals = 0 }) => (price === undefined ? '' : formatBrief(price, priceDecimals)),
  },
  { title: '', cell: (signal) => iconButton('help', 'Explain', () => explain(signal)) },
];

/** The newest signals. A row selects its instrument, and its button explains the signal. */
export function mount(panel: Panel): void {
  const scope = panel.setting<Scope>('scope', 'all');
  let skipped = 0;
  const table = new DataTable<SignalPart>({
    label: 'Signals',
    columns: COLUMNS,
    key: keyOf,
    empty: 'No signals yet.',
    activate: ({ symbol }) => panel.select(symbol),
    tools: () =>
      html`${segments<Scope>({ label: 'Signals to show', options: SCOPES, value: scope.value, change: (value) => scope.set(value) })}
        <span class="quiet" ?hidden=${skipped === 0} title="More signals came than a page can show"
          >${formatCompact(skipped, 0)} left out</span
        >`,
  });
  table.element.classList.add('signals');
  panel.root.append(table.element);
  panel.status('loading');

  const show = (symbol: string | undefined, until: AbortSignal): void => {
    table.setRows([]);
    table.release();
    watchSignals(symbol, until, (log) => {
      skipped = log.skipped;
      table.setRows(log.filter((signal) => scope.value !== 'directed' || directionOf(signal.class) !== 'flat'));
      panel.status('ready');
    });
  };
  panel.whileVisible((visible) => {
    showFeedStatus(panel, visible);
    during(
      scope,
      (value, until) => (value === 'chosen' ? during(panel.symbol, show, until) : show(undefined, until)),
      visible,
    );
  });
}
