import {
  CandlestickSeries,
  createChart,
  createSeriesMarkers,
  HistogramSeries,
  LineStyle,
  PriceScaleMode,
  type ISeriesPrimitive,
  type Logical,
  type SeriesMarker,
  type UTCTimestamp,
} from 'lightweight-charts';
import { decimalsOf, formatPlain, scale } from '../format/number.ts';
import { dateOf } from '../format/time.ts';
import type { BarChange } from '../frame/bars.ts';
import type { BarTuple } from '../frame/wire.ts';
import { make } from '../kit/dom.ts';
import { closeOn } from '../kit/schedule.ts';
import { palette, translucent } from '../kit/theme.ts';
import { Value } from '../kit/value.ts';
import { decimalText } from '../market/scaled.ts';
import { candleOptions, chartOptions } from './appearance.ts';
import { barAt, placeOf, snap, timeAt } from './axes.ts';
import type { ChartData, Content } from './chart-data.ts';
import type { Anchor } from './figure.ts';
import { LineSet } from './line-set.ts';
import type { Mark } from './markers.ts';
import { hasSeconds, isIntraday } from '../frame/period.ts';

/** With more changed bars, it is faster to draw all of them again. */
const MOST_UPDATES = 20;
/** Older bars are loaded when fewer than these are left of the screen. */
const RESERVE = 100;
const FREE_BARS = 8;
const SHAPES = { up: 'arrowUp', down: 'arrowDown', flat: 'circle' } as const;

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Candles and volume on a canvas. Prices become floating point numbers here, because they are positions. */
export class CandleChart {
  readonly element = make('div', 'chart-canvas');
  /** Index of the bar under the crosshair. */
  readonly pointed = new Value<number | undefined>(undefined);
  /** The newest bar is off the screen. */
  readonly isScrolled = new Value(false);

  private readonly chart = createChart(this.element, { autoSize: true, ...chartOptions(palette.value) });
  private readonly axis = this.chart.timeScale();
  private readonly volumes = this.chart.addSeries(HistogramSeries, {
    priceScaleId: '',
    lastValueVisible: false,
    priceLineVisible: false,
  });
  private readonly candles = this.chart.addSeries(CandlestickSeries);
  private readonly last = this.candles.createPriceLine({ price: 0, lineStyle: LineStyle.Dotted });
  private readonly marks = createSeriesMarkers(this.candles, [], { autoScale: false });
  private readonly lines = new LineSet(this.chart, (start) => this.timeOf(start));
  private content: Content | undefined;
  private tick: string | undefined;
  private hasDates = false;
  private drawnBars = 0;

  constructor(until: AbortSignal) {
    this.axis.applyOptions({ rightOffset: FREE_BARS, minBarSpacing: 1, maxBarSpacing: 60 });
    this.axis.applyOptions({ barSpacing: 8 });
    this.candles.priceScale().applyOptions({ scaleMargins: { top: 0.14, bottom: 0.22 } });
    this.volumes.priceScale().applyOptions({ scaleMargins: { top: 0.85, bottom: 0 } });
    this.chart.subscribeCrosshairMove(({ logical }) => this.pointed.set(logical));
    this.axis.subscribeVisibleLogicalRangeChange((range) => {
      this.isScrolled.set(this.axis.scrollPosition() < -1);
      if (range !== null && range.from < RESERVE) {
        void this.content?.data.loadOlder();
      }
    });
    palette.watch((colours) => {
      this.chart.applyOptions(chartOptions(colours));
      this.candles.applyOptions(candleOptions(colours));
      this.last.applyOptions({ color: colours.accent });
      if (this.content !== undefined) {
        this.drawAll(this.content);
      }
    }, until);
    closeOn(until, () => this.chart.remove());
  }

  /** The pane of the candles in pixels. */
  get size(): { readonly width: number; readonly height: number } {
    return this.chart.paneSize();
  }

  attach(overlay: ISeriesPrimitive): void {
    this.candles.attachPrimitive(overlay);
  }

  draw(content: Content, change: BarChange): void {
    if (content !== this.content || change.kind === 'all' || change.indexes.length > MOST_UPDATES) {
      this.drawAll(content);
      return;
    }
    for (const index of change.indexes) {
      const bar = content.data.bars[index] as BarTuple;
      // A late tick changes an older bar. The library needs a flag for that.
      const isOlder = index < this.drawnBars - 1;
      this.candles.update(this.candleOf(bar, content.data), isOlder);
      this.volumes.update(this.volumeOf(bar, content.data), isOlder);
      this.lines.update(bar, isOlder);
    }
    this.drawnBars = content.data.bars.length;
  }

  /** Decimals of shown prices. After a split, the bars have more than the exchange. */
  get decimals(): number {
    return Math.min(this.content?.data.scale.price ?? 0, decimalsOf(this.step));
  }

  /** Sets the step of prices at the exchange, if the instrument is listed. */
  setTick(tick: string | undefined): void {
    if (tick !== this.tick) {
      this.tick = tick;
      this.formatPrices();
    }
  }

  showsLast(price: string): boolean {
    return Number(price) === this.last.options().price;
  }

  showLast(price: string): void {
    if (!this.showsLast(price)) {
      this.last.applyOptions({ price: Number(price) });
    }
  }

  mark(marks: readonly Mark[]): void {
    this.marks.setMarkers(marks.toSorted((left, right) => left.start - right.start).map((mark) => this.markerOf(mark)));
  }

  /** Shows the newest bars, and fits the price axis to them. */
  reveal(): void {
    this.axis.scrollToPosition(FREE_BARS, false);
    this.candles.priceScale().setAutoScale(true);
  }

  /** Shows a span in the middle, with bars before and after it. */
  showSpan(from: number, to: number): void {
    const [first, last] = [Math.max(0, barAt(this.bars, from)), Math.max(0, barAt(this.bars, to))];
    const margin = Math.max(20, (last - first) / 3);
    const end = Math.min(last + margin, this.bars.length - 1 + FREE_BARS);
    this.axis.setVisibleLogicalRange({ from: Math.min(first - margin, end - 2 * margin), to: end });
    this.candles.priceScale().setAutoScale(true);
  }

  /** Scrolls by a share of the width. */
  scroll(share: number): void {
    this.axis.scrollToPosition(this.axis.scrollPosition() + (share * this.size.width) / this.barWidth, false);
  }

  zoom(factor: number): void {
    this.axis.applyOptions({ barSpacing: this.barWidth * factor });
  }

  /** The right edge of the invented bars. */
  simulatedEdge(): number {
    const index = barAt(this.bars, this.content?.data.simulatedUntil ?? -Infinity);
    return index < 0 ? 0 : this.x(index + 0.5);
  }

  pointOf({ price, time }: Anchor): Point {
    return {
      x: time === undefined ? 0 : this.x(placeOf(this.bars, time)),
      y: this.candles.priceToCoordinate(Number(price)) ?? -1,
    };
  }

  /** The nearest tick and, if it is wanted, the nearest bar. */
  anchorAt({ x, y }: Point, hasTime: boolean): Anchor {
    const price = snap(this.candles.coordinateToPrice(y) ?? 0, this.step);
    return hasTime ? { price, time: timeAt(this.bars, Math.round((x - this.x(0)) / this.barWidth)) } : { price };
  }

  shift({ price, time }: Anchor, bars: number, ticks: number): Anchor {
    return {
      price: snap(Number(price) + ticks * Number(this.step), this.step),
      ...(time !== undefined && { time: timeAt(this.bars, placeOf(this.bars, time) + bars) }),
    };
  }

  private get bars(): readonly BarTuple[] {
    return this.content?.data.bars ?? [];
  }

  private get step(): string {
    return this.tick ?? decimalText(1, this.content?.data.scale.price ?? 0);
  }

  private get barWidth(): number {
    return this.axis.options().barSpacing;
  }

  private x(place: number): number {
    return (this.axis.logicalToCoordinate(0 as Logical) ?? 0) + place * this.barWidth;
  }

  private drawAll(content: Content): void {
    const { data, period, compared } = content;
    this.content = content;
    this.hasDates = !isIntraday(period);
    this.drawnBars = data.bars.length;
    this.axis.applyOptions({ timeVisible: !this.hasDates, secondsVisible: hasSeconds(period) });
    this.formatPrices();
    this.lines.prepare(content);
    this.candles.setData(data.bars.map((bar) => this.candleOf(bar, data)));
    this.volumes.setData(data.bars.map((bar) => this.volumeOf(bar, data)));
    this.lines.draw(data.bars, palette.value);
    this.candles
      .priceScale()
      .applyOptions({ mode: compared.length > 0 ? PriceScaleMode.Percentage : PriceScaleMode.Normal });
  }

  private formatPrices(): void {
    const { decimals } = this;
    this.candles.applyOptions({
      priceFormat: {
        type: 'custom',
        minMove: 1 / scale(decimals),
        formatter: (price: number) => formatPlain(price, decimals),
      },
    });
  }

  /** The start of a bar, or its date for bars of a day and longer. */
  private timeOf(start: number): UTCTimestamp {
    return ((this.hasDates ? dateOf(start) : start) / 1_000) as UTCTimestamp;
  }

  private candleOf([start, open, high, low, close]: BarTuple, data: ChartData) {
    const unit = scale(data.scale.price);
    return { time: this.timeOf(start), open: open / unit, high: high / unit, low: low / unit, close: close / unit };
  }

  private volumeOf([start, open, , , close, volume]: BarTuple, data: ChartData) {
    const color = translucent(palette.value[close >= open ? 'up' : 'down'], 0.3);
    return { time: this.timeOf(start), value: volume / scale(data.scale.size), color };
  }

  /** A signal is a small arrow beside its bar. A fill is a larger one that points at its price. */
  private markerOf({ start, direction, text, price }: Mark): SeriesMarker<UTCTimestamp> {
    const colours = palette.value;
    const isUp = direction === 'up';
    const marker = { time: this.timeOf(start), shape: SHAPES[direction], text: direction === 'flat' ? '' : text };
    return price === undefined
      ? {
          ...marker,
          position: isUp ? 'belowBar' : 'aboveBar',
          color: colours[direction === 'flat' ? 'signal' : direction],
          size: 0.5,
        }
      : { ...marker, position: isUp ? 'atPriceBottom' : 'atPriceTop', color: colours.text, price };
  }
}
