/* Orders and their outcomes as sentences. */
import type {
  AccountEvent,
  Execution,
  NewOrder,
  OpenOrder,
  OrderAnswer,
  Schema,
  Side,
  TimeInForce,
} from '../../../clients/typescript/src/bourse.ts';
import { average, decimal, isZero, plus, sum, text, times, trimmed, ZERO } from '../format/decimal.ts';
import { decimalsOf, formatDecimal, formatQuantity, roundDecimal, withoutPadding } from '../format/number.ts';
import { formatMinute } from '../format/time.ts';
import { isOpen, type Algorithm, type ParentOrder } from './algorithms.ts';
import { isExit } from './exits.ts';

/** An order as the page sends it. One with an algorithm goes to the router. */
export type EnteredOrder = NewOrder &
  Omit<Schema<'NewParentOrder'>, keyof NewOrder> & { readonly cancelOnDisconnect?: boolean };

export const SIDES: Record<Side, string> = { buy: 'Buy', sell: 'Sell' };
const TRADED: Record<Side, string> = { buy: 'Bought', sell: 'Sold' };

export const TIMES_IN_FORCE: Record<TimeInForce, string> = {
  gtc: 'Good till cancelled',
  day: 'Good for day',
  gtd: 'Good till date',
  ioc: 'Immediate or cancel',
  fok: 'Fill or kill',
  'fok-budget': 'Fill or kill (budget)',
  opg: 'At the open',
  cls: 'At the close',
  gfa: 'Good for auction',
};

export const ALGORITHMS: Record<Algorithm, string> = {
  twap: 'TWAP',
  vwap: 'VWAP',
  pov: 'Percent of volume',
  iceberg: 'Iceberg',
  sweep: 'Sweep',
};

/** Reasons of cancellations that the trader has asked for, or that the message of a fill implies. */
const REQUESTED = ['requested', 'account', 'position-closed'];

/** Explanations of why an order has ended or waits, for codes that are not self-explanatory. */
const REASONS: Readonly<Record<string, string | undefined>> = {
  requested: 'on request',
  unfilled: 'insufficient liquidity',
  'end-of-day': 'end of day',
  'self-trade': 'self-trade prevention',
  'price-band': 'outside the price band',
  'price-collar': 'too far from the last price',
  'replaced-below-filled': 'reduced to the filled quantity',
  account: 'mass cancel',
  'mass-cancelled': 'mass cancel',
  instrument: 'by the exchange',
  'kill-switch': 'the account was blocked',
  'corporate-action': 'split or dividend',
  liquidation: 'the account was liquidated',
  'credit-limit': 'the credit limit was lowered',
  'insufficient-margin': 'insufficient margin',
  'trade-amended': 'a trade was busted or corrected',
  'exit-reached': 'an exit order took priority',
  'max-trades': 'too many fills in one match',
  'tick-size': 'tick size change',
  'no-liquidity': 'no liquidity',
  'min-order-value': 'slice below the minimum order value',
};

export function isRequested(reason: string): boolean {
  return REQUESTED.includes(reason);
}

export function reasonText(code: string): string {
  return REASONS[code] ?? code.replaceAll('-', ' ');
}

/** The kind of an order in a trader's words. An exit is named by its purpose. */
export function orderName(
  order: Pick<
    OpenOrder,
    | 'orderType'
    | 'parentId'
    | 'reduceOnly'
    | 'triggered'
    | 'trailingBps'
    | 'trailingDistance'
    | 'liquidation'
    | 'stopPrice'
    | 'activationPrice'
  >,
): string {
  if (order.liquidation) {
    return 'Liquidation';
  }
  const trails = (order.trailingBps ?? order.trailingDistance) !== undefined;
  if (!trails && order.activationPrice !== undefined && order.activationPrice === order.stopPrice) {
    return 'Take profit';
  }
  switch (order.orderType) {
    case 'market':
      return 'Market';
    case 'limit':
      return isExit(order) ? 'Take profit' : 'Limit';
    case 'stop':
      return trails ? 'Trailing stop' : isExit(order) ? 'Stop loss' : 'Stop';
    case 'stop-limit':
      return trails ? 'Trailing limit' : isExit(order) ? 'Stop loss' : 'Stop limit';
    case 'oco':
      return order.triggered ? 'Stop loss' : 'Take profit / stop loss';
  }
}

export function sideOf({ side, sellShort }: Pick<NewOrder, 'side' | 'sellShort'>): string {
  return sellShort ? 'Sell short' : SIDES[side];
}

/** An average price with four decimals at most, or eight below 1. */
export function formatAverage(price: string): string {
  return unpadded(roundDecimal(price, price.startsWith('0.') ? 8 : 4));
}

/** Describes all terms of an order. `quote` is the asset of its prices. */
export function describeOrder(order: EnteredOrder, quote: string): string {
  const { side, symbol, orderType, timeInForce, algorithm } = order;
  const part = (field: keyof NewOrder, words: string): string => phrase(order, field, words);
  const size = part('quantity', `# ${symbol}`) || part('amount', `${symbol} for # ${quote}`);
  const limit = part('price', orderType === 'stop' ? 'at up to #' : 'at # or better') || 'at market';
  const stop = part('stopPrice', 'when the price reaches #');
  const otherLeg = `or ${part('stopLimitPrice', 'at # or better') || 'at market'} ${stop}`;
  const funds = part('funds', `for ${side === 'buy' ? 'at most' : 'at least'} # ${quote}`);
  const lasts =
    timeInForce === 'gtd'
      ? `until ${formatMinute(Number(order['expireTime']) / 1_000)}`
      : timeInForce && TIMES_IN_FORCE[timeInForce].toLowerCase();
  const parts = [
    `${sideOf(order)} ${size} ${limit}`,
    orderType === 'oco' ? otherLeg : stop,
    funds,
    lasts,
    algorithm && `as ${ALGORITHMS[algorithm]}`,
    ...describeOptions(order),
  ];
  return `${parts.filter(Boolean).join(', ')}.`;
}

/** A new order or an open one. */
type Described = EnteredOrder & Pick<OpenOrder, 'triggered' | 'suspended' | 'activationPrice'>;

/** One phrase for each option that an order has. */
export function describeOptions(order: Described): readonly string[] {
  const { trailingBps, participationBps, startTime, durationSeconds } = order;
  const percent = (bps: number): string => formatDecimal(text({ units: BigInt(bps), decimals: 2 }));
  return [
    phrase(order, 'activationPrice', 'active from #') ||
      phrase(
        order,
        'suspended',
        order.side === 'buy' ? 'another order is covering the position' : 'another order is selling the position',
      ),
    startTime === undefined ? '' : `from ${formatMinute(Number(startTime) / 1_000)}`,
    durationSeconds === undefined ? '' : `over ${formatDecimal(minutesOf(durationSeconds))} min`,
    phrase(order, 'intervalSeconds', 'a slice every # s'),
    participationBps === undefined ? '' : `${percent(participationBps)} % of volume`,
    phrase(order, 'paper', 'simulated'),
    phrase(order, 'trailingDistance', 'trailing by #'),
    trailingBps === undefined ? '' : `trailing by ${percent(trailingBps)} %`,
    phrase(order, 'takeProfitPrice', 'take profit at #'),
    phrase(order, 'stopLossPrice', 'stop loss at #') + phrase(order, 'stopLossLimitPrice', ' with limit #'),
    phrase(order, 'displayQuantity', 'display size #'),
    phrase(order, 'minimumQuantity', 'minimum fill #'),
    phrase(order, 'postOnly', 'post-only'),
    phrase(order, 'closePosition', 'closes the position') || phrase(order, 'reduceOnly', 'reduce only'),
    phrase(order, 'triggerAtOnce', 'may trigger immediately'),
    order['selfTradeScope'] === 'firm' ? 'firm-wide self-trade prevention' : '',
    phrase(order, 'cancelOnDisconnect', 'cancel on disconnect'),
    phrase(order, 'triggered', 'triggered'),
  ].filter(Boolean);
}

/** Seconds as minutes, with two decimals at most. */
function minutesOf(seconds: number): string {
  return text(trimmed({ units: BigInt(Math.round((seconds * 100) / 60)), decimals: 2 }, 0));
}

/** Describes trades of one side in one instrument, such as `Stop loss: sold 10 ACME at 97.95 on average.` */
export function describeTrades(
  trades: readonly Pick<Execution, 'symbol' | 'side' | 'price' | 'quantity'>[],
  role: string,
): string {
  const { symbol, side, price } = trades[0] as Execution;
  const quantity = sum(trades.map((trade) => trade.quantity));
  const value = trades.map((trade) => times(decimal(trade.quantity), decimal(trade.price))).reduce(plus);
  const mean = trimmed(average(value, quantity, decimalsOf(price) + 2) ?? ZERO, decimalsOf(price));
  const at = formatDecimal(text(mean)) + (trades.some((trade) => trade.price !== price) ? ' on average' : '');
  const verb = role === '' ? TRADED[side] : `${role}: ${TRADED[side].toLowerCase()}`;
  return `${verb} ${formatQuantity(text(quantity))} ${symbol} at ${at}.`;
}

/** Describes the state of a parent order, and what it has traded. */
export function describeAlgorithm(order: ParentOrder): string {
  const { algorithm, side, symbol, quantity, filledQuantity, averagePrice, status, reason, paper } = order;
  const state = {
    running: 'is running',
    paused: 'is paused',
    filled: 'is complete',
    cancelled: 'was cancelled',
    expired: 'has expired',
    failed: 'has failed',
  }[status];
  const subject = `The ${paper ? 'simulated ' : ''}${ALGORITHMS[algorithm]} order to ${side} ${formatQuantity(quantity)} ${symbol}`;
  const traded =
    averagePrice &&
    ` It ${TRADED[side].toLowerCase()} ${formatQuantity(filledQuantity)} at an average price of ${formatAverage(averagePrice)}.`;
  return `${subject} ${state}${reason ? `: ${reasonText(reason)}` : ''}.${(!isOpen(order) && traded) || ''}`;
}

export function describeAnswer(order: NewOrder, answer: OrderAnswer): string {
  const { side, symbol } = order;
  const level = phrase(order, 'stopPrice', ' with stop #');
  const limit = order.orderType === 'stop' ? '' : phrase(order, 'price', ' at #');
  const { status, filledQuantity = '0', remainingQuantity = '0', averagePrice, cancelReason = 'unknown' } = answer;
  const hasTraded = !isZero(filledQuantity);
  const price = averagePrice === undefined ? '' : ` at ${formatAverage(averagePrice)}`;
  return [
    answer.repeated && 'This order was already placed.',
    hasTraded && `${TRADED[side]} ${formatQuantity(filledQuantity)} ${symbol}${price}.`,
    status === 'new' && `The order to ${side} ${formatQuantity(remainingQuantity)} ${symbol}${limit}${level} is open.`,
    status === 'cancelled' && `The ${hasTraded ? 'remainder' : 'order'} was cancelled: ${reasonText(cancelReason)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Describes the cancellation of an order that has waited, unless the trader has asked for it. */
export function describeEnd(event: AccountEvent, order: OpenOrder | undefined): string | undefined {
  if (order === undefined || event.time === order.creationTime) {
    return undefined;
  }
  const subject = `The order to ${order.side} ${formatQuantity(order.quantity)} ${order.symbol}`;
  return event.event === 'cancelled' && !isRequested(event.reason)
    ? `${subject} was cancelled: ${reasonText(event.reason)}.`
    : undefined;
}

/** Describes what a split or a dividend has done to an order, if the event is about that. */
export function describeAdjustment(event: AccountEvent, order: OpenOrder | undefined): string | undefined {
  if (event.event !== 'replaced' || event.corporateAction === undefined || order === undefined) {
    return undefined;
  }
  const { reason, remainingQuantity, price, stopPrice } = event;
  const terms = [
    formatQuantity(remainingQuantity),
    price && `limit ${formatDecimal(price)}`,
    stopPrice && `stop ${formatDecimal(stopPrice)}`,
  ];
  const subject = `the order to ${order.side} ${formatQuantity(order.remainingQuantity)} ${order.symbol}`;
  return `A ${reason} adjusted ${subject}. New quantity: ${terms.filter(Boolean).join(', ')}.`;
}

/** Describes what the exchange has done to a trade, if the event is about that. */
export function describeAmendment(event: AccountEvent): string | undefined {
  if (event.event !== 'trade-cancelled' && event.event !== 'trade-corrected') {
    return undefined;
  }
  const { side, symbol, before, reason } = event;
  const trade = `your ${side === 'buy' ? 'purchase' : 'sale'} of ${formatQuantity(before.quantity)} ${symbol} at ${formatDecimal(before.price)}`;
  return event.event === 'trade-cancelled'
    ? `The exchange busted ${trade}: ${reason}`
    : `The exchange corrected ${trade} to ${formatQuantity(event.quantity)} at ${formatDecimal(event.price)}: ${reason}`;
}

/** The words with the value of a field in place of `#`, or nothing if the order lacks the field. */
function phrase(order: Described, field: keyof Described, words: string): string {
  const format = /quantity$/i.test(field) ? formatQuantity : /^(amount|funds)$/.test(field) ? unpadded : formatDecimal;
  return order[field] ? words.replace('#', () => format(String(order[field]))) : '';
}

function unpadded(amount: string): string {
  return formatDecimal(withoutPadding(amount));
}
