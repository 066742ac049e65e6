import { describe } from 'node:test';
import { expect, it, open } from './harness/index.ts';

describe('the first thing to try in the README', () => {
  it('works on the whole page: a demo account, a stock, and a trade with the simulated market @live @smoke', async () => {
    const { page } = await open();
    const ticket = page.locator('[data-panel=ticket]');
    await expect(page.getByRole('radio', { name: 'Watch' })).toBeChecked();

    await page.getByTestId('try-out').click();
    await expect(page.getByRole('radio', { name: 'Trade' })).toBeChecked();
    await expect(page.getByTestId('equity')).toHaveText('100,000.00 USD');
    await page.getByTestId('market-row').filter({ hasText: 'AERO02' }).click();
    await expect(page.getByTestId('review')).toContainText('AERO02');
    // A smaller company gets major news 20 to 30 s after startup, and the price jump would dismiss the confirmation.
    await page.getByTestId('market-row').filter({ hasText: 'AERO01' }).click();
    await expect(page.getByTestId('review')).toContainText('AERO01');
    await ticket.locator('[name=kind]').selectOption('market');
    await ticket.locator('[name=quantity]').fill('5');
    await page.getByTestId('review').click();
    await page.getByTestId('confirm-send').click();
    await page.getByRole('tab', { name: 'Positions' }).click();

    await expect(page.locator('[data-panel=positions]')).toContainText('AERO01');
  });
});
