import { describe } from 'node:test';
import type { Configuration } from '../../src/rest.ts';
import { expect, expectSound, it, newStock, open } from './harness/index.ts';

describe('the opening of the market', () => {
  it('shows its steps in place of the panels, and then the change since the previous close', async () => {
    const stock = await newStock();
    await stock.trade('100.10', 1);
    // ProxyIT gets the same step from the server.
    let starting: Configuration['starting'] = { text: 'Listing 100 instruments', number: 4, steps: 6 };
    const { page, network } = await open({
      path: `?panels=watchlist#${stock.symbol}`,
      prepare: ({ network }) => {
        network.rewriteFrames(() => ({ live: false }));
        network.mock(/config.json/, async ({ send }) => ({ json: { ...(await send<Configuration>()), starting } }));
      },
    });
    await expect(page.getByTestId('starting')).toHaveText('Listing 100 instruments');
    await expect.poll(() => page.evaluate('window.bourse.connection')).toBe('stale');
    await expect(page.locator('body')).not.toContainText(/Delayed|closed/);
    await expectSound(page);

    // A market of a few minutes has no previous close. BrowserClientsTest has it in the same place of a row.
    network.rewriteFrames(({ rows = [] }) => ({
      rows: rows.map(([id, time, last, volume]) => [id, time, last, volume, null, last, last, 8008]),
    }));
    starting = undefined;

    await expect(page.getByTestId('starting')).toHaveCount(0);
    await expect(page.locator('#instrument')).toContainText('+25.00%');
  });
});
