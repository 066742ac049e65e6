import type { Locator, Page } from 'playwright-core';
import type { Diagnostics } from '../../../src/shell/diagnostics.ts';

export const THEMES = ['Dark', 'Light', 'High contrast', 'Blue and orange'];

export function panel(page: Page, type: string): Locator {
  return page.locator(`[data-panel=${type}]`);
}

/** Returns the panels of the registry that are for operators, or all others. */
export async function panelsOf(page: Page, ofOperator: boolean): Promise<Diagnostics['panels']> {
  const panels = await page.evaluate(() => window.bourse.panels);
  return panels.filter(({ group }) => (group === 'Operator') === ofOperator);
}

/** Opens a menu by the label of its button, and chooses an item. */
export async function choose(page: Page, menu: string, item: string): Promise<void> {
  await page.locator(`button[aria-label="${menu}"]`).dispatchEvent('click');
  await page.locator('.menu:popover-open button').getByText(item, { exact: true }).dispatchEvent('click');
}
