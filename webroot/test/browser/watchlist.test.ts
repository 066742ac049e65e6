import { describe, it } from 'node:test';
import type { Page } from 'playwright-core';
import { expect, open } from './harness/index.ts';
import { PATIENCE } from './harness/system.ts';
import { panel } from './harness/workspace.ts';

const viewport = { width: 1100, height: 500 };

describe('the watchlist', () => {
  it('searches, moves and selects by keyboard, and requests only the rows on the screen', async () => {
    const { page } = await open({ path: '?panel=watchlist', viewport });
    const search = page.getByTestId('search');
    const name = page.locator('[data-symbol=AERO03] [data-column=name]');
    await expect(name).not.toBeEmpty();
    const company = await name.innerText();

    await page.keyboard.press('/');
    await expect(search).toBeFocused();
    await search.fill('no such thing');
    await expect(panel(page, 'watchlist')).toHaveAttribute('data-status', 'empty');
    for (const [text, address] of [
      ['aero02', /#AERO02/],
      [company, /#AERO03/],
    ] as const) {
      await search.fill(text);
      await search.press('Enter');
      await expect(page).toHaveURL(address);
      await expect(search).toHaveValue('');
      await expect(page.getByTestId('count')).toContainText(/\d{3} instruments/);
    }

    await page.keyboard.press('End');
    await expect.poll(() => page.evaluate('bourse.view.windows[0].offset')).toBeGreaterThan(50);
    await expect.poll(() => page.evaluate('bourse.view.windows[0].limit')).toBeLessThan(30);
    expect(await page.getByTestId('market-row').count()).toBeLessThan(35);
    await page.keyboard.press('Home');
    await page.keyboard.press('ArrowDown');
    await expect(page.locator('.watchlist-row.cursor')).toHaveAttribute('data-symbol', 'AERO02');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/#AERO02/);
  });

  it('sorts in both directions', async () => {
    const { page } = await open({ path: '?panel=watchlist', viewport });
    const first = page.locator('[aria-rowindex="2"]');
    await page.getByTestId('search').fill('AERO');

    for (const [direction, symbol] of [
      ['descending', 'AERO10'],
      ['ascending', 'AERO01'],
    ]) {
      await page.getByTestId('sort-symbol').press('Enter');
      await expect(page.locator(`[aria-sort=${direction}]`)).toHaveText('Symbol');
      await expect(first).toHaveAttribute('data-symbol', symbol);
    }
  });

  it('holds sorted rows under the pointer, while their values go on without animations', async () => {
    const { page } = await open({ path: '?panel=watchlist', viewport, reducedMotion: 'no-preference' });
    await page.getByTestId('sort-time').click();
    await expect(page.locator('[aria-sort=descending]')).toHaveText('Time');
    await expect(page.getByTestId('waiting')).toContainText('new');
    await page.getByTestId('market-row').nth(3).hover();
    const [symbols, volumes] = [await column(page, 'symbol'), await column(page, 'volume')];

    await expect.poll(() => column(page, 'volume')).not.toEqual(volumes);
    expect(await column(page, 'symbol')).toEqual(symbols);
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);

    await page.mouse.move(0, 0);
    await expect.poll(() => column(page, 'symbol')).not.toEqual(symbols);
  });
});

describe('the market map', () => {
  it('selects by keyboard', async () => {
    const { page } = await open({ path: '?panels=sectors', viewport });
    await expect(async () => {
      await page.getByRole('application').press('End');
      await page.keyboard.press('Enter');
      const [symbol] = (await page.locator('.sectors-readout').innerText()).split(' ');
      expect(await page.evaluate(() => location.hash)).toBe(`#${symbol}`);
    }).toPass({ timeout: PATIENCE });
  });
});

async function column(page: Page, name: string): Promise<readonly string[]> {
  return (await page.locator(`[role=gridcell][data-column=${name}]`).allTextContents()).slice(0, 10);
}
