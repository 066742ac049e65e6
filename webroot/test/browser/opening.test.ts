import { describe, it } from 'node:test';
import { expect, expectSound, newStock, open } from './harness/index.ts';

describe('the opening of the market', () => {
  it('shows its steps in place of the panels, and then the change since the previous close', async () => {
    const stock = await newStock();
    await stock.trade('100.10', 1);
    let starting: object | undefined = { text: 'Listing 100 instruments', number: 4, steps: 6 };
    const { page, network } = await open({
      path: `?panels=watchlist#${stock.symbol}`,
      spoils: true,
      prepare: ({ page, network }) => {
        network.rewrite(/eventbus/, (frame) => frame.replace('"live":true', '"live":false'));
        return page.route('**/config.json', async (route) =>
          route.fulfill({ json: { ...(await (await route.fetch()).json()), starting } }),
        );
      },
    });
    await expect(page.getByTestId('starting')).toHaveText('Listing 100 instruments');
    await expect.poll(() => page.evaluate('window.bourse.connection')).toBe('stale');
    await expect(page.locator('body')).not.toContainText(/Stale|closed/);
    await expectSound(page);

    // The row of a stock that trades at 100.10 gets a previous close of 80.08.
    network.rewrite(/eventbus/, (frame) => frame.replace(/(\[\d+,\d+,10010(?:,[^,\]]+){7})\]/g, '$1,8008]'));
    starting = undefined;

    await expect(page.getByTestId('starting')).toHaveCount(0);
    await expect(page.locator('#instrument')).toContainText('+25.00%');
  });
});
