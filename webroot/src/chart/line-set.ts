import {
  HistogramSeries,
  LineSeries,
  PriceScaleMode,
  type IChartApi,
  type ISeriesApi,
  type UTCTimestamp,
} from 'lightweight-charts';
import { formatPlain, scale } from '../format/number.ts';
import { FIRST_INDICATOR, type BarTuple } from '../frame/wire.ts';
import type { Palette } from '../kit/theme.ts';
import { barAt } from './axes.ts';
import type { ChartData, Content } from './chart-data.ts';
import { CLOSE_COLOUR, colourOfComparison, decimalsOfLine, linesOf, VWAP_COLOUR, type Line } from './lines.ts';

/** Height of the candles' pane, in panes of a study. */
const CANDLE_PANES = 3;

interface Drawn {
  readonly series: ISeriesApi<'Line' | 'Histogram'>;
  readonly colour: number;
  valueAt(bar: BarTuple, index: number): number | null | undefined;
  /** Whether the line is broken after a bar. */
  endsAt?(index: number): boolean;
}

/** The close of another instrument at the time of a bar, as a position. */
export function closeAt(other: ChartData, [start]: BarTuple): number | undefined {
  const bar = other.bars[barAt(other.bars, start)];
  return bar && bar[4] / scale(other.scale.price);
}

/** The lines of closes, of studies and of compared instruments. Each has a point for each candle, so they share its time axis. */
export class LineSet {
  private drawn: readonly Drawn[] = [];
  /** It is replaced when the bars start again. */
  private scale: ChartData['scale'] | undefined;
  private isLine = false;
  private decimals = 0;
  private comparisons: readonly Drawn[] = [];

  constructor(
    private readonly chart: IChartApi,
    private readonly timeOf: (start: number) => UTCTimestamp,
  ) {}

  /** Creates empty lines, unless those of this content exist. */
  prepare({ data, period, compared, vwap }: Content, isLine: boolean): void {
    if (data.scale === this.scale && isLine === this.isLine && data.decimals === this.decimals) {
      return;
    }
    this.scale = data.scale;
    this.isLine = isLine;
    this.decimals = data.decimals;
    this.drawn.forEach(({ series }) => this.chart.removeSeries(series));
    const studies = linesOf(data.indicators)
      // On an axis in percent, each line has its own base. An average would not lie on its candles.
      .filter(({ pane }) => pane > 0 || compared.length === 0)
      .map<Drawn>((line) => ({
        series: this.add(line, this.decimals),
        colour: line.colour,
        valueAt: (bar) => bar[FIRST_INDICATOR + line.index],
      }));
    this.comparisons = compared.map<Drawn>((other, index) => ({
      series: this.chart.addSeries(LineSeries, { lineWidth: 2, priceLineVisible: false }),
      colour: colourOfComparison(index),
      valueAt: (bar) => closeAt(other.data, bar),
    }));
    const own = (colour: number, lineWidth: 1 | 2, valueAt: Drawn['valueAt']): Drawn => ({
      series: this.chart.addSeries(LineSeries, {
        lineWidth,
        priceLineVisible: false,
        lastValueVisible: false,
        crosshairMarkerVisible: false,
      }),
      colour,
      valueAt,
    });
    this.drawn = [
      ...(isLine ? [own(CLOSE_COLOUR, 2, (bar) => bar[4] / scale(data.scale.price))] : []),
      ...(vwap
        ? [
            {
              ...own(VWAP_COLOUR, 1, (_, index) => vwap.at(index)),
              endsAt: (index: number) => period !== '1d' && vwap.isLast(index),
            },
          ]
        : []),
      ...studies,
      ...this.comparisons,
    ];
    this.chart.panes().forEach((pane, index) => {
      pane.setStretchFactor(index === 0 ? CANDLE_PANES : 1);
      pane.priceScale('right').applyOptions({ mode: PriceScaleMode.Normal });
    });
  }

  draw(bars: readonly BarTuple[], colours: Palette): void {
    for (const line of this.drawn) {
      line.series.applyOptions({ color: colours.lines[line.colour] as string });
      line.series.setData(bars.map((bar, index) => this.pointOf(line, bar, index)));
    }
  }

  update(bar: BarTuple, index: number, isOlder: boolean): void {
    this.drawn.forEach((line) => line.series.update(this.pointOf(line, bar, index), isOlder));
  }

  /** Shows or hides the labels that compared instruments have on the price axis. */
  showLabels(lastValueVisible: boolean): void {
    this.comparisons.forEach(({ series }) => series.applyOptions({ lastValueVisible }));
  }

  private add(line: Line, priceDecimals: number): Drawn['series'] {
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

  private pointOf(line: Drawn, bar: BarTuple, index: number): { time: UTCTimestamp; value?: number; color?: string } {
    const time = this.timeOf(bar[0]);
    const value = line.valueAt(bar, index);
    return typeof value === 'number'
      ? { time, value, ...(line.endsAt?.(index) && { color: 'transparent' }) }
      : { time };
  }
}
