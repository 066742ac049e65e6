import { describe } from 'node:test';
import { expect, it, open } from './harness/index.ts';

describe('the documentation of the API', () => {
  it('is linked from the page, lists the calls, and makes one @live', async () => {
    const { page } = await open({ path: '?panels=keys' });
    await page.getByTestId('docs').click();
    await expect.poll(() => page.locator('.call').count()).toBeGreaterThan(60);

    const call = page.locator('[data-operation=analysisInstruments]');
    await call.locator('> summary').click();
    await call.locator('button').first().click();

    await expect(call.locator('form + pre')).toHaveText(/^200/);
  });
});
