import { HistogramSeries, LineSeries, type IChartApi, type ISeriesApi, type UTCTimestamp } from 'lightweight-charts';
import { formatPlain } from '../format/number.ts';
import { FIRST_INDICATOR, type BarTuple, type IndicatorPart } from '../frame/wire.ts';
import type { ChartColours } from './colours.ts';
import { decimalsOfLine, linesOf, type Line } from './lines.ts';

/** Height of the candles' pane, in panes of an indicator. */
const CANDLE_PANES = 3;

type Series = ISeriesApi<'Line' | 'Histogram'>;

/** Draws the lines of indicators. The server computes their values. */
export class IndicatorSeries {
  private drawn: readonly { line: Line; series: Series }[] = [];

  constructor(
    private readonly chart: IChartApi,
    private readonly timeOf: (start: number) => UTCTimestamp,
  ) {}

  /** Replaces all lines by empty ones. */
  show(indicators: readonly IndicatorPart[], priceDecimals: number, colours: ChartColours): void {
    this.drawn.forEach(({ series }) => this.chart.removeSeries(series));
    this.drawn = linesOf(indicators).map((line) => ({ line, series: this.add(line, priceDecimals) }));
    this.chart.panes().forEach((pane, index) => pane.setStretchFactor(index === 0 ? CANDLE_PANES : 1));
    this.recolour(colours);
  }

  recolour(colours: ChartColours): void {
    this.drawn.forEach(({ line, series }) => series.applyOptions({ color: colours.lines[line.colour] as string }));
  }

  draw(bars: readonly BarTuple[]): void {
    this.drawn.forEach(({ line, series }) => series.setData(bars.map((bar) => this.pointOf(line, bar))));
  }

  update(bar: BarTuple, isOlder: boolean): void {
    this.drawn.forEach(({ line, series }) => series.update(this.pointOf(line, bar), isOlder));
  }

  private add(line: Line, priceDecimals: number): Series {
    const decimals = decimalsOfLine(line, priceDecimals);
    const formatter = (value: number): string => formatPlain(value, decimals);
    const labelsPane = line.pane > 0 && line.column === line.indicator.columns[0];
    const options = {
      priceLineVisible: false,
      lastValueVisible: labelsPane,
      title: labelsPane ? line.indicator.name.replace(/:.*/, '').toUpperCase() : '',
      priceFormat: { type: 'custom' as const, minMove: 1 / 10 ** decimals, formatter },
    };
    if (line.column.includes('_histogram')) {
      const histogram = this.chart.addSeries(HistogramSeries, options, line.pane);
      histogram.setSeriesOrder(0);
      return histogram;
    }
    const isDotted = line.column.startsWith('sar_');
    const style = { lineVisible: !isDotted, pointMarkersVisible: isDotted, pointMarkersRadius: 1.5 };
    return this.chart.addSeries(
      LineSeries,
      { ...options, ...style, lineWidth: 1, crosshairMarkerVisible: false },
      line.pane,
    );
  }

  private pointOf(line: Line, bar: BarTuple): { time: UTCTimestamp; value?: number } {
    const time = this.timeOf(bar[0]);
    const value = bar[FIRST_INDICATOR + line.index];
    return typeof value === 'number' ? { time, value } : { time };
  }
}
