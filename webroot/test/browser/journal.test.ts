import { describe } from 'node:test';
import type { Configuration } from '../../src/rest.ts';
import { expect, expectSound, it, newStock, newTrader, open, reply } from './harness/index.ts';

describe('the journal', () => {
  it('shows round trips, their results and the curve', async () => {
    // A sandbox keeps no records. ReportsIT gets such a report.
    const [opened, time] = [1_700_000_000_000_000, 1_700_000_060_000_000];
    const prices = { entryPrice: '100.00', exitPrice: '103.00', fees: '0.00', dividends: '0.00', profit: '30.00' };
    const curve = [
      { time: opened, equity: '1000.00', profit: '0.00' },
      { time, equity: '1030.00', profit: '30.00' },
    ];
    const report = reply<'GET', '/v1/reports/journal'>({
      rows: [{ symbol: 'AERO01', side: 'long', opened, closed: time, quantity: '10', asset: 'USD', ...prices }],
      results: [{ asset: 'USD', roundTrips: 1, wins: 1, losses: 0, averageWin: '30.00', maxDrawdown: '0.00', curve }],
      sequence: 1,
      time,
    });
    const { page } = await open({
      path: '?panels=journal',
      user: await newTrader(),
      prepare: ({ network }) => {
        network.mock(/config.json/, async ({ send }) => ({
          json: { ...(await send<Configuration>()), sandbox: undefined },
        }));
        network.mock(/reports\/journal/, () => report);
      },
    });
    const journal = page.locator('[data-panel=journal]');

    await expect(journal.locator('tbody tr')).toHaveText([/Long\s*\+30\.00\s*10\s*100\.00\s*103\.00/]);
    await expect(journal.locator('.account-totals')).toContainText(/Win rate\s*100%/);
    await expect(journal.locator('.journal-readout')).toContainText('P&L +30.00');
  });
});

describe('a position with a bracket', () => {
  it('can be sold in parts, and is in the journal of another browser, from where it opens on the chart @live @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const { symbol } = stock;
    await stock.offer('100.00', 10);
    await expect(user.api.buy(symbol, 10, { stopLossPrice: '100.10' })).rejects.toThrow(
      'The stop loss 100.10 must be below the last price, 100.00',
    );
    await user.api.buy(symbol, 10, { takeProfitPrice: '108.00', stopLossPrice: '92.00' });
    const [exit] = await user.api.orders();
    await expect(user.api.replace(exit?.id ?? '', { stopPrice: '101.00' })).rejects.toThrow(
      'The stop price 101.00 must be below the last price, 100.00',
    );
    await stock.bid('103.00', 10);
    const { page } = await open({ path: '?panels=orders,journal', user });
    const orders = page.locator('[data-panel=orders]');
    const journal = page.locator('[data-panel=journal]');
    const trips = journal.locator('tbody tr');
    await expect(trips).toHaveText([/Long\s*–\s*10\s*100\.00.*open/s]);

    const offer = await user.api.sell(symbol, 4, { price: '105.00' });
    await expect(orders).toContainText(/Suspended.*another order is selling the position/s);
    await user.api.cancel(offer.id);
    await expect(orders).not.toContainText('Suspended');

    await user.api.sell(symbol, 4);
    await expect(orders.locator('tbody tr:not(.gone)').getByRole('cell', { name: '6', exact: true })).not.toHaveCount(
      0,
    );
    await user.api.sell(symbol, 6);
    await expect(orders).toContainText('No open orders.');
    await expect(trips).toHaveText([/Long\s*\+30\.00\s*10\s*100\.00\s*103\.00/]);
    await expect(journal.locator('.account-totals')).toContainText(/Win rate\s*100%/);

    await stock.give(user, 1_000);
    const other = await open({ path: '?panels=journal', user });
    const again = other.page.locator('[data-panel=journal]');
    await expect(again.locator('tbody tr')).toHaveCount(2);
    await expect(again.locator('.journal-readout'), 'a deposit is no profit').toContainText('P&L +30.00');
    await again.getByRole('slider').press('Home');
    await expect(again.getByRole('slider')).toHaveAttribute('aria-valuetext', /P&L 0\.00$/);
    await expectSound(other.page, '[data-panel=journal]');

    await again.locator('tbody tr').last().press('Enter');
    const chart = other.page.locator('[data-panel=chart]');
    const candles = chart.getByRole('img');
    await expect(chart.getByRole('button', { name: 'Back to live' })).toBeVisible();
    await expect(candles).toHaveAccessibleDescription(/: [1-9]$/);

    await other.page.getByTestId('trade-user').press('Enter');
    await other.page.getByRole('menuitem', { name: 'Log out' }).press('Enter');
    await expect(candles, 'the next user does not see the round trip').toHaveAccessibleDescription(/: 0$/);
  });
});
