import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import type { BarChange } from '../frame/bars.ts';
import { isIntraday } from '../frame/period.ts';
import { closeOn } from '../kit/schedule.ts';
import { server } from '../rest.ts';
import { feed } from '../shell/services.ts';
import { ChartData, type Candle, type Content } from './chart-data.ts';
import type { Choices } from './choices.ts';
import { SessionVwap } from './vwap.ts';

/** Follows the bars of an instrument and of the compared ones. Changes refer to the bars of the first. */
export function watchContent(
  symbol: string,
  { period, studies, compared, vwap: hasVwap }: Choices,
  changed: (change: BarChange) => void,
  until: AbortSignal,
): Content {
  const candles = async (of: string, query: object): Promise<readonly Candle[]> => {
    const path = pathOf('v1/analysis/candles', { symbol: of, ...query, simulated: 'true' });
    const response = await server.call('GET', path, undefined, { signal: until });
    if (response.partial) {
      throw new Error('The history is unavailable.');
    }
    return response.candles;
  };
  const watch = (of: string, indicators: string, listener: (change: BarChange) => void): ChartData => {
    const query = { period, ...(indicators !== '' && { indicators }) };
    const bars = new ChartData(
      (page) => candles(of, { ...query, ...page }),
      (change) => until.aborted || listener(change),
      until,
    );
    closeOn(
      until,
      feed.chart({ symbol: of, ...query }, (part) => bars.apply(part)),
    );
    return bars;
  };
  const report = (change: BarChange): void => {
    if (change.kind === 'all') {
      const oldest = data.bars[0]?.[0] ?? Infinity;
      others.filter((other) => (other.data.bars[0]?.[0] ?? 0) > oldest).forEach((other) => other.data.loadOlder());
    }
    const from = change.kind === 'all' ? 0 : (change.indexes[0] ?? data.bars.length);
    vwap?.update(from);
    // A late trade changes the average of all later bars.
    changed(
      vwap && change.kind === 'some'
        ? { kind: 'some', indexes: Array.from({ length: data.bars.length - from }, (_, at) => from + at) }
        : change,
    );
  };
  // The last change of a compared bar can arrive after the next candle has begun.
  const newest = (): BarChange => ({
    kind: 'some',
    indexes: [data.bars.length - 2, data.bars.length - 1].filter((index) => index >= 0),
  });
  const data = watch(symbol, studies.join(), report);
  const others = compared.map((other) => ({
    symbol: other,
    data: watch(other, '', (change) => report(change.kind === 'all' ? change : newest())),
  }));
  // No VWAP for weekly and longer bars, which span several sessions. None on a percent axis either, where the line and
  // the candles would have different bases.
  const vwap =
    hasVwap && compared.length === 0 && (isIntraday(period) || period === '1d')
      ? new SessionVwap(
          data,
          (query) => candles(symbol, query),
          () => until.aborted || report({ kind: 'all' }),
        )
      : undefined;
  return { period, data, compared: others, vwap };
}
