/* The steps that list a stock. The exchange says which are done, so a listing can go on after any failure. */

import type { Instrument } from '../../../../clients/typescript/src/bourse.ts';
import { filled, type Limits, type Values } from '../../console/values.ts';
import { compare, decimal, trimmed } from '../../format/decimal.ts';

export const LIMIT_LABELS = {
  maxOrderQuantity: 'Order quantity',
  maxOrderValue: 'Order value',
  maxPosition: 'Position',
  maxDayVolume: 'Daily volume',
};

/** The parts of a listing that already exist at the exchange. */
export interface Listed {
  readonly assets: readonly string[];
  readonly instrument?: Pick<Instrument, 'phase'> | undefined;
  readonly limits?: Limits | undefined;
}

export interface Step {
  readonly kind: 'asset' | 'instrument' | 'limits' | 'phase';
  readonly title: string;
  readonly body: object;
  readonly isDone: boolean;
}

export function stepsOf(values: Values, { assets, instrument, limits = {} }: Listed): readonly Step[] {
  const { symbol = '', quote = '', quoteDecimals, lotSize = '1', phase } = values;
  const { tickSize, referencePrice, matchingPolicy, makerFeeBps, takerFeeBps, feeAsset } = values;
  const base = values.base || symbol;
  const asset = (name: string, decimals: number): Step => ({
    kind: 'asset',
    title: `Add asset ${name}`,
    body: { symbol: name, decimals },
    isDone: assets.includes(name),
  });
  const wanted = Object.keys(LIMIT_LABELS).map((name) => [name, values[name] || null] as const);
  const fees = { makerFeeBps, takerFeeBps, feeAsset };
  const terms = { symbol, base, quote, tickSize, lotSize, referencePrice, matchingPolicy, ...fees };
  // A fee in the traded asset is a fraction of a lot.
  const finer = feeAsset === 'received' ? 4 : 0;
  return [
    ...(quoteDecimals === undefined ? [] : [asset(quote, Number(quoteDecimals))]),
    asset(base, trimmed(decimal(lotSize), 0).decimals + finer),
    { kind: 'instrument', title: `List ${symbol}`, body: filled(terms), isDone: instrument !== undefined },
    {
      kind: 'limits',
      title: 'Set limits',
      body: Object.fromEntries(wanted),
      isDone: instrument !== undefined && wanted.every(([name, limit]) => isSame(limit, limits[name] ?? null)),
    },
    ...(phase === 'closed'
      ? []
      : [{ kind: 'phase', title: 'Open for trading', body: { phase }, isDone: instrument?.phase === phase } as const]),
  ];
}

function isSame(one: string | null, other: string | number | null): boolean {
  return one === null || other === null ? one === other : compare(decimal(one), decimal(String(other))) === 0;
}
