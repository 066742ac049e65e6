import { describe } from 'node:test';
import { expect, expectSound, it, newStock, newTrader, open, reply, violations } from './harness/index.ts';

describe('the heat map and the chart beside it', () => {
  it('follow a market from its first order, through phases and a lost connection @live', async () => {
    const stock = await newStock({ traded: false });
    const { page, network } = await open({ path: `?panels=heatmap,chart#${stock.symbol}` });
    const [heatmap, chart] = [page.locator('[data-panel=heatmap]'), page.locator('[data-panel=chart]')];
    const bothAre = (status: string): Promise<unknown> =>
      Promise.all([heatmap, chart].map((panel) => expect(panel).toHaveAttribute('data-status', status)));
    const read = (key: string, text: string): Promise<void> =>
      expect
        .poll(async () => {
          await heatmap.getByRole('img').blur();
          await heatmap.getByRole('img').press(key);
          await page.evaluate(() => new Promise(requestAnimationFrame));
          return page.getByTestId('readout').textContent();
        })
        .toContain(text);
    await expect(heatmap).toHaveAttribute('data-status', 'empty');
    await page.evaluate(noteBubbles);
    await expect(chart).toContainText(`No chart data for ${stock.symbol} yet`);

    await stock.trade('100.00', 1);
    await stock.offer('100.01', 777);
    await bothAre('ready');
    await read('ArrowUp', '777 at 100.01');
    await expect(page.locator('body')).toHaveAttribute('data-bubbles');
    await expect(page.getByTestId('legend')).toContainText('C 100.00');
    expect(await violations(page, '[data-panel=heatmap]')).toEqual([]);

    await stock.phase('halted');
    await bothAre('halted');
    await stock.phase('opening-auction');
    await bothAre('auction');

    network.disconnect();
    await bothAre('disconnected');
    await stock.bid('99.99', 55);
    network.restore();
    await read('ArrowDown', '55 at 99.99');
  });
});

describe('the heat map', () => {
  it('shows the own position and orders, the cumulative delta and the volume of the day @live @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.offer('100.00', 30);
    await user.api.buy(stock.symbol, 30, { price: '100.00' });
    await user.api.buy(stock.symbol, 5, { price: '99.97' });
    await user.api.place({ symbol: stock.symbol, side: 'sell', orderType: 'stop', stopPrice: '98.00', quantity: '20' });
    await user.api.sell(stock.symbol, 10, { price: '100.02', reduceOnly: true });
    const { page } = await open({ path: `?panels=heatmap#${stock.symbol}`, user });
    const map = page.locator('[data-panel=heatmap]').getByRole('img');
    await stock.trade('100.01', 9, 'sell');

    await expect(page.getByRole('list', { name: 'Your position and orders' }).getByRole('listitem')).toHaveText([
      'Long 30 at 100.00 · +0.30',
      'Take profit 10 at 100.02',
      'Buy 5 at 99.97',
      '↓ Sell stop 20 at 98.00',
    ]);
    await map.press('ArrowDown');
    await expect(page.getByTestId('readout')).toContainText(/at 100\.00 .* delta \+22 · volume at price 31$/);
    await expectSound(page, '[data-panel=heatmap]');
  });

  it('scrolls back by keys, wheel and drag, as far as the recording goes @live @long', async () => {
    const stock = await newStock();
    await stock.bid('99.99', 55);
    // A quiet market whose oldest book is older than the longest span.
    const bids = [{ price: '99.99', quantity: '808', orders: 1 }];
    const books = [{ sequence: 1, time: (Date.now() - 7_200_000) * 1_000, bids, asks: [] }];
    const past = reply<'GET', '/v1/marketdata/orderBook/L2'>({ symbol: stock.symbol, bids, asks: [], books });
    const { page } = await open({
      path: `?panels=heatmap#${stock.symbol}`,
      prepare: ({ network }) => network.mock(/orderBook\/L2.*endTime/, () => past),
    });
    const map = page.locator('[data-panel=heatmap]').getByRole('img');
    const back = page.getByRole('button', { name: 'Back to live' });
    await expect(page.locator('.heatmap-legend'), 'the scale has grown for the sizes of the past').toContainText('K');

    await map.press('Home');
    await expect(page.getByText('Start of recording')).toBeVisible();
    await map.press('ArrowDown');
    await expect(page.getByTestId('readout')).toContainText('808 at 99.99');
    await map.press('End');
    await expect(back).toBeHidden();

    await map.hover();
    await page.mouse.wheel(-300, 0);
    await back.click();
    await expect(back).toBeHidden();
    await map.dragTo(map, { sourcePosition: { x: 200, y: 100 }, targetPosition: { x: 500, y: 100 } });
    await expect(back).toBeVisible();
    await map.press('PageDown');
    await expect(back).toBeHidden();
  });
});

/** Runs in the page. Marks the body when the round picture of a trade is drawn inside a canvas. */
function noteBubbles(): void {
  const { drawImage } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.drawImage = function (this: CanvasRenderingContext2D, ...values: unknown[]): void {
    const [, x, y, width, height] = values as number[];
    if (values.length === 5 && width === height && x > 0 && x < this.canvas.width && y > 0 && y < this.canvas.height) {
      document.body.dataset['bubbles'] = '';
    }
    Reflect.apply(drawImage, this, values);
  };
}
