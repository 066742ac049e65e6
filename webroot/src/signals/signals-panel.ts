import './signals.css';
import { html, nothing } from 'lit';
import { symbolLabel } from '../companies.ts';
import { formatBrief, formatPercent, wayOf } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { humanise } from '../format/word.ts';
import { keyOf, signalOf } from '../frame/signals.ts';
import type { EventTuple, SignalPart } from '../frame/wire.ts';
import { iconButton, segments } from '../kit/controls.ts';
import { closeOn, inTurn } from '../kit/schedule.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { during } from '../kit/value.ts';
import { decimalText } from '../market/scaled.ts';
import {
  barMinutes,
  companies,
  configuration,
  feed,
  formatFeedTime,
  isDaily,
  showFeedStatus,
} from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { engineIds, engineSelect, openEngine } from './engines.ts';
import { classLabel, reasonText } from './reason.ts';
import { watchSignals } from './watch.ts';

type Scope = 'all' | 'chosen';

/** A signal. If it is one of the strongest, it stands for an event. */
interface Row extends SignalPart {
  readonly event?: { readonly change: number; readonly engines: readonly string[]; readonly headline: string | null };
}

function rowOf([signal, change, engines, headline]: EventTuple): Row {
  return { ...signalOf(signal), event: { change, engines, headline } };
}

function why({ reason, event }: Row): unknown {
  if (event === undefined) {
    return reasonText(reason);
  }
  const change = formatPercent(event.change / 10_000);
  const span = isDaily() ? 'on the day' : `in ${Math.max(5, barMinutes.value)} min`;
  return html`<b class=${wayOf(change)}>${change}</b> ${span}.
    <span title="Reported by ${event.engines.join(', ')}">${reasonText(reason)}</span>
    ${event.headline === null ? nothing : html`<span class="signals-news">${event.headline}</span>`}`;
}

const COLUMNS: readonly Column<Row>[] = [
  { title: 'Symbol', text: ({ symbol }) => symbol, cell: ({ symbol }) => symbolLabel(symbol) },
  { title: 'Signal', text: (signal) => signal.class, cell: (signal) => classLabel(signal.class) },
  {
    title: 'Price',
    numeric: true,
    text: ({ price, priceDecimals = 0 }) => (price === undefined ? '' : decimalText(price, priceDecimals)),
    cell: ({ price, priceDecimals = 0 }) => (price === undefined ? '' : formatBrief(price, priceDecimals)),
  },
  { title: 'Reason', wrap: true, text: ({ reason }) => reasonText(reason), cell: why },
];

/** A table of signals. A row opens the chart at its moment, and its button explains the signal. */
export function signalTable(panel: Panel, tools?: () => unknown, formatTime = formatClock): DataTable<Row> {
  const explain = async (signal: SignalPart): Promise<void> =>
    (await import('./explanation.ts')).explain(signal, panel);
  const reveal = ({ symbol, time, price, priceDecimals = 0, class: name }: Row): void => {
    const mark = { time, price: price === undefined ? undefined : decimalText(price, priceDecimals) };
    panel.reveal({ symbol, from: time, to: time, marks: [{ ...mark, text: humanise(name) }] });
  };
  const table = new DataTable<Row>({
    label: 'Signals',
    columns: [
      { title: 'Time', text: ({ time }) => formatFeedTime(time, formatTime) },
      ...COLUMNS,
      { title: '', cell: (signal) => iconButton('help', 'Explain', () => void explain(signal)) },
    ],
    key: (row) => (row.event ? row.symbol : keyOf(row)),
    empty: 'No signals yet.',
    activate: reveal,
    ...(tools && { tools }),
  });
  table.element.classList.add('signals');
  [companies, barMinutes].forEach((source) => source.watch(table.refresh, panel.closed));
  return table;
}

/** The strongest signals of the market, or all signals of one instrument or engine, with their reasons. */
export function mount(panel: Panel): void {
  const scope = panel.setting<Scope>('scope', 'all');
  const neutral = panel.setting('neutral', false);
  const engine = panel.setting<string>('engine', '');
  const engines = engineIds(panel);
  const table = signalTable(
    panel,
    () =>
      html`${segments<Scope>({
          label: 'Signals to show',
          options: [
            { value: 'all', label: engine.value ? 'All' : 'Strongest' },
            { value: 'chosen', label: 'This instrument' },
          ],
          value: scope.value === 'chosen' ? 'chosen' : 'all',
          change: (value) => scope.set(value),
        })}
        ${engineSelect(['', ...engines.value], engine)}
        <button
          type="button"
          class="button ghost"
          title="Include signals that mark a return to neutral"
          ?hidden=${scope.value !== 'chosen' && !engine.value}
          aria-pressed=${neutral.value}
          @click=${() => neutral.set(!neutral.value)}
        >
          Neutral
        </button>
        <button
          type="button"
          class="button ghost"
          ?hidden=${!engine.value || !!configuration.value.sandbox}
          @click=${() => openEngine(panel, engine.value)}
        >
          Dashboard
        </button>`,
  );
  engines.watch(table.refresh, panel.closed);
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
            table.setRows(log.all().toReversed());
            panel.status('ready');
          },
          withNeutral,
          engine.value,
        );
      },
      shown,
    );
  const showStrongest = (until: AbortSignal): void => {
    table.setRows([]);
    table.release();
    let rows: readonly Row[] = [];
    const draw = inTurn(() => until.aborted || table.drawRows(rows));
    const changed = (events: readonly EventTuple[]): void => {
      rows = events.map(rowOf);
      draw();
      panel.status('ready');
    };
    closeOn(until, feed.strongest(changed));
  };
  const showScope = (value: Scope, until: AbortSignal): void => {
    if (value === 'chosen') {
      during(panel.symbol, show, until);
    } else if (engine.value) {
      show(undefined, until);
    } else {
      showStrongest(until);
    }
  };
  panel.whileVisible((visible) => {
    showFeedStatus(panel, visible);
    during(engine, (_, until) => during(scope, showScope, until), visible);
  });
}
