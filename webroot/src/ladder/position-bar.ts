import { html, render } from 'lit';
import { averageText, openProfit, positionText, profit } from '../account/profit.ts';
import { protectionBadge } from '../account/protection.ts';
import { trading } from '../account/trading.ts';
import { decimal, isZero, minus, plus, text } from '../format/decimal.ts';
import { icon } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import type { InstrumentMarket } from '../market/instrument-market.ts';
import { decimalText } from '../market/scaled.ts';

const CANCELS = [
  ['Buys', 'buy'],
  ['Sells', 'sell'],
  ['All', undefined],
] as const;

/** The position below the ladder, with the two ways out: cancel the orders, or also close the position. */
export class PositionBar {
  /** It reserves its space while the account loads, so that the ladder centres with its final height. */
  readonly element = Object.assign(make('div', 'ladder-position'), {
    role: 'group',
    ariaLabel: 'Position',
    hidden: trading.account.state === 'out',
  });

  show({ symbol, isListed, last, scale }: InstrumentMarket): void {
    const { account, orders } = trading;
    const isHidden = !isListed || account.state === 'out';
    if (isHidden !== this.element.hidden) {
      this.element.hidden = isHidden;
    }
    const position = account.position(symbol);
    const held = position !== undefined && !isZero(position.quantity) ? position : undefined;
    // Between two slices, an algorithm has no order in the book.
    const working = [...account.ordersOf(symbol), ...account.algorithms.of(symbol)];
    const average = held && averageText(held, scale.price);
    const open = held && openProfit(held, last === undefined ? undefined : decimalText(last, scale.price));
    // The gateway's figures are up to two seconds old, so adjust the day's profit to the last price, like the open
    // profit.
    const day =
      held && open
        ? text(plus(decimal(held.dayProfit), minus(decimal(open), decimal(held.unrealisedProfit))))
        : position?.dayProfit;
    const figure = (label: unknown, title: string, value: unknown): unknown =>
      html`<div title=${title}>
        <dt>${label}</dt>
        <dd>${value ?? '–'}</dd>
      </div>`;
    render(
      html`<dl class="number">
          ${figure(html`Position ${protectionBadge(account, symbol)}`, 'Current position', held ? html`<b>${positionText(held)}</b>` : 'Flat')}
          ${figure('Average', 'Average price, including fees', average)}
          ${figure('Open P&L', `Unrealized P&L at the last price${held ? `, in ${held.asset}` : ''}`, open && profit(open, held?.asset))}
          ${figure('Day P&L', 'Today’s P&L in this instrument', day && profit(day, held?.asset))}
        </dl>
        <div>
          ${CANCELS.map(
            ([word, side]) =>
              html`<button
                type="button"
                class="button"
                aria-label="Cancel ${word.toLowerCase()}"
                title="Cancel ${word.toLowerCase()}${side ? '' : ' (Shift+X)'}"
                ?disabled=${!working.some((order) => order.side === (side ?? order.side))}
                @click=${() => void orders.cancelAll(symbol, side)}
              >
                ${icon('close')}${word}
              </button>`,
          )}
          <button
            type="button"
            class="button ladder-flatten"
            title="Cancel orders and close the position at market (Shift+C)"
            ?disabled=${held === undefined}
            @click=${() => void orders.close(symbol)}
          >
            Flatten
          </button>
        </div>`,
      this.element,
    );
  }
}
