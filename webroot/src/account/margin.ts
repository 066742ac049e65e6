/* What the panels of the account say about its margin. */
import { html, nothing } from 'lit';
import type { Account, Margin, NewOrder, Position } from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal, isZero, minus, text } from '../format/decimal.ts';
import { formatAmount } from '../format/number.ts';
import { lends } from '../offered.ts';
import type { AccountStore } from './account-store.ts';

/** Whether the account may borrow money to buy, and shares to sell short. */
export function hasCredit(account: Account | undefined): boolean {
  return lends() && !isZero(account?.margin?.creditLimit ?? '0');
}

/** In a real market, a former margin account is a cash account once it has repaid its loan. */
export function showsMargin(margin: Margin | undefined): margin is Margin {
  return margin !== undefined && (lends() || !isZero(margin.borrowed));
}

/** Marks a sale of more than the position as a short sale, if the account may make one. For panels without a switch. */
export function shortIfBeyond(account: AccountStore, order: NewOrder): NewOrder {
  const { symbol, side, quantity } = order;
  const isBeyond = compare(decimal(String(quantity)), decimal(account.position(symbol)?.quantity ?? '0')) > 0;
  return side === 'sell' && isBeyond && hasCredit(account.details) ? { ...order, sellShort: true } : order;
}

/** A short position can always be reversed, and a long one only by a short sale. */
export function mayReverse(account: Account | undefined, { quantity }: Position): boolean {
  return quantity.startsWith('-') || hasCredit(account);
}

/** The state of an account that lacks its maintenance margin or has a loan in a real market, and what its owner can do. */
export function marginAlarm(margin: Margin | undefined): { readonly title: string; readonly text: string } | undefined {
  if (showsMargin(margin) && !lends()) {
    return {
      title: 'Loan outstanding',
      text: 'This market no longer offers margin. Repay your loan by depositing funds or closing positions. Until then, withdrawals are blocked and operators may close your positions.',
    };
  }
  if (!showsMargin(margin) || margin.state === 'normal') {
    return undefined;
  }
  // The state is that of the last review, and can rest on the mark prices. So the figures need not show a gap.
  const missing = minus(decimal(margin.maintenanceMargin), decimal(margin.equity));
  const deposit =
    missing.units > 0n ? `at least ${formatAmount(text(missing), margin.asset)} ${margin.asset}` : 'funds';
  return {
    'margin-call': {
      title: 'Margin call',
      text: `Deposit ${deposit} or reduce your positions, or the exchange may close them.`,
    },
    liquidation: {
      title: 'Liquidation',
      text: `The exchange is liquidating your positions as soon as they can be traded. Deposit ${deposit} to stop the liquidation.`,
    },
    deficit: {
      title: 'Deficit',
      text: `Your equity is negative, so the exchange is liquidating all your positions. Deposit ${deposit} to cover the deficit.`,
    },
  }[margin.state];
}

export function marginWarning(account: Account | undefined): unknown {
  const alarm = marginAlarm(account?.margin);
  return alarm
    ? html`<p class="account-warning account-alarm" data-testid="margin-warning">
        <b>${alarm.title}.</b> ${alarm.text}
      </p>`
    : nothing;
}

/** The figures of a margin account, by their labels. */
export function marginFacts(margin: Margin): Readonly<Record<string, string>> {
  const amount = (value: string): string => formatAmount(value, margin.asset);
  const equity = `${amount(margin.equity)} ${margin.asset}`;
  if (!lends()) {
    return { Equity: equity, Borrowed: amount(margin.borrowed) };
  }
  return {
    Equity: equity,
    'Excess equity': amount(margin.buyingPower),
    Maintenance: amount(margin.maintenanceMargin),
    Borrowed: `${amount(margin.borrowed)} of ${amount(margin.creditLimit)}`,
  };
}

export function marginTotals(account: Account | undefined): unknown {
  const figure = ([label, value]: readonly [string, string]): unknown =>
    html`<div>
      <dt>${label}</dt>
      <dd>${value}</dd>
    </div>`;
  return showsMargin(account?.margin)
    ? html`<dl class="account-totals" data-testid="margin">
        ${Object.entries(marginFacts(account.margin)).map(figure)}
      </dl>`
    : nothing;
}
