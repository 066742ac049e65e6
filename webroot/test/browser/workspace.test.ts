import { describe } from 'node:test';
import type { Page } from 'playwright-core';
import { split, tabs } from '../../src/workspace/layout.ts';
import { expect, it, newUser, open, violations } from './harness/index.ts';
import { choose, panel } from './harness/workspace.ts';

/** Two light panels in place of the preset. */
const LIGHT = split(1, tabs(1, 'watchlist'), tabs(1, 'details'));
const storage = { 'bourse.layouts': JSON.stringify({ current: 'Trade', wide: { Trade: LIGHT } }) };

/** The header follows the row of its instrument. */
const OF_THE_HEADER = 1;

describe('the workspace', () => {
  it('resizes, maximises, docks and hides by keyboard, and keeps layout, theme and tips after a reload @live @long', async () => {
    const { page } = await open({ storage });
    const width = async (): Promise<number> => (await panel(page, 'details').boundingBox())?.width ?? 0;
    await expect(page.locator('#tips li')).toHaveCount(3);
    await page.getByText('Got it').press('Enter');
    const before = await width();

    await page.keyboard.press('Alt+j');
    await expect(panel(page, 'details')).toBeFocused();
    await page.keyboard.press('Control+Shift+ArrowRight');
    await expect.poll(width).toBeGreaterThan(before + 30);

    await page.keyboard.press('Alt+m');
    await expect.poll(width).toBeGreaterThan(1400);
    await expect.poll(() => requestedWindows(page)).toBe(OF_THE_HEADER);
    await page.keyboard.press('Alt+Shift+ArrowLeft');
    await expect(page.getByRole('tablist')).toHaveCount(1);
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await expect(page.getByRole('tablist')).toHaveCount(2);

    await page.keyboard.press('t');
    await choose(page, 'Appearance', 'Compact');
    await page.reload();
    await expect.poll(width).toBeGreaterThan(1400);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
    await expect(page.getByTestId('market-row').first()).toHaveCSS('height', '20px');
    await expect(page.locator('#tips')).toBeHidden();

    await page.keyboard.press('Alt+w');
    await expect(page.getByRole('tab')).toHaveText(['Details']);
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toContainText('Maximize');
    expect(await violations(page, 'dialog')).toEqual([]);
  });

  it('hides a panel by keyboard, and keeps the layout after a reload', async () => {
    const { page } = await open({ storage });
    await expect(panel(page, 'details')).toContainText('VWAP');

    await page.keyboard.press('Alt+j');
    await page.keyboard.press('Alt+w');
    await expect(page.getByRole('tab')).toHaveText(['Watchlist']);
    await page.reload();

    await expect(page.getByRole('tab')).toHaveText(['Watchlist']);
  });

  it('has the theme of the system until the user chooses one', async () => {
    const { page } = await open({ path: '?panels=', colorScheme: 'light' });
    const expectTheme = (name: string): Promise<void> =>
      expect(page.locator('html')).toHaveAttribute('data-theme', name);
    await expectTheme('light');
    await page.emulateMedia({ colorScheme: 'dark' });
    await expectTheme('dark');
    await page.emulateMedia({ contrast: 'more' });
    await expectTheme('contrast');

    await choose(page, 'Appearance', 'Light');
    await expectTheme('light');
  });

  it("shows a user's layout in another browser @long", async () => {
    const user = await newUser();
    const { page } = await open({ storage, user });
    const saved = async (): Promise<string> => JSON.stringify((await user.api.preferences.get('layouts')) ?? {});
    await expect.poll(saved).toContain('details');

    await choose(page, 'Add panel', 'Market map');
    await choose(page, 'Layouts', 'Save as…');
    await page.getByLabel('Name', { exact: true }).fill('Morning');
    await page.keyboard.press('Enter');
    await expect.poll(saved).toContain('Morning');

    const other = await open({ storage, user });
    await expect(other.page.getByRole('radio', { name: 'Morning' })).toBeChecked();
    await expect(panel(other.page, 'sectors')).toBeVisible();
  });

  it('shares the instrument among the panels of one colour, also with their own windows', async () => {
    const { page } = await open({ path: '?panels=watchlist,details#AERO01' });
    await expect(panel(page, 'details')).toContainText('Aerospace');
    await page.keyboard.press('Alt+j');
    const [popup] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('Alt+o')]);
    await expect(popup.getByTestId('link')).toContainText('AERO01');
    await expect(page.getByTestId('link')).toHaveCount(0);
    await page.getByRole('button', { name: 'Details menu' }).click();
    await page.getByRole('menuitemradio', { name: 'Yellow' }).click();

    await page.locator('[data-symbol=AERO02]').click();

    await expect(popup.getByTestId('link')).toContainText('AERO02');
    await expect(page).toHaveURL(/#AERO02/);
    await expect(page.getByTestId('link')).toHaveText([/^\s*1\s*$/, /AERO01\s*2/]);
  });

  it('keeps an instrument that is chosen while a new window is still loading', async () => {
    const { page, network } = await open({ path: '?panels=watchlist,details#AERO01' });
    await expect(panel(page, 'details')).toContainText('Aerospace');
    await page.keyboard.press('Alt+j');
    network.freeze(/\?panel=details/);
    await page.keyboard.press('Alt+o');
    const opened = page.waitForEvent('popup');

    await page.locator('[data-symbol=AERO02]').click();
    await expect(page).toHaveURL(/#AERO02/);
    network.restore();

    await expect((await opened).getByTestId('link')).toContainText('AERO02');
    await expect(page).toHaveURL(/#AERO02/);
  });

  it('shows one panel on a tablet, explains the market, and says once that a symbol is unknown @live', async () => {
    const messages: string[] = [];
    const { page } = await open({ path: '?layout=watch', viewport: { width: 768, height: 900 }, spoils: true });
    await expect(page.getByTestId('summary')).toContainText(
      /Simulated.*Trades\/s\s*\d.*Index\s*[\d,]+\.\d\d.*Best.*%.*Worst.*%/s,
    );
    await expect(page.locator('[data-panel]')).toHaveCount(1);
    await page.getByRole('tab', { name: 'Details' }).click();
    await expect.poll(() => requestedWindows(page)).toBe(OF_THE_HEADER);

    await page.exposeFunction('note', (text: string) => messages.push(text));
    await page.evaluate(`new MutationObserver(([{ addedNodes }]) => addedNodes.forEach((toast) => note(toast.innerText)))
      .observe(document.querySelector('.toasts'), { childList: true }); location.hash = 'NOSUCH'`);

    await expect.poll(() => messages).toEqual(['Symbol NOSUCH not found.']);
    await expect(page).toHaveURL(/#AERO01/);
    await expect(panel(page, 'details')).toContainText('VWAP');
  });
});

function requestedWindows(page: Page): Promise<number> {
  return page.evaluate(() => window.bourse.view.windows.length);
}
