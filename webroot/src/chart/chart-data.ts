import type { Schema, With } from '../../../clients/typescript/src/bourse.ts';
import { decimalsOf, neededDecimals } from '../format/number.ts';
import { BarSeries, type BarChange } from '../frame/bars.ts';
import type { BarTuple, ChartPart, IndicatorPart, Period } from '../frame/wire.ts';
import type { Scale } from '../market/instrument-market.ts';
import { unitsOf } from '../market/scaled.ts';

/** Bars of one request, and of a whole chart. */
export const PAGE = 500;
export const MAX_BARS = 10_000;
/** Bars that fill a chart. */
const SCREEN = 200;
/** Milliseconds for which the newest bars wait for the older ones. */
const PATIENCE = 1_000;
/** Milliseconds after which a failed page is requested again. */
export const RETRY_AFTER = 5_000;

/** A candle of the REST API. The chart draws the values that it has. */
export type Candle = With<Partial<Schema<'AnalysisCandle'>>, 'start' | 'trades'>;

/** Returns the newest candles before a time in microseconds, oldest first. */
export type CandleSource = (page: { limit: number; endTime?: number }) => Promise<readonly Candle[]>;

/** The bars of one instrument and period: the newest ones from frames, and older ones from REST. */
export class ChartData {
  scale: Scale = { price: 0, size: 0 };
  indicators: readonly IndicatorPart[] = [];
  error: string | undefined;
  /** The first page of older bars has arrived or failed. */
  isLoaded = false;
  /** Start of the newest bar that is invented. */
  simulatedUntil = -Infinity;

  private series = new BarSeries();
  private mayLoad = false;
  private isExhausted = false;
  private isLate = false;
  private retry: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly source: CandleSource,
    private readonly changed: (change: BarChange) => void,
    private readonly until?: AbortSignal,
  ) {}

  /** A few bars are held back until the older ones are known or late, so that the chart does not jump. */
  get bars(): readonly BarTuple[] {
    return this.isLoaded || this.isLate || this.series.length >= SCREEN ? this.series.all() : [];
  }

  /** The decimals that the latest prices use. The scale of a feed has many more. */
  get decimals(): number {
    return neededDecimals(
      this.bars.slice(-SCREEN).flatMap(([, open, high, low, close]) => [open, high, low, close]),
      this.scale.price,
    );
  }

  /** Whether nearly all of the latest bars have a single price, so that their candles would be dashes. */
  get isFlat(): boolean {
    const latest = this.bars.slice(-SCREEN);
    return latest.length > 1 && latest.filter(([, , high, low]) => high === low).length >= 0.9 * latest.length;
  }

  /** No older bars can be loaded. */
  get isComplete(): boolean {
    return this.isExhausted || this.series.length >= MAX_BARS;
  }

  /** Older bars may exist, but the latest request for them has failed. */
  get isRetrying(): boolean {
    return this.retry !== undefined;
  }

  /** Whether this many bars lie before the bar of a time. */
  reaches(time: number, bars: number): boolean {
    return (this.series.at(bars)?.[0] ?? Infinity) <= time;
  }

  apply(part: ChartPart): void {
    const { priceDecimals: price = this.scale.price, sizeDecimals: size = this.scale.size } = part;
    if (part.replace || part.error !== this.error || price !== this.scale.price || size !== this.scale.size) {
      this.restart(part, { price, size });
      return;
    }
    const change = this.series.merge(part.bars);
    const isFull = this.series.length > MAX_BARS + 2 * PAGE;
    if (isFull) {
      this.series.keep(MAX_BARS);
    }
    this.changed(isFull || !this.isLoaded ? { kind: 'all' } : change);
  }

  /** Loads a page of older bars, unless one is in flight or there are no more. A failed page is retried. */
  async loadOlder(): Promise<void> {
    const { series } = this;
    if (!this.mayLoad || series.length >= MAX_BARS) {
      return;
    }
    this.mayLoad = false;
    clearTimeout(this.retry);
    const oldest = series.at(0);
    const page = { limit: PAGE, ...(oldest && { endTime: Math.round(oldest[0] * 1_000) }) };
    const timer = this.isLoaded ? undefined : setTimeout(() => this.stopWaiting(), PATIENCE);
    const candles = await this.source(page).catch(() => undefined);
    clearTimeout(timer);
    if (series === this.series) {
      const added = this.prepend(candles ?? []);
      this.mayLoad = candles === undefined || (added > 0 && candles.length === PAGE);
      this.isExhausted = !this.mayLoad;
      const wasRetrying = this.isRetrying;
      const fails = candles === undefined && !this.until?.aborted;
      this.retry = fails ? setTimeout(() => void this.loadOlder(), RETRY_AFTER) : undefined;
      if (added > 0 || !this.isLoaded || this.isExhausted || fails !== wasRetrying) {
        this.isLoaded = true;
        this.changed({ kind: 'all' });
      }
    }
  }

  private stopWaiting(): void {
    this.isLate = true;
    this.changed({ kind: 'all' });
  }

  private restart(part: ChartPart, scale: Scale): void {
    this.series = new BarSeries();
    this.series.merge(part.bars);
    this.scale = scale;
    this.indicators = part.indicators;
    this.error = part.error;
    this.simulatedUntil = -Infinity;
    this.mayLoad = part.error === undefined;
    this.isExhausted = false;
    void this.loadOlder();
    this.changed({ kind: 'all' });
  }

  private prepend(candles: readonly Candle[]): number {
    const oldest = this.series.at(0)?.[0] ?? Infinity;
    const older = candles.filter(({ open, start }) => open !== undefined && start / 1_000 < oldest);
    const newest = older.at(-1);
    if (this.series.length === 0 && newest !== undefined) {
      this.scale = { price: decimalsOf(newest.close ?? ''), size: decimalsOf(newest.volume ?? '') };
    }
    const invented = older.findLast(({ simulated }) => simulated);
    this.simulatedUntil = Math.max(this.simulatedUntil, (invented?.start ?? -Infinity) / 1_000);
    this.series.merge(older.map((candle) => this.barOf(candle)));
    return older.length;
  }

  private barOf(candle: Candle): BarTuple {
    const price = (text = '0'): number => unitsOf(text, this.scale.price);
    const size = (text = '0'): number => unitsOf(text, this.scale.size);
    const plain = (text: string | undefined): number | null => (text === undefined ? null : Number(text));
    // Leave out running totals of volume: REST and frames start them at different bars, so the lines would not join.
    const values = this.indicators.flatMap(({ unit, columns }) =>
      columns.map((column) => (unit === 'volume' ? null : plain(candle.indicators?.[column]))),
    );
    const prices = [price(candle.open), price(candle.high), price(candle.low), price(candle.close)] as const;
    const sides = [size(candle.buyVolume), size(candle.sellVolume)] as const;
    return [
      candle.start / 1_000,
      ...prices,
      size(candle.volume),
      candle.trades,
      ...sides,
      plain(candle.vwap),
      ...values,
    ];
  }
}

/** What a chart shows. */
export interface Content {
  readonly period: Period;
  readonly data: ChartData;
  readonly compared: readonly { readonly symbol: string; readonly data: ChartData }[];
  /** The average price of the session at the end of a bar, if it is shown. */
  readonly vwap: { at(index: number): number | undefined; isLast(index: number): boolean } | undefined;
}
