import './signals.css';
import { html } from 'lit';
import { formatBrief, formatCompact } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { keyOf } from '../frame/signals.ts';
import type { SignalPart } from '../frame/wire.ts';
import { iconButton, segments } from '../kit/controls.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { during } from '../kit/value.ts';
import { decimalText } from '../market/scaled.ts';
import { showFeedStatus } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { classLabel, reasonText } from './reason.ts';
import { watchSignals } from './watch.ts';

const SCOPES = [
  { value: 'all', label: 'All' },
  { value: 'chosen', label: 'This instrument' },
] as const;
type Scope = (typeof SCOPES)[number]['value'];

const COLUMNS: readonly Column<SignalPart>[] = [
  { title: 'Time', text: ({ time }) => formatClock(time) },
  { title: 'Symbol', text: ({ symbol }) => symbol },
  { title: 'Signal', text: (signal) => signal.class, cell: (signal) => classLabel(signal.class) },
  {
    title: 'Price',
    numeric: true,
    text: ({ price, priceDecimals = 0 }) => (price === undefined ? '' : decimalText(price, priceDecimals)),
    cell: ({ price, priceDecimals = 0 }) => (price === undefined ? '' : formatBrief(price, priceDecimals)),
  },
  { title: 'Why', wrap: true, text: ({ reason }) => reasonText(reason) },
];

/** The newest signals with their reasons. A row selects its instrument, and its button explains the signal. */
export function mount(panel: Panel): void {
  const scope = panel.setting<Scope>('scope', 'all');
  const neutral = panel.setting('neutral', false);
  const explain = async (signal: SignalPart): Promise<void> =>
    (await import('./explanation.ts')).explain(signal, panel);
  let skipped = 0;
  const table = new DataTable<SignalPart>({
    label: 'Signals',
    columns: [...COLUMNS, { title: '', cell: (signal) => iconButton('help', 'Explain', () => void explain(signal)) }],
    key: keyOf,
    empty: 'No signals yet.',
    activate: ({ symbol }) => panel.select(symbol),
    tools: () =>
      html`${segments<Scope>({
          label: 'Signals to show',
          options: SCOPES,
          value: scope.value === 'chosen' ? 'chosen' : 'all',
          change: (value) => scope.set(value),
        })}
        <button
          type="button"
          class="button ghost"
          title="Also show the returns to normal"
          aria-pressed=${neutral.value}
          @click=${() => neutral.set(!neutral.value)}
        >
          Neutral
        </button>
        <span class="quiet" ?hidden=${skipped === 0} title="More signals came than a page can show"
          >${formatCompact(skipped, 0)} left out</span
        >`,
  });
  table.element.classList.add('signals');
  panel.root.append(table.element);
  panel.status('loading');

  const show = (symbol: string | undefined, shown: AbortSignal): void =>
    during(
      neutral,
      (withNeutral, until) => {
        table.setRows([]);
        table.release();
        watchSignals(
          symbol,
          until,
          (log) => {
            skipped = log.skipped;
            table.setRows(log.all().toReversed());
            panel.status('ready');
          },
          withNeutral,
        );
      },
      shown,
    );
  panel.whileVisible((visible) => {
    showFeedStatus(panel, visible);
    during(
      scope,
      (value, until) => (value === 'chosen' ? during(panel.symbol, show, until) : show(undefined, until)),
      visible,
    );
  });
}
