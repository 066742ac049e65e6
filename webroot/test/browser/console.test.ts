import { describe } from 'node:test';
import type { Locator } from 'playwright-core';
import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { act, button, enter, part, send } from './forms.ts';
import {
  expect,
  expectSound,
  it,
  LAPTOP,
  newStock,
  newTrader,
  newUser,
  open,
  operator,
  refusal,
  reply,
  signIn,
  unique,
} from './harness/index.ts';
import { newBroker, operate, type User } from './harness/system.ts';
import { panel } from './harness/workspace.ts';

/** FixSessionsIT sees the same fields of a real client. */
const SESSION: Schema<'FixSession'> = {
  id: '7',
  user: 'north',
  key: 'k1',
  beginString: 'FIX.4.4',
  senderCompId: 'DESK1',
  targetCompId: 'BOURSE',
  dropCopy: false,
  address: '192.0.2.7',
  logonTime: 1_700_000_000_000_000,
  state: 'active',
  nextSent: 1_042,
  nextReceived: 17,
  unreadBytes: 0,
};

describe('the overview', () => {
  it('greets an operator, leads to what waits, and reads without entries in the audit log @live', async () => {
    const [user, trader, stopped] = await Promise.all([newStaff('operator'), newTrader(), newTrader()]);
    await trader.api.transfers.addDestination({ label: 'Savings', type: 'other', address: '12-345' });
    await trader.api.call('POST', '/v1/withdrawals', { asset: 'USD', amount: '30000', reference: trader.name });
    await operate('PUT', `/v1/accounts/${stopped.account}/killSwitch`, { engaged: true });
    const { page } = await open({ viewport: LAPTOP });
    const figure = (label: string): Locator => panel(page, 'overview').getByRole('button', { name: label });

    await signIn(page, user);

    await expect(figure('Withdrawals to approve')).toContainText(/[1-9].*USD · oldest/s);
    await expect(figure('Turnover today')).toContainText(/\d USD/);
    await expect(part(panel(page, 'overview'), 'System')).toContainText(/ready\s*Good/);
    const { entries } = await operate('GET', `/v1/audit?user=${user.name}`);
    const reads = entries
      .map(({ call }) => call)
      .filter((call) => !['register', 'logIn', 'accountsByRisk'].includes(call));
    expect(reads).toEqual([]);

    await figure('Withdrawals to approve').press('Enter');
    await expect(panel(page, 'approvals').getByLabel('Type', { exact: true })).toHaveValue('withdrawal');
    await enter(panel(page, 'approvals').getByLabel('Account', { exact: true }), String(trader.account));
    await act(panel(page, 'approvals').getByRole('row', { name: trader.name }), 'Approve');

    await figure('Kill switches engaged').press('Enter');
    await panel(page, 'risk').getByLabel('Filter').fill(stopped.name);
    await panel(page, 'risk').getByRole('row', { name: stopped.name }).press('Enter');
    await act(panel(page, 'risk'), 'Release kill switch');
    expect(await stopped.api.call('GET', '/v1/account')).toMatchObject({ killed: false });

    await figure('Capacities').press('Enter');
    await expect(panel(page, 'capacities').getByRole('progressbar')).toHaveCount(5);
    await expect(panel(page, 'overview'), 'the new panel opens beside it').toBeVisible();
  });
});

describe('the console', () => {
  it('lists a stock in one dialog, which goes on after a refusal and after a reload @long', async () => {
    const [user, trader, symbol] = [await newStaff('operator'), await newTrader(), unique('L').toUpperCase()];
    const { page, network } = await open({ path: '?panels=overview', user, device: { locale: 'de-DE' } });
    const dialog = page.getByRole('dialog', { name: 'List a stock' });
    network.mock(/phase$/, () => refusal('overloaded'), { times: 1 });

    await button(page, 'List a stock').press('Enter');
    await send(page, { symbol: 'AERO01' });
    await expect(dialog.getByRole('alert')).toContainText('AERO01 is listed already');
    await send(page, {
      symbol,
      tickSize: '0,05',
      referencePrice: '10,50',
      maxOrderQuantity: '0,5', // The exchange refuses half a lot.
      phase: 'continuous',
    });
    await expect(part(dialog, 'Steps')).toContainText(
      new RegExp(`List ${symbol}\\s*Done\\s*Set its limits\\s*Pending`),
    );
    await expect(dialog.getByLabel('Tick')).not.toBeEditable();
    await expectSound(page, 'dialog');
    await send(page, { maxOrderQuantity: '1.000' });
    await expect(part(dialog, 'Steps')).toContainText(/Set its limits\s*Done\s*Open it\s*Pending/);
    await page.reload();
    await act(panel(page, 'overview'), `Continue ${symbol}`);

    await trader.api.buy(symbol, 1_000, { price: '10.55' });
    await expect(trader.api.buy(symbol, 1_001, { price: '10.55' })).rejects.toMatchObject({ status: 422 });
    await expect(button(page, `Continue ${symbol}`)).toBeHidden();
    await expectSound(page, '[data-panel]');
  });

  it('admits a firm with accounts and a member, whose rights need a code and a second operator @long', async () => {
    const name = unique('Firm ');
    const member = unique('member-');
    const { page, network } = await open({ path: '?panels=firms', user: await operator() });
    const firms = panel(page, 'firms');

    await act(firms, 'Add firm', { name, maxAccounts: '2' });
    await firms.getByLabel('Filter').fill(name);
    await firms.getByRole('row', { name }).press('Enter');
    await button(firms, 'Open accounts').press('Enter');
    await send(page, { accounts: 'Ann, Bob, Cy' });
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('1 of 3 accounts were refused. Cy');
    await page.keyboard.press('Escape');
    await act(firms, 'Add member', { user: member, password: 'a long enough password 1', role: 'viewer' });
    await act(part(firms, 'Members'), 'Change', { role: 'risk' });
    await expect(part(firms, 'Members')).toContainText(`${member} Risk`);
    await expectSound(page, '[data-panel]');

    // Only a real market asks for them, as in SecondOperatorIT.
    network.mock(new RegExp(`members/${member}$`), ({ headers }) =>
      headers['bourse-code'] === undefined
        ? refusal('code-required', { field: 'Bourse-Code' })
        : refusal('second-operator-needed'),
    );
    await button(part(firms, 'Members'), 'Change').press('Enter');
    await send(page, { role: 'admin' });
    await enter(page.getByRole('dialog').getByRole('textbox', { name: /code/i }), '123456');
    await button(page, 'Propose').press('Enter');
    await expect(page.getByText('The proposal waits for a second operator.')).toBeVisible();
    const { proposals } = await operate('GET', '/v1/proposals');
    const proposal = proposals.find(({ path }) => path.endsWith(member));
    expect(proposal?.body).toMatchObject({ role: 'admin' });
    await operate('DELETE', `/v1/proposals/${proposal?.id}`);

    await button(firms, 'Show accounts').press('Enter');
    await enter(firms.getByLabel('Find account'), 'Bob');
    await expect(firms.locator('tbody tr')).toHaveCount(1);
    await firms.getByRole('row', { name: 'Bob' }).press('Enter');
    await expect(part(firms, 'Positions')).toContainText('None');
  });

  it('attaches an account that has no user, and offers to detach only such a one', async () => {
    // Only a lost database leaves an account without a user. RestoredStoresIT has one.
    const [{ name, account, api }, user] = await Promise.all([newTrader(), operator()]);
    const { page, network } = await open({ path: '?panels=users', user });
    const users = panel(page, 'users');
    const owned = await api.call('GET', '/v1/account');
    const sent: string[] = [];
    network.mock(/unattachedAccounts/, () => reply<'GET', '/v1/unattachedAccounts'>({ accounts: [owned] }));
    network.mock(new RegExp(`users/${name}/account$`), ({ method, body }) => {
      sent.push(`${method} ${body}`);
      return method === 'PUT'
        ? reply<'PUT', '/v1/users/{user}/account'>(owned)
        : reply<'DELETE', '/v1/users/{user}/account'>({});
    });
    network.mock(new RegExp(`users/${name}(\\?|$)`), async () => {
      const json = await operate('GET', `/v1/users/${name}`);
      return reply<'GET', '/v1/users/{user}'>(sent.length === 1 ? { ...json, attached: true } : json);
    });

    await enter(users.getByLabel('Find user'), name);
    await users.getByRole('row', { name }).press('Enter');
    await expect(button(users, 'End sessions')).toBeVisible();
    await expect(button(users, 'Detach account')).toBeHidden();
    await button(users, 'Accounts without a user').press('Enter');
    await button(page, `Attach account ${account}`).press('Enter');
    await send(page, { user: name, legalName: 'Ada' });
    await act(users, 'Detach account');

    expect(sent).toEqual([`PUT {"account":${account},"legalName":"Ada"}`, 'DELETE ']);
  });

  it('logs a FIX session out, changes a capacity, and queries the history @live @long', async () => {
    // The tests of the page do not know the port of FIX.
    let sessions = [SESSION];
    const { page } = await open({
      path: '?panels=fix,capacities,history',
      user: await operator(),
      prepare: ({ network }) =>
        network.mock(/fixSessions(\?|\/7$)/, ({ method }) => {
          if (method === 'GET') {
            return reply<'GET', '/v1/fixSessions'>({ sessions });
          }
          sessions = [];
          return reply<'DELETE', '/v1/fixSessions/{id}'>(SESSION);
        }),
    });
    const [capacities, history] = [panel(page, 'capacities'), panel(page, 'history')];
    const { idsPerSecond } = await operate('GET', '/v1/market/capacities');

    await expect(panel(page, 'fix').getByRole('row', { name: 'DESK1' })).toContainText(/Active.*17\s*1,042/s);
    await act(capacities.getByRole('row', { name: 'New client order ids' }), 'Edit', {
      idsPerSecond: String(idsPerSecond + 1),
    });
    await expect(capacities).toContainText((idsPerSecond + 1).toLocaleString('en-US'));
    await query(history, 'SELECT nothing FROM trades');
    await expect(history.getByRole('alert')).toContainText('nothing');
    await query(history, "SELECT 'a' AS name, 1234.5 AS amount");
    await expect(history.locator('tbody tr')).toHaveText(/a\s*1,234.5/);
    await expectSound(page, '[data-panel]');

    await act(panel(page, 'fix'), 'Log out');
    await expect(panel(page, 'fix')).toContainText('No FIX client is logged on');
  });

  it('keeps a symbol that is typed before the router has its first one, and no rows for an unknown symbol', async () => {
    const stock = await newStock();
    await stock.offer('100.50', 1);
    const { page, network } = await open({
      path: '?panels=router',
      user: await operator(),
      prepare: ({ network }) => network.freeze(/^\/v1\/instruments/),
    });
    const venue = panel(page, 'router').getByRole('row', { name: 'Bourse' });

    await enter(panel(page, 'router').getByLabel('Symbol', { exact: true }), stock.symbol);
    await expect(venue).toContainText('100.50');
    network.restore();
    await stock.offer('100.25', 1);

    await expect(venue).toContainText('100.25');

    await enter(panel(page, 'router').getByLabel('Symbol', { exact: true }), 'NOSUCH');
    await expect(panel(page, 'router')).toContainText('NOSUCH');
    await expect(venue).toBeHidden();
  });

  it("shows an auditor the router's decisions, risks and firms, and no button that changes them @live @long", async () => {
    const [user, stock, trader, broker] = await Promise.all([
      newStaff('auditor'),
      newStock(),
      newTrader(),
      newBroker('Ann'),
    ]);
    await stock.offer('100.00', 10);
    const order = { symbol: stock.symbol, side: 'buy', algorithm: 'sweep', quantity: '4', price: '100.00' };
    await trader.api.call('POST', '/v1/routing/orders', order);
    const { page } = await open({
      path: '?panels=router,risk,firms,capacities,overview',
      user,
      viewport: { width: 2560, height: 900 },
    });
    const [router, risk, firms] = [panel(page, 'router'), panel(page, 'risk'), panel(page, 'firms')];

    await expect(router.getByLabel('Symbol', { exact: true })).not.toHaveValue('');
    await enter(router.getByLabel('Symbol', { exact: true }), stock.symbol);
    await expect(router.getByRole('row', { name: 'Bourse' })).toContainText(/Live.*100.00/s);
    await next(router, 'Venues');
    await expect(router.getByRole('table', { name: 'Global book' })).toContainText(/100.00\s*6\s*Bourse/);
    await next(router, 'Global book');
    await enter(router.getByLabel('Account', { exact: true }), String(trader.account));
    await router.getByRole('row', { name: stock.symbol }).press('Enter');
    await expect(part(router, 'Decision 1')).toContainText(/Verified\s*4 at 100.00 to\s+Bourse: 4 filled/);

    await expect(risk.locator('tbody tr').first()).toBeVisible();
    await enter(risk.getByLabel('Show account'), String(trader.account));
    await expect(part(risk, 'Positions')).toContainText(`4, worth 400.00 USD`);
    await firms.getByLabel('Filter').fill(broker.name);
    await firms.getByRole('row', { name: broker.name }).press('Enter');
    await expect(part(firms, 'Members')).toContainText('Admin');
    await expect(
      page.getByRole('button', { name: /^(Edit|Add|Change|Engage|List a|Halt market|Open accounts$)(?! a panel)/ }),
    ).toHaveCount(0);
    await button(firms, 'Show allocations').press('Enter');
    await expect(firms).toContainText('The firm has no such allocation');
    await expectSound(page, '[data-panel=router], [data-panel=risk]');
  });
});

async function newStaff(role: string): Promise<User> {
  const user = await newUser();
  await operate('PUT', `/v1/users/${user.name}/role`, { role });
  return user;
}

async function query(history: Locator, sql: string): Promise<void> {
  await history.getByLabel('Query').fill(sql);
  await history.getByLabel('Query').press('Control+Enter');
}

function next(within: Locator, name: string): Promise<void> {
  return within.getByRole('radio', { name }).press('ArrowRight');
}
