/* The fees that an account can expect to pay. */
import type { Instrument, Schema } from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal, plus, times, type Decimal } from '../format/decimal.ts';

export type TradedInstrument = Instrument & { readonly minimumFee?: string; readonly feePerShare?: string };

/** Replaces the fees of an instrument with the schedule of an account, if it has one. */
export function withFees(instrument: Instrument, schedule: Schema<'FeeSchedule'> | undefined): TradedInstrument {
  if (schedule === undefined) {
    return instrument;
  }
  const { makerFeeBps = 0, takerFeeBps = 0, minimumFee = '0', feePerShare = '0', minimumAsset } = schedule;
  return {
    ...instrument,
    makerFeeBps,
    takerFeeBps,
    ...(minimumAsset === instrument.quote && { minimumFee, feePerShare }),
    ...((makerFeeBps < 0 || minimumAsset === instrument.quote) && inQuote(instrument)),
  };
}

/** An instrument with the fees that an account pays. Margin and block accounts always pay in the quote asset. */
export function forAccount(instrument: Instrument, account: Schema<'Account'> | undefined): TradedInstrument {
  const fees = withFees(instrument, account?.feeSchedule);
  return account?.margin !== undefined || account?.block ? { ...fees, ...inQuote(instrument) } : fees;
}

function inQuote({ feeAsset }: Instrument): Pick<Instrument, 'feeAsset'> {
  return feeAsset === 'received' ? { feeAsset: 'quote' } : {};
}

/** The higher fee of an instrument, as a part of the value. */
export function feeRate({ makerFeeBps = 0, takerFeeBps = 0 }: Instrument): Decimal {
  return { units: BigInt(Math.round(Math.max(makerFeeBps, takerFeeBps) * 100)), decimals: 6 };
}

/** The fee of shares with a value, before the minimum and the rounding. */
export function exactFee(instrument: TradedInstrument, value: Decimal, shares: Decimal): Decimal {
  return plus(times(value, feeRate(instrument)), times(shares, decimal(instrument.feePerShare ?? '0')));
}

/** The most that an order for shares with a value pays, rounded up to the decimals of the money. */
export function highestFee(instrument: TradedInstrument, value: Decimal, shares: Decimal, decimals: number): Decimal {
  const exact = exactFee(instrument, value, shares);
  const step = 10n ** BigInt(Math.max(0, exact.decimals - decimals));
  const fee = { units: (exact.units + step - 1n) / step, decimals: Math.min(decimals, exact.decimals) };
  const minimum = decimal(instrument.minimumFee ?? '0');
  return compare(fee, minimum) < 0 ? minimum : fee;
}
