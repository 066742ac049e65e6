/* The figures of the overview, from the answers of the API. */

import type { Instrument, Schema } from '../../../../clients/typescript/src/bourse.ts';
import { decimal, plus, text, ZERO, type Decimal } from '../../format/decimal.ts';

type Transfers = Schema<'WaitingTransfers'>;

/** Amounts in different assets cannot be added, so each asset has its sum. */
export function sumsOf(amounts: readonly (readonly [asset: string, amount: string])[]): [string, string][] {
  const sums = new Map<string, Decimal>();
  amounts.forEach(([asset, amount]) => sums.set(asset, plus(sums.get(asset) ?? ZERO, decimal(amount))));
  return [...sums].map(([asset, sum]) => [asset, text(sum)]);
}

/** The transfers of several kinds as one queue. */
export function queueOf(transfers: readonly Transfers[]): Schema<'Waiting'> & { sums: [string, string][] } {
  return {
    count: transfers.reduce((sum, { count }) => sum + count, 0),
    ...(transfers.length > 0 && { oldestTime: Math.min(...transfers.map(({ oldestTime }) => oldestTime)) }),
    sums: sumsOf(transfers.map(({ asset, amount }) => [asset, amount])),
  };
}

/** The group in which the overview counts an instrument. */
export function standingOf({ phase, delisted }: Pick<Instrument, 'phase' | 'delisted'>): string {
  return delisted ? 'delisted' : phase === 'continuous' || phase === 'halted' || phase === 'closed' ? phase : 'auction';
}

/** One line about the processes. It names the worst fault. */
export function healthOf(
  { processes, exchange, servers, safe }: Pick<Schema<'SystemMap'>, 'processes' | 'exchange' | 'servers' | 'safe'>,
  hasExchange = true,
): { text: string; isGood: boolean } {
  const unready = processes.filter(({ state }) => state !== 'ready');
  const fault = [
    hasExchange && !exchange.some(({ leader }) => leader) && 'The exchange leader is not responding',
    ...servers.map(({ name, up }) => !up && `${name} is down`),
    unready.length > 0 && `${unready.length} of ${processes.length} processes not ready`,
    processes.length > 1 && !safe && 'Some data is not replicated',
  ].find(Boolean);
  const good = processes.length === 1 ? 'The process is ready' : `All ${processes.length} processes are ready`;
  return { text: fault || good, isGood: !fault };
}
