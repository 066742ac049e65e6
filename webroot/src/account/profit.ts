import { html, type TemplateResult } from 'lit';
import type { Position } from '../../../clients/typescript/src/bourse.ts';
import { abs, average, decimal, isZero, minus, text, times, trimmed, ZERO } from '../format/decimal.ts';
import { decimalsOf, formatAmount, formatDecimal, formatQuantity, roundDecimal } from '../format/number.ts';

/** A profit or a loss. Both its sign and its colour show which. */
export function profit(amount: string, asset?: string): TemplateResult {
  const way = isZero(amount) ? '' : amount.startsWith('-') ? 'down' : 'up';
  return html`<span class=${way}>${way === 'up' ? '+' : ''}${formatAmount(amount, asset)}</span>`;
}

/** The profit of a position at a price, as the gateway computes it for the last one: the value minus the cost. */
export function openProfit(
  { quantity, cost, unrealisedProfit }: Pick<Position, 'quantity' | 'cost' | 'unrealisedProfit'>,
  price: string | undefined,
): string {
  return price === undefined
    ? unrealisedProfit
    : roundDecimal(text(minus(times(decimal(quantity), decimal(price)), decimal(cost))), decimalsOf(cost));
}

/** `Long 100` or `Short 100`. */
export function positionText({ quantity }: Pick<Position, 'quantity'>): string {
  return `${quantity.startsWith('-') ? 'Short' : 'Long'} ${formatQuantity(text(abs(decimal(quantity))))}`;
}

/** The average price with the decimals of a price, and up to two more. */
export function averageText({ averagePrice }: Pick<Position, 'averagePrice'>, decimals: number): string | undefined {
  return averagePrice && formatDecimal(text(trimmed(decimal(roundDecimal(averagePrice, decimals + 2)), decimals)));
}

/** The share of {@link openProfit} for a part of the position. It includes the fees paid so far, but no closing fee. */
export function profitAt(position: Position, price: string, quantity: string): string {
  const whole = decimal(openProfit(position, price));
  const part = average(times(abs(whole), decimal(quantity)), abs(decimal(position.quantity)), whole.decimals) ?? ZERO;
  return text(whole.units < 0n ? minus(ZERO, part) : part);
}
