import { readFile } from 'node:fs/promises';
import { describe } from 'node:test';
import type { Locator } from 'playwright-core';
import { expect, it, newBroker, newStock, newTrader, open, violations } from './harness/index.ts';

async function csvOf(panel: Locator): Promise<string> {
  const [download] = await Promise.all([
    panel.page().waitForEvent('download'),
    panel.getByRole('button', { name: 'CSV' }).press('Enter'),
  ]);
  return readFile(await download.path(), 'utf8');
}

describe('the panels of the account', () => {
  it('follow orders to their end and into the history, across a lost connection @live', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const { page, network } = await open({
      path: '?panels=orders',
      user,
      prepare: ({ network }) => network.freeze(/^\/v1\/orders/),
    });
    const orders = page.locator('[data-panel=orders]');
    const rows = orders.locator('tbody tr:not(.gone)');
    await expect(orders).toHaveAttribute('data-status', 'loading');
    network.restore();
    await expect(orders).toContainText('No open orders.');

    network.disconnect(/^\/v1\/stream/);
    await expect(orders).toHaveAttribute('data-status', 'disconnected');
    const { id } = await user.api.buy(stock.symbol, 5, { price: '98.00' });
    await user.api.buy(stock.symbol, 6, { price: '97.00' });
    network.restore();
    await expect(rows).toHaveCount(2);

    await orders.getByLabel(`Modify order ${id}`).press('Enter');
    await page.getByRole('dialog').getByLabel('Limit').fill('98.50');
    await page.keyboard.press('Enter');
    await expect(rows.last()).toContainText('98.50');
    await expect(page.getByRole('dialog')).toBeHidden();
    await orders.getByLabel(`Cancel order ${id}`).press('Enter');
    await expect(rows).toHaveCount(1);

    await orders.getByRole('button', { name: 'Cancel all' }).press('Enter');
    await expect(page.getByRole('button', { name: 'Back' })).toBeFocused();
    expect(await user.api.orders()).toHaveLength(1);
    await page.getByTestId('confirm-send').press('Enter');
    await expect(orders).toContainText('No open orders.');

    await orders.getByRole('radio', { name: 'Open' }).press('ArrowRight');
    await expect(rows).toContainText(['cancelled', 'cancelled']);
    expect(await csvOf(orders)).toContain(`${stock.symbol},buy,limit,5,0,98.50,,GTC,,cancelled,requested,${id}`);
  });

  it('announce once what was filled while the page was closed', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.offer('100.00', 3);
    await user.api.buy(stock.symbol, 3);
    await user.api.buy(stock.symbol, 5, { price: '99.00' });
    const { page } = await open({ path: '?panels=positions', user });
    const address = page.url();
    await page.goto('about:blank');

    await stock.offer('99.00', 5);
    await page.goto(address);

    await expect(page.getByTestId('toast')).toHaveText([
      `While you were away: Bought 5 ${stock.symbol} at 99.00. Position: long 8.`,
    ]);
    await page.reload();
    await expect(page.locator('[data-panel=positions]')).toContainText(stock.symbol);
    await expect(page.getByTestId('toast')).toHaveCount(0);
  });

  it('show and change only the account that a broker has chosen', async () => {
    const [stock, user] = await Promise.all([newStock(), newBroker('Ada', 'Ben')]);
    const [ada, ben] = user.accounts as [number, number];
    await user.api.buy(stock.symbol, 5, { price: '98.00', account: ada });
    const { page } = await open({ path: '?panels=orders', user });
    const rows = page.locator('[data-panel=orders] tbody tr:not(.gone)');
    await expect(rows).toHaveText([/98\.00/]);

    await page.getByTitle('Select an account').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Ben' }).click();
    await expect(page.getByTitle('Select an account')).toHaveText('Ben');
    await user.api.buy(stock.symbol, 5, { price: '96.00', account: ada });
    await user.api.buy(stock.symbol, 5, { price: '97.00', account: ben });
    await expect(rows).toHaveText([/97\.00/]);

    await page.getByRole('button', { name: 'Cancel all' }).click();
    await page.getByRole('dialog', { name: 'Cancel all orders for Ben' }).getByTestId('confirm-send').click();
    await expect(page.locator('[data-panel=orders]')).toContainText('No open orders.');
    expect((await user.api.orders()).map(({ account }) => account)).toEqual([ada, ada]);
  });

  it('show fills and exact profit from before the page was opened, and take transfers @live @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await Promise.all([stock.offer('100.00', 10), stock.offer('103.00', 20)]);
    await user.api.buy(stock.symbol, 30);
    await stock.bid('104.00', 5);
    await user.api.sell(stock.symbol, 5);
    const { page } = await open({ path: '?panels=positions,fills,transfers', user });
    const panel = (id: string): Locator => page.locator(`[data-panel=${id}]`);

    await expect(panel('positions').locator('td.number')).toHaveText([
      '25',
      '102.40',
      '+40.00',
      '104.00',
      '2,600.00',
      '+20.00',
      /^(\+60|0)\.00$/, // The trading day can end during the test.
      '0.00',
      '0.00',
    ]);
    await expect(panel('fills').locator('tbody tr')).toContainText(['520.00', '2,060.00', '1,000.00']);
    await stock.trade('101.00', 1);
    await panel('transfers').getByRole('button', { name: 'Deposit' }).press('Enter');
    await page.getByRole('dialog').getByLabel('Amount').fill('5,000,000');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(panel('transfers').locator('tbody tr').first()).toContainText(/5,000,000.00.*requested/);
    await expect(page.getByTestId('equity')).toHaveText('99,985.00 USD');
    await expect(page.getByTestId('day-result')).toHaveText(/^[-−]15.00$/);
    expect(await csvOf(panel('positions'))).toContain(`${stock.symbol},25,102.40,-35.00,101.00,2525.00,20.00,`);
    expect(await violations(page, 'main')).toEqual([]);

    await panel('fills').getByLabel('End date').fill('2020-01-01');
    await expect(panel('fills')).toContainText('No fills.');
  });
});
