import { change, get } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { badge, facts, ruleSection, section } from '../../console/parts.ts';
import { formatDecimal } from '../../format/number.ts';
import { depositForm, freezeForm } from '../approvals/transfer-forms.ts';
import { identityDetails } from '../kyc/identity-details.ts';

const LIMITS = {
  maxOpenOrders: 'Open orders',
  maxOrdersPerSecond: 'Orders per second',
  maxOrderLots: 'Lots of an order',
  maxOrderUnits: 'Order value in smallest units',
  maxPositionLots: 'Lots of a position',
  maxDayLots: 'Lots per day',
};

/** The state, identity, risk limits and balances of an account. */
export async function accountDetails(account: number): Promise<unknown> {
  const path = `/v1/accounts/${account}` as const;
  const [{ killed, closed, withdrawalsFrozen, balances }, { operatorLimits }, identity] = await Promise.all([
    get('/v1/account', { account }),
    get(`${path}/limits`),
    identityDetails(account),
  ]);
  const killSwitch: Form = {
    title: `Kill switch of account ${account}`,
    text: 'The kill switch cancels all orders of the account, and rejects new orders and withdrawals.',
    action: killed ? 'Release kill switch' : 'Engage kill switch',
    danger: !killed,
    submit: () => change('PUT', `${path}/killSwitch`, { engaged: !killed }),
  };
  const close: Form = {
    title: `Close account ${account}`,
    text: 'This cannot be undone. The account must have no balances and no open orders.',
    action: 'Close account',
    danger: true,
    submit: () => change('DELETE', path),
  };
  const state = facts({
    Number: account,
    Status: badge(closed ? 'closed' : 'open'),
    'Kill switch': badge(killed ? 'engaged' : 'off'),
    Withdrawals: badge(withdrawalsFrozen ? 'frozen' : 'open'),
  });
  const amounts = balances.map(({ asset, available, held }) => [
    asset,
    `${formatDecimal(available)} + ${formatDecimal(held)} held`,
  ]);
  return [
    section(
      'Account',
      state,
      formButton(killSwitch),
      formButton(freezeForm(path, `account ${account}`, withdrawalsFrozen)),
      formButton(close),
    ),
    identity,
    ruleSection(`account ${account}`, operatorLimits, { title: 'Risk limits', path: `${path}/limits`, labels: LIMITS }),
    section(
      'Balances',
      amounts.length > 0 ? facts(Object.fromEntries(amounts)) : 'None',
      formButton(depositForm(account)),
    ),
  ];
}
