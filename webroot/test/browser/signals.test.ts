import { describe, it } from 'node:test';
import { expect, newStock, open, operator, violations } from './harness/index.ts';

describe('signals', () => {
  it('stay under the pointer and the focus, are explained, and are marked on the chart by engine', async () => {
    const stock = await newStock();
    await stock.trade('100.10', 7);
    const { api } = await operator();
    const published = (): Promise<unknown> => api.call('GET', `/v1/analysis/states/${stock.symbol}`).catch(() => ({}));
    await expect.poll(published).toMatchObject({ signals: [{ class: 'ABOVE' }] });
    const { page } = await open({ path: `?panels=signals,chart#${stock.symbol}` });
    const rows = page.locator('[data-panel=signals] tbody tr');
    const candles = page.locator('[data-panel=chart]').getByRole('img');
    await page.getByRole('radio', { name: 'This instrument' }).click();
    await expect(rows).toHaveText([/Above\s*crossover\s*100.10/]);

    await rows.first().hover();
    await stock.trade('99.00', 1);
    await expect(page.getByTestId('waiting')).toHaveText('1 new');
    await expect(rows).toHaveText([/Above/]);

    await rows.getByRole('button', { name: 'Explain' }).press('Shift');
    await page.mouse.move(0, 0);
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    await expect(rows).toHaveText([/Above/]);

    await page.keyboard.press('Enter');
    await expect(page.getByTestId('verdict')).toHaveText('Equal to the byte');
    await expect(page.getByRole('dialog')).toContainText('7 at 100.10');
    expect(await violations(page, 'dialog')).toEqual([]);
    await page.keyboard.press('Escape');

    await page.getByRole('button', { name: 'Signals', exact: true }).click();
    await expect(candles).toHaveAccessibleDescription(/: 2$/);
    await page.getByRole('switch', { name: 'crossover' }).uncheck();
    await expect(candles).toHaveAccessibleDescription(/: 0$/);

    await page.getByRole('radio', { name: 'Up and down' }).click();
    await expect(rows.nth(5)).toBeVisible();
    await page.getByRole('group', { name: 'Signals', exact: true }).last().hover();
    await expect(rows.filter({ hasText: /Inside|Normal/ })).toHaveCount(0);
    const cell = rows.nth(5).getByRole('cell').nth(1);
    const symbol = await cell.innerText();
    await cell.click();
    await expect.poll(() => candles.getAttribute('aria-label')).toContain(symbol);
  });
});
