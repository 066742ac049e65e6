/* The input of the ticket, and the order that it describes. */
import type { Instrument, NewOrder, OrderType, Side, TimeInForce } from '../../../clients/typescript/src/bourse.ts';
import type { Algorithm } from '../account/algorithms.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { exactFee, type TradedInstrument } from '../account/fees.ts';
import { ALGORITHMS, type EnteredOrder } from '../account/order-text.ts';
import { needsHighestPrice } from '../chart/orders-at.ts';
import { compare, decimal, minus, plus, quotient, text, times, ZERO, type Decimal } from '../format/decimal.ts';
import { fieldText, formatDecimal } from '../format/number.ts';
import { tickAt } from '../format/tick-sizes.ts';
import { formatMinute, readTime } from '../format/time.ts';

interface KindRules {
  readonly label: string;
  readonly orderType: OrderType;
  /** The allowed times in force. The first one is the default. */
  readonly times: readonly TimeInForce[];
}

const RESTING: readonly TimeInForce[] = ['gtc', 'day', 'gtd'];
const FOR_AUCTIONS: readonly TimeInForce[] = ['opg', 'cls', 'gfa'];

const algorithm = (name: Algorithm): KindRules => ({ label: ALGORITHMS[name], orderType: 'limit', times: ['gtc'] });

export const KINDS = {
  limit: { label: 'Limit', orderType: 'limit', times: [...RESTING, 'ioc', 'fok', 'fok-budget', ...FOR_AUCTIONS] },
  market: { label: 'Market', orderType: 'market', times: ['ioc', 'fok', ...FOR_AUCTIONS] },
  stop: { label: 'Stop', orderType: 'stop', times: ['ioc', ...RESTING] },
  'stop-limit': { label: 'Stop limit', orderType: 'stop-limit', times: [...RESTING, 'ioc'] },
  trailing: { label: 'Trailing stop', orderType: 'stop', times: ['ioc', ...RESTING] },
  'trailing-limit': { label: 'Trailing limit', orderType: 'stop-limit', times: [...RESTING, 'ioc'] },
  oco: { label: 'Take profit / stop loss', orderType: 'oco', times: RESTING },
  twap: algorithm('twap'),
  vwap: algorithm('vwap'),
  pov: algorithm('pov'),
  iceberg: algorithm('iceberg'),
  sweep: algorithm('sweep'),
} satisfies Record<string, KindRules>;
export type Kind = keyof typeof KINDS;

/** What each field contains. All names but `risk` are those of the API, which has basis points and seconds. */
export const FIELDS = {
  quantity: 'quantity',
  amount: 'money',
  risk: 'money',
  price: 'price',
  stopPrice: 'price',
  stopLimitPrice: 'price',
  trailingDistance: 'distance',
  trailingBps: 'percent',
  funds: 'money',
  expireTime: 'time',
  takeProfitPrice: 'price',
  stopLossPrice: 'price',
  stopLossLimitPrice: 'price',
  displayQuantity: 'quantity',
  minimumQuantity: 'quantity',
  durationSeconds: 'minutes',
  intervalSeconds: 'seconds',
  participationBps: 'percent',
  startTime: 'time',
} as const;
export type Field = keyof typeof FIELDS;
export type Faults = Partial<Record<Field, string>>;
const NAMES = Object.keys(FIELDS) as Field[];
export const EXITS = ['takeProfitPrice', 'stopLossPrice'] as const;
const NOT_FOR_EXITS = ['bracket', 'postOnly', 'sellShort', 'displayQuantity', 'minimumQuantity'];
/** The highest values that the exchange takes, in the units of the fields. */
const MAX_VALUES: Faults = {
  trailingBps: '50',
  participationBps: '50',
  durationSeconds: '1440',
  intervalSeconds: '3600',
};

export interface Draft {
  readonly side: Side;
  readonly kind: Kind;
  /** The time in force that the user has chosen for each kind. */
  readonly times: Partial<Record<Kind, TimeInForce>>;
  readonly size: 'quantity' | 'amount' | 'risk';
  /** The unit of a bracket's two exits. Except for `price`, the values are distances from the entry. */
  readonly exitUnit: 'price' | 'ticks' | 'percent' | 'money';
  readonly trail: 'trailingDistance' | 'trailingBps';
  /** Texts as typed. A time is `2026-11-22T16:00`, in the user's zone. */
  readonly values: Partial<Record<Field, string>>;
  readonly bracket: boolean;
  readonly postOnly: boolean;
  readonly sellShort: boolean;
  /** The order follows the position. It is absent until the user decides. */
  readonly reduceOnly?: boolean | undefined;
  readonly cancelOnDisconnect: boolean;
  readonly triggerAtOnce: boolean;
  /** The executions of an algorithm are simulated. */
  readonly paper: boolean;
  /** Self-trade prevention spans the firm. */
  readonly withinFirm: boolean;
  readonly selfTradePrevention: NonNullable<NewOrder['selfTradePrevention']>;
}
export type Flag =
  'bracket' | 'postOnly' | 'sellShort' | 'cancelOnDisconnect' | 'triggerAtOnce' | 'withinFirm' | 'paper' | 'reduceOnly';

export const EMPTY: Draft = {
  side: 'buy',
  kind: 'limit',
  times: {},
  size: 'quantity',
  exitUnit: 'price',
  trail: 'trailingBps',
  values: { durationSeconds: '10', participationBps: '10' },
  bracket: false,
  postOnly: false,
  sellShort: false,
  cancelOnDisconnect: false,
  triggerAtOnce: false,
  paper: false,
  withinFirm: false,
  selfTradePrevention: 'cancel-resting',
};

export function timeInForce({ kind, times }: Draft): TimeInForce {
  return times[kind] ?? (KINDS[kind].times[0] as TimeInForce);
}

/** Keeps the size and the options for another instrument, but nothing that depends on a price. */
export function forNewInstrument(draft: Draft): Draft {
  const kept = Object.entries(draft.values).filter(
    ([field]) => field !== 'funds' && !['price', 'distance'].includes(contentOf(field as Field, draft)),
  );
  return { ...draft, reduceOnly: undefined, values: Object.fromEntries(kept) };
}

export function contentOf(field: Field, draft: Draft): (typeof FIELDS)[Field] | Draft['exitUnit'] {
  return EXITS.some((exit) => exit === field) ? draft.exitUnit : FIELDS[field];
}

export function isAlgorithm(kind: Kind): kind is Algorithm {
  return kind in ALGORITHMS;
}

/** The units in which the size can be given. An order without a limit that must fill completely needs a quantity. */
export function sizesOf(draft: Draft): readonly Draft['size'][] {
  if (isAlgorithm(draft.kind) || reduces(draft) || (!has('price', draft) && timeInForce(draft).startsWith('fok'))) {
    return ['quantity'];
  }
  return has('bracket', draft) ? ['quantity', 'amount', 'risk'] : ['quantity', 'amount'];
}

export function reduces(draft: Draft): boolean {
  return draft.reduceOnly === true && has('reduceOnly', draft);
}

/** The field that has the size. */
export function sizeOf(draft: Draft): Draft['size'] {
  return sizesOf(draft).includes(draft.size) ? draft.size : 'quantity';
}

/** Changes the unit of the exits. Their numbers would have another meaning in the new unit. */
export function withExitUnit(draft: Draft, exitUnit: Draft['exitUnit']): Draft {
  return { ...draft, exitUnit, values: { ...draft.values, takeProfitPrice: '', stopLossPrice: '' } };
}

/** Changes the unit of the size. A risk needs a stop loss, whose price must not depend on the quantity. */
export function withSize(draft: Draft, size: Draft['size']): Draft {
  const fitting = draft.exitUnit === 'money' ? withExitUnit(draft, 'price') : draft;
  return size === 'risk' ? { ...fitting, size, bracket: true } : { ...draft, size };
}

/** Whether this kind of order can have a field. */
export function has(field: Field | Flag, draft: Draft): boolean {
  const { kind } = draft;
  if (isAlgorithm(kind)) {
    const own = { pov: 'participationBps', iceberg: 'displayQuantity' }[kind as string];
    const timed = kind === 'sweep' ? [] : ['durationSeconds', 'intervalSeconds', 'startTime'];
    return ['quantity', 'price', ...timed, own, kind !== 'iceberg' && 'paper'].includes(field);
  }
  const { orderType } = KINDS[kind];
  const isBuy = draft.side === 'buy';
  const isBudget = timeInForce(draft) === 'fok-budget';
  const rests = orderType !== 'stop' && RESTING.includes(timeInForce(draft));
  const awaitsAuction = FOR_AUCTIONS.includes(timeInForce(draft));
  const hasStop = orderType !== 'limit' && orderType !== 'market';
  const isSizedByBook = orderType === 'market' && draft.size === 'amount';
  const trails = draft.kind.startsWith('trailing');
  if (NOT_FOR_EXITS.includes(field) && draft.reduceOnly && !awaitsAuction) {
    return false;
  }
  switch (field) {
    case 'quantity':
    case 'amount':
    case 'risk':
      return field === sizeOf(draft);
    case 'price':
      return orderType === 'stop' ? needsHighestPrice(draft.side, reduces(draft)) : orderType !== 'market' && !isBudget;
    case 'stopPrice':
      return hasStop;
    case 'stopLimitPrice':
      return orderType === 'oco';
    case 'trailingDistance':
    case 'trailingBps':
      return trails && field === draft.trail;
    case 'funds':
      return isBudget || (orderType === 'market' && isBuy && !has('amount', draft));
    case 'expireTime':
      return timeInForce(draft) === 'gtd';
    case 'bracket':
      return orderType !== 'oco' && (isBuy || draft.sellShort);
    case 'takeProfitPrice':
    case 'stopLossPrice':
      return (draft.bracket && has('bracket', draft)) || has('risk', draft);
    case 'stopLossLimitPrice':
      return isEntered('stopLossPrice', draft);
    case 'displayQuantity':
      return rests && orderType !== 'oco';
    case 'minimumQuantity':
      return (
        !hasStop &&
        !awaitsAuction &&
        !isSizedByBook &&
        !timeInForce(draft).startsWith('fok') &&
        !(draft.postOnly && rests)
      );
    case 'reduceOnly':
      return !awaitsAuction;
    case 'sellShort':
      return !isBuy;
    case 'postOnly':
      return orderType !== 'stop-limit' && rests;
    case 'triggerAtOnce':
      return hasStop && orderType !== 'oco';
    case 'withinFirm':
      return true;
    case 'cancelOnDisconnect':
      return rests || hasStop || awaitsAuction;
    case 'durationSeconds':
    case 'intervalSeconds':
    case 'participationBps':
    case 'startTime':
    case 'paper':
      return false;
  }
}

export function isOptional(field: Field, draft: Draft): boolean {
  const optional: Partial<Record<Field, boolean>> = {
    price: isAlgorithm(draft.kind) && draft.kind !== 'iceberg',
    stopPrice: draft.kind.startsWith('trailing'),
    stopLimitPrice: !needsHighestPrice(draft.side, reduces(draft)),
    funds: draft.kind === 'market',
    takeProfitPrice: true,
    stopLossPrice: isEntered('takeProfitPrice', draft) && !has('risk', draft),
    stopLossLimitPrice: true,
    displayQuantity: draft.kind !== 'iceberg',
    minimumQuantity: true,
    intervalSeconds: true,
    startTime: true,
  };
  return optional[field] ?? false;
}

export function isEntered(field: Field, draft: Draft): boolean {
  return has(field, draft) && (draft.values[field] ?? '').trim() !== '';
}

/** The step of a field at a value, or with `way` -1 just below it. */
export function stepOf(
  field: Field,
  draft: Draft,
  instrument: Instrument,
  value?: Decimal,
  way = 1,
): string | undefined {
  const { lotSize, tickSize } = instrument;
  return {
    quantity: lotSize,
    price: tickAt(instrument, value, way),
    distance: tickSize,
    percent: '0.01',
    ticks: '1',
    minutes: '1',
    seconds: '1',
    money: undefined,
    time: undefined,
  }[contentOf(field, draft)];
}

/** Checks each field, and how they fit together. The exchange checks the rest. `now` is in milliseconds. */
export function check(draft: Draft, instrument: Instrument, now: number): Faults {
  const faults: Faults = {};
  for (const field of NAMES.filter((name) => (isOptional(name, draft) ? isEntered : has)(name, draft))) {
    const input = draft.values[field] ?? '';
    const fault =
      FIELDS[field] === 'time'
        ? timeFault(input, now)
        : (faultOf(input, stepOf(field, draft, instrument, readNumber(input))) ?? excess(input, MAX_VALUES[field]));
    if (fault !== undefined) {
      faults[field] = fault;
    }
  }
  const relate = (field: Field, allowed: readonly number[], other: Field, fault: string): void => {
    const [one, two] = [numberOf(field, draft), numberOf(other, draft)];
    const isComparable = [field, other].every((each) => contentOf(each, draft) === FIELDS[each]);
    if (one !== undefined && two !== undefined && isComparable && !allowed.includes(compare(one, two))) {
      faults[field] ??= `${fault} ${formatDecimal(text(two))}`;
    }
  };
  relate('displayQuantity', [-1, 0], 'quantity', 'Must not exceed the quantity');
  relate('minimumQuantity', [-1, 0], 'quantity', 'Must not exceed the quantity');
  const up = draft.side === 'buy' ? 1 : -1;
  relate('takeProfitPrice', [up], 'price', `Must be ${wayText(up)} the limit`);
  relate('stopLossPrice', [-up], 'price', `Must be ${wayText(-up)} the limit`);
  relate('stopLossPrice', [-up], 'takeProfitPrice', `Must be ${wayText(-up)} the take profit`);
  relate('stopLossLimitPrice', [-up, 0], 'stopLossPrice', `Must not be ${wayText(up)} the stop loss`);
  if (draft.kind === 'oco') {
    relate('stopPrice', [up], 'price', `Must be ${wayText(up)} the take profit`);
  }
  return faults;
}

export function wayText(way: number): string {
  return way > 0 ? 'above' : 'below';
}

/** The order of a draft without faults. Numbers are texts, so that they are not rounded. */
export function orderOf(draft: Draft, symbol: string): EnteredOrder {
  const { side, kind, selfTradePrevention } = draft;
  const flags = (
    ['postOnly', 'sellShort', 'cancelOnDisconnect', 'triggerAtOnce', 'paper', 'reduceOnly'] as const
  ).filter((flag) => draft[flag] && has(flag, draft));
  const order = {
    symbol,
    side,
    ...Object.fromEntries(NAMES.filter((field) => isEntered(field, draft)).map((field) => [field, sent(field, draft)])),
    ...Object.fromEntries(flags.map((flag) => [flag, true])),
  };
  return isAlgorithm(kind)
    ? { ...order, algorithm: kind }
    : {
        ...order,
        orderType: KINDS[kind].orderType,
        timeInForce: timeInForce(draft),
        ...(selfTradePrevention !== EMPTY.selfTradePrevention && { selfTradePrevention }),
        ...(draft.withinFirm && { selfTradeScope: 'firm' }),
      };
}

/**
 * Sizes an order as a percentage of the available money or shares. A buy leaves room for the fee. Without a limit, it
 * becomes an order for an amount, since only the exchange knows the price. An order that takes no amount is sized at
 * the price of the `market`. A risk is a percentage of the equity.
 */
export function sized(
  draft: Draft,
  instrument: TradedInstrument,
  available: string,
  percent: number,
  market?: string,
): Draft {
  const all = decimal(available);
  const part = { ...all, units: all.units < 0n ? 0n : (all.units * BigInt(percent * 100)) / 10_000n };
  const lot = decimal(instrument.lotSize);
  const inLots = (unit: Decimal, of = part): Draft => ofSize('quantity', times(quotient(of, unit), lot));
  const ofSize = (size: Draft['size'], value: Decimal): Draft => ({
    ...draft,
    size,
    values: { ...draft.values, [size]: fieldText(text(value)) },
  });
  if (has('risk', draft)) {
    return ofSize('risk', part);
  }
  if (draft.side === 'sell' || reduces(draft)) {
    return inLots(lot);
  }
  const takesAmount = sizesOf(draft).includes('amount');
  const limit = numberOf('stopLimitPrice', draft) ?? numberOf('price', draft);
  const price = limit ?? (takesAmount || market === undefined ? undefined : decimal(market));
  if (price === undefined || price.units <= 0n || has('amount', draft)) {
    return takesAmount ? ofSize('amount', part) : draft;
  }
  const rest = minus(part, decimal(instrument.minimumFee ?? '0'));
  const value = times(lot, price);
  const cost = instrument.feeAsset === 'received' ? value : plus(value, exactFee(instrument, value, lot));
  return compare(times(rest, cost), times(part, value)) < 0
    ? inLots(value, rest.units < 0n ? ZERO : rest)
    : inLots(cost);
}

function sent(field: Field, draft: Draft): string | number {
  if (FIELDS[field] === 'time') {
    return `${readTime(draft.values[field] ?? '')}000`;
  }
  const number = numberOf(field, draft) as Decimal;
  const factor = { percent: '100', minutes: '60', seconds: '1' }[FIELDS[field] as string];
  return factor === undefined ? text(number) : Number(text(times(number, decimal(factor))));
}

function excess(input: string, max: string | undefined): string | undefined {
  const isAbove = max !== undefined && compare(readNumber(input) as Decimal, decimal(max)) > 0;
  return isAbove ? `Must be at most ${formatDecimal(max)}` : undefined;
}

export function numberOf(field: Field, draft: Draft): Decimal | undefined {
  return has(field, draft) ? readNumber(draft.values[field] ?? '') : undefined;
}

function timeFault(input: string, now: number): string | undefined {
  const time = readTime(input);
  return Number.isNaN(time) ? 'Required' : time <= now ? `Must be after ${formatMinute(now)}` : undefined;
}
