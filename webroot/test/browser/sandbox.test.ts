import assert from 'node:assert/strict';
import { describe } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { Bourse } from '../../../clients/typescript/src/bourse.ts';
import { clipped, expect, expectSound, it, LAPTOP, NARROW, open, SERVER, violations } from './harness/index.ts';
import { drive, SANDBOX_TOKEN as TOKEN } from './harness/system.ts';

const BID = { symbol: 'AERO01', side: 'buy', orderType: 'limit', price: '1.23', quantity: '1234' } as const;

describe('a paused sandbox', { skip: TOKEN === undefined && 'BOURSE_SANDBOX_TOKEN is not set' }, () => {
  it('is driven by the keyboard, and shows what a program does', async () => {
    const bot = await reset();
    const { page } = await open({ path: `?panels=orders,news#token=${TOKEN}` });
    const clock = page.getByRole('timer');
    const orders = page.locator('[data-panel=orders]');
    await expect(page.getByTestId('trade-user')).toHaveText('alice');
    await expect(page).toHaveURL(/#AERO01$/);

    await button(page, 'Step +10s').press('Enter');
    await expect(clock).toHaveText('01/06/2025 15:00:10');
    await expect(page.getByTestId('clock')).toHaveText('15:00:10 UTC');
    await submit(page, 'Saved states', 'Save state…', { Name: 'early' });
    await submit(page, 'Market', 'Publish news…', { Headline: 'A whale wakes up' });
    await expect(page.locator('[data-panel=news]')).toContainText('A whale wakes up');

    await submit(page, 'Faults', 'Arm a fault…', { Occurrence: '1' });
    await assert.rejects(bot.call('POST', '/v1/order', BID), { code: 'unknown-outcome' });
    await expect(orders).toContainText(/1,234.*1\.23/s);
    await choose(page, 'Faults 1 fired', 'Show fired faults…');
    await expect(page.getByRole('dialog')).toContainText('timed out but was executed');
    assert.deepEqual(await violations(page, 'dialog'), []);
    await page.keyboard.press('Escape');
    await orders.getByRole('radio', { name: 'History' }).press('Enter');
    await expect(orders.getByLabel('Order history').first()).toContainText(/1,234.*1\.23/s);

    await button(page, 'Step +1s').press('Enter');
    await expect(clock).toContainText('15:00:11');
    await choose(page, 'Saved states', 'early');
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
    await expect(clock).toContainText('15:00:10');
    await expect(orders).toContainText('No open orders.');
    await expect(page.getByTestId('trade-user')).toHaveText('alice');
    await expect(page.getByTestId('connection')).toHaveText('Live');

    await button(page, 'Reset').press('Enter');
    await page.getByLabel('Seed').fill('7');
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
    await expect(page.locator('.sandbox-bar')).toContainText('Seed 7');
    await expect(button(page, 'Reset')).toBeFocused();

    assert.deepEqual(await violations(page, '.sandbox-bar'), []);
    await page.setViewportSize(NARROW);
    await expect.poll(() => clipped(page, '.sandbox-bar')).toEqual([]);
  });

  it('opens with the requests, refusals and faults of a program, and with its own profit', async () => {
    const bot = await reset();
    const { page } = await open({ path: `#token=${TOKEN}`, viewport: LAPTOP });
    const program = page.locator('[data-panel=program]');
    const rows = program.locator('tbody tr');
    const profit = page.getByTestId('program-profit');
    await expect(profit).toHaveText(/P&L for alice\s*–/);

    await drive('faults', { trader: 'alice', script: [{ fault: 'lost-request' }] });
    await assert.rejects(bot.call('POST', '/v1/order', BID), { code: 'unknown-outcome' });
    await bot.call('POST', '/v1/order', { symbol: 'AERO01', side: 'buy', orderType: 'market', quantity: '1' });
    await bot.call('GET', '/v1/account');
    const trouble = [/fault\s*your order timed out/, /buy 1234 AERO01 at 1\.23\s*unknown.*\(unknown-outcome\)/s];
    await expect(rows).toHaveText([/buy 1 AERO01\s*accepted/, ...trouble]);
    await expect(rows.last()).toBeInViewport();
    await expect(profit).toHaveText(/\d\.\d+ USD/);
    await program.getByRole('radio', { name: 'Rejections and faults' }).press('Enter');
    await expect(rows).toHaveText(trouble);
    await program.getByRole('radio', { name: 'All requests' }).press('Enter');
    await expect(rows.first()).toContainText('query the account');

    await button(page, 'Traders').press('Enter');
    await page.getByRole('menu').getByText('bob', { exact: true }).click();
    await expect(profit).toHaveText(/P&L for bob\s*–/);
    await expect(rows).toHaveCount(0);
    await button(page, 'Traders').press('Enter');
    await page.getByRole('menu').getByText('alice', { exact: true }).click();
    await expect(program).toContainText('buy 1 AERO01');
    await expectSound(page, '[data-panel=program]');

    await Promise.all([page.waitForEvent('load'), drive('reset')]);
    await expect(profit).toHaveText(/P&L for alice\s*–/);
    await bot.call('POST', '/v1/order', BID);
    await expect(rows).toHaveText([/buy 1234 AERO01 at 1\.23\s*accepted/]);
  });

  it('can be watched but not driven without its token', async () => {
    const { page } = await open({ path: '?panels=watchlist,journal#token=wrong' });

    await expect(page.getByTestId('toast')).toHaveText('Invalid sandbox token.');
    await expect(page.locator('[data-panel=watchlist]')).toContainText('AERO01');
    await expect(page.locator('.sandbox-bar button')).toHaveText(['Enter token']);
    await expect(page.locator('[data-panel=journal]')).toContainText('not available in a sandbox');
    await expectSound(page, '[data-panel=journal]');
  });
});

/** Returns a program with the key of the first trader. */
async function reset(): Promise<Bourse> {
  const { traders } = await drive<{ traders: [{ key: string; secret: string }] }>('reset');
  const [{ key, secret }] = traders;
  return new Bourse(SERVER, { key, secret });
}

function button(page: Page, name: string): Locator {
  return page.getByRole('complementary', { name: 'Sandbox' }).getByRole('button', { name, exact: true });
}

async function choose(page: Page, menu: string, item: string): Promise<void> {
  await button(page, menu).press('Enter');
  await page.getByRole('menuitem', { name: item }).press('Enter');
}

async function submit(page: Page, menu: string, item: string, values: Record<string, string>): Promise<void> {
  await choose(page, menu, item);
  for (const [label, value] of Object.entries(values)) {
    await page.getByRole('dialog').getByLabel(label).fill(value);
  }
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
}
