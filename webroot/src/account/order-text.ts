/* Orders and their outcomes as sentences. */
import type {
  AccountEvent,
  NewOrder,
  OpenOrder,
  OrderAnswer,
  Side,
  TimeInForce,
} from '../../../clients/typescript/src/bourse.ts';
import { isZero, text } from '../format/decimal.ts';
import { formatDecimal, roundDecimal } from '../format/number.ts';
import { formatMinute } from '../format/time.ts';

export const SIDES: Record<Side, string> = { buy: 'Buy', sell: 'Sell' };
const TRADED: Record<Side, string> = { buy: 'Bought', sell: 'Sold' };

export const TIMES_IN_FORCE: Record<TimeInForce, string> = {
  gtc: 'Until cancelled',
  day: 'For the day',
  gtd: 'Until a time',
  ioc: 'Immediate or cancel',
  fok: 'Fill or kill',
  'fok-budget': 'Fill within a budget',
  opg: 'At the open',
  cls: 'At the close',
  gfa: 'Auctions only',
};

/** Reasons of cancellations that the trader has asked for. */
const REQUESTED = ['requested', 'account'];

export function sideOf({ side, sellShort }: Pick<NewOrder, 'side' | 'sellShort'>): string {
  return sellShort ? 'Sell short' : SIDES[side];
}

/** An average price with four decimals at most, or eight below 1. */
export function formatAverage(price: string): string {
  return formatDecimal(roundDecimal(price, price.startsWith('0.') ? 8 : 4));
}

/** Describes all that an order asks for. `quote` is the asset of its prices. */
export function describeOrder(order: NewOrder, quote: string): string {
  const { side, symbol, orderType, timeInForce } = order;
  const part = (field: keyof NewOrder, words: string): string => phrase(order, field, words);
  const size = part('quantity', `# ${symbol}`) || part('amount', `${symbol} for # ${quote}`);
  const limit = part('price', orderType === 'stop' ? 'at # at most' : 'at # or better') || 'at the market';
  const stop = part('stopPrice', 'when the price reaches #');
  const otherLeg = `or ${part('stopLimitPrice', 'at # or better') || 'at the market'} ${stop}`;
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
    ...describeOptions(order),
  ];
  return `${parts.filter(Boolean).join(', ')}.`;
}

/** A new order or an open one. */
type Described = NewOrder & Pick<OpenOrder, 'cancelOnDisconnect' | 'parentId' | 'triggered'>;

/** One phrase for each option that an order has. */
export function describeOptions(order: Described): readonly string[] {
  const bps = order['trailingBps'] as number | undefined;
  return [
    phrase(order, 'trailingDistance', 'the stop trails by #'),
    bps === undefined ? '' : `the stop trails by ${text({ units: BigInt(bps), decimals: 2 })} %`,
    phrase(order, 'takeProfitPrice', 'take profit at #'),
    phrase(order, 'stopLossPrice', 'stop loss at #') + phrase(order, 'stopLossLimitPrice', ' with the limit #'),
    phrase(order, 'displayQuantity', 'shows #'),
    phrase(order, 'minimumQuantity', 'at least # at once'),
    phrase(order, 'postOnly', 'post-only'),
    phrase(order, 'triggerAtOnce', 'may trigger at once'),
    order['selfTradeScope'] === 'firm' ? 'no trades within the firm' : '',
    phrase(order, 'cancelOnDisconnect', 'cancel on disconnect'),
    phrase(order, 'parentId', 'exit of a bracket'),
    phrase(order, 'triggered', 'triggered'),
  ].filter(Boolean);
}

export function describeAnswer({ side, symbol }: NewOrder, answer: OrderAnswer): string {
  const { status, filledQuantity = '0', remainingQuantity = '0', averagePrice, cancelReason = 'unknown' } = answer;
  const hasTraded = !isZero(filledQuantity);
  const price = averagePrice === undefined ? '' : ` at ${formatAverage(averagePrice)}`;
  return [
    answer.repeated && 'The order was placed before.',
    hasTraded && `${TRADED[side]} ${formatDecimal(filledQuantity)} ${symbol}${price}.`,
    status === 'new' && `The order to ${side} ${formatDecimal(remainingQuantity)} ${symbol} is open.`,
    status === 'cancelled' &&
      `The ${hasTraded ? 'rest' : 'order'} was cancelled: ${cancelReason.replaceAll('-', ' ')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Describes the end of an order that has waited, unless the trader has cancelled it. */
export function describeEnd(event: AccountEvent, order: OpenOrder | undefined): string | undefined {
  if (order === undefined || event.time === order.creationTime) {
    return undefined;
  }
  const subject = `The order to ${order.side} ${formatDecimal(order.quantity)} ${order.symbol}`;
  if (event.event === 'cancelled' && !REQUESTED.includes(event.reason)) {
    return `${subject} was cancelled: ${event.reason.replaceAll('-', ' ')}.`;
  }
  return event.event === 'executed' && isZero(event.remainingQuantity) ? `${subject} is filled.` : undefined;
}

/** Describes what a split or a dividend has done to an order, if the event is about that. */
export function describeAdjustment(event: AccountEvent, order: OpenOrder | undefined): string | undefined {
  if (event.event !== 'replaced' || event.corporateAction === undefined || order === undefined) {
    return undefined;
  }
  const { reason, remainingQuantity, price, stopPrice } = event;
  const terms = [
    formatDecimal(remainingQuantity),
    price && `limit ${formatDecimal(price)}`,
    stopPrice && `stop ${formatDecimal(stopPrice)}`,
  ];
  const subject = `the order to ${order.side} ${formatDecimal(order.remainingQuantity)} ${order.symbol}`;
  return `A ${reason} has changed ${subject}. It is now for ${terms.filter(Boolean).join(', ')}.`;
}

/** Describes what the exchange has done to a trade, if the event is about that. */
export function describeAmendment(event: AccountEvent): string | undefined {
  if (event.event !== 'trade-cancelled' && event.event !== 'trade-corrected') {
    return undefined;
  }
  const { side, symbol, before, reason } = event;
  const trade = `your ${side === 'buy' ? 'purchase' : 'sale'} of ${formatDecimal(before.quantity)} ${symbol} at ${formatDecimal(before.price)}`;
  return event.event === 'trade-cancelled'
    ? `The exchange has cancelled ${trade}: ${reason}`
    : `The exchange has corrected ${trade} to ${formatDecimal(event.quantity)} at ${formatDecimal(event.price)}: ${reason}`;
}

/** The words with the value of a field in place of `#`, or nothing if the order lacks the field. */
function phrase(order: Described, field: keyof Described, words: string): string {
  return order[field] ? words.replace('#', () => formatDecimal(String(order[field]))) : '';
}
