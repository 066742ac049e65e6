/* Turns exits in ticks, percent or money into prices, and a risk into a quantity. */
import { exactFee, feeRate, highestFee, type TradedInstrument } from '../account/fees.ts';
import type { EnteredOrder } from '../account/order-text.ts';
import { abs, compare, decimal, minus, plus, quotient, text, times, ZERO, type Decimal } from '../format/decimal.ts';
import { fieldText, formatDecimal } from '../format/number.ts';
import { tickAt } from '../format/tick-sizes.ts';
import { check, EXITS, has, numberOf, orderOf, wayText, type Draft, type Faults } from './draft.ts';

const ONE = decimal('1');
const HUNDRED = decimal('100');

export interface Plan {
  readonly faults: Faults;
  /** What was computed from other input, as decimal texts. */
  readonly derived: Partial<Record<(typeof EXITS)[number] | 'quantity', string>>;
  /** It is absent if there are faults. */
  readonly order?: EnteredOrder;
}

/**
 * Checks a draft and makes its order. Distances count from the limit, from the stop price of a stop order, or else from
 * `market`, which is the price at which the order would trade now. Money and risk include the fees of both trades.
 */
export function plan(draft: Draft, instrument: TradedInstrument, market: string | undefined, now: number): Plan {
  const faults = check(draft, instrument, now);
  const valid = (field: keyof Faults): Decimal | undefined => (faults[field] ? undefined : numberOf(field, draft));
  const own = (draft.kind === 'stop' || draft.kind === 'trailing' ? valid('stopPrice') : undefined) ?? valid('price');
  const entry = own ?? (has('price', draft) || market === undefined ? undefined : decimal(market));
  const derived: Plan['derived'] = {};
  const lot = decimal(instrument.lotSize);
  const amount = valid('amount');
  const quantity = valid('quantity') ?? (amount && entry && times(quotient(amount, times(entry, lot)), lot));
  const isBuy = draft.side === 'buy';
  const unknown = 'No market price. Enter a limit price';

  for (const field of draft.exitUnit === 'price' ? [] : EXITS) {
    const distance = valid(field);
    const way = (field === 'takeProfitPrice') === isBuy ? 1 : -1;
    const price = distance && entry && exitAt(draft.exitUnit, distance, way, { instrument, isBuy, entry, quantity });
    if (price === undefined) {
      if (distance !== undefined && Object.keys(faults).length === 0) {
        faults[field] = entry === undefined ? unknown : `The amount must ${draft.side} at least one lot`;
      }
    } else if (price.units <= 0n) {
      faults[field] = `Too far below ${shown(entry)}: the price must be greater than 0`;
    } else if (compare(price, entry as Decimal) !== way) {
      faults[field] = `Too small: less than one tick from ${shown(entry)} after fees`;
    } else {
      derived[field] = text(price);
    }
  }

  const risk = valid('risk');
  const stop =
    draft.exitUnit === 'price' ? valid('stopLossPrice') : derived.stopLossPrice && decimal(derived.stopLossPrice);
  if (risk && stop && entry) {
    const exit = valid('stopLossLimitPrice') ?? stop;
    const [bought, sold] = isBuy ? [entry, exit] : [exit, entry];
    if (compare(sold, bought) >= 0) {
      faults.stopLossPrice = `Must be ${wayText(isBuy ? -1 : 1)} the entry price ${shown(entry)}`;
    } else {
      const lots = lotsAtRisk(risk, times(bought, lot), times(sold, lot), instrument);
      if (lots > 0n) {
        derived.quantity = text(times({ units: lots, decimals: 0 }, lot));
      } else {
        faults.risk = `Too small: one lot risks ${shown(times(minus(bought, sold), lot))} plus fees`;
      }
    }
  } else if (risk && Object.keys(faults).length === 0) {
    faults.risk = unknown;
  }
  if (Object.keys(faults).length > 0) {
    return { faults, derived };
  }

  const computed = Object.entries(derived).map(([field, value]) => [field, fieldText(value)]);
  const plain: Draft = {
    ...draft,
    size: derived.quantity === undefined ? draft.size : 'quantity',
    bracket: draft.bracket || has('risk', draft),
    exitUnit: 'price',
    values: { ...draft.values, ...Object.fromEntries(computed) },
  };
  const rest = check(plain, instrument, now);
  return { faults: rest, derived, ...(Object.keys(rest).length === 0 && { order: orderOf(plain, instrument.symbol) }) };
}

interface Opening {
  readonly instrument: TradedInstrument;
  readonly isBuy: boolean;
  readonly entry: Decimal;
  readonly quantity: Decimal | undefined;
}

/** A price between two ticks is rounded so that the profit is not smaller and the loss not larger than asked for. */
function exitAt(unit: Draft['exitUnit'], distance: Decimal, way: 1 | -1, opening: Opening): Decimal | undefined {
  const { instrument, isBuy, entry, quantity } = opening;
  const up = isBuy ? 1 : -1;
  const move = way > 0 ? plus : minus;
  if (unit === 'ticks') {
    return toTick(ticksFrom(entry, quotient(distance, ONE).units, way, instrument), ONE, up, instrument);
  }
  if (unit === 'percent') {
    return toTick(times(entry, move(HUNDRED, distance)), HUNDRED, up, instrument);
  }
  if (quantity === undefined || quantity.units === 0n) {
    return undefined;
  }
  const value = times(entry, quantity);
  // Fees raise the price at which a long position is sold, and lower that at which a short one is bought back.
  const [withFee, lessFee] = isBuy ? [plus, minus] : [minus, plus];
  const net = move(withFee(value, highestFee(instrument, value, quantity, Infinity)), distance);
  const byRate = toTick(
    withFee(net, exactFee(instrument, ZERO, quantity)),
    times(quantity, lessFee(ONE, feeRate(instrument))),
    up,
    instrument,
  );
  const byMinimum = toTick(withFee(net, decimal(instrument.minimumFee ?? '0')), quantity, up, instrument);
  return compare(byRate, byMinimum) === up ? byRate : byMinimum;
}

/** Rounds `value / by` to an allowed price: up, or with `way` -1 down. */
function toTick(value: Decimal, by: Decimal, way: 1 | -1, instrument: TradedInstrument): Decimal {
  const rounded = (tick: Decimal): Decimal => {
    const price = times(quotient(value, times(by, tick)), tick);
    return way > 0 && compare(times(price, by), value) < 0 ? plus(price, tick) : price;
  };
  const finest = rounded(decimal(tickAt(instrument, undefined) as string));
  return rounded(decimal(tickAt(instrument, finest, -way) as string));
}

/** Counts ticks across the rows of a tick table. */
function ticksFrom(price: Decimal, count: bigint, way: 1 | -1, instrument: TradedInstrument): Decimal {
  const tick = decimal(tickAt(instrument, price, way) as string);
  const edges = (instrument.tickTable ?? []).map(({ from }) => decimal(from));
  const edge = edges.filter((from) => compare(from, price) === way).at(way > 0 ? 0 : -1);
  const room = edge && quotient(abs(minus(edge, price)), tick).units;
  return edge && room !== undefined && room < count
    ? ticksFrom(edge, count - room, way, instrument)
    : plus(price, times({ units: count * BigInt(way), decimals: 0 }, tick));
}

/** The most lots that lose no more than the risk, if one is bought for `cost` and sold for `proceeds`. */
function lotsAtRisk(risk: Decimal, cost: Decimal, proceeds: Decimal, instrument: TradedInstrument): bigint {
  const [loss, minFee] = [minus(cost, proceeds), decimal(instrument.minimumFee ?? '0')];
  const feeOf = (value: Decimal): Decimal => exactFee(instrument, value, decimal(instrument.lotSize));
  // Three cases: the minimum fee applies to neither trade, to the sale only, or to both.
  const cases = [
    [ZERO, plus(feeOf(cost), feeOf(proceeds))],
    [minFee, feeOf(cost)],
    [plus(minFee, minFee), ZERO],
  ] as const;
  return cases
    .map(([fixed, charged]) => quotient(minus(risk, fixed), plus(loss, charged)).units)
    .reduce((min, lots) => (lots < min ? lots : min));
}

function shown(value: Decimal | undefined): string {
  return formatDecimal(text(value ?? ZERO));
}
