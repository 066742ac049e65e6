import { formatPercent, formatBrief, formatSigned, wayOf } from '../format/number.ts';
import { BarSeries } from '../frame/bars.ts';
import type { BarTuple, ChartPart, IndicatorPart, Period, SignalPart, ChartQuery } from '../frame/wire.ts';
import { fetchBars } from '../rest.ts';
import { byId, setText } from '../shell/dom.ts';
import { Segments } from '../shell/segments.ts';
import type { CandleChart } from './candles.ts';
import { IndicatorBar } from './indicator-bar.ts';
import { Legend } from './legend.ts';
import { marksOf } from './markers.ts';
import { parsePeriod } from './period.ts';

const MOST_BARS = 5_000;

export interface ChartListener {
  /** The user selected another instrument or period. */
  chartWanted(): void;
  /** Signals of the selected instrument, for the marks on the chart. */
  signals(): readonly SignalPart[];
}

/** The candles of the selected instrument, with header, legend, periods and indicators. */
export class ChartPanel {
  private readonly series = new BarSeries();
  symbol: string | undefined;

  private candles: CandleChart | undefined;
  private decimals = { price: 0, size: 0 };
  private indicators: readonly IndicatorPart[] = [];
  private error: string | undefined;
  private sessionOpen: number | undefined;
  private pointedAt: number | undefined;
  /** Instrument and period of the bars in `series`. Until new bars arrive, these are the previous ones. */
  private held = '';
  /** After a reconnection, the next bars replace all others, because some may be missing. */
  private isFresh = false;
  private mayHaveHole = false;
  private isBroken = false;
  /** The server rejected the instrument. The view leaves it out, so that the rest of the view works. */
  private isRefused = false;
  private isOlderAsked = false;
  private isFirstDraw = true;
  private readonly host = byId('candles');
  private readonly legend = new Legend();
  private readonly periods = new Segments<Period>('periods', '1m', () => this.periodChanged());
  private readonly otherPeriod = byId<HTMLInputElement>('other-period');
  private readonly indicatorBar = new IndicatorBar(() => this.restart());

  constructor(private readonly listener: ChartListener) {
    this.otherPeriod.addEventListener('change', () => this.periodTyped());
    // The chart library is the largest part of the page, so it loads separately.
    import('./candles.ts')
      .then(({ CandleChart }) => {
        this.candles = new CandleChart(
          this.host,
          (time) => this.pointed(time),
          () => void this.fetchOlder(),
        );
        this.drawAll();
      })
      .catch((error: unknown) => {
        console.error('chart:', error);
        this.isBroken = true;
        this.showWaiting();
      });
  }

  wanted(): ChartQuery | null {
    const { symbol, period } = this;
    const indicators = this.indicatorBar.selected;
    return symbol === undefined || this.isRefused ? null : { symbol, period, ...(indicators !== '' && { indicators }) };
  }

  choose(symbol: string): void {
    if (symbol !== this.symbol) {
      this.symbol = symbol;
      this.sessionOpen = undefined;
      setText(byId('chart-symbol'), symbol);
      this.restart();
    }
  }

  get period(): Period {
    return this.periods.current;
  }

  setPeriod(period: Period): void {
    this.periods.set(period);
  }

  stepPeriod(by: 1 | -1): void {
    this.periods.step(by);
  }

  private periodTyped(): void {
    const period = parsePeriod(this.otherPeriod.value.trim() || this.period);
    this.otherPeriod.setCustomValidity(period === undefined ? 'Enter a period such as 15m, 4h or 500t.' : '');
    this.otherPeriod.reportValidity();
    this.setPeriod(period ?? this.period);
  }

  private periodChanged(): void {
    this.otherPeriod.value = byId('periods').querySelector('[aria-checked=true]') === null ? this.period : '';
    this.restart();
  }

  /** Called after a reconnection. */
  reconnected(): void {
    this.isFresh = true;
    this.isRefused = false;
  }

  /** The server rejected the view with this chart. */
  refused(): void {
    this.isRefused = true;
  }

  /** The chart is visible again. The server sent no bars meanwhile, so the next ones can leave a gap. */
  resumed(): void {
    this.mayHaveHole = true;
  }

  apply(part: ChartPart): void {
    if (keyOf(part.symbol, part.period, part.indicators.map(({ name }) => name).join()) !== this.key) {
      return; // Sent before the server received the new view.
    }
    this.error = part.error;
    this.isFresh ||= part.replace === true;
    // The first bars of an instrument can arrive after an empty answer.
    if (this.isFresh || this.held !== this.key || this.series.length === 0 || this.hasHoleBefore(part)) {
      const { priceDecimals: price = 0, sizeDecimals: size = 0 } = part;
      this.isFirstDraw ||= this.held !== this.key || price !== this.decimals.price || size !== this.decimals.size;
      this.isFresh = false;
      this.held = this.key;
      this.series.clear();
      this.decimals = { price, size };
      this.indicators = part.indicators;
      this.series.merge(part.bars);
      this.drawAll();
    } else {
      const change = this.series.merge(part.bars);
      this.candles?.draw(change, this.series);
    }
    this.showQuote();
    this.showLegend();
  }

  private hasHoleBefore(part: ChartPart): boolean {
    const isResumed = this.mayHaveHole && part.bars.length > 1;
    this.mayHaveHole &&= !isResumed;
    const newest = this.series.at(-1);
    const first = part.bars[0];
    return isResumed && newest !== undefined && first !== undefined && first[0] > newest[0];
  }

  /** Open of the session, the base of the change. */
  setSessionOpen(symbol: string, open: number): void {
    if (symbol === this.symbol && open !== this.sessionOpen) {
      this.sessionOpen = open;
      this.showQuote();
    }
  }

  markSignals(): void {
    if (this.bars.length > 0) {
      this.candles?.mark(marksOf(this.listener.signals(), this.bars));
    }
  }

  recolour(): void {
    this.candles?.recolour(this.series);
    this.markSignals();
  }

  private restart(): void {
    this.error = undefined;
    this.isRefused = false;
    this.isOlderAsked = false;
    this.pointedAt = undefined;
    this.showWaiting();
    this.showQuote();
    this.showLegend();
    this.listener.chartWanted();
  }

  private get key(): string {
    return keyOf(this.symbol, this.period, this.indicatorBar.selected);
  }

  /** Bars of the selected instrument and period, or none while those of the previous ones are stored. */
  private get bars(): readonly BarTuple[] {
    return this.held === this.key ? this.series.all() : [];
  }

  private showWaiting(): void {
    const isWaiting = this.bars.length === 0 || this.isBroken;
    this.host.classList.toggle('waiting', isWaiting);
    byId('chart-empty').hidden = !isWaiting;
    setText(byId('chart-empty'), this.emptyText());
  }

  private emptyText(): string {
    if (this.isBroken) {
      return 'The chart could not be loaded. Reload the page.';
    }
    if (this.error !== undefined) {
      return this.error;
    }
    return this.symbol === undefined ? 'Select an instrument to see its candles.' : `No candles of ${this.symbol} yet.`;
  }

  private drawAll(): void {
    this.showWaiting();
    if (this.candles === undefined || this.bars.length === 0) {
      return;
    }
    if (this.isFirstDraw) {
      this.candles.show(this.period, this.decimals.price, this.decimals.size, this.indicators);
    }
    this.candles.draw({ kind: 'all' }, this.series);
    if (this.isFirstDraw) {
      this.isFirstDraw = false;
      this.candles.reveal(this.series.length);
    }
    this.markSignals();
    this.host.setAttribute('aria-label', `${this.symbol}: candles of ${this.period}, ${this.series.length} bars`);
  }

  /** Last price as text, or an empty text if it is unknown. */
  get lastText(): string {
    const last = this.bars.at(-1)?.[4];
    return last === undefined ? '' : formatBrief(last, this.decimals.price);
  }

  /** Number of bars on the chart. */
  get length(): number {
    return this.bars.length;
  }

  private async fetchOlder(): Promise<void> {
    if (this.isOlderAsked || this.symbol === undefined || this.bars.length === 0) {
      return;
    }
    this.isOlderAsked = true;
    const { symbol, period, key, decimals, indicators } = this;
    try {
      const bars = await fetchBars(symbol, period, MOST_BARS, decimals, indicators);
      const oldest = this.series.at(0)?.[0] ?? Infinity;
      if (key === this.key && key === this.held && decimals === this.decimals) {
        // Bars from frames are newer than those from REST.
        this.series.merge(bars.filter((bar) => bar[0] < oldest));
        this.drawAll();
      }
    } catch (error) {
      console.error('older bars:', error);
    }
  }

  private pointed(time: number | undefined): void {
    this.pointedAt = time;
    this.showLegend();
  }

  private showQuote(): void {
    const last = this.bars.at(-1)?.[4];
    setText(byId('chart-last'), this.lastText);
    const change = byId('chart-change');
    if (last === undefined || this.sessionOpen === undefined) {
      setText(change, '');
      return;
    }
    const difference = last - this.sessionOpen;
    const percent = this.sessionOpen === 0 ? '' : ` (${formatPercent(difference / Math.abs(this.sessionOpen))})`;
    const arrow = difference > 0 ? '▲ ' : difference < 0 ? '▼ ' : '';
    const text = formatSigned(difference, this.decimals.price);
    setText(change, arrow + text + percent);
    change.className = `chart-change ${wayOf(text)}`;
  }

  private showLegend(): void {
    const bar = this.pointedBar() ?? this.bars.at(-1);
    this.indicatorBar.show(this.indicators, bar, this.decimals.price);
    this.legend.show(bar, this.period, this.decimals.price, this.decimals.size);
  }

  private pointedBar(): BarTuple | undefined {
    return this.pointedAt === undefined
      ? undefined
      : this.bars.find((bar) => this.candles?.timeOf(bar[0]) === this.pointedAt);
  }
}

function keyOf(symbol: string | undefined, period: Period, indicators: string): string {
  return `${symbol}/${period}/${indicators}`;
}
