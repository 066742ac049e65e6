import { scale } from '../format/number.ts';
import type { BarTuple } from '../frame/wire.ts';
import { unitsOf } from '../market/scaled.ts';
import type { Candle, ChartData } from './chart-data.ts';

const MINUTE = 60_000;
/** The average of a bar has this many more decimals than its prices. */
const EXTRA_DECIMALS = 4;
const DAY = 1_440 * MINUTE;
/** The limit of the server. */
const MAX_CANDLES = 5_000;
const RETRY_AFTER = 5_000;

/** Returns the newest candles of a period before a time in microseconds, oldest first. */
export type PeriodSource = (query: { period: string; limit: number; endTime?: number }) => Promise<readonly Candle[]>;

/** Turnover and volume as scaled integers. */
type Sums = readonly [turnover: bigint, volume: bigint];

const NOTHING: Sums = [0n, 0n];

/**
 * The volume-weighted average price since the start of the trading day, at the end of each bar. Daily candles say when
 * days start. If the bars begin within a day, candles of a minute supply its earlier turnover.
 */
export class SessionVwap {
  /** The starts of the trading days, and the end of the last one. */
  private days: readonly number[] = [];
  /** The sums of a day before one of its bars. */
  private seed: { readonly start: number; readonly sums: Sums } | undefined;
  private sums: (Sums | undefined)[] = [];
  private asked = { key: '', at: -Infinity, hasFailed: false };
  private scale: ChartData['scale'] | undefined;

  constructor(
    private readonly data: Pick<ChartData, 'bars' | 'scale' | 'simulatedUntil' | 'isLoaded'>,
    private readonly source: PeriodSource,
    private readonly loaded: () => void,
  ) {}

  /** The VWAP at the end of a bar, as a position on the price axis. Undefined if the start of its day is unknown. */
  at(index: number): number | undefined {
    const [turnover, volume] = this.sums[index] ?? NOTHING;
    return volume === 0n ? undefined : Number((2n * turnover + volume) / (2n * volume)) / scale(this.decimals);
  }

  /** Whether the next bar belongs to another session. */
  isLast(index: number): boolean {
    const { bars, simulatedUntil } = this.data;
    const [start, next] = [bars[index]?.[0], bars[index + 1]?.[0]];
    // Invented trades are no part of the first real session.
    return (
      start !== undefined &&
      next !== undefined &&
      (this.dayOf(start) !== this.dayOf(next) || (start <= simulatedUntil && next > simulatedUntil))
    );
  }

  /** Computes the values again from a changed bar on. */
  update(from: number): void {
    const { bars } = this.data;
    if (this.scale !== this.data.scale) {
      // After a split, the turnover that was loaded earlier no longer matches the bars.
      [this.scale, this.seed, this.asked] = [this.data.scale, undefined, { ...this.asked, key: '' }];
    }
    this.sums.length = Math.min(from, this.sums.length);
    for (let index = this.sums.length; index < bars.length; index++) {
      const [start, , , , , volume, , , , average] = bars[index] as BarTuple;
      const day = this.dayOf(start);
      const isFirst = start === day || this.isLast(index - 1);
      const before = start === this.seed?.start ? this.seed.sums : isFirst ? NOTHING : this.sums[index - 1];
      this.sums[index] = day === undefined ? undefined : before && this.plus(before, average, volume);
    }
    void this.load();
  }

  private get decimals(): number {
    return this.data.scale.price + EXTRA_DECIMALS;
  }

  private plus([turnover, volume]: Sums, average: number | null | undefined, added: number): Sums {
    const weight = typeof average === 'number' ? BigInt(Math.round(added)) : 0n;
    return [turnover + BigInt(Math.round((average ?? 0) * scale(this.decimals))) * weight, volume + weight];
  }

  private dayOf(time: number): number | undefined {
    return this.days.findLast((start) => start <= time);
  }

  /** Asks once for each oldest bar and each new day. */
  private async load(): Promise<void> {
    const { bars, isLoaded } = this.data;
    const first = bars.find(([start]) => start % MINUTE === 0)?.[0];
    const newest = bars.at(-1)?.[0];
    const key = `${first} ${this.dayOf(newest ?? 0)}`;
    const isRetry = this.asked.hasFailed && performance.now() > this.asked.at + RETRY_AFTER;
    if (!isLoaded || newest === undefined || (key === this.asked.key && !isRetry)) {
      return;
    }
    const asked = (this.asked = { key, at: performance.now(), hasFailed: false as boolean });
    try {
      const limit = Math.min(MAX_CANDLES, Math.ceil((newest - (bars[0] as BarTuple)[0]) / DAY) + 3);
      const candles = await this.source({ period: '1d', limit });
      const days = [...candles.map(({ start }) => start), candles.at(-1)?.end ?? Infinity].map((time) => time / 1_000);
      const day = days.findLast((start) => start <= (first ?? -Infinity));
      const seed = first === undefined || day === undefined ? undefined : await this.seedOf(day, first);
      if (asked === this.asked) {
        [this.days, this.seed] = [days, seed];
        asked.key = `${first} ${this.dayOf(newest)}`;
        this.loaded();
      }
    } catch {
      asked.hasFailed = true;
    }
  }

  private async seedOf(day: number, start: number): Promise<SessionVwap['seed']> {
    const isSimulated = start <= this.data.simulatedUntil;
    const limit = Math.min(MAX_CANDLES, Math.ceil((start - day) / MINUTE));
    const candles = limit === 0 ? [] : await this.source({ period: '1m', limit, endTime: start * 1_000 });
    const sums = candles
      .filter(({ start: time, simulated = false, vwap }) => time >= day * 1_000 && simulated === isSimulated && vwap)
      .reduce(
        (all, { vwap, volume = '0' }) => this.plus(all, Number(vwap), unitsOf(volume, this.data.scale.size)),
        NOTHING,
      );
    return { start, sums };
  }
}
