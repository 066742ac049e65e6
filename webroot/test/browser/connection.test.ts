import { describe } from 'node:test';
import type { Page } from 'playwright-core';
import { advance, expect, it, open, type Opened, type PageOptions } from './harness/index.ts';

const BRIDGE = /^\/eventbus\//;

describe('the connection', () => {
  it('shows that the server is down, keeps the last rows, and recovers by itself', async () => {
    const { page, network } = await openLive();

    network.disconnect();
    await expect(page.getByTestId('connection')).toContainText('Disconnected');
    await expect(page.getByTestId('banner')).toContainText(/closed|not responding/);
    await expect(page.getByText(/Retrying|Reconnecting/)).toBeVisible();
    await expect(page.getByTestId('market-row').first()).toBeVisible();
    const last = await page.getByTestId('market-row').allTextContents();

    await advance('10s');
    network.restore();
    await expect(page.getByTestId('banner')).toBeEmpty();
    await expect.poll(() => page.getByTestId('market-row').allTextContents()).not.toEqual(last);
  });

  it('connects at once if the user presses the button', async () => {
    const { page, network } = await openLive({ spoils: true, prepare: ({ page }) => page.clock.install() });
    network.disconnect();
    await expect(page.getByTestId('connection')).toContainText('Disconnected');
    // The page cannot try again by itself while its clock stands still.
    await page.clock.pauseAt(Date.now() + 600_000);
    network.restore();

    await expect
      .poll(async () => {
        await page
          .getByTestId('retry')
          .evaluateAll((buttons) => buttons.forEach((button) => (button as HTMLElement).click()));
        return page.getByTestId('connection').innerText();
      })
      .not.toBe('Disconnected');
  });

  it('connects as a new client after a lost frame @long', async () => {
    const { page, network } = await openLive();
    const clients = (): number => new Set(network.sent.join().match(/frames\.[\w-]+/g)).size;
    const before = clients();

    let frames = 0;
    network.rewrite(BRIDGE, (message) => (message.includes('sequence') && frames++ % 2 === 0 ? undefined : message));
    await expect.poll(() => page.evaluate('window.bourse.gaps')).toBeGreaterThan(0);
    network.restore();

    await expect.poll(clients).toBeGreaterThan(before);
    await untilConnected(page);
  });

  it('is stale without new prices, and lost if the server sends nothing @long', async () => {
    const { page, network } = await openLive();

    network.rewrite(BRIDGE, (message) => message.replace(/(live\\?":)true/g, '$1false'));
    await expect(page.getByTestId('banner')).toContainText('Feed delayed. Last update');
    await expect(page.getByTestId('connection')).toContainText('Delayed');
    await expect(page.locator('[data-status=stale]')).toHaveCount(0);
    network.restore();
    await untilConnected(page);

    network.freeze();
    await expect(page.getByTestId('connection')).toContainText('Disconnected');
    network.restore();
    await untilConnected(page);
  });

  it('says why the server has rejected a view, until it accepts one', async () => {
    const { page } = await openLive();
    await page.evaluate(() => {
      const { send } = WebSocket.prototype;
      WebSocket.prototype.send = function (text: string) {
        send.call(this, text.replace('"sort":"last"', '"sort":"luck"'));
      };
    });

    await page.getByTestId('sort-last').press('Enter');
    await expect(page.getByTestId('banner')).toContainText(/sort must be .*, but is 'luck'/);

    await page.getByTestId('sort-symbol').press('Enter');
    await expect(page.getByTestId('banner')).toBeEmpty();
  });

  it('works behind a proxy that blocks WebSockets', async () => {
    const { network } = await openLive({ prepare: ({ network }) => network.disconnect(/websocket$|stream$/) });

    expect(network.sent).toEqual([]);
  });
});

async function openLive(options: PageOptions = {}): Promise<Opened> {
  const opened = await open({ path: '?panels=watchlist', ...options });
  await untilConnected(opened.page);
  await expect(opened.page.getByTestId('market-row').first()).toBeVisible();
  return opened;
}

async function untilConnected(page: Page): Promise<void> {
  await expect(page.getByTestId('connection')).toHaveText(/Live|Reconnected/);
}
