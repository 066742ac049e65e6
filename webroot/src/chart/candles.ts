import {
  CandlestickSeries,
  createChart,
  createSeriesMarkers,
  CrosshairMode,
  HistogramSeries,
  LineStyle,
  type CandlestickData,
  type HistogramData,
  type IChartApi,
  type ISeriesApi,
  type ISeriesMarkersPluginApi,
  type SeriesMarker,
  type UTCTimestamp,
} from 'lightweight-charts';
import { formatScaled, scale } from '../format/number.ts';
import { dateOf } from '../format/time.ts';
import type { BarChange, BarSeries } from '../frame/bars.ts';
import type { BarTuple, IndicatorPart, Period } from '../frame/wire.ts';
import { readColours, type ChartColours } from './colours.ts';
import { IndicatorSeries } from './indicator-series.ts';
import type { Mark } from './markers.ts';
import { hasSeconds, isIntraday } from './period.ts';

/** With more changed bars, it is faster to draw all of them again. */
const MOST_UPDATES = 20;
const BAR_WIDTH = 7;
/** Maximum width of a bar in pixels, for instruments with few bars. */
const WIDEST_BAR = 16;
/** Free bars at the right for the text of a signal. */
const FREE_BARS = 8;

/**
 * Candles and volume on a canvas. Rising candles are hollow and falling ones filled, so that colour is not needed.
 *
 * Scaled integers become floating point numbers here only, because they are positions on the screen.
 */
export class CandleChart {
  private readonly chart: IChartApi;
  private readonly candles: ISeriesApi<'Candlestick'>;
  private readonly volumes: ISeriesApi<'Histogram'>;
  private readonly marks: ISeriesMarkersPluginApi<unknown>;
  private readonly indicators: IndicatorSeries;
  private colours: ChartColours;
  private price = 1;
  private size = 1;
  private hasDates = false;

  /**
   * `pointed` gets the time of the bar under the crosshair, as in `timeOf`. `wantsOlder` is called when the first bar
   * is visible.
   */
  constructor(
    private readonly host: HTMLElement,
    pointed: (time: number | undefined) => void,
    wantsOlder: () => void,
  ) {
    this.colours = readColours(host);
    this.chart = createChart(host, { autoSize: true, ...layoutOf(this.colours) });
    this.candles = this.chart.addSeries(CandlestickSeries, candleOptionsOf(this.colours));
    this.candles.priceScale().applyOptions({ scaleMargins: { top: 0.08, bottom: 0.24 } });
    this.volumes = this.chart.addSeries(HistogramSeries, {
      priceScaleId: '',
      lastValueVisible: false,
      priceLineVisible: false,
      priceFormat: { type: 'volume' },
    });
    this.volumes.priceScale().applyOptions({ scaleMargins: { top: 0.82, bottom: 0 } });
    this.indicators = new IndicatorSeries(this.chart, (start) => this.timeOf(start));
    this.marks = createSeriesMarkers(this.candles, []) as ISeriesMarkersPluginApi<unknown>;
    this.chart.subscribeCrosshairMove((event) => pointed(event.time === undefined ? undefined : Number(event.time)));
    this.chart.timeScale().subscribeVisibleLogicalRangeChange((range) => {
      if (range !== null && range.from < 0) {
        wantsOlder();
      }
    });
  }

  /** Clears the chart for another instrument or period. */
  show(period: Period, priceDecimals: number, sizeDecimals: number, indicators: readonly IndicatorPart[]): void {
    this.price = scale(priceDecimals);
    this.size = scale(sizeDecimals);
    const decimals = priceDecimals;
    this.candles.applyOptions({
      priceFormat: {
        type: 'custom',
        minMove: 1 / this.price,
        formatter: (price: number) => formatScaled(Math.round(price * this.price), decimals),
      },
    });
    this.hasDates = !isIntraday(period);
    this.chart.applyOptions({ timeScale: { timeVisible: !this.hasDates, secondsVisible: hasSeconds(period) } });
    this.indicators.show(indicators, priceDecimals, this.colours);
    this.clear();
  }

  clear(): void {
    this.candles.setData([]);
    this.volumes.setData([]);
    this.marks.setMarkers([]);
  }

  draw(change: BarChange, series: BarSeries): void {
    if (change.kind === 'all' || change.indexes.length > MOST_UPDATES) {
      this.candles.setData(series.all().map((bar) => this.candleOf(bar)));
      this.volumes.setData(series.all().map((bar) => this.volumeOf(bar)));
      this.indicators.draw(series.all());
      return;
    }
    const newest = series.length - 1;
    for (const index of change.indexes) {
      const bar = series.at(index) as BarTuple;
      // A late tick changes an older bar. The chart needs a flag for that.
      const isOlder = index < newest && this.isDrawn(bar, series);
      this.candles.update(this.candleOf(bar), isOlder);
      this.volumes.update(this.volumeOf(bar), isOlder);
      this.indicators.update(bar, isOlder);
    }
  }

  /** Scrolls to the newest bars, with a readable width. */
  reveal(length: number): void {
    const width = Math.max(1, this.host.clientWidth - 60);
    const wanted = Math.max(length + FREE_BARS, width / WIDEST_BAR);
    const shown = Math.max(20, Math.floor(Math.min(wanted, width / BAR_WIDTH)));
    this.chart.timeScale().setVisibleLogicalRange({ from: length + FREE_BARS - shown, to: length + FREE_BARS });
  }

  mark(marks: readonly Mark[]): void {
    this.marks.setMarkers(marks.map((mark) => this.markerOf(mark)) as SeriesMarker<unknown>[]);
  }

  /** Reads the colours of the theme again. The candles change when they are drawn again. */
  recolour(series: BarSeries): void {
    this.colours = readColours(this.host);
    this.indicators.recolour(this.colours);
    this.chart.applyOptions(layoutOf(this.colours));
    this.candles.applyOptions(candleOptionsOf(this.colours));
    this.volumes.setData(series.all().map((bar) => this.volumeOf(bar)));
  }

  /** Position of a bar on the time axis: its start, or its date for bars of a day and longer. */
  timeOf(start: number): UTCTimestamp {
    return ((this.hasDates ? dateOf(start) : start) / 1000) as UTCTimestamp;
  }

  private isDrawn(bar: BarTuple, series: BarSeries): boolean {
    const drawn = this.candles.data().at(-1);
    return drawn !== undefined && this.timeOf(bar[0]) < Number(drawn.time) && series.length > 1;
  }

  private candleOf(bar: BarTuple): CandlestickData<UTCTimestamp> {
    return {
      time: this.timeOf(bar[0]),
      open: bar[1] / this.price,
      high: bar[2] / this.price,
      low: bar[3] / this.price,
      close: bar[4] / this.price,
    };
  }

  private volumeOf(bar: BarTuple): HistogramData<UTCTimestamp> {
    const color = bar[4] >= bar[1] ? this.colours.upVolume : this.colours.downVolume;
    return { time: this.timeOf(bar[0]), value: bar[5] / this.size, color };
  }

  private markerOf(mark: Mark): SeriesMarker<UTCTimestamp> {
    const isUp = mark.direction === 'up';
    const isDown = mark.direction === 'down';
    return {
      time: this.timeOf(mark.start),
      position: isDown ? 'aboveBar' : isUp ? 'belowBar' : 'inBar',
      shape: isUp ? 'arrowUp' : isDown ? 'arrowDown' : 'circle',
      color: isUp ? this.colours.up : isDown ? this.colours.down : this.colours.flat,
      size: mark.direction === 'flat' ? 0.4 : 1,
      text: mark.direction === 'flat' ? '' : mark.text,
    };
  }
}

function layoutOf(colours: ChartColours) {
  const label = { labelBackgroundColor: colours.label };
  return {
    layout: {
      background: { color: colours.background },
      textColor: colours.text,
      fontFamily: getComputedStyle(document.body).fontFamily,
      fontSize: 11,
      panes: { separatorColor: colours.line },
      // The notice is in the help dialog. The logo would need an inline style sheet.
      attributionLogo: false,
    },
    grid: { vertLines: { color: colours.grid }, horzLines: { color: colours.grid } },
    rightPriceScale: { borderColor: colours.line },
    timeScale: { borderColor: colours.line, rightOffset: FREE_BARS, minBarSpacing: 1 },
    crosshair: {
      mode: CrosshairMode.Normal,
      vertLine: { color: colours.text, style: LineStyle.Dashed, width: 1 as const, ...label },
      horzLine: { color: colours.text, style: LineStyle.Dashed, width: 1 as const, ...label },
    },
  };
}

function candleOptionsOf(colours: ChartColours) {
  return {
    upColor: 'rgba(0, 0, 0, 0)',
    borderUpColor: colours.up,
    wickUpColor: colours.up,
    downColor: colours.down,
    borderDownColor: colours.down,
    wickDownColor: colours.down,
    priceLineStyle: LineStyle.Dotted,
    priceLineColor: colours.price,
  };
}
