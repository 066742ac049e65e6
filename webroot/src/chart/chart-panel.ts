import './chart.css';
import { html, nothing, render } from 'lit';
import { applied } from '../actions/applied.ts';
import { presentPrice } from '../actions/terms.ts';
import { trading } from '../account/trading.ts';
import { editAlert } from '../alerts/alert-dialog.ts';
import type { BarChange } from '../frame/bars.ts';
import type { Period, SignalPart } from '../frame/wire.ts';
import { iconButton } from '../kit/controls.ts';
import { closeOn, inTurn, onNextFrame, reserveTurn } from '../kit/schedule.ts';
import { palette } from '../kit/theme.ts';
import { during, type Value } from '../kit/value.ts';
import { marketTime } from '../market-time.ts';
import { markets } from '../market/markets.ts';
import { statusOf } from '../market/market-panel.ts';
import { decimalText } from '../market/scaled.ts';
import { formatAddress, parseAddress } from '../shell/address.ts';
import { showFeedStatus } from '../shell/services.ts';
import { watchSignals } from '../signals/watch.ts';
import type { Panel, Span } from '../workspace/panel.ts';
import { CandleChart } from './candles.ts';
import type { Content } from './chart-data.ts';
import { PERIODS, toggled, type Choices, type Choose } from './choices.ts';
import { watchContent } from './content.ts';
import { Handles } from './handles.ts';
import { legend } from './legend.ts';
import { marksOf, marksOfFills, marksOfSpan } from './markers.ts';
import { addDrawing, removeDrawings, watchFigures } from './own-figures.ts';
import { fittingPeriod } from './span.ts';
import { comparisonTool, menuButton, periodTools, studyTool } from './toolbar.ts';

const ZOOM = 1.25;
const BARS_BEFORE = 60;

let addressed: Panel | undefined;

export function mount(panel: Panel): void {
  const chart = new ChartPanel(panel);
  panel.whileVisible((until) => showFeedStatus(panel, until));
  panel.whileShowing((symbol, until) => chart.follow(symbol, until));
}

/** The candles of an instrument, with studies, signals, and the user's orders, fills, alerts and lines. */
class ChartPanel {
  private readonly choices: Value<Choices>;
  private readonly showsSignals: Value<boolean>;
  private readonly hiddenEngines: Value<readonly string[]>;
  private readonly chart: CandleChart;
  private readonly handles: Handles;
  private symbol = '';

  private content: Content | undefined;
  /** Instrument and period on the canvas. Others start at their newest bars. */
  private drawn = '';
  private markedBars = 0;
  private signals: readonly SignalPart[] = [];

  /** The past that another panel has asked for, and the period from before. */
  private visit: { readonly span: Span; readonly period: Period; isShown: boolean } | undefined;

  private readonly refresh = onNextFrame(() => this.render());
  /** Indexes of the bars that have changed since the last drawing. */
  private readonly changedBars = new Set<number>();
  private readonly update = inTurn(() => {
    if (this.content?.data.bars.length && !this.panel.closed.aborted) {
      this.draw(this.content, { kind: 'some', indexes: [...this.changedBars].sort((left, right) => left - right) });
    }
  });
  private readonly choose: Choose = (change) => {
    this.choices.set({ ...this.choices.value, ...change });
    if (change.period !== undefined && addressed === this.panel) {
      history.replaceState(null, '', formatAddress(parseAddress(location.hash).symbol ?? '', change.period));
    }
  };

  constructor(private readonly panel: Panel) {
    this.choices = panel.setting<Choices>('choices', { period: '1m', studies: [], compared: [] });
    this.showsSignals = panel.setting('signals', false);
    this.hiddenEngines = panel.setting<readonly string[]>('hiddenEngines', []);
    this.chart = new CandleChart(panel.closed);
    this.handles = new Handles(this.chart);
    this.chart.pointed.watch(this.refresh);
    this.chart.isScrolled.watch(this.refresh);
    panel.revealed.on((span) => panel.visible.value && this.startVisit(span), panel.closed);
    this.addKeys();
    this.followAddress();
    this.render();
  }

  follow(symbol: string, until: AbortSignal): void {
    if (symbol !== this.symbol) {
      this.endVisit();
    }
    this.symbol = symbol;
    during(this.choices, (choices, chosen) => this.load(choices, chosen), until);
    during(this.showsSignals, (isOn, switched) => this.followSignals(isOn, switched), until);
    watchFigures(
      symbol,
      () => this.last(),
      (figures) => this.handles.show(figures),
      until,
    );
    [trading.account, applied, this.hiddenEngines, palette].forEach((source) => source.watch(() => this.mark(), until));
    const stop = markets.watch(symbol, (market) => {
      this.chart.setTick(
        market.isListed && market.state !== 'loading' ? decimalText(market.tick, market.scale.price) : undefined,
      );
      if (!this.chart.showsLast(this.last())) {
        this.update();
      }
      this.showStatus();
    });
    closeOn(until, stop);
  }

  private load(choices: Choices, until: AbortSignal): void {
    const content = watchContent(this.symbol, choices, (change) => this.take(content, change), until);
    this.content = content;
    this.changedBars.clear();
    this.refresh();
  }

  private startVisit(span: Span): void {
    const { period } = this.visit ?? this.choices.value;
    this.visit = { span, period, isShown: false };
    this.choose({ period: fittingPeriod(span, marketTime()) });
  }

  /** Loads older bars until the span has some before it, and then shows it. */
  private continueVisit({ data, period }: Content): void {
    const { visit } = this;
    if (visit === undefined || visit.isShown) {
      return;
    }
    if (period === '1s' && (data.error !== undefined || (data.isComplete && !data.reaches(visit.span.from, 0)))) {
      queueMicrotask(() => this.choose({ period: '1m' }));
    } else if (data.isLoaded && (data.isComplete || data.reaches(visit.span.from, BARS_BEFORE))) {
      visit.isShown = true;
      this.chart.showSpan(visit.span.from, visit.span.to);
    } else {
      void data.loadOlder();
    }
  }

  private endVisit(): void {
    const { period = this.choices.value.period } = this.visit ?? {};
    this.visit = undefined;
    if (period !== this.choices.value.period) {
      this.choose({ period });
    }
  }

  private backToNow(): void {
    this.endVisit();
    this.chart.reveal();
    this.mark();
  }

  private followSignals(isOn: boolean, until: AbortSignal): void {
    const show = (signals: readonly SignalPart[]): void => {
      this.signals = signals;
      this.mark();
    };
    show([]);
    if (isOn) {
      watchSignals(this.symbol, until, (log) => show(log.all()));
    }
  }

  private take(content: Content, change: BarChange): void {
    if (change.kind === 'all') {
      this.draw(content, change);
    } else {
      change.indexes.forEach((index) => this.changedBars.add(index));
      this.update();
    }
  }

  private draw(content: Content, change: BarChange): void {
    const { data, period } = content;
    const title = `${this.symbol}, candles of ${period}`;
    this.changedBars.clear();
    reserveTurn();
    this.chart.draw(content, change);
    this.chart.showLast(this.last());
    if (this.drawn !== title && data.bars.length > 0) {
      this.drawn = title;
      this.chart.reveal();
    }
    if (change.kind === 'all') {
      this.continueVisit(content);
    }
    if (change.kind === 'all' || data.bars.length !== this.markedBars) {
      this.chart.element.ariaLabel = `${title}, ${data.bars.length} bars`;
      this.mark();
    }
    this.render();
  }

  private mark(): void {
    const bars = this.content?.data.bars ?? [];
    const signals = this.signals.filter(({ engine }) => !this.hiddenEngines.value.includes(engine));
    const fills = trading.account
      .fillsOf(this.symbol)
      .map((fill) => ({ ...fill, price: presentPrice(applied.value, fill.symbol, fill.time / 1_000, fill.price) }));
    const marks = [...marksOf(signals, bars), ...marksOfFills(fills, bars), ...marksOfSpan(this.visit?.span, bars)];
    this.markedBars = bars.length;
    this.chart.mark(marks);
    this.chart.element.ariaDescription = `Marks of signals and fills: ${marks.length}`;
    this.refresh();
  }

  /** Bars arrive later than trades, so the last price is that of the other panels if it is known. */
  private last(): string {
    const market = markets.get(this.symbol);
    if (market?.last !== undefined) {
      return decimalText(market.last, market.scale.price);
    }
    const { bars = [], scale } = this.content?.data ?? {};
    const newest = bars.at(-1);
    return newest && scale ? decimalText(newest[4], scale.price) : '0';
  }

  /** The period in the address belongs to one chart. If that is closed, the next new one takes it over. */
  private followAddress(): void {
    const { panel } = this;
    const read = (): void => {
      const { period = this.choices.value.period } = parseAddress(location.hash);
      if (addressed === panel && period !== this.choices.value.period) {
        this.choose({ period });
      }
    };

    addEventListener('hashchange', read, { signal: panel.closed });
    if (addressed === undefined) {
      addressed = panel;
      read();
    } else if (addressed.closed.aborted) {
      addressed = panel;
      this.choose({ period: this.choices.value.period });
    }
  }

  private addKeys(): void {
    const { chart, panel } = this;
    const step = (by: number): void => {
      const { period } = this.choices.value;
      this.choose({ period: PERIODS[PERIODS.indexOf(period) + by] ?? period });
    };
    panel.hotkey({ key: '[', label: 'Shorter bars', global: true, run: () => step(-1) });
    panel.hotkey({ key: ']', label: 'Longer bars', global: true, run: () => step(1) });
    panel.hotkey({ key: '+', label: 'Zoom in', run: () => chart.zoom(ZOOM) });
    panel.hotkey({ key: '-', label: 'Zoom out', run: () => chart.zoom(1 / ZOOM) });
    panel.hotkey({ key: 'ArrowLeft', label: 'Older bars', run: () => chart.scroll(-0.25) });
    panel.hotkey({ key: 'ArrowRight', label: 'Newer bars', run: () => chart.scroll(0.25) });
    panel.hotkey({ key: 'End', label: 'Newest bars', run: () => this.backToNow() });
    Object.assign(chart.element, { tabIndex: 0, role: 'img', ariaLabel: 'Candles' });
    chart.element.dataset['autofocus'] = '';
  }

  private showStatus(): void {
    const { error, bars = [], isLoaded } = this.content?.data ?? {};
    // The analysis knows a listed instrument only after its first trade.
    const isUntraded = error?.startsWith('symbol:');
    if (error !== undefined && !isUntraded) {
      this.panel.status('error', error);
    } else if (bars.length > 0) {
      const market = markets.get(this.symbol);
      const [status, text] = market === undefined ? (['ready'] as const) : statusOf(market, undefined);
      this.panel.status(status, text);
    } else if (isLoaded || isUntraded) {
      this.panel.status('empty', `No candles of ${this.symbol} yet.`);
    } else {
      this.panel.status('loading');
    }
  }

  private render(): void {
    const { chart, content, choose } = this;
    const choices = this.choices.value;
    const bars = content?.data.bars ?? [];
    this.showStatus();
    const reveal = (): void => {
      this.backToNow();
      chart.element.focus();
    };
    const back = html`<button type="button" class="pill" @click=${reveal}>Back to now</button>`;
    render(
      html`<div class="toolbar chart-tools">
          ${periodTools(choices, choose)} ${studyTool(choices, choose)} ${comparisonTool(choices, choose)}
          ${this.drawingTool(bars.length === 0)}
          ${iconButton('bell', 'Add an alert', () => editAlert({ symbol: this.symbol, price: this.last() }))}
          ${this.signalSwitches()}
        </div>
        <div class="chart-stage" ?data-waiting=${bars.length === 0}>
          ${chart.element} ${this.handles.element} ${chart.isScrolled.value || this.visit ? back : nothing}
          <div class="chart-legend">
            ${content && legend(content, bars[chart.pointed.value ?? -1] ?? bars.at(-1), choices, choose, chart.decimals)}
          </div>
        </div>`,
      this.panel.root,
    );
  }

  private drawingTool(isDisabled: boolean): unknown {
    const { symbol } = this;
    const sketch = (points: 1 | 2): void => this.handles.startSketch(points, (anchors) => addDrawing(symbol, anchors));
    const items = [
      { label: 'Trend line', run: () => sketch(2) },
      { label: 'Horizontal line', run: () => sketch(1) },
      { label: `Remove all of ${symbol}`, run: () => removeDrawings(symbol) },
    ];
    return menuButton('Draw', () => ({ Lines: items }), isDisabled);
  }

  private signalSwitches(): unknown {
    const { showsSignals, hiddenEngines } = this;
    const engines = [...new Set(this.signals.map(({ engine }) => engine))].sort();
    return html`<button
        type="button"
        class="button ghost"
        aria-pressed=${showsSignals.value}
        @click=${() => showsSignals.set(!showsSignals.value)}
      >
        Signals
      </button>
      ${engines.map((engine) => html`<label><input type="checkbox" role="switch" .checked=${!hiddenEngines.value.includes(engine)} @change=${() => hiddenEngines.set(toggled(hiddenEngines.value, engine))} />${engine}</label>`)}`;
  }
}
