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
import { colourOfComparison, decimalsOfLine, linesOf, type Line } from './lines.ts';

/** Height of the candles' pane, in panes of a study. */
const CANDLE_PANES = 3;

interface Drawn {
  readonly series: ISeriesApi<'Line' | 'Histogram'>;
  readonly colour: number;
  valueAt(bar: BarTuple): number | null | undefined;
}

/** The close of another instrument at the time of a bar, as a position. */
export function closeAt(other: ChartData, [start]: BarTuple): number | undefined {
  const bar = other.bars[barAt(other.bars, start)];
  return bar && bar[4] / scale(other.scale.price);
}

/** The lines of studies and of compared instruments. Each has a point for each candle, so they share its time axis. */
export class LineSet {
  private drawn: readonly Drawn[] = [];
  /** It is replaced when the bars start again. */
  private scale: ChartData['scale'] | undefined;

  constructor(
    private readonly chart: IChartApi,
    private readonly timeOf: (start: number) => UTCTimestamp,
  ) {}

  /** Creates empty lines, unless those of this content exist. */
  prepare({ data, compared }: Content): void {
    if (data.scale === this.scale) {
      return;
    }
    this.scale = data.scale;
    this.drawn.forEach(({ series }) => this.chart.removeSeries(series));
    const studies = linesOf(data.indicators)
      // On an axis in percent, each line has its own base. An average would not lie on its candles.
      .filter(({ pane }) => pane > 0 || compared.length === 0)
      .map<Drawn>((line) => ({
        series: this.add(line, data.scale.price),
        colour: line.colour,
        valueAt: (bar) => bar[FIRST_INDICATOR + line.index],
      }));
    const others = compared.map<Drawn>((other, index) => ({
      series: this.chart.addSeries(LineSeries, { lineWidth: 2, priceLineVisible: false }),
      colour: colourOfComparison(index),
      valueAt: (bar) => closeAt(other.data, bar),
    }));
    this.drawn = [...studies, ...others];
    this.chart.panes().forEach((pane, index) => {
      pane.setStretchFactor(index === 0 ? CANDLE_PANES : 1);
      pane.priceScale('right').applyOptions({ mode: PriceScaleMode.Normal });
    });
  }

  draw(bars: readonly BarTuple[], colours: Palette): void {
    for (const line of this.drawn) {
      line.series.applyOptions({ color: colours.lines[line.colour] as string });
      line.series.setData(bars.map((bar) => this.pointOf(line, bar)));
    }
  }

  update(bar: BarTuple, isOlder: boolean): void {
    this.drawn.forEach((line) => line.series.update(this.pointOf(line, bar), isOlder));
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

  private pointOf(line: Drawn, bar: BarTuple): { time: UTCTimestamp; value?: number } {
    const time = this.timeOf(bar[0]);
    const value = line.valueAt(bar);
    return typeof value === 'number' ? { time, value } : { time };
  }
}
