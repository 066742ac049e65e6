/* Cost, risk and warnings of an order before it is sent. */
import type { Account, Instrument, NewOrder, OrderPreview } from '../../../clients/typescript/src/bourse.ts';
import {
  abs,
  average,
  compare,
  decimal,
  isZero,
  minus,
  parse,
  plus,
  text,
  times,
  trimmed,
  ZERO,
  type Decimal,
} from '../format/decimal.ts';
import { highestFee } from './fees.ts';
import { decimalsOf, formatAmount, formatDecimal, formatQuantity, roundDecimal } from '../format/number.ts';
import { formatAverage, type EnteredOrder } from './order-text.ts';

/** A price that is worse than the market by this percentage gets a warning. */
const WORSE = decimal('3');
/** A price that is better than the market by this percentage does no immediate harm, but is probably mistyped. */
const BETTER = decimal('25');

export type Fact = readonly [label: string, value: string];
export type DryRun = Extract<OrderPreview, { accepted: true }>;

/** `market` is the last price. */
export function warningsOf(order: NewOrder, market: string | undefined, run?: DryRun): readonly string[] {
  const [price, stop, last] = [numberOf(order.price), numberOf(order['stopPrice']), numberOf(market)];
  const worse = order.side === 'buy' ? 1 : -1;
  const far = (subject: string, value: Decimal | undefined, name: string, from: Decimal | undefined): string => {
    const percent = value && from && average(times(abs(minus(value, from)), decimal('100')), from, 1);
    if (value === undefined || from === undefined || percent === undefined) {
      return '';
    }
    const way = compare(value, from);
    return compare(percent, way === worse ? WORSE : BETTER) < 0
      ? ''
      : `${subject} is ${shown(percent)} % ${way > 0 ? 'above' : 'below'} the ${name} of ${shown(from)}.`;
  };
  const [loss, entry] = [numberOf(order.stopLossPrice), price ?? last];
  const waits = order.orderType === 'stop' || order.orderType === 'stop-limit';
  const isReached = stop !== undefined && last !== undefined && compare(stop, last) !== worse;
  const isBehind = waits && price !== undefined && stop !== undefined && compare(stop, price) === worse;
  return [
    waits
      ? far('The limit price', price, 'stop price', stop)
      : far(
          price ? 'The limit price' : 'The expected price',
          price ?? numberOf(run?.averagePrice),
          'market price',
          last,
        ),
    isBehind
      ? `The limit price is ${worse > 0 ? 'below' : 'above'} the stop price, so the order may not fill when triggered.`
      : '',
    isReached ? `The market price of ${shown(last)} has already reached the stop price.` : '',
    exitWarning(order, run),
    // Catches a distance typed as the stop loss price, which would leave the position unprotected.
    loss && entry && compare(entry, loss) === worse ? far('The stop loss', loss, 'entry price', entry) : '',
    run === undefined || isZero(run.cancelledQuantity)
      ? ''
      : `Only ${formatQuantity(run.filledQuantity)} of ${formatQuantity(run.quantity)} can be filled now. The remainder will be cancelled.`,
  ].filter(Boolean);
}

/** What an order costs and risks. The part that stays open is valued at its limit or stop, with the higher fee. */
export function factsOf(order: NewOrder, instrument: Instrument, run: DryRun, account?: Account): readonly Fact[] {
  const money = (amount: Decimal): string =>
    `${formatAmount(roundDecimal(text(amount), decimalsOf(run.value)), instrument.quote)} ${instrument.quote}`;
  const open = decimal(run.remainingQuantity);
  const dearerLeg = order.side === 'buy' ? order['stopLimitPrice'] : undefined;
  const price = open.units === 0n ? ZERO : numberOf(dearerLeg ?? order.price ?? order['stopPrice']);
  const facts: Fact[] = order.amount === undefined ? [] : [['Quantity', formatQuantity(run.quantity)]];
  if (run.averagePrice !== undefined) {
    facts.push(['Immediate fill', `${formatQuantity(run.filledQuantity)} at ${formatAverage(run.averagePrice)}`]);
  }
  if (run.margin !== undefined && !isZero(run.margin)) {
    const asset = account?.margin?.asset ?? instrument.quote;
    facts.push(['Margin used', `${formatAmount(run.margin, asset)} ${asset}`]);
    const cash = decimal(account?.balances.find((each) => each.asset === instrument.quote)?.available ?? '0');
    const loan = minus(decimal(run.held), cash.units < 0n ? ZERO : cash);
    if (order.side === 'buy' && loan.units > 0n) {
      facts.push(['On margin', money(loan)]);
    }
  }
  if (price === undefined) {
    // A market buy that waits for an auction has no cost yet.
    return order.side === 'buy' ? [...facts, ['Max. cost', money(decimal(run.held))]] : facts;
  }
  const shares = plus(open, decimal(run.filledQuantity));
  const feeOf = (amount: Decimal): Decimal => highestFee(instrument, amount, shares, decimalsOf(run.value));
  const value = plus(decimal(run.value), times(open, price));
  // A fee in the base asset is shown with what it is worth. It lowers the result, but is not paid on top.
  const inBase = order.side === 'buy' && instrument.feeAsset === 'received';
  const fee = open.units === 0n && !inBase ? decimal(run.fee) : feeOf(value);
  const total = order.side === 'buy' ? plus(value, fee) : minus(value, fee);
  facts.push(
    [open.units === 0n ? 'Fee' : 'Max. fee', inBase ? `${instrument.base} worth ${money(fee)}` : money(fee)],
    [order.side === 'buy' ? 'Cost' : 'Proceeds', money(inBase ? value : total)],
  );

  const resultAt = (field: 'takeProfitPrice' | 'stopLossPrice'): Decimal | undefined => {
    const exit = numberOf(order[field]);
    const closing = exit && times(shares, exit);
    return closing && minus(order.side === 'buy' ? minus(closing, total) : minus(total, closing), feeOf(closing));
  };
  const [gain, loss] = [resultAt('takeProfitPrice'), resultAt('stopLossPrice')];
  if (gain !== undefined) {
    facts.push(['P&L at take profit', money(gain)]);
  }
  if (loss !== undefined) {
    facts.push(['P&L at stop loss', money(loss)]);
  }
  const ratio = gain && loss && gain.units > 0n && loss.units < 0n && average(gain, abs(loss), 1);
  return ratio ? [...facts, ['Reward/risk', `${shown(trimmed(ratio, 0))} : 1`]] : facts;
}

/** An algorithm has no dry run. It is valued at its limit, or else at the last price. */
export function algorithmFacts(order: EnteredOrder, instrument: Instrument, last: string | undefined): readonly Fact[] {
  const [price, quantity] = [numberOf(order.price ?? last), numberOf(order.quantity)];
  const value = price && quantity && order.algorithm && times(price, quantity);
  const label = order.price === undefined ? 'Value at last price' : 'Value at limit price';
  return value ? [[label, `${formatAmount(text(value), instrument.quote)} ${instrument.quote}`]] : [];
}

function exitWarning(order: NewOrder, run: DryRun | undefined): string {
  const [entry, loss, gain] = [run?.averagePrice, order['stopLossPrice'], order['takeProfitPrice']].map(numberOf);
  const up = order.side === 'buy' ? 1 : -1;
  const isOutside = entry && ((loss && compare(entry, loss) !== up) || (gain && compare(gain, entry) !== up));
  const closed = up > 0 ? 'sold' : 'bought back';
  return isOutside ? `The expected price is outside the bracket, so the position may be ${closed} immediately.` : '';
}

function numberOf(value: unknown): Decimal | undefined {
  return value === undefined ? undefined : parse(String(value));
}

function shown(value: Decimal): string {
  return formatDecimal(text(value));
}
