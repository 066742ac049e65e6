import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import type { Page } from 'playwright-core';
import { KEY } from '../../fake/book.mjs';
import { NARROW, Scene, SKIP, until, untilRows } from './scene.ts';

/** Returns the visible prices of a side from top to bottom. */
async function prices(page: Page, side: 'ask' | 'bid'): Promise<readonly number[]> {
  return page.evaluate(
    (wanted) =>
      [...document.querySelectorAll(`[data-testid=${wanted}-level] .price`)].map((cell) =>
        Number(cell.textContent?.replaceAll(',', '')),
      ),
    side,
  );
}

async function untilBook(page: Page, levels = 10): Promise<void> {
  await page.waitForFunction((most) => window.bourse.book === 'live' && window.bourse.levels === most, levels);
}

async function hasGap(page: Page): Promise<boolean> {
  return page
    .waitForFunction(() => window.bourse.bookGaps > 0, undefined, { timeout: 3_000 })
    .then(() => true)
    .catch(() => false);
}

describe('the order book in Chromium', { skip: SKIP }, () => {
  let scene: Scene;

  before(async () => {
    scene = await Scene.start();
  });

  after(() => scene.stop());

  it('shows the levels in order, with the best ones next to the spread, and updates them', async () => {
    const page = await scene.open(undefined, '#AAPL/1m');
    await untilBook(page);
    // Read all prices at once, because the book changes.
    const all = await page.evaluate(() =>
      [...document.querySelectorAll('.ladder .level .price')].map((cell) =>
        Number(cell.textContent?.replaceAll(',', '')),
      ),
    );
    assert.equal(all.length, 10);
    assert.deepEqual(
      all,
      [...all].sort((left, right) => right - left),
    );
    assert.match((await page.getByTestId('spread').textContent()) ?? '', /^\d+\.\d\d$/);

    const before = await page.evaluate(() => window.bourse.bookNumber);
    const text = await page.getByTestId('ladder').innerText();
    await page.waitForFunction((shown) => (document.querySelector('.ladder') as HTMLElement).innerText !== shown, text);
    assert.ok(((await page.evaluate(() => window.bourse.bookNumber)) ?? 0) > (before ?? 0));
    await page.getByTestId('book-trades').locator('tr').first().waitFor();
    assert.deepEqual(scene.faults, []);
    await page.close();
  });

  it('follows the selected instrument, and says if it has no book', async () => {
    const page = await scene.open(undefined, '#AAPL/1m');
    await untilBook(page);
    await page.locator('[data-symbol=ABBV]').first().click();
    await page.waitForFunction(() => document.querySelector('#book-symbol')?.textContent === 'ABBV');
    await untilBook(page);
    assert.deepEqual(scene.server.marketData.subscribed, ['book ABBV 5', 'trades ABBV']);

    const symbol = scene.server.market.instruments.find((one) => !one.isListed)?.symbol ?? '';
    await page.evaluate((other) => (location.hash = `#${other}/1m`), symbol);
    await page
      .getByTestId('book-empty')
      .filter({ hasText: `${symbol} is not traded` })
      .waitFor();
    assert.deepEqual(await prices(page, 'ask').then((all) => all.filter((price) => price > 0)), []);
    assert.deepEqual(scene.faults, []);
    await page.close();
  });

  it('shows the book of another venue, and news as plain text', async () => {
    const { market } = scene.server;
    const symbol = market.instruments.find((one) => !one.isListed)?.symbol ?? '';
    market.venueBooks.set(symbol, [{ venue: 'kraken', bids: [{ price: '9.5', quantity: '2' }], asks: [] }]);
    market.news.set(symbol, [{ vendor: 'acme', id: '1', time: 0, headline: '<b>Up</b>', simulated: true }]);
    const page = await scene.open(undefined, `#${symbol}/1m`);

    await page.getByTestId('book-symbol').filter({ hasText: 'Kraken' }).waitFor();
    assert.equal((await prices(page, 'bid'))[0], 9.5);
    await page.getByTestId('news').filter({ hasText: '<b>Up</b>Simulated' }).waitFor();
    market.venueBooks.clear();
    await page.getByTestId('book-empty').waitFor();
    assert.deepEqual(scene.faults, []);
    await page.close();
  });

  it('loads the whole book again after a missing change', async () => {
    const page = await scene.open(undefined, '#AAPL/1m');
    await untilBook(page);
    // If the page has just loaded the book for another reason, there is no gap. Then the next attempt makes one.
    let tries = 0;
    do {
      scene.server.marketData.losesBook = true;
    } while (!(await hasGap(page)) && ++tries < 10);
    await page.waitForFunction(() => window.bourse.bookGaps > 0 && window.bourse.book === 'live');
    assert.equal(await page.evaluate(() => window.bourse.connections), 1);
    await page.close();
  });

  it('is deeper with a key, and rejects an unknown key', async () => {
    const page = await scene.open(undefined, '#AAPL/1m');
    await untilBook(page);
    await page.getByTestId('depth-10').click();
    await page.getByTestId('key').fill('a-wrong-key');
    await page.getByTestId('key-submit').click();
    await page.getByTestId('key-error').filter({ hasText: 'is unknown' }).waitFor();
    await page.getByTestId('key').fill(KEY);
    await page.keyboard.press('Enter');
    await page.getByTestId('key-dialog').waitFor({ state: 'hidden' });
    await untilBook(page, 20);
    assert.equal(await page.getByTestId('depth-10').getAttribute('aria-checked'), 'true');

    await page.getByTestId('depth-10').press('ArrowRight');
    await untilBook(page, 40);

    const { port } = scene.server;
    await scene.server.stop();
    await page.waitForFunction(() => window.bourse.connection === 'lost');
    await scene.server.start(port);
    await page.waitForFunction(() => window.bourse.connections === 2, undefined, { timeout: 25_000 });
    // The key survives a lost connection.
    await untilBook(page, 40);
    await page.close();
    scene.faults.length = 0;
  });

  it('stays at five levels if the user cancels the dialog', async () => {
    const page = await scene.open(undefined, '#AAPL/1m');
    await untilBook(page);
    await page.getByTestId('depth-20').click();
    await page.getByTestId('key-dialog').waitFor();
    await page.keyboard.press('Escape');
    await page.getByTestId('key-dialog').waitFor({ state: 'hidden' });
    // The event of the closed dialog comes a moment later.
    await page.locator('[data-testid=depth-5][aria-checked=true]').waitFor();
    await untilBook(page);
    const parts = await page.evaluate(() => window.bourse.bookParts);
    await page.waitForFunction((before) => window.bourse.bookParts > before, parts);
    await page.close();
  });

  it('has no subscription while it is hidden on a narrow screen, and opens with a key', async () => {
    const page = await scene.open(NARROW, '#AAPL/1m');
    await page.waitForFunction(() => window.bourse.bars >= 300);
    assert.deepEqual(scene.server.marketData.subscribed, []);
    await page.keyboard.press('b');
    await untilBook(page);
    assert.equal(await page.getByTestId('tab-book').getAttribute('aria-selected'), 'true');
    assert.equal(await page.evaluate(() => document.activeElement?.id), 'book-body');
    assert.equal(scene.lastView()['chart'], null);
    await page.getByTestId('tab-markets').click();
    await untilRows(page);
    await until(() => scene.server.marketData.subscribed.length === 0);
    await page.close();
  });
});
