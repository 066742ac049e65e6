import { html, type TemplateResult } from 'lit';
import type { WholeTrade } from '../../../clients/typescript/src/bourse.ts';
import { formatAmount, formatDecimal, formatQuantity } from '../format/number.ts';
import { facts } from '../kit/controls.ts';
import { badge } from './parts.ts';
import { timeText } from './values.ts';

/** Shows a trade with both sides, as an operator must see it before an amendment. */
export function tradeFacts({ match, symbol, time, status, revision, buyer, seller }: WholeTrade): TemplateResult {
  const { amendment } = buyer;
  const terms = ({ quantity, price, value }: Pick<typeof buyer, 'quantity' | 'price' | 'value'>): string =>
    `${formatQuantity(quantity)} ${symbol} at ${formatDecimal(price)}, worth ${formatAmount(value)}`;
  const party = ({ account, orderId, liquidity, fee, baseFee }: typeof buyer): string =>
    `Account ${account}, order ${orderId}, ${liquidity}, fee ${baseFee === undefined ? formatAmount(fee) : formatQuantity(baseFee)}` +
    (baseFee === undefined ? '' : ' in the base asset');
  return facts({
    Trade: html`${match} ${badge(status)}`,
    Time: timeText(time),
    Terms: status === 'cancelled' ? undefined : terms(buyer),
    'Original terms': amendment && terms(amendment.matched),
    Buyer: party(buyer),
    Seller: party(seller),
    Amended: amendment && `${timeText(amendment.time)}, revision ${revision}: ${amendment.reason}`,
  });
}
