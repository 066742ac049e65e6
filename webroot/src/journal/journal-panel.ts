import { html, nothing, render } from 'lit';
import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import { showAccount } from '../account/account-panel.ts';
import { amountColumn, numberColumn, SYMBOL, timeColumn } from '../account/columns.ts';
import { formatAverage } from '../account/order-text.ts';
import { messageOf } from '../account/problem-text.ts';
import { profit } from '../account/profit.ts';
import { trading } from '../account/trading.ts';
import { formatDuration } from '../format/duration.ts';
import { formatAmount, formatPlain, formatQuantity } from '../format/number.ts';
import { fieldDate, readTime } from '../format/time.ts';
import { icon, segments } from '../kit/controls.ts';
import { saveFile } from '../kit/download.ts';
import { poll } from '../kit/schedule.ts';
import { toCsv } from '../kit/table-rows.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { toast } from '../kit/toast.ts';
import type { Value } from '../kit/value.ts';
import { marketTime } from '../market-time.ts';
import { configuration } from '../shell/services.ts';
import type { Panel, PanelStatus } from '../workspace/panel.ts';
import { EquityCurve, type Measure } from './equity-curve.ts';
import { formatWinRate, type Journal, type Results, type RoundTrip } from './journal.ts';
import './journal.css';

const { account, bourse, session } = trading;

/**
 * Milliseconds between checks for new fills. The report reads the whole history, so without a new fill it is reloaded
 * only every `VALUE_EVERY`, to follow the prices.
 */
const CHECK_EVERY = 1_000;
const VALUE_EVERY = 15_000;
const MAX_ROUND_TRIPS = 1_000;
const MAX_MARKS = 200;

/** The value is the number of days, today included. */
const PERIODS = [
  { value: 1, label: 'Today' },
  { value: 7, label: 'Week' },
  { value: 30, label: 'Month' },
  { value: 0, label: 'All' },
];
const MEASURES = [
  { value: 'profit', label: 'P&L' },
  { value: 'equity', label: 'Equity' },
] as const;

const COLUMNS: readonly Column<RoundTrip>[] = [
  { ...timeColumn<RoundTrip>((trip) => trip.opened), title: 'Opened' },
  SYMBOL,
  {
    title: 'Side',
    text: (trip) => trip.side,
    cell: ({ side }) => (side === 'long' ? html`<span class="up">Long</span>` : html`<span class="down">Short</span>`),
  },
  amountColumn(
    'P&L',
    (trip) => trip.profit,
    (trip) => trip.asset,
    profit,
  ),
  numberColumn('Quantity', (trip) => trip.quantity, formatQuantity),
  numberColumn('Entry', (trip) => trip.entryPrice, formatAverage),
  numberColumn('Exit', (trip) => trip.exitPrice, formatAverage),
  amountColumn(
    'Fees',
    (trip) => trip.fees,
    (trip) => trip.asset,
  ),
  {
    title: 'Duration',
    numeric: true,
    text: ({ opened, closed }) => (closed === undefined ? '' : String((closed - opened) / 1_000_000)),
    cell: ({ opened, closed }) => (closed === undefined ? 'open' : formatDuration((closed - opened) / 1_000)),
  },
];

export function mount(panel: Panel): void {
  if (configuration.value.sandbox === undefined) {
    new JournalPanel(panel);
  } else {
    const text =
      'The journal and equity curve are not available in a sandbox. See Fills and Positions for your trades.';
    render(html`<p class="account-notice">${text}</p>`, panel.root);
    panel.status('ready');
  }
}

/** The round trips of the account beside its equity curve. The server derives both from its records. */
class JournalPanel {
  private readonly days: Value<number>;
  private readonly measure: Value<Measure>;
  private readonly currency: Value<string>;
  private readonly curve: EquityCurve;
  private readonly table: DataTable<RoundTrip>;
  private readonly draw: () => void;
  private journal: Journal | undefined;
  private error: string | undefined;
  private loadedAt = -Infinity;
  /** The journal includes all fills up to this sequence. */
  private covered = -1;
  private requests = 0;

  constructor(private readonly panel: Panel) {
    this.days = panel.setting('days', 0);
    this.measure = panel.setting<Measure>('measure', 'profit');
    this.currency = panel.setting('currency', '');
    this.curve = new EquityCurve(panel.closed);
    this.table = new DataTable({
      label: 'Round trips',
      key: (trip) => `${trip.symbol} ${trip.side} ${trip.opened}`,
      empty: 'No round trips yet. A round trip starts when you open a position and ends when you are flat.',
      activate: (trip) => void this.reveal(trip),
      columns: COLUMNS,
    });
    this.draw = showAccount(panel, {
      purpose: 'see your journal',
      content: () => this.content(),
      status: () => this.status(),
    });
    session.watch(() => this.reset(), panel.closed);
    this.days.watch(() => this.reset(), panel.closed);
    this.measure.watch(this.draw, panel.closed);
    this.currency.watch(this.draw, panel.closed);
    panel.whileVisible((until) => poll(CHECK_EVERY, () => this.update(), until));
  }

  private reset(): void {
    this.journal = this.error = undefined;
    this.loadedAt = -Infinity;
    this.covered = -1;
    this.requests++;
    this.table.release();
    this.draw();
    if (this.panel.visible.value) {
      void this.update();
    }
  }

  private async update(): Promise<void> {
    const newest = account.fills.reduce((max, fill) => Math.max(max, fill.sequence), -1);
    const isCurrent = this.covered >= newest && performance.now() - this.loadedAt < VALUE_EVERY;
    if (account.state !== 'live' || (isCurrent && this.error === undefined)) {
      return;
    }
    const request = ++this.requests;
    const days = this.days.value;
    const period = days === 0 ? {} : { startTime: readTime(fieldDate(marketTime()), 1 - days) * 1_000 };
    const path = pathOf('/v1/reports/journal', { ...period, limit: MAX_ROUND_TRIPS });
    const result = await bourse.call('GET', path).catch(messageOf);
    if (request !== this.requests) {
      return;
    }
    if (typeof result === 'string') {
      this.error = result;
    } else {
      // A report reads its sequence after its rows, so only the next answer is sure to include that sequence.
      this.covered = this.journal?.sequence ?? -1;
      this.journal = result;
      this.error = undefined;
      this.loadedAt = performance.now();
    }
    this.draw();
  }

  private status(): PanelStatus {
    if (this.error !== undefined) {
      return 'stale';
    }
    return this.journal === undefined ? 'loading' : 'ready';
  }

  private content(): unknown {
    const all = this.journal?.results ?? [];
    const results = all.find(({ asset }) => asset === this.currency.value) ?? all[0];
    const trips = this.journal?.rows.filter(({ asset }) => asset === results?.asset) ?? [];
    this.table.setRows(trips);
    this.curve.show(results?.curve ?? [], this.measure.value);
    const choice = <V extends string | number>(
      label: string,
      options: readonly { readonly value: V; readonly label: string }[],
      setting: Value<V>,
      value = setting.value,
    ): unknown => segments({ label, options, value, change: (chosen) => setting.set(chosen) });
    const currencies = all.map(({ asset }) => ({ value: asset, label: asset }));
    const save = (): void => saveFile(new Blob([toCsv(trips, COLUMNS)], { type: 'text/csv' }), 'journal.csv');
    return html`<div class="toolbar journal-tools">
        ${choice('Period', PERIODS, this.days)} ${choice<Measure>('Curve', MEASURES, this.measure)}
        ${all.length > 1 ? choice('Currency', currencies, this.currency, results?.asset) : nothing}
        ${results && figures(results)}
        <button type="button" class="button ghost" @click=${save}>${icon('download')}CSV</button>
        ${this.error === undefined ? nothing : html`<span role="status" class="error">${this.error}</span>`}
      </div>
      <div class="journal-body">${results && this.curve.element}${this.journal && this.table.element}</div>`;
  }

  /** Opens a round trip on the chart, with a mark for each of its fills. */
  private async reveal({ symbol, opened, closed }: RoundTrip): Promise<void> {
    const end = closed === undefined ? {} : { endTime: closed + 1 };
    try {
      const query = { symbol, startTime: opened, ...end, limit: MAX_MARKS };
      const { rows } = await bourse.call('GET', pathOf('/v1/reports/trades', query));
      const marks = rows.map(({ time, side, price, quantity }) => ({ time: time / 1_000, side, price, quantity }));
      const to = closed === undefined ? marketTime() : closed / 1_000;
      this.panel.reveal({ symbol, from: opened / 1_000, to, marks: marks.reverse() });
    } catch (error) {
      toast(messageOf(error), 'error');
    }
  }
}

function figures(results: Results): unknown {
  const { roundTrips, averageWin, averageLoss, maxDrawdown } = results;
  const figure = (name: string, value: unknown): unknown =>
    html`<div>
      <dt>${name}</dt>
      <dd>${value}</dd>
    </div>`;
  return html`<dl class="account-totals">
    ${figure('Closed', formatPlain(roundTrips, 0))} ${figure('Win rate', formatWinRate(results))}
    ${figure('Average win', averageWin === undefined ? '–' : profit(averageWin))}
    ${figure('Average loss', averageLoss === undefined ? '–' : profit(averageLoss))}
    ${figure('Drawdown', formatAmount(maxDrawdown))}
  </dl>`;
}
