import { describe, it } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { clipped, expect, newStock, newTrader, open, violations } from './harness/index.ts';

const CHART = '[data-panel=chart]';
const candles = (page: Page): Locator => page.locator(CHART).getByRole('img');
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

async function answer(page: Page, tool: string, text: string): Promise<void> {
  await button(page, tool).press('Enter');
  await page.getByRole('dialog').getByRole('textbox').fill(text);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

describe('the chart', () => {
  it('has periods, older bars, studies and comparison, all by keyboard', async () => {
    const { page } = await open({ path: '?panels=chart#AERO01/1m' });
    await expect(candles(page)).toHaveAccessibleName(/AERO01, candles of 1m, [5-8]\d\d bars/);
    const scrolled = async (): Promise<string | null> => {
      await candles(page).press('-');
      await page.keyboard.press('ArrowLeft');
      return candles(page).getAttribute('aria-label');
    };
    await expect.poll(scrolled, { intervals: [20] }).toMatch(/\d{4} bars/);
    await button(page, 'Back to now').press('Enter');
    await candles(page).press(']');
    await expect(candles(page)).toHaveAccessibleName(/of 5m/);
    for (const period of ['1s', '1mo', '1h']) {
      await page.getByRole('radio', { name: period, exact: true }).press('Enter');
      await expect(candles(page)).toHaveAccessibleName(new RegExp(`of ${period}, \\d\\d+ bars`));
    }
    await expect(page).toHaveURL(/#AERO01\/1h$/);

    await button(page, 'Studies').press('Enter');
    await page.getByRole('menuitemradio', { name: 'RSI' }).press('Enter');
    await page.getByLabel('Parameter 1 of RSI').fill('7');
    await page.keyboard.press('Enter');
    await expect(page.getByTitle('rsi_7')).toHaveText(/^\d+\.\d\d$/);
    await answer(page, 'Compare', 'aero02');
    await expect(page.locator(CHART).getByTitle('AERO02', { exact: true })).toHaveText(/\d\.\d\d$/);
    await candles(page).hover({ position: { x: 1_100, y: 200 } });
    await expect(page.getByTestId('legend')).toContainText('Simulated');
    expect([...(await violations(page, CHART)), ...(await clipped(page, CHART))]).toEqual([]);

    await button(page, 'Remove RSI').press('Enter');
    await expect(page.getByTitle('rsi_7')).toHaveCount(0);
    await answer(page, 'Other period', '7t');
    await expect(page.locator(CHART)).toContainText('state.bars');
  });

  it('shows fills and the average price, and changes an order that is moved', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const { symbol } = stock;
    await stock.offer('101.00', 3);
    await user.api.place({ symbol, side: 'buy', quantity: 3, price: '101.00' });
    await user.api.place({ symbol, side: 'buy', quantity: 5, price: '100.20' });
    const bid = async (): Promise<string | undefined> => (await user.api.orders())[0]?.price;
    const { page } = await open({ path: `?panels=chart#${symbol}`, user });
    const order = page.getByRole('slider', { name: 'Buy 5' });
    await expect(page.locator(CHART)).toContainText('Position 3 at 101');
    await expect(page.getByTestId('legend')).toContainText('C 101.00');
    await expect(candles(page)).toHaveAccessibleDescription(/: 1$/);

    for (const key of ['ArrowDown', 'Escape', 'Shift+ArrowUp', 'ArrowUp', 'Enter']) {
      await order.press(key);
    }
    await button(page, 'Change').press('Enter');
    await expect.poll(bid).toBe('100.31');
    await expect(page.locator('[data-moved]')).toHaveCount(0);

    await order.dragTo(candles(page), { targetPosition: { x: 300, y: 300 } });
    await button(page, 'Change').click();
    await expect.poll(bid).toMatch(/^100\.[5-9]\d$/);
    expect(await violations(page, CHART)).toEqual([]);

    await order.press('Delete');
    await expect(order).toHaveCount(0);
  });

  it('keeps lines and alerts for the user, and an alert fires without its chart', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const { page } = await open({ path: `?panels=chart#${stock.symbol}`, user });
    await button(page, 'Draw').click();
    await page.getByRole('menuitem', { name: 'Trend line' }).click();
    await page.mouse.click(400, 300);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('slider', { name: 'Trend line' })).toHaveCount(2);
    await answer(page, 'Add an alert', '100.50');
    await expect(page.getByRole('slider', { name: 'Alert' })).toContainText('100.50');
    for (const name of ['alerts', 'drawings']) {
      await expect
        .poll(async () => JSON.stringify((await user.api.preferences.get(name)) ?? {}))
        .toContain(stock.symbol);
    }
    await page.close();

    const { page: other } = await open({ path: '?panels=alerts#AERO01', user });
    const alert = other.getByRole('row', { name: stock.symbol });
    await expect(alert).toContainText('Not yet');
    const heard = await other.evaluateHandle(() => {
      const events: string[] = [];
      OscillatorNode.prototype.stop = () => events.push('note');
      const Notification = class {
        static readonly permission = 'granted';
        constructor(_title: string, { body }: { body: string }) {
          events.push(body);
        }
      };
      Object.assign(window, { Notification });
      return events;
    });
    await stock.trade('100.60', 1);
    await expect(alert).not.toContainText('Not yet');
    expect(await heard.jsonValue()).toEqual(['note', 'note', `${stock.symbol} has risen to 100.50`]);
  });
});
