import { describe } from 'node:test';
import type { Page } from 'playwright-core';
import { split, tabs } from '../../src/workspace/layout.ts';
import { expect, it, newStock, newUser, open } from './harness/index.ts';
import { choose } from './harness/workspace.ts';

describe('two browsers of a user', () => {
  it("keep each other's lines and layouts, also those of release 0.2.0, and bring back no deleted line @long", async () => {
    const [{ symbol }, user] = await Promise.all([newStock(), newUser()]);
    await user.api.preferences.put('layouts', { value: { wide: { Trade: split(1, tabs(1, 'chart')) } } });
    await user.api.preferences.put('drawings', { value: [{ id: 'old', symbol, anchors: [{ price: '100.00' }] }] });
    const options = { path: `#${symbol}`, user, viewport: { width: 1100, height: 500 } };
    const [{ page: home, network }, { page: office }] = [await open(options), await open(options)];
    const lines = (page: Page, name: string) => page.getByRole('slider', { name, exact: true });
    const saved = async (name: string): Promise<string> => JSON.stringify(await user.api.preferences.get(name));
    for (const page of [home, office]) {
      await expect(lines(page, 'Line')).toHaveCount(1);
    }

    network.disconnect(/preferences\//);
    await lines(office, 'Line').press('Delete');
    await lines(home, 'Line').press('ArrowUp');
    for (const [page, layout] of [
      [home, 'Home'],
      [office, 'Office'],
    ] as const) {
      await page.getByRole('button', { name: 'Draw' }).press('Enter');
      await page.getByRole('menuitem', { name: 'Trend line' }).press('Enter');
      await page.mouse.click(400, 300);
      await page.keyboard.press('Enter');
      await choose(page, 'Layouts', 'Save as…');
      await page.getByLabel('Name', { exact: true }).fill(layout);
      await page.keyboard.press('Enter');
    }
    await expect.poll(() => saved('layouts')).toContain('Office');
    network.restore();

    for (const page of [home, office]) {
      await page.evaluate("dispatchEvent(new Event('focus'))");
      // Each trend line has two handles.
      await expect(page.getByRole('slider', { name: 'Trend line' })).toHaveCount(4);
      await expect(lines(page, 'Line')).toHaveCount(0);
    }
    await expect.poll(() => saved('layouts')).toMatch(/"Office":.*"Home":/);
  });
});
