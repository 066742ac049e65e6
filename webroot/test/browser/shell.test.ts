import { describe } from 'node:test';
import type { Page } from 'playwright-core';
import {
  clipped,
  expect,
  expectSound,
  it,
  LAPTOP,
  NARROW,
  newStock,
  newTrader,
  open,
  violations,
} from './harness/index.ts';
import { panel } from './harness/workspace.ts';

describe('the header', () => {
  it("shows the instrument's price, change, range, volume and phase, and leads to the search", async () => {
    const stock = await newStock();
    const { page, network } = await open({ path: `?panels=watchlist#${stock.symbol}` });
    const header = page.getByRole('region', { name: 'Instrument' });

    await stock.trade('98.00', 20);
    await stock.trade('101.50', 9);

    await expect(header).toHaveText(/101\.50\s*\+1\.50 \+1\.50%\s*Range\s*98\.00 – 101\.50\s*Volume\s*30\s*Open/);
    // The frame of a trade within the range has no range and no previous close.
    await stock.trade('99.00', 5);
    await expect(header).toHaveText(/99\.00\s*.1\.00 .1\.00%\s*Range\s*98\.00 – 101\.50\s*Volume\s*35\s*Open/);
    await stock.phase('halted');
    await expect(page.getByTestId('instrument-phase')).toHaveText('Halted');
    await expectSound(page, '.page-header');
    await header.getByRole('button').press('Enter');
    await expect(panel(page, 'watchlist').getByPlaceholder(/Search/)).toBeFocused();
    network.disconnect();
    await expect(page.getByTestId('instrument-phase')).toHaveText('Offline');
  });

  it("is the one place that names the instrument on a first screen with half the font, and without engineers' words @live @long", async () => {
    // A new profile has nothing in its cache.
    const { page } = await open({ path: '?layout=trade#AERO01', viewport: LAPTOP, device: {} });
    await expect(page.getByTestId('instrument-last')).toBeVisible();
    await expect(page.locator('[data-panel][data-status=loading]')).toHaveCount(0);

    expect(await loadedFonts(page)).toEqual([expect.stringContaining('inter-ascii')]);
    await expect(page.getByText('AERO01', { exact: true }).filter({ visible: true })).toHaveCount(2); // and its row
    await expect(page.locator('body')).not.toContainText(/kB\/s|\boco\b/, { useInnerText: true });
    await page.getByTitle('Connection details').press('Enter');
    await expect(page.getByRole('dialog')).toContainText('kB/s');
    expect(await violations(page, 'dialog')).toEqual([]);
  });
});

describe('a part of the page that cannot be loaded', () => {
  it('is reported, and not a button that does nothing', async () => {
    // A new profile has nothing in its cache.
    const { page, network } = await open({ path: '?panels=watchlist', device: {} });
    await page.evaluate(() => addEventListener('unhandledrejection', (event) => event.preventDefault()));
    network.disconnect(/own-list-/);

    await page.getByTestId('lists').press('Enter');

    await expect(page.getByTestId('toast')).toContainText('failed to load. Reload the page.');
  });
});

describe('a phone', () => {
  it('has the list, the chart, Buy and Sell, and the position in sight @live @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await Promise.all([stock.bid('99.00', 500), stock.offer('101.00', 500)]);
    const { page } = await open({ viewport: NARROW, user, device: { hasTouch: true } });
    const bar = page.getByRole('region', { name: 'Buy and sell' });
    await expect(page.getByRole('tab')).toHaveText([
      'Watchlist',
      'Chart',
      'Order book',
      'Ticket',
      'Positions',
      'Orders',
    ]);
    await expect(page.getByRole('tab', { name: 'Orders' })).toBeInViewport({ ratio: 0.9 });
    await expect(page.getByTestId('equity')).toBeVisible();
    const [logo, menu] = await Promise.all(
      [page.locator('h1'), page.getByRole('button', { name: user.name })].map((part) => part.boundingBox()),
    );
    expect(menu!.y, 'the account shares the first row').toBeLessThan(logo!.y + logo!.height);

    await panel(page, 'watchlist')
      .getByPlaceholder(/Search/)
      .fill(stock.symbol);
    // Until the search has its result, the symbol is in a row that is then used for something else.
    await expect(page.getByTestId('market-row').filter({ visible: true })).toHaveCount(1);
    await page.locator(`[data-symbol=${stock.symbol}]:visible`).tap();
    await expect(panel(page, 'chart')).toBeVisible();
    await expect(bar.getByRole('button', { name: 'Sell 99.00' })).toBeInViewport({ ratio: 1 });
    await bar.getByRole('button', { name: 'Buy 101.00' }).tap();
    await expect(page.locator('[name=price]')).toHaveValue('101.00');
    await page.locator('[name=quantity]').fill('10');
    await page.getByTestId('review').tap();
    await page.getByTestId('confirm-send').tap();
    const message = await page.locator('.toast', { hasText: 'Bought 10' }).boundingBox();
    const tabs = await page.getByRole('tab', { name: 'Ticket' }).boundingBox();
    expect(message!.y + message!.height, 'a message covers no panel').toBeLessThan(tabs!.y);
    const link = page.url();
    await page.goto('about:blank');
    await page.goto(link);
    await expect(page.getByTestId('bar-position')).toBeVisible();
    await expect(panel(page, 'chart'), 'a link opens on the chart').toBeVisible();

    await stock.trade('100.00', 1);
    await expect(page.getByTestId('bar-position')).toHaveText(/Long 10\s*at 101\.00\s*−10\.00/);
    await expect.poll(async () => [...(await clipped(page)), ...(await violations(page))]).toEqual([]);
    await bar.getByRole('button', { name: 'Close' }).press('Enter');
    await page.getByTestId('confirm-send').press('Enter');
    await expect(page.getByTestId('bar-position')).toBeHidden();
    await page.goto(new URL('/', link).href);
    await expect(page, 'the next visit has the same instrument').toHaveURL(new RegExp(`#${stock.symbol}`));
  });
});

describe('a browser in another country', () => {
  it('shows its numbers and its time, and takes a price with a comma', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const device = { locale: 'de-DE', timezoneId: 'Asia/Kolkata' };
    const { page } = await open({ path: `?panels=ticket,book,trades#${stock.symbol}`, user, device });
    await expect(page.getByTestId('instrument-last')).toHaveText('100,00');
    await expect(page.getByTestId('equity')).toHaveText('100.000,00 USD');
    await expect(page.getByTestId('clock')).toContainText('UTC+5:30');

    await page.locator('[name=quantity]').fill('1.000');
    await page.locator('[name=price]').fill('99,50');
    await page.locator('[name=price]').press('Enter');
    await page.getByTestId('confirm-send').press('Enter');

    await expect(panel(page, 'book')).toContainText(/99,50\s*1\.000/);
    const { orders } = await user.api.call('GET', '/v1/orders');
    expect(orders).toMatchObject([{ price: '99.50', quantity: '1000' }]);
    const { trades } = await user.api.call('GET', `/v1/marketdata/trades?symbol=${stock.symbol}`);
    const time = new Date((trades[0]?.time ?? 0) / 1_000);
    await expect(panel(page, 'trades')).toContainText(
      time.toLocaleTimeString('de-DE', { timeZone: device.timezoneId }),
    );
  });
});

function loadedFonts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => performance.getEntries().flatMap(({ name }) => (name.endsWith('.woff2') ? [name] : [])));
}
