/* What the panels of the account say about its short sales. */
import { html, nothing } from 'lit';
import type { Account, Instrument, NewOrder, Position } from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal, isZero, minus, quotient, sum, times, ZERO, type Decimal } from '../format/decimal.ts';
import { formatDecimal } from '../format/number.ts';
import type { AccountStore } from './account-store.ts';

/** Whether the account may sell the instruments of a currency short. */
export function maySellShort(account: Account | undefined, currency: string): boolean {
  return account?.shortSales?.some(({ asset, maxShortValue }) => asset === currency && !isZero(maxShortValue)) ?? false;
}

/**
 * The shares that an account can sell beyond its own ones. Their value must fit into the limit, and half of it must be
 * available as collateral. The exchange values them at the highest of the prices of `orders` and of the `market`.
 * Market prices are raised by 1 %, since they can move until the order is sent.
 */
export function borrowable(
  account: Account | undefined,
  instrument: Instrument,
  orders: readonly Decimal[],
  market: readonly Decimal[],
): Decimal {
  const prices = [...orders, ...market.map((each) => times(each, decimal('1.01')))];
  const short = account?.shortSales?.find(({ asset }) => asset === instrument.quote);
  const price = prices.reduce((highest, each) => (compare(each, highest) > 0 ? each : highest), ZERO);
  if (short === undefined || account?.reduceOnly || price.units === 0n) {
    return ZERO;
  }
  const money = account?.balances.find(({ asset }) => asset === instrument.quote)?.available ?? '0';
  const byMoney = times(decimal(money), decimal('2'));
  const byLimit = minus(decimal(short.maxShortValue), sum([short.shortValue, short.orderValue]));
  const value = compare(byMoney, byLimit) < 0 ? byMoney : byLimit;
  const lot = decimal(instrument.lotSize);
  return value.units > 0n ? times(quotient(value, times(price, lot)), lot) : ZERO;
}

/** Marks a sale of more than the position as a short sale, if the account may make one. For panels without a switch. */
export function shortIfBeyond(account: AccountStore, order: NewOrder): NewOrder {
  const { symbol, side, quantity } = order;
  const isBeyond = compare(decimal(String(quantity)), decimal(account.position(symbol)?.quantity ?? '0')) > 0;
  const isShort = side === 'sell' && isBeyond && maySellShort(account.details, account.instrument(symbol)?.quote ?? '');
  return isShort ? { ...order, sellShort: true } : order;
}

/** A short position can always be reversed, and a long one only by a short sale. */
export function mayReverse(account: Account | undefined, { quantity, asset }: Position): boolean {
  return quantity.startsWith('-') || maySellShort(account, asset);
}

/** Explains how an account gets out of the reduce-only state. */
export function reduceOnlyWarning(account: Account | undefined): unknown {
  const deposits = (account?.shortSales ?? [])
    .filter(({ shortfall }) => !isZero(shortfall))
    .map(({ asset, shortfall }) => `${formatDecimal(shortfall)} ${asset}`);
  return account?.reduceOnly
    ? html`<p class="account-warning" role="status" data-testid="reduce-only">
        You can only reduce your positions until you deposit ${deposits.join(' and ')}.
      </p>`
    : nothing;
}

/** The limit, the short value and the collateral in each currency. */
export function shortTotals(account: Account | undefined): unknown {
  return account?.shortSales?.map(
    ({ asset, shortValue, maxShortValue, collateral }) =>
      html`<dl class="account-totals" data-testid="short-sales">
        <div>
          <dt>Short</dt>
          <dd>${formatDecimal(shortValue)} of ${formatDecimal(maxShortValue)} ${asset}</dd>
        </div>
        <div>
          <dt>Collateral</dt>
          <dd>${formatDecimal(collateral)}</dd>
        </div>
      </dl>`,
  );
}
