import { describe, it } from 'node:test';
import { expect, newStock, open, violations } from './harness/index.ts';

describe('the heat map and the chart beside it', () => {
  it('follow a market from its first order, through phases and a lost connection', async () => {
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
    await expect(chart).toContainText(`No candles of ${stock.symbol} yet`);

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
