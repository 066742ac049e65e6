import { html, type TemplateResult } from 'lit';
import { isZero } from '../format/decimal.ts';
import { formatDecimal } from '../format/number.ts';

/** A profit or a loss. Its sign says the same as its colour. */
export function profit(amount: string): TemplateResult {
  const way = isZero(amount) ? '' : amount.startsWith('-') ? 'down' : 'up';
  return html`<span class=${way}>${way === 'up' ? '+' : ''}${formatDecimal(amount)}</span>`;
}
