import { readFileSync } from 'node:fs';
import { describe } from 'node:test';
import type { Locator } from 'playwright-core';
import { act, button, enter, expectUsable, part, send } from './forms.ts';
import {
  expect,
  it,
  newStock,
  newTrader,
  newUser,
  open,
  operator,
  refusal,
  reply,
  signIn,
  unique,
  type Opened,
} from './harness/index.ts';
import { operate } from './harness/system.ts';

describe('an operator', () => {
  it('lists a stock, opens it, limits its orders, halts it and delists it @long', async () => {
    const [symbol, trader] = [unique('Z').toUpperCase(), await newTrader()];
    const { page, panel } = await openPanel('instruments');
    const row = panel.getByRole('row', { name: symbol });

    await act(panel, 'List a stock', { symbol, referencePrice: '10.00', matchingPolicy: 'pro-rata', phase: 'closed' });
    await panel.getByRole('searchbox').fill(symbol);
    await row.press('Enter');
    await expect(part(panel, 'Details')).toContainText('pro-rata');
    await act(panel, 'Change matching', { matchingPolicy: 'price-size-time' });
    await expect(part(panel, 'Details')).toContainText('price-size-time');
    await act(panel, 'Change phase', { phase: 'continuous' });
    await act(part(panel, 'Risk limits'), 'Edit', { maxOrderQuantity: '5' });
    await trader.api.buy(symbol, 5, { price: '10.00' });
    await expect(trader.api.buy(symbol, 6, { price: '10.00' })).rejects.toMatchObject({ status: 422 });
    await expectUsable(page, '[data-panel=instruments]');

    await act(panel, 'Change phase', { phase: 'halted' });
    await expect(row).toContainText('Halted');
    await act(panel, 'Cancel orders', { side: 'sell' });
    expect(await trader.api.orders()).toHaveLength(1);
    await expect(part(panel, 'Trading')).toContainText('Halted');
    await act(panel, 'Change phase', { phase: 'continuous', reopening: 'immediately' });
    await expect(row).toContainText('Continuous');
    await act(panel, 'Delist');
    await expect(row).toContainText('Delisted');
    expect(await trader.api.orders()).toEqual([]);
    await part(panel, 'Details').press('Escape');
    await expect(row).toBeFocused();
  });

  it("splits and renames a stock, and a trader's page follows without a false loss or alert @live @long", async () => {
    const [stock, user, symbol] = [await newStock(), await newTrader(), unique('N').toUpperCase()];
    await stock.offer('100.00', 10);
    await user.api.buy(stock.symbol, 10, { price: '100.00' });
    await user.api.buy(stock.symbol, 5, { price: '98.00' });
    await user.api.preferences.put('alerts', {
      value: [{ id: 'a', symbol: stock.symbol, price: '90.00', direction: 'falls' }],
    });
    const { page } = await open({ path: `?panels=ticket,book,chart,orders,alerts#${stock.symbol}`, user });
    const shown = (type: string): Locator => page.locator(`[data-panel=${type}]`);
    await shown('ticket').locator('[name=price]').fill('99.00');
    await expect(shown('alerts')).toContainText('90.00');
    const result = await page.getByTestId('day-result').innerText();
    const { page: desk, panel } = await openPanel('corporate-actions');

    await act(panel, 'Split', { symbol: stock.symbol, newShares: '2', when: 'now' });

    await page.bringToFront();
    await expect(page.getByTestId('toast').filter({ hasText: 'New quantity: 10, limit 49.00' })).toBeVisible();
    await expect(shown('ticket')).toContainText(/Last\s*50.00/);
    await expect(shown('ticket').locator('[name=price]')).toHaveValue('');
    await expect(shown('book')).toContainText('49.00');
    await expect(shown('alerts')).toContainText('45.00');
    await expect(page.getByTestId('day-result')).toHaveText(result);
    await expect(page.getByTestId('toast').filter({ hasText: 'has fallen' })).toHaveCount(0);

    await act(panel, 'New symbol', { symbol: stock.symbol, newSymbol: symbol, when: 'now' });
    await user.api.buy(symbol, 7, { price: '48.50' });

    await expect(page.getByTestId('review')).toContainText(symbol);
    await expect(shown('book')).toContainText('48.50');
    await expect(shown('orders').getByRole('row', { name: symbol })).toHaveCount(2);
    await expect(shown('alerts')).toContainText(symbol);
    await expect(shown('chart')).toHaveAttribute('data-status', 'ready');
    await expect(page.getByTestId('legend')).toContainText(/C\s+50.00\s/);

    await act(panel, 'Dividend', { symbol, amount: '0.25', exDate: '2099-01-05' });
    await enter(panel.getByRole('searchbox'), symbol);
    await expect(panel.locator('tbody tr')).toHaveCount(3);
    await expectUsable(desk, '[data-panel=corporate-actions]');
    await act(panel, 'Cancel action');
    await expect(panel.getByRole('row', { name: 'Dividend' })).toContainText('Cancelled');
  });

  it('limits and stops a trader, and finds it in the audit log @long', async () => {
    const trader = await newTrader();
    await trader.api.call('POST', '/v1/keys', { label: 'robot' });
    const { page, panel } = await openPanel('users', 'audit');

    await enter(panel.getByLabel('Find user'), trader.name);
    await panel.getByRole('row', { name: trader.name }).press('Enter');
    await expect(part(panel, 'Balances')).toContainText('100,000.00');
    await act(part(panel, 'Risk limits'), 'Edit', { maxOpenOrders: '7' });
    await expect(part(panel, 'Risk limits')).toContainText(/Open orders\s*7/);
    await act(panel, 'Reset password', { newPassword: trader.password, keepKeys: 'keep' });
    await act(panel, 'Revoke');
    await button(panel, 'Accounts without a user').press('Enter');
    await page.getByRole('dialog', { name: 'Accounts without a user' }).press('Escape');
    await act(panel, 'Engage kill switch');
    expect(await trader.api.call('GET', '/v1/account')).toMatchObject({ killed: true });
    await act(panel, 'Disable', { reason: 'stolen laptop' });
    await expect(trader.api.orders()).rejects.toMatchObject({ code: 'user-disabled' });

    const audit = page.locator('[data-panel=audit]');
    await enter(audit.getByRole('searchbox', { name: 'Request' }), 'changeUser');
    await audit.getByRole('row', { name: 'stolen laptop' }).filter({ hasText: trader.name }).press('Enter');
    await expect(part(audit, 'After')).toContainText(/enabled: false, .*keys: \[\]/);
    await button(audit, 'Verify integrity').press('Enter');
    await page.getByRole('dialog', { name: 'The audit log is intact' }).press('Escape');
    await expectUsable(page, '[data-panel]');
  });

  it('approves one withdrawal, refuses another, and proposes what needs a second operator', async () => {
    const trader = await newTrader();
    await trader.api.transfers.addDestination({ label: 'Savings', type: 'other', address: '12-345' });
    for (const reference of ['house', 'yacht']) {
      await trader.api.call('POST', '/v1/withdrawals', { asset: 'USD', amount: '30000', reference });
    }
    const { page, panel, network } = await openPanel('approvals');
    await enter(panel.getByLabel('Account', { exact: true }), String(trader.account));
    await expect(panel.locator('tbody tr')).toHaveCount(2);
    await expect(panel.getByRole('row', { name: 'house' })).toContainText(/Ada Example.*12-345/s);
    await expectUsable(page, '[data-panel=approvals]');

    // A real market requires a second operator above the limit.
    network.mock(/transfers\/\d+$/, () => refusal('second-operator-needed'), { times: 1 });
    await button(panel.getByRole('row', { name: 'house' }), 'Approve').press('Enter');
    await send(page);
    await expect(button(page, 'Propose')).toBeVisible();
    await button(page, 'Back').press('Enter');
    await act(panel.getByRole('row', { name: 'house' }), 'Approve');
    await act(panel.getByRole('row', { name: 'yacht' }), 'Reject', { reason: 'unknown bank' });

    await expect(panel).toContainText('No transfers found');
    expect((await trader.api.call('GET', '/v1/account')).balances).toMatchObject([{ available: '70000.00' }]);
    await button(panel, 'Approval limit').press('Enter');
    await send(page);
    await expect(page.getByLabel('Amount')).toHaveValue('10000.00');
    await page.keyboard.press('Escape');

    // Only a real market refuses it, as in SecondOperatorIT.
    network.mock(/deposits$/, () => refusal('second-operator-needed'));
    await button(panel, 'Book deposit').press('Enter');
    await send(page, { account: String(trader.account), amount: '250000', reference: trader.name });
    await button(page, 'Propose').press('Enter');
    await expect
      .poll(async () => (await operate('GET', '/v1/proposals')).proposals.map(({ body }) => body))
      .toContainEqual(expect.objectContaining({ reference: trader.name }));
  });

  it('sets the cash-in-lieu price of a split', async () => {
    const { symbol } = await newStock();
    const { page, panel } = await openPanel('corporate-actions');

    await act(panel, 'Split', { symbol, newShares: '1', oldShares: '10', cashInLieuPrice: '99.50', when: 'now' });

    await expect(panel.getByRole('row', { name: symbol })).toContainText(/1 for 10, cash in lieu at 99.50* USD/);
    await expectUsable(page, '[data-panel=corporate-actions]');
  });

  it('sees the payout and the shortfalls of proposals before approving them', async () => {
    const common = { status: 'open', proposer: 'anna', creationTime: 1e15, expireTime: 2e15, method: 'POST' } as const;
    const payout = { asset: 'USD', current: '47.50', maximum: '1980.00' };
    const shortfalls = [{ account: 17, asset: 'USD', amount: '98950.00' }];
    const proposals = [
      { ...common, id: '1', call: 'scheduleAction', path: '/v1/corporateActions', payout },
      { ...common, id: '2', call: 'correctTrade', path: '/v1/trades/5/correction', shortfalls },
    ];
    const { page } = await open({
      path: '?panels=proposals',
      user: await operator(),
      prepare: ({ network }) => network.mock(/v1\/proposals/, () => reply<'GET', '/v1/proposals'>({ proposals })),
    });

    await expect(page.getByRole('row', { name: 'Shortfall: 98,950.00 USD in account 17' })).toBeVisible();
    await expectUsable(page, '[data-panel=proposals]');
    await button(page.getByRole('row', { name: 'payout' }), 'Approve').press('Enter');
    await expect(page.getByRole('dialog')).toContainText('Maximum payout: 1,980.00 USD (47.50 USD for current');
  });

  it('proposes a booking that is refused to one operator, and a second one approves it @long', async () => {
    const [trader, second] = [await newTrader(), await newUser()];
    await (await operator()).api.call('PUT', `/v1/users/${second.name}/role`, { role: 'operator' });
    const { page, panel, network } = await openPanel('approvals');
    // Only a real market refuses it. SecondOperatorIT expects the same end of the text.
    const detail = 'The amount requires approval from a second operator. Propose it with POST /v1/proposals';
    network.mock(/deposits$/, () => refusal('second-operator-needed', { detail }));
    await button(panel, 'Book deposit').press('Enter');
    await send(page, { account: String(trader.account), amount: '250000', reference: second.name });
    await expect(page.getByText('The amount requires approval from a second operator.', { exact: true })).toBeVisible();
    await button(page, 'Propose').press('Enter');
    await expect(page.getByText('Proposal submitted for four-eyes approval.')).toBeVisible();

    const other = await open({ path: '?panels=proposals' });
    await signIn(other.page, second);
    const row = other.page.getByRole('row', { name: second.name });
    await expect(row).toContainText(/operator.*POST \/v1\/deposits.*250000/s);
    await expectUsable(other.page, '[data-panel=proposals]');
    await act(row, 'Approve');

    await expect(row).toBeHidden();
    expect((await trader.api.call('GET', '/v1/account')).balances).toMatchObject([{ available: '350000.00' }]);
  });

  it('changes a setting, and reverts it from the history @live @long', async () => {
    const { page, panel } = await openPanel('configuration');
    const row = panel.getByRole('row', { name: 'gateway.max-users' }).first();
    await panel.getByRole('searchbox').fill('gateway.max-users');

    await button(row, 'Edit').press('Enter');
    await send(page, { values: 'many' });
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('must be an integer');
    await send(page, { values: '54321' });
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(row).toContainText('54321');
    await expectUsable(page, '[data-panel=configuration]');

    await panel.getByRole('radio', { name: 'Settings' }).press('ArrowRight');
    await expect(row).toContainText(/operator.*default → 54321/s);
    await act(row, 'Revert');
    await expect(row).toContainText('54321 → default');
  });

  it('reads the trades of a stock, and saves them as a file @live @long', async () => {
    const { symbol } = await newStock();
    const { api } = await operator();
    await expect
      .poll(
        async () => (await api.call('GET', `/v1/reports/trades?symbol=${symbol}`).catch(() => undefined))?.rows.length,
      )
      .toBe(2);
    const { page, panel } = await openPanel('reports');

    await enter(panel.getByLabel('Symbol'), symbol.toLowerCase());
    await expect(panel.locator('tbody tr')).toHaveText([new RegExp(symbol), new RegExp(symbol)]);
    await expectUsable(page, '[data-panel=reports]');
    const [file] = await Promise.all([page.waitForEvent('download'), button(panel, 'CSV').press('Enter')]);

    expect(readFileSync(await file.path(), 'utf8')).toContain(symbol);

    await panel.getByRole('radio', { name: 'Order history' }).press('Enter');
    await expect(panel.getByRole('table', { name: 'Order history' })).toContainText(symbol);
    await panel.getByRole('radio', { name: 'Turnover' }).press('Enter');
    await panel.getByRole('radio', { name: 'All days' }).press('Enter');
    await expect(panel.getByRole('table', { name: 'Turnover' })).toContainText('USD');
  });
});

describe('the console', () => {
  it('shows a visitor the way in, and lets an auditor only read', async () => {
    const auditor = await newUser();
    await (await operator()).api.call('PUT', `/v1/users/${auditor.name}/role`, { role: 'auditor' });
    const { page, network } = await open({ path: '?panels=users' });
    const panel = page.locator('[data-panel=users]');
    await expect(panel).toContainText('.bourse/gateway/operator-password');

    network.freeze(/users/);
    await signIn(page, auditor);
    await expect(panel).toHaveAttribute('data-status', 'loading');
    network.restore();
    await panel.locator('[data-key=operator]').press('Enter');
    await expect(part(panel, 'Access')).toContainText('Operator');
    await expect(panel.getByRole('button', { name: /Create user|Disable/ })).toHaveCount(0);

    await page.getByTestId('trade-user').press('Enter');
    await page.getByText('Log out').click();
    await expect(panel.locator('table')).toHaveCount(0);
  });
});

async function openPanel(...ids: string[]): Promise<Opened & { panel: Locator }> {
  const opened = await open({ path: `?panels=${ids}`, user: await operator() });
  return { ...opened, panel: opened.page.locator(`[data-panel=${ids[0]}]`) };
}
