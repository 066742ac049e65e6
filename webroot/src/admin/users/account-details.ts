import { html } from 'lit';
import type { Portfolio } from '../../../../clients/typescript/src/bourse.ts';
import { destinationText } from '../../balances/destinations.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { badge, ruleSection, section } from '../../console/parts.ts';
import { isZero } from '../../format/decimal.ts';
import { formatAmount, formatQuantity } from '../../format/number.ts';
import { facts } from '../../kit/controls.ts';
import { depositForm, freezeForm } from '../approvals/transfer-forms.ts';
import { identityDetails } from '../kyc/identity-details.ts';
import { feeSection } from './fee-schedule.ts';
import { marginSection } from './margin-section.ts';

const LIMITS = {
  maxOpenOrders: 'Open orders',
  maxOrdersPerSecond: 'Orders per second',
  maxOrderLots: 'Order size (lots)',
  maxOrderUnits: 'Order value (minor units)',
  maxPositionLots: 'Position size (lots)',
  maxDayLots: 'Daily volume (lots)',
};

/** The state, identity, risk limits and balances of an account. */
export async function accountDetails(account: number): Promise<unknown> {
  const path = `/v1/accounts/${account}` as const;
  const [details, { operatorLimits }, { feeSchedule }] = await Promise.all([
    get('/v1/account', { account }),
    get(`${path}/limits`),
    get(`${path}/fees`),
  ]);
  const { killed, closed, withdrawalsFrozen, balances, margin, firm, name } = details;
  const isFirm = firm === account;
  const subject = isFirm ? (name ?? '') : `account ${account}`;
  const [identity, portfolio, destinations] = isFirm
    ? []
    : await Promise.all([identityDetails(account), get('/v1/positions', { account }), destinationsOf(account)]);
  const killSwitch: Form = {
    title: `Kill switch for ${subject}`,
    text: `The kill switch cancels all orders in the ${isFirm ? 'firm’s accounts' : 'account'}, and blocks new orders and withdrawals.`,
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
    `${formatAmount(available, asset)} + ${formatAmount(held, asset)} held`,
  ]);
  return [
    section(
      isFirm ? 'Firm' : 'Account',
      state,
      formButton(killSwitch),
      formButton(freezeForm(path, subject, withdrawalsFrozen)),
      isFirm ? '' : formButton(close),
    ),
    isFirm ? '' : marginSection(account, margin, portfolio?.positions ?? []),
    identity,
    ruleSection(subject, operatorLimits, {
      title: 'Risk limits',
      labels: LIMITS,
      save: (edited) => change('PUT', `${path}/limits`, edited),
    }),
    feeSection(account, feeSchedule),
    section('Balances', amounts.length > 0 ? facts(amounts) : 'None', isFirm ? '' : formButton(depositForm(account))),
    portfolio && positionsOf(portfolio),
    destinations,
  ];
}

function positionsOf({ positions, totals }: Portfolio): unknown {
  const held = positions
    .filter(({ quantity }) => !isZero(quantity))
    .map(({ symbol, quantity, value, asset }) => [
      symbol,
      `${formatQuantity(quantity)}, worth ${formatAmount(value, asset)} ${asset}`,
    ]);
  const sums = totals.flatMap(({ asset, equity, dayProfit }) => [
    [`Equity (${asset})`, formatAmount(equity, asset)],
    [`Day P&L (${asset})`, formatAmount(dayProfit, asset)],
  ]);
  return section('Positions', held.length > 0 ? facts([...sums, ...held]) : 'None');
}

/** Tolerates a failure: destinations are in the database, and the kill switch must stay usable without it. */
async function destinationsOf(account: number): Promise<unknown> {
  const answer = await get('/v1/destinations', { account }).catch(() => undefined);
  const payees = answer?.destinations.map(
    (each) => html`<p>${each.label} <span class="quiet">${destinationText(each)}</span></p>`,
  );
  return section('Destinations', payees === undefined ? 'Currently unavailable' : payees.length > 0 ? payees : 'None');
}
