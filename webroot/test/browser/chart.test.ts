import { describe } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import {
  expect,
  expectSound,
  it,
  LAPTOP,
  NARROW,
  newStock,
  newTrader,
  open,
  violations,
  type Trader,
} from './harness/index.ts';

const CHART = '[data-panel=chart]';
const candles = (page: Page): Locator => page.locator(CHART).getByRole('img');
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** By the start of its name, because "Add stop loss 10" stands in for "Stop loss 10" while an exit is exchanged. */
const slider = (page: Page, name: string): Locator => page.getByRole('slider', { name: new RegExp(`^${name}`) });
const choice = (page: Page, name: string): Locator => page.getByRole('menuitemradio', { name, exact: true });

/** The open orders as `side type price/stop`. */
async function ordersOf({ api }: Trader): Promise<string[]> {
  return (await api.orders())
    .map((order) => `${order.side} ${order.orderType} ${order.price ?? ''}/${order.stopPrice ?? ''}`)
    .sort();
}

/** Finds tags and marks that cover each other or a pixel of a candle, or leave the chart. */
function covered(page: Page): Promise<string[]> {
  return page.locator('.chart-stage').evaluate((stage) => {
    const canvas = stage.querySelector('canvas') as HTMLCanvasElement;
    const [pane, whole] = [canvas.getBoundingClientRect(), stage.getBoundingClientRect()];
    const { data, width } = (canvas.getContext('2d') as CanvasRenderingContext2D).getImageData(
      0,
      0,
      canvas.width,
      canvas.height,
    );
    const colours = ['--up', '--down'].map((name) =>
      parseInt(getComputedStyle(stage).getPropertyValue(name).slice(1), 16),
    );
    const pixels = new DataView(data.buffer);
    const isColoured = (x: number, y: number): boolean => colours.includes(pixels.getUint32(4 * (y * width + x)) >>> 8);
    // The lines of orders have the colours of candles. They cross the pane, and bend in its last pixels.
    const columns = Array.from({ length: width - 13 }, (_, x) => x);
    const isLine = (y: number): boolean => columns.filter((x) => isColoured(x, y)).length > 0.9 * columns.length;
    const boxes = [...stage.querySelectorAll('.chart-lane > :not(i), .chart-marks > *, .pill')].map(
      (tag) => [`${tag.className} ${tag.textContent.trim()}`, tag.getBoundingClientRect()] as const,
    );
    return boxes.flatMap(([name, box], index) => {
      const faults = boxes
        .slice(index + 1)
        .filter(
          ([, other]) =>
            other.left < box.right && box.left < other.right && other.top < box.bottom && box.top < other.bottom,
        )
        .map(([other]) => `${name} covers ${other}`);
      for (let y = Math.ceil(box.top - pane.top); y < Math.min(pane.height, box.bottom - pane.top); y++) {
        if (
          columns.some((x) => x >= box.left - pane.left && x < box.right - pane.left && isColoured(x, y)) &&
          !isLine(y)
        ) {
          faults.push(`${name} covers a candle`);
        }
      }
      const isAstray =
        box.right > whole.right ||
        box.top < whole.top ||
        box.bottom > whole.bottom ||
        (name.startsWith('chart-tag') && box.left < pane.right);
      return isAstray ? [...faults, `${name} is out of its place`] : faults;
    });
  });
}

async function answer(page: Page, tool: string | Locator, text: string): Promise<void> {
  await (typeof tool === 'string' ? button(page, tool) : tool).press('Enter');
  await page.getByRole('dialog').getByRole('textbox').fill(text);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

describe('the chart', () => {
  it('has periods, older bars, studies and comparison, all by keyboard @live @long', async () => {
    const { page } = await open({ path: '?panels=chart#AERO01/1m' });
    await expect(candles(page)).toHaveAccessibleName(/AERO01, 1m chart, [5-8]\d\d bars/);
    const scrolled = async (): Promise<string | null> => {
      await candles(page).press('-');
      await page.keyboard.press('ArrowLeft');
      return candles(page).getAttribute('aria-label');
    };
    await expect.poll(scrolled, { intervals: [20] }).toMatch(/\d{4} bars/);
    await button(page, 'Back to live').press('Enter');
    // A panel in a window of its own asks for a span that lies beyond the first page of bars.
    await page.evaluate(() => {
      const time = Date.now() - 3 * 86_400_000;
      const marks = [{ time, side: 'buy', quantity: '10', price: '22.25' }];
      new BroadcastChannel(`bourse.${window.name}.blue`).postMessage({
        span: { symbol: 'AERO01', from: time, to: time + 6 * 3_600_000, marks },
      });
    });
    await expect(page.locator('.chart-mark')).toHaveText('Buy 10 at 22.25');
    await expect(candles(page)).toHaveAccessibleName(/, 5m chart/);
    await button(page, 'Back to live').press('Enter');
    await expect(page.locator('.chart-mark')).toHaveCount(0);
    await expect(candles(page)).toHaveAccessibleName(/, 1m chart/);
    await candles(page).press(']');
    await expect(candles(page)).toHaveAccessibleName(/, 5m chart/);
    for (const period of ['1s', '1mo', '1h']) {
      await page.getByRole('radio', { name: period, exact: true }).press('Enter');
      await expect(candles(page)).toHaveAccessibleName(new RegExp(`, ${period} chart, \\d\\d+ bars`));
    }
    await expect(page).toHaveURL(/#AERO01\/1h$/);

    await button(page, 'Indicators').press('Enter');
    await page.getByRole('menuitemradio', { name: 'RSI' }).press('Enter');
    await page.getByLabel('Parameter 1 of RSI').fill('7');
    await page.keyboard.press('Enter');
    await expect(page.getByTitle('rsi_7')).toHaveText(/^\d+\.\d\d$/);
    await answer(page, 'Compare', 'aero02');
    await expect(page.locator(CHART).getByTitle('AERO02', { exact: true })).toHaveText(/\d\.\d\d$/);
    await candles(page).hover({ position: { x: 1_100, y: 200 } });
    await expect(page.getByTestId('legend')).toContainText('Simulated');
    await expectSound(page, CHART);

    await button(page, 'Remove RSI').press('Enter');
    await expect(page.getByTitle('rsi_7')).toHaveCount(0);
    await button(page, 'All intervals').press('Enter');
    await answer(page, page.getByRole('menuitem', { name: 'Custom interval' }), '7t');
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
    await expect(page.locator(CHART)).toContainText(/Long 3\s+101/);
    await expect(page.getByTestId('legend')).toContainText('C 101.00');
    await expect(candles(page)).toHaveAccessibleDescription(/: 1$/);

    for (const key of ['ArrowDown', 'Escape', 'Shift+ArrowUp', 'ArrowUp', 'Enter']) {
      await order.press(key);
    }
    await button(page, 'Modify').press('Enter');
    await expect.poll(bid).toBe('100.31');
    await expect(page.locator('[data-moved]')).toHaveCount(0);

    await order.dragTo(candles(page), { targetPosition: { x: 300, y: 300 } });
    await button(page, 'Modify').click();
    await expect.poll(bid).toMatch(/^100\.[5-9]\d$/);
    await expect(page.locator('[data-moved]')).toHaveCount(0);
    expect(await violations(page, CHART)).toEqual([]);

    await order.press('Delete');
    await expect(order).toHaveCount(0);
  });

  it('starts orders at a price, by mouse, keyboard and touch, in the language and zone of the user @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await Promise.all([stock.give(user, 20), stock.trade('102.00', 3)]);
    await stock.trade('101.00', 4);
    const device = { locale: 'de-DE', timezoneId: 'Asia/Kolkata', hasTouch: true };
    const { page } = await open({ path: `?panels=chart#${stock.symbol}/1h`, user, device });
    const menu = page.getByRole('dialog', { name: 'price actions' });
    const send = async (count: number): Promise<void> => {
      await page.getByTestId('confirm-send').press('Enter');
      await expect(page.locator('[data-kind=order]')).toHaveCount(count);
    };
    await expect(page.getByTestId('legend')).toContainText(/^\s*\d\d\.\d\d\.\d{4} \d\d:30.*C\s+101,00/s);

    await button(page, 'Indicators').press('Enter');
    await choice(page, 'VWAP').press('Enter');
    const { session } = await user.api.call('GET', `/v1/analysis/states/${stock.symbol}`);
    await expect(page.getByTitle('Session VWAP')).toHaveText(Number(session?.vwap).toFixed(4).replace('.', ','));

    for (const key of ['Shift+ArrowDown', 'ArrowDown', 'Enter']) {
      await candles(page).press(key);
    }
    await expect(menu.getByLabel('Quantity')).toBeFocused();
    await page.keyboard.type('7');
    await expect(menu.getByRole('button')).toContainText([
      'Buy 7 limit at 100,89',
      'Sell 7 stop at 100,89',
      'Add alert at 100,89',
    ]);
    expect(await violations(page, '.chart-menu')).toEqual([]);
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    await send(1);

    await candles(page).click({ button: 'right', position: { x: 300, y: 60 } });
    await menu.getByLabel('Price').fill('101,5');
    await menu.getByRole('button', { name: 'Buy 7 stop at 101,5' }).click();
    await send(2);
    expect(await ordersOf(user)).toEqual(['buy limit 100.89/', 'buy stop 103.54/101.50']);

    await candles(page).hover({ position: { x: 300, y: 60 } });
    await button(
      page,
      (await page.getByRole('button', { name: 'Order or alert' }).getAttribute('aria-label')) ?? '',
    ).click();
    await menu.getByRole('button', { name: 'Draw line' }).click();
    await expect(slider(page, 'Line')).toBeVisible();

    await page.setViewportSize(NARROW);
    await expect(page.getByRole('radio', { name: '1s' })).toHaveCount(0);
    await candles(page).tap({ position: { x: 100, y: 130 } });
    await page.getByRole('button', { name: 'Order or alert' }).tap();
    await menu.getByRole('button', { name: 'Sell 7 limit' }).tap();
    await send(3);
  });

  it('drags exits out of a position with their results, on a logarithmic scale @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const { symbol } = stock;
    await stock.trade('104.00', 1);
    await stock.trade('96.00', 1);
    await stock.offer('100.00', 10);
    await user.api.buy(symbol, 10, { price: '100.00' });
    const { page } = await open({ path: `?panels=chart#${symbol}/1mo`, user });
    const cost = Number((await user.api.call('GET', '/v1/positions')).positions[0]?.cost);
    const result = (price: number): string =>
      (10 * price - cost)
        .toFixed(2)
        .replace(/^(?!-)/, '+')
        .replace('-', '−');
    const tag = (label: string): Locator => page.locator('.chart-tag', { hasText: label });
    const confirm = (): Promise<void> => page.getByTestId('confirm-send').press('Enter');
    for (const name of ['Logarithmic', 'Line', 'Candles']) {
      await button(page, 'Chart type').press('Enter');
      await choice(page, name).press('Enter');
    }
    await stock.trade('100.50', 1);
    await expect(tag('Long 10')).toContainText(result(100.5));

    await slider(page, 'Add take profit').hover();
    await page.mouse.down();
    await page.mouse.move(700, 300, { steps: 3 });
    await expect(tag('Take profit 10')).toBeVisible();
    const price = Number(await slider(page, 'Add take profit').getAttribute('aria-valuenow'));
    await expect(tag('Take profit 10')).toContainText(result(price));
    await page.mouse.up();
    await confirm();
    await expect.poll(() => ordersOf(user)).toEqual([`sell limit ${price.toFixed(2)}/`]);
    await expect(slider(page, 'Add take profit')).toHaveCount(0);
    // The line lies where the pointer was, within half a tick and the rounding to pixels.
    const middle = async (): Promise<number> => ((await tag('Take profit 10').boundingBox())?.y ?? 0) + 15;
    await expect.poll(async () => Math.abs((await middle()) - 300)).toBeLessThan(2);

    for (const key of ['Shift+ArrowDown', 'Shift+ArrowDown', 'Enter']) {
      await slider(page, 'Add stop loss').press(key);
    }
    await confirm();
    await expect.poll(() => ordersOf(user)).toEqual([`sell oco ${price.toFixed(2)}/100.30`]);
    await expect(slider(page, 'Add stop loss')).toHaveCount(0);
    for (const key of ['Shift+ArrowDown', 'Enter']) {
      await slider(page, 'Stop loss 10').press(key);
    }
    await confirm();
    await expect(page.locator('[data-moved]')).toHaveCount(0);
    await expect(tag('Stop loss 10')).toContainText(`100.20 ${result(100.2)}`);
    await expectSound(page, CHART);

    await button(page, 'Cancel take profit 10').press('Enter');
    await confirm();
    await expect.poll(() => ordersOf(user)).toEqual(['sell stop /100.20']);
    await expect(slider(page, 'Add take profit')).toBeVisible();
    await slider(page, 'Stop loss 10').press('Delete');
    await expect.poll(() => ordersOf(user)).toEqual([]);

    await stock.lendTo(user, '5000');
    await stock.bid('100.00', 14);
    await user.api.sell(symbol, 14, { price: '100.00', sellShort: true });
    await expect(tag('Short 4')).toBeVisible();
    await expect(page.locator('.chart-last')).toHaveText('100.00');
    await slider(page, 'Add stop loss').press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('toast').filter({ hasText: 'must be above the last price, 100.00' })).toBeVisible();
    for (const [leg, key, orders] of [
      ['stop loss', 'Shift+ArrowUp', ['buy stop /100.10']],
      ['take profit', 'Shift+ArrowDown', ['buy oco 99.90/100.10']],
    ] as const) {
      await slider(page, `Add ${leg}`).press(key);
      await page.keyboard.press('Enter');
      await confirm();
      await expect.poll(() => ordersOf(user)).toEqual(orders);
      await expect(slider(page, `Add ${leg}`)).toHaveCount(0);
    }
    await expect(tag('Stop loss 4')).toContainText('100.10 −');
  });

  it('has no tag on a candle or on another tag, at each size, zoom and place @long', async () => {
    const [user, symbol] = [await newTrader(), 'AERO03'];
    const { averagePrice } = await user.api.buy(symbol, 5);
    const near = (index: number): string => (Number(averagePrice) * 0.97 - index / 100).toFixed(2);
    await user.api.sell(symbol, 2);
    await user.api.batch(
      Array.from({ length: 20 }, (_, index) => ({ place: { symbol, side: 'buy', quantity: 1, price: near(index) } })),
    );
    const { page } = await open({ path: `?panels=chart#${symbol}/1d`, user, viewport: LAPTOP });
    await expect(page.locator('.chart-mark')).toHaveCount(2);
    await expect(page.locator('.chart-note')).toHaveText('Simulated history');

    await page.getByRole('button', { name: /^\d+ more$/ }).press('Enter');
    const hidden = page.getByRole('menuitem').last();
    const price = (await hidden.innerText()).replace(/.* at /, '');
    await hidden.press('Enter');
    await expect(page.locator(':focus')).toHaveAttribute('aria-valuenow', price);

    for (const size of [LAPTOP, { width: 450, height: 657 }, NARROW]) {
      await page.setViewportSize(size);
      await expect.poll(async () => (await page.locator('.chart-tools').boundingBox())?.height).toBeLessThan(45);
      for (const keys of ['End', '- - -', 'ArrowLeft', '+ + + + + +', 'End - - -']) {
        await candles(page).focus();
        for (const key of keys.split(' ')) {
          await page.keyboard.press(key);
        }
        await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
        await expect.poll(() => covered(page), { message: `${keys} at ${size.width} pixels` }).toEqual([]);
      }
    }
  });

  it('keeps lines for the user, and shows an alert until it fires @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const { page } = await open({ path: `?panels=chart#${stock.symbol}`, user });
    await expect(page.getByTestId('legend')).toContainText('C 100.00');
    await button(page, 'Draw').click();
    await page.getByRole('menuitem', { name: 'Trend line' }).click();
    await page.mouse.click(400, 300);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('slider', { name: 'Trend line' })).toHaveCount(2);
    await answer(page, 'Add alert', '100.50');
    await expect(page.getByRole('slider', { name: 'Alert' })).toContainText('100.50');
    await expect
      .poll(async () => JSON.stringify((await user.api.preferences.get('drawings')) ?? {}))
      .toContain(stock.symbol);

    await page.getByRole('slider', { name: 'Alert' }).press('ArrowUp');
    await page.keyboard.press('Enter');
    await expect.poll(async () => (await user.api.alerts.list()).alerts?.[0]?.price).toBe('100.51');
    await stock.trade('100.60', 1);
    await expect(page.getByRole('slider', { name: 'Alert' })).toHaveCount(0);
  });
});
