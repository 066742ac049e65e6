import type { Margin, Position } from '../../../../clients/typescript/src/bourse.ts';
import { marginFacts, showsMargin } from '../../account/margin.ts';
import { change } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { badge, section } from '../../console/parts.ts';
import { isZero } from '../../format/decimal.ts';
import { formatQuantity } from '../../format/number.ts';
import { facts } from '../../kit/controls.ts';
import { lends } from '../../offered.ts';

/** The credit of an account, with the forms that give it and take it back. */
export function marginSection(account: number, margin: Margin | undefined, positions: readonly Position[]): unknown {
  const path = `/v1/accounts/${account}` as const;
  const limit: Form = {
    title: `Credit limit for account ${account}`,
    text: 'The account can borrow cash, shares and coins up to this value. Lowering the limit cancels its most recent margin orders, but does not close positions.',
    inputs: [
      { name: 'asset', label: 'Currency', value: margin?.asset ?? 'USD' },
      {
        name: 'creditLimit',
        label: 'Limit',
        type: 'number',
        value: margin?.creditLimit,
        hint: 'Enter 0 to block new loans.',
      },
    ],
    action: 'Set credit limit',
    done: 'Credit limit updated.',
    submit: (values) => change('PUT', `${path}/creditLimit`, values),
  };
  if (!showsMargin(margin)) {
    return lends() ? section('Margin', 'Cash account', formButton(limit)) : '';
  }
  const options = positions
    .filter(({ quantity }) => !isZero(quantity))
    .map(({ symbol, quantity }) => [symbol, `${symbol}: ${formatQuantity(quantity)}`] as const);
  const funding = lends()
    ? 'The exchange absorbs any loss that the account cannot cover.'
    : 'A buy-in spends only the account’s own cash.';
  const liquidation: Form = {
    title: `Liquidate account ${account}`,
    text: `This closes as much of the position as can be filled immediately, and cancels the account’s other orders in the instrument. ${funding}`,
    inputs: [
      { name: 'symbol', label: 'Position', options },
      { name: 'price', label: 'Limit', type: 'number', hint: 'The worst acceptable price.' },
    ],
    action: 'Liquidate',
    danger: true,
    done: 'Liquidation order executed.',
    submit: (values) => change('POST', `${path}/liquidation`, values),
  };
  return section(
    lends() ? 'Margin' : 'Loan',
    facts({ State: lends() ? badge(margin.state) : undefined, ...marginFacts(margin) }),
    lends() ? formButton(limit) : '',
    options.length > 0 && !isZero(margin.borrowed) ? formButton(liquidation) : '',
  );
}
