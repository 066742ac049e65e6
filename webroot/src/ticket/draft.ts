/* The input of the ticket, and the order that it stands for. */
import type { Instrument, NewOrder, OrderType, Side, TimeInForce } from '../../../clients/typescript/src/bourse.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { readTime } from '../format/time.ts';
import { feeRate, type TradedInstrument } from '../account/fees.ts';
import { compare, decimal, minus, plus, quotient, text, times, ZERO, type Decimal } from '../format/decimal.ts';
import { tickAt } from '../format/tick-sizes.ts';

interface KindRules {
  readonly label: string;
  readonly orderType: OrderType;
  /** The allowed times in force. The first one is the default. */
  readonly times: readonly TimeInForce[];
}

const RESTING: readonly TimeInForce[] = ['gtc', 'day', 'gtd'];
const FOR_AUCTIONS: readonly TimeInForce[] = ['opg', 'cls', 'gfa'];

export const KINDS = {
  limit: { label: 'Limit', orderType: 'limit', times: [...RESTING, 'ioc', 'fok', 'fok-budget', ...FOR_AUCTIONS] },
  market: { label: 'Market', orderType: 'market', times: ['ioc', 'fok', ...FOR_AUCTIONS] },
  stop: { label: 'Stop', orderType: 'stop', times: ['ioc', ...RESTING] },
  'stop-limit': { label: 'Stop limit', orderType: 'stop-limit', times: [...RESTING, 'ioc'] },
  trailing: { label: 'Trailing stop', orderType: 'stop', times: ['ioc', ...RESTING] },
  'trailing-limit': { label: 'Trailing limit', orderType: 'stop-limit', times: [...RESTING, 'ioc'] },
  oco: { label: 'OCO', orderType: 'oco', times: RESTING },
} satisfies Record<string, KindRules>;
export type Kind = keyof typeof KINDS;

/** What each field contains. The names are those of the API. `trailingBps` is entered in percent. */
export const FIELDS = {
  quantity: 'quantity',
  amount: 'money',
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
} as const;
export type Field = keyof typeof FIELDS;
export type Faults = Partial<Record<Field, string>>;
const NAMES = Object.keys(FIELDS) as Field[];

export interface Draft {
  readonly side: Side;
  readonly kind: Kind;
  /** The time in force that the user has chosen for each kind. */
  readonly times: Partial<Record<Kind, TimeInForce>>;
  readonly size: 'quantity' | 'amount';
  readonly trail: 'trailingDistance' | 'trailingBps';
  /** Texts as typed. A time is `2026-11-22T16:00`, in the user's zone. */
  readonly values: Partial<Record<Field, string>>;
  readonly bracket: boolean;
  readonly postOnly: boolean;
  readonly sellShort: boolean;
  readonly cancelOnDisconnect: boolean;
  readonly triggerAtOnce: boolean;
  /** Self-trade prevention spans the firm. */
  readonly withinFirm: boolean;
  readonly selfTradePrevention: NonNullable<NewOrder['selfTradePrevention']>;
}
export type Flag = 'bracket' | 'postOnly' | 'sellShort' | 'cancelOnDisconnect' | 'triggerAtOnce' | 'withinFirm';

export const EMPTY: Draft = {
  side: 'buy',
  kind: 'limit',
  times: {},
  size: 'quantity',
  trail: 'trailingBps',
  values: {},
  bracket: false,
  postOnly: false,
  sellShort: false,
  cancelOnDisconnect: false,
  triggerAtOnce: false,
  withinFirm: false,
  selfTradePrevention: 'cancel-resting',
};

export function timeInForce({ kind, times }: Draft): TimeInForce {
  return times[kind] ?? (KINDS[kind].times[0] as TimeInForce);
}

/** Keeps the size and the options for another instrument, but nothing that depends on a price. */
export function forNewInstrument(draft: Draft): Draft {
  const kept = Object.entries(draft.values).filter(
    ([field]) => field !== 'funds' && !['price', 'distance'].includes(FIELDS[field as Field]),
  );
  return { ...draft, values: Object.fromEntries(kept) };
}

/** An order without a limit that must fill completely needs a quantity. */
export function takesAmount(draft: Draft): boolean {
  return has('price', draft) || !timeInForce(draft).startsWith('fok');
}

/** Whether this kind of order can have a field. */
export function has(field: Field | Flag, draft: Draft): boolean {
  const { orderType } = KINDS[draft.kind];
  const isBuy = draft.side === 'buy';
  const isBudget = timeInForce(draft) === 'fok-budget';
  const rests = orderType !== 'stop' && RESTING.includes(timeInForce(draft));
  const awaitsAuction = FOR_AUCTIONS.includes(timeInForce(draft));
  const hasStop = orderType !== 'limit' && orderType !== 'market';
  const isSizedByBook = orderType === 'market' && draft.size === 'amount';
  const trails = draft.kind.startsWith('trailing');
  switch (field) {
    case 'quantity':
    case 'amount':
      return field === (takesAmount(draft) ? draft.size : 'quantity');
    case 'price':
      return orderType === 'stop' ? isBuy : orderType !== 'market' && !isBudget;
    case 'stopPrice':
      return hasStop;
    case 'stopLimitPrice':
      return orderType === 'oco';
    case 'trailingDistance':
    case 'trailingBps':
      return trails && field === draft.trail;
    case 'funds':
      return isBudget || (orderType === 'market' && isBuy && has('quantity', draft));
    case 'expireTime':
      return timeInForce(draft) === 'gtd';
    case 'bracket':
      return isBuy && orderType !== 'oco';
    case 'takeProfitPrice':
    case 'stopLossPrice':
      return draft.bracket && has('bracket', draft);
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
  }
}

export function isOptional(field: Field, draft: Draft): boolean {
  const optional: Partial<Record<Field, boolean>> = {
    stopPrice: draft.kind.startsWith('trailing'),
    stopLimitPrice: draft.side === 'sell',
    funds: draft.kind === 'market',
    takeProfitPrice: true,
    stopLossPrice: isEntered('takeProfitPrice', draft),
    stopLossLimitPrice: true,
    displayQuantity: true,
    minimumQuantity: true,
  };
  return optional[field] ?? false;
}

export function isEntered(field: Field, draft: Draft): boolean {
  return has(field, draft) && (draft.values[field] ?? '').trim() !== '';
}

/** The step of a field at a value, or with `way` -1 just below it. */
export function stepOf(field: Field, instrument: Instrument, value?: Decimal, way = 1): string | undefined {
  const { lotSize, tickSize } = instrument;
  return {
    quantity: lotSize,
    price: tickAt(instrument, value, way),
    distance: tickSize,
    percent: '0.01',
    money: undefined,
    time: undefined,
  }[FIELDS[field]];
}

/** Checks each field, and how they fit together. The exchange checks the rest. `now` is in milliseconds. */
export function check(draft: Draft, instrument: Instrument, now: number): Faults {
  const faults: Faults = {};
  for (const field of NAMES.filter((name) => (isOptional(name, draft) ? isEntered : has)(name, draft))) {
    const input = draft.values[field] ?? '';
    const fault =
      field === 'expireTime' ? timeFault(input, now) : faultOf(input, stepOf(field, instrument, readNumber(input)));
    if (fault !== undefined) {
      faults[field] = fault;
    }
  }
  const relate = (field: Field, allowed: readonly number[], other: Field, fault: string): void => {
    const [one, two] = [numberOf(field, draft), numberOf(other, draft)];
    if (one !== undefined && two !== undefined && !allowed.includes(compare(one, two))) {
      faults[field] ??= fault;
    }
  };
  relate('displayQuantity', [-1, 0], 'quantity', 'Must not be more than the quantity');
  relate('minimumQuantity', [-1, 0], 'quantity', 'Must not be more than the quantity');
  relate('takeProfitPrice', [1], 'price', 'Must be above the limit');
  relate('stopLossPrice', [-1], 'price', 'Must be below the limit');
  relate('stopLossPrice', [-1], 'takeProfitPrice', 'Must be below the take profit');
  if (draft.kind === 'oco') {
    const isBuy = draft.side === 'buy';
    relate('stopPrice', [isBuy ? 1 : -1], 'price', `Must be ${isBuy ? 'above' : 'below'} the limit`);
  }
  return faults;
}

/** The order of a draft without faults. Numbers are texts, so that they are not rounded. */
export function orderOf(draft: Draft, symbol: string): NewOrder {
  const { side, kind, selfTradePrevention } = draft;
  const flags = (['postOnly', 'sellShort', 'cancelOnDisconnect', 'triggerAtOnce'] as const).filter(
    (flag) => draft[flag] && has(flag, draft),
  );
  return {
    symbol,
    side,
    orderType: KINDS[kind].orderType,
    timeInForce: timeInForce(draft),
    ...Object.fromEntries(NAMES.filter((field) => isEntered(field, draft)).map((field) => [field, sent(field, draft)])),
    ...Object.fromEntries(flags.map((flag) => [flag, true])),
    ...(selfTradePrevention !== EMPTY.selfTradePrevention && { selfTradePrevention }),
    ...(draft.withinFirm && { selfTradeScope: 'firm' }),
  };
}

/**
 * Sizes an order as a percentage of the available money or shares. A buy leaves room for the fee. Without a limit, it
 * becomes an order for an amount, since only the exchange knows the price.
 */
export function sized(draft: Draft, instrument: TradedInstrument, available: string, percent: number): Draft {
  const all = decimal(available);
  const part = { ...all, units: all.units < 0n ? 0n : (all.units * BigInt(percent)) / 100n };
  const lot = decimal(instrument.lotSize);
  const inLots = (unit: Decimal, of = part): Draft => withSize('quantity', times(quotient(of, unit), lot));
  const withSize = (size: Draft['size'], value: Decimal): Draft => ({
    ...draft,
    size,
    values: { ...draft.values, [size]: text(value) },
  });
  if (draft.side === 'sell') {
    return inLots(lot);
  }
  const price = numberOf('stopLimitPrice', draft) ?? numberOf('price', draft);
  if (price === undefined || price.units <= 0n || draft.size === 'amount') {
    return withSize('amount', part);
  }
  const rest = minus(part, decimal(instrument.minimumFee ?? '0'));
  const withRate = plus(decimal('1'), feeRate(instrument));
  return compare(times(rest, withRate), part) < 0
    ? inLots(times(lot, price), rest.units < 0n ? ZERO : rest)
    : inLots(times(times(lot, price), withRate));
}

function sent(field: Field, draft: Draft): string | number {
  if (field === 'expireTime') {
    return `${readTime(draft.values.expireTime ?? '')}000`;
  }
  const number = numberOf(field, draft) as Decimal;
  return field === 'trailingBps' ? Number(quotient(number, decimal('0.01')).units) : text(number);
}

function numberOf(field: Field, draft: Draft): Decimal | undefined {
  return has(field, draft) ? readNumber(draft.values[field] ?? '') : undefined;
}

function timeFault(input: string, now: number): string | undefined {
  const time = readTime(input);
  return Number.isNaN(time) ? 'Required' : time <= now ? 'Must be in the future' : undefined;
}
