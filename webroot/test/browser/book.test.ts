import assert from 'node:assert/strict';
import { describe } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { clipped, expect, expectSound, it, LAPTOP, newStock, newTrader, open, violations } from './harness/index.ts';
import { operate } from './harness/system.ts';

const PANELS = ['book', 'ladder', 'trades', 'depth'];
const STREAM = /marketdata\/stream/;
const [QUEUE, BUYS, BID, PRICE, ASK, SELLS, VOLUME] = [0, 1, 2, 3, 4, 5, 6];

const panel = (page: Page, id: string): Locator => page.locator(`[data-panel=${id}]`);
const rows = (page: Page, id: string): Locator => panel(page, id).locator('[role=row]', { hasText: /\d/ });
const cell = (page: Page, price: string, column: number): Locator =>
  rows(page, 'ladder')
    .filter({ has: page.getByText(price, { exact: true }) })
    .locator('[role=gridcell]')
    .nth(column);

async function allShow(page: Page, status: string | RegExp): Promise<void> {
  for (const id of PANELS) {
    await expect(panel(page, id)).toHaveAttribute('data-status', status);
  }
}

describe('the panels of the order book', () => {
  it('open onto a deep, trading market whose book matches the core, with an invented past on request', async () => {
    const { page, network } = await open({ path: `?panels=${PANELS}#AERO01` });

    await expect(panel(page, 'book').locator('.bid-bar').nth(9)).toBeVisible();
    await expect(panel(page, 'book').locator('.ask-bar').nth(9)).toBeVisible();
    await expect(rows(page, 'trades').first()).toContainText(/Buy|Sell/);
    await panel(page, 'book').getByRole('button', { name: 'Verified' }).press('Enter');
    await expect(page.getByRole('dialog')).toContainText(/Exchange book hash\s*[0-9a-f]{8}/);
    await expect(panel(page, 'book')).not.toContainText(/hash/i);

    const invented = async (query: string): Promise<number> => {
      const answer = await fetch(new URL(`v1/analysis/candles?symbol=AERO01&period=1d&limit=50${query}`, network.url));
      const { candles = [] } = (await answer.json()) as { candles?: { simulated?: boolean }[] };
      return candles.filter(({ simulated }) => simulated).length;
    };
    await expect.poll(() => invented('&simulated=true')).toBeGreaterThan(40);
    assert.equal(await invented(''), 0);
  });

  it('show levels, trades and phases, and repair a corrupted book', async () => {
    const stock = await newStock({ traded: false });
    const { page, network } = await open({ path: `?panels=${PANELS}#${stock.symbol}` });
    const book = panel(page, 'book');
    await allShow(page, 'empty');

    await stock.trade('100.00', 5, 'sell');
    await stock.trade('100.01', 300);
    await Promise.all([stock.bid('99.98', 20), stock.bid('99.97', 30), stock.offer('100.03', 40)]);
    await expect(rows(page, 'book').locator('> *')).toHaveText(
      ['100.03|40|40', '100.01|Spread 0.05|0.05%', '99.98|20|20', '99.97|30|50'].flatMap((row) => row.split('|')),
    );
    await expect(page.locator('.ladder-last')).toHaveText('100.01');
    await expect(rows(page, 'trades')).toHaveText([/100\.01300Buy/, /100\.005Sell/]);
    await expect(panel(page, 'depth')).toContainText('Bids 50 · Asks 40');
    await panel(page, 'depth').getByRole('img').press('ArrowLeft');
    await page.keyboard.press('ArrowLeft');
    await expect(panel(page, 'depth')).toContainText('Bids 50 down to 99.97');
    await expect.poll(async () => [...(await clipped(page)), ...(await violations(page))]).toEqual([]);

    await page.getByLabel('Minimum size').fill('100');
    await panel(page, 'trades').getByRole('grid').press('Space');
    await stock.trade('100.02', 200);
    await expect(panel(page, 'trades')).toContainText('1 new');
    await expect(rows(page, 'trades')).toHaveText([/300Buy/]);
    await page.keyboard.press('Space');
    await expect(rows(page, 'trades')).toHaveText([/200Buy/, /300Buy/]);

    network.rewrite(STREAM, (text) => text.replace('["99.96","777"', '["99.96","778"'));
    await stock.bid('99.96', 777);
    await expect(book).toContainText('Mismatch');
    network.restore();
    await expect(book).toContainText('Resynced');
    await expect(cell(page, '99.96', BID)).toHaveText('777');

    await stock.phase('closing-auction');
    await stock.bid('100.03', 15);
    await allShow(page, 'auction');
    await expect(book).toContainText('Closing auction: 15 at 100.03');
    await stock.phase('halted');
    await allShow(page, 'halted');
  });

  it('keep the trailing zeros of prices with five decimals', async () => {
    const { symbol: base, seller } = await newStock({ traded: false });
    const [quote, symbol] = [`${base}Q`, `${base}F`];
    await operate('POST', '/v1/assets', { symbol: quote, decimals: 5 });
    await operate('POST', '/v1/instruments', {
      symbol,
      base,
      quote,
      tickSize: '0.00001',
      lotSize: '1',
      referencePrice: '1.20000',
    });
    await operate('PUT', `/v1/instruments/${symbol}/phase`, { phase: 'continuous', immediately: true });
    await seller.api.sell(symbol, 7, { price: '1.20000' });
    const { page } = await open({ path: `?panels=book,ladder,depth#${symbol}` });

    await expect(cell(page, '1.20000', ASK)).toHaveText('7');
    await expect(rows(page, 'book').first()).toContainText('1.20000');
    await expect(panel(page, 'depth')).toContainText('Asks 7');
    await panel(page, 'depth').getByRole('img').press('ArrowRight');
    await expect(panel(page, 'depth')).toContainText('Asks 7 up to 1.20000');
  });

  it('say if an instrument has no book @live', async () => {
    const { page } = await open({ path: `?panels=book,trades#${encodeURIComponent('^INDEX')}` });

    await expect(panel(page, 'book')).toContainText('No order book is available for ^INDEX');
    await expect(rows(page, 'trades').first()).toBeVisible();
  });
});

describe('the ladder', () => {
  it('places, moves and cancels orders by pointer and by keyboard, on an axis that stands still', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.give(user, 500);
    const { page } = await open({ path: `?panels=ladder#${stock.symbol}`, user });
    const grid = page.getByRole('grid');
    const top = rows(page, 'ladder').first().locator('> *').nth(PRICE);
    const hasOrders = (...expected: string[]): Promise<void> =>
      expect
        .poll(async () => (await user.api.orders()).map(({ side, quantity, price }) => `${side} ${quantity} ${price}`))
        .toEqual(expected);
    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) {
        await grid.press(key);
      }
    };
    const dialog = page.getByRole('dialog');
    await expect(page.getByRole('group', { name: 'Position' })).toContainText('Long 500');
    const highest = await top.innerText();

    await cell(page, '99.95', BID).click();
    await dialog.getByRole('button', { name: 'Buy' }).click();
    await expect(cell(page, '99.95', BUYS)).toHaveText('10');

    await page.getByLabel('Confirm').uncheck();
    await expect(page.getByRole('grid', { name: 'Price ladder' }), 'Space must not switch it').toBeFocused();
    await cell(page, '99.95', BUYS).dragTo(cell(page, '99.92', BUYS));
    await expect(cell(page, '99.92', BUYS), 'the order, and not its preview').toHaveClass(/ladder-buy/);
    await expect(cell(page, '99.92', BUYS)).toHaveText('10');
    await hasOrders('buy 10 99.92');
    await cell(page, '99.92', BUYS).click();
    await hasOrders();

    await cell(page, '100.02', PRICE).click();
    await press('3', 'ArrowUp', 'ArrowRight', 'Enter');
    await expect(cell(page, '100.03', SELLS)).toHaveText('100');
    await press('Shift+ArrowDown', 'Escape', 'ArrowUp', 'Shift+ArrowUp', 'Shift+ArrowUp', 'Enter');
    await expect(cell(page, '100.03', SELLS)).toHaveText('');
    await hasOrders('sell 100 100.05');
    await expect(cell(page, '100.05', SELLS)).toHaveClass(/ladder-sell/);
    await stock.offer('100.07', 11);
    await page.getByRole('button', { name: 'Ladder settings' }).click();
    await page.getByRole('menuitemradio', { name: 'Cumulative' }).click();
    await expect(cell(page, '100.07', ASK)).toHaveText('111');
    await press('Delete');
    await hasOrders();

    await expect(top).toHaveText(highest);
    await press('Space');
    await expect(top).not.toHaveText(highest);
  });

  it('shows the position, the volume of the day, the place in the queue and stops, and gets out of them @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.offer('100.00', 30);
    await user.api.buy(stock.symbol, 30, { price: '100.00' });
    await stock.bid('99.98', 70);
    const { page } = await open({ path: `?panels=ladder#${stock.symbol}`, user });
    const grid = page.getByRole('grid');
    const position = page.getByRole('group', { name: 'Position' });
    const hasOrders = (...expected: string[]): Promise<void> =>
      expect
        .poll(async () =>
          (await user.api.orders()).map(
            (order) => `${order.side} ${order.stopPrice ? `stop ${order.stopPrice}` : order.price}`,
          ),
        )
        .toEqual(expected);

    await expect(cell(page, '100.00', VOLUME), 'traded before the page was opened').toHaveText('31');
    await stock.trade('100.05', 4);
    await expect(cell(page, '100.05', VOLUME)).toHaveText('4');
    await expect(position.locator('dd')).toHaveText(['Long 30', '100.00', '+1.50', '+1.50']);
    await expect(page.locator('.ladder-average')).toHaveText('100.00');

    await page.getByLabel('Confirm').uncheck();
    await cell(page, '99.98', BID).click();
    await expect(cell(page, '99.98', QUEUE)).toHaveText('70');
    await stock.bid('99.98', 500);
    await stock.offer('99.98', 25);
    await expect(cell(page, '99.98', QUEUE), 'later orders do not count').toHaveText('45');
    await stock.offer('99.98', 45);
    await expect(cell(page, '99.98', QUEUE)).toHaveText('First');

    await page.getByRole('radio', { name: 'Stop' }).click();
    await cell(page, '100.04', BID).click();
    await expect(cell(page, '100.04', BUYS)).toHaveText('S 10');
    await cell(page, '100.04', BUYS).dragTo(cell(page, '100.06', BUYS));
    await page.getByRole('radio', { name: 'Limit' }).click();
    await cell(page, '99.95', PRICE).click();
    await grid.press('ArrowRight');
    await grid.press('Shift+Enter');
    await expect(cell(page, '99.95', SELLS)).toHaveText('S 10');
    await grid.press('Shift+ArrowDown');
    await grid.press('Enter');
    await hasOrders('buy 99.98', 'buy stop 100.06', 'sell stop 99.94');
    await stock.bid('99.99', 24);
    await user.api.sell(stock.symbol, 24, { price: '99.99' });
    await expect(cell(page, '99.94', SELLS), 'the stop follows the position').toHaveText('S 6');
    await expectSound(page, '[data-panel=ladder]');

    await position.getByRole('button', { name: 'Cancel buys' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel all' }).click();
    await hasOrders('sell stop 99.94');
    await position.getByRole('button', { name: 'Flatten' }).press('Enter');
    await expect(position.locator('dd').first()).toHaveText('Flat');
    await hasOrders();

    const twap = {
      symbol: stock.symbol,
      side: 'buy',
      quantity: '60',
      price: '90.00',
      algorithm: 'twap',
      durationSeconds: 3_600,
    };
    await user.api.call('POST', '/v1/routing/orders', twap);
    await page.reload();
    await position.getByRole('button', { name: 'Cancel buys' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel all' }).click();
    await expect(page.getByText('1 order cancelled.'), 'an algorithm has no order in the book').toBeVisible();
  });

  it('moves and cancels the whole iceberg by its slice', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const iceberg = async (price: string) => {
      const terms = { quantity: '50', displayQuantity: '5', intervalSeconds: 3_600, durationSeconds: 7_200 };
      const order = { symbol: stock.symbol, side: 'buy', algorithm: 'iceberg', price, ...terms } as const;
      const { id } = await user.api.call('POST', '/v1/routing/orders', order);
      return () => user.api.call('GET', `/v1/routing/orders/${id}`);
    };
    const [moved, cancelled] = [await iceberg('99.98'), await iceberg('99.97')];
    const { page } = await open({ path: `?panels=ladder,orders#${stock.symbol}`, user });
    await expect(panel(page, 'orders').locator('tbody tr:not(.gone)')).toHaveText([/Iceberg/, /Iceberg/]);
    await page.getByLabel('Confirm').uncheck();

    await expect(cell(page, '99.98', BUYS)).toHaveText('5');
    await cell(page, '99.98', BUYS).dragTo(cell(page, '99.96', BUYS));
    await expect.poll(moved).toMatchObject({ price: '99.96' });

    await expect(cell(page, '99.97', BUYS)).toHaveText('5');
    await cell(page, '99.97', BUYS).click();
    await expect.poll(cancelled).toMatchObject({ status: 'cancelled' });
  });

  it('has room for the volume on a laptop, and draws an exit hollow while it is not in the book', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.offer('100.00', 10);
    await user.api.buy(stock.symbol, 10, { takeProfitPrice: '100.04' });
    const { page } = await open({ path: `#${stock.symbol}`, user, viewport: LAPTOP });
    await page.getByRole('tab', { name: 'Ladder' }).click();
    await expect(cell(page, '100.00', VOLUME)).toHaveText('11');
    const exit = cell(page, '100.04', SELLS);
    await expect(exit).toHaveText('10');

    const sale = await user.api.sell(stock.symbol, 4, { price: '100.02' });
    await expect(exit).toHaveClass(/ladder-hollow/);
    await user.api.cancel(sale.id);
    await expect(exit).not.toHaveClass(/ladder-hollow/);
  });

  /** The ladder of a trader who is short 10 at 100.00, and does not want to be asked. */
  async function openShort(panels = 'ladder') {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.lendTo(user, '5000');
    await stock.bid('100.00', 10);
    await user.api.sell(stock.symbol, 10, { price: '100.00', sellShort: true });
    const opened = await open({ path: `?panels=${panels}#${stock.symbol}`, user });
    const position = opened.page.getByRole('group', { name: 'Position', exact: true });
    await expect(position).toContainText('Short 10');
    await panel(opened.page, 'ladder').getByLabel('Confirm').uncheck();
    const held = async (): Promise<unknown> => (await user.api.positions())[0]?.quantity;
    return { ...opened, stock, user, position, held };
  }

  it('closes and reverses once for a double click, and never by a remembered quantity', async () => {
    const { page, network, stock, position, held } = await openShort('ladder,positions');
    await Promise.all([stock.offer('100.01', 100), stock.bid('99.99', 100)]);

    await page.getByRole('button', { name: 'Reverse' }).dblclick({ delay: 200 });
    await expect(page.getByTestId('toast').last()).toContainText('Position: long 10.');
    expect(await held()).toBe('10');

    network.disconnect(/^\/v1\/positions/);
    await position.getByRole('button', { name: 'Flatten' }).dblclick();
    await expect.poll(held).toBe('0');
    await expect(page.getByTestId('toast').last()).toContainText('Sold 10');
    await position.getByRole('button', { name: 'Flatten' }).press('Enter');
    await expect(page.getByTestId('toast').last()).toContainText('The account has no long position');
    expect(await held()).toBe('0');
  });

  it('completes the message of a fill when slow positions arrive', async () => {
    const { page, network, stock, user } = await openShort();
    await stock.offer('100.01', 100);
    let arrive = (): void => undefined;
    const arrived = new Promise<void>((resolve) => (arrive = resolve));
    network.mock(/^\/v1\/positions/, ({ send }) => arrived.then(async () => ({ json: await send() })));
    const told = page.getByTestId('toast').filter({ hasText: 'Bought 4' });

    await user.api.buy(stock.symbol, 4);
    await expect(told).toHaveText(`Bought 4 ${stock.symbol} at 100.01.`);
    arrive();

    await expect(told).toHaveText([/Position: short 6\.$/]);
  });

  it('ends a confirmation when its facts change', async () => {
    const { page, stock, user, position, held } = await openShort();
    await stock.offer('100.01', 100);
    await page.getByLabel('Confirm').check();
    await position.getByRole('button', { name: 'Flatten' }).click();
    await expect(page.getByRole('dialog')).toContainText('Buy 10');

    await user.api.buy(stock.symbol, 4);

    await expect(page.getByText('The position has changed. Nothing was sent.')).toBeVisible();
    await expect(page.getByRole('dialog')).toBeHidden();
    expect(await held()).toBe('-6');
  });

  it('protects a short position with a stop that survives a jump', async () => {
    const { page, stock, position } = await openShort();
    await expect(position.getByTestId('no-stop')).toHaveText('No stop');
    await cell(page, '100.05', BID).click({ modifiers: ['Shift'] });
    await expect(position.getByTestId('no-stop')).toBeHidden();

    await stock.offer('104.00', 100);
    await stock.bid('104.00', 1);

    await expect(position.locator('dd').first()).toHaveText('Flat');
  });

  it('says that a position has lost its protection', async () => {
    const { page, stock, user, position } = await openShort('ladder,ticket,positions');
    const stop = { orderType: 'stop-limit', stopPrice: '100.05', price: '100.06', reduceOnly: true } as const;
    await user.api.buy(stock.symbol, 10, stop);
    await expect(position.getByTestId('no-stop')).toBeHidden();

    await stock.trade('100.10', 1);

    await expect(page.getByText(`Short 10 ${stock.symbol} is no longer protected. No stop.`)).toBeVisible();
    await expect(page.getByTestId('no-stop')).toHaveText(['No stop', 'No stop', 'No stop']);
  });

  it('sells short beyond the position, if the account may', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.lendTo(user, '5000');
    const { page } = await open({ path: `?panels=ladder#${stock.symbol}`, user });
    await expect(page.getByRole('group', { name: 'Position' })).toContainText('Flat');

    await cell(page, '100.03', ASK).click();
    await expect(page.getByRole('dialog')).toContainText('Sell short 10');
    await page.getByTestId('confirm-send').press('Enter');

    await expect(cell(page, '100.03', SELLS)).toHaveText('10');
  });
});
