/* ./bourse screenshots: captures the documentation's screenshots, or with --all every panel in every theme. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright-core';
import { Bourse } from '../../clients/typescript/src/bourse.ts';
import { signIn } from '../test/browser/harness/sign-in.ts';
import { choose, panelsOf, THEMES } from '../test/browser/harness/workspace.ts';
import { untilLoaded, withBourse, type Session } from './bourse-process.ts';

const { values } = parseArgs({ options: { all: { type: 'boolean' }, seconds: { type: 'string', default: '240' } } });

await withBourse([], async (session) => {
  console.log(`Running the market for ${values.seconds} s to fill the heat map.`);
  const filled = sleep(Number(values.seconds) * 1_000);
  const trader = await open(session);
  if (!values.all) {
    await save(trader, '../docs/pictures/watch.png', 60_000);
  }
  await filled;

  await trade(trader, session.url);
  await (values.all ? everyPanel(trader, false) : tradersPictures(trader, session));
  await trader.close();

  const operator = await open(session);
  await signIn(operator, { name: 'operator', password: readFileSync(session.passwordFile, 'utf8').trim() });
  await (values.all ? everyPanel(operator, true) : layoutPicture(operator, 'Operate', 'console'));
});

async function open({ browser, url }: Session): Promise<Page> {
  const page = await browser.newPage({ baseURL: url, viewport: { width: 1680, height: 960 }, colorScheme: 'dark' });
  await page.goto('/');
  await page.getByRole('button', { name: 'Got it' }).click();
  return page;
}

/** Opens a demo account with some positions, their exits, and open orders. */
async function trade(page: Page, url: string): Promise<void> {
  const [answer] = await Promise.all([
    page.waitForResponse(/\/v1\/demo/),
    page.getByRole('button', { name: 'Try it' }).first().click(),
  ]);
  const headers = { authorization: `Bearer ${(await answer.json()).accessToken}` };
  const buy = (order: object): Promise<unknown> =>
    page.request.post('/v1/order', { headers, data: { side: 'buy', ...order }, failOnStatusCode: true });
  const bourse = new Bourse(url);
  const { instruments } = await bourse.call('GET', '/v1/instruments');
  for (const { symbol } of instruments.filter((_, index) => index % 23 === 0).slice(0, 5)) {
    const { bids, asks } = await bourse.call('GET', `/v1/marketdata/orderBook/L2?symbol=${symbol}&depth=10`);
    const exits = { takeProfitPrice: asks.at(-1)?.price, stopLossPrice: bids.at(-1)?.price };
    await buy({ symbol, orderType: 'market', quantity: '60', ...exits });
    await buy({ symbol, orderType: 'limit', quantity: '20', price: bids.at(-2)?.price });
  }
}

async function tradersPictures(page: Page, session: Session): Promise<void> {
  await phonePicture(page, session);
  await page.getByRole('tab', { name: 'Positions' }).click();
  await save(page, '../docs/pictures/trade.png');
  await layoutPicture(page, 'Order flow', 'order-flow');
}

/** Three screens of the same user's phone, side by side. */
async function phonePicture(trader: Page, { browser, url }: Session): Promise<void> {
  const storageState = await trader.context().storageState();
  const phone = await browser.newPage({ storageState, viewport: { width: 390, height: 780 }, colorScheme: 'dark' });
  await phone.goto(url);
  await choose(phone, 'Appearance', 'Comfortable');
  const screens: string[] = [];
  for (const control of ['[role=tab]:has-text("Watchlist")', '[role=tab]:has-text("Chart")', '#trade-bar .buy']) {
    await phone.click(control);
    await untilLoaded(phone);
    await sleep(2_000);
    screens.push(`<img src="data:image/png;base64,${(await phone.screenshot()).toString('base64')}">`);
  }
  await phone.goto('about:blank');
  await phone.setContent(`<body style="margin: 0; display: flex; gap: 24px; width: max-content">${screens.join('')}`);
  await phone.locator('body').screenshot({ path: '../docs/pictures/phone.png', omitBackground: true });
  await phone.close();
}

async function layoutPicture(page: Page, layout: string, name: string): Promise<void> {
  await choose(page, 'Layouts', layout);
  await save(page, `../docs/pictures/${name}.png`);
}

async function everyPanel(page: Page, ofOperator: boolean): Promise<void> {
  await page.setViewportSize({ width: 800, height: 600 });
  for (const { id } of await panelsOf(page, ofOperator)) {
    await page.goto(`/?panel=${id}`);
    for (const theme of THEMES) {
      await choose(page, 'Appearance', theme);
      await save(page, `target/screenshots/panels/${id}-${theme.toLowerCase().replaceAll(' ', '-')}.png`, 300);
    }
  }
}

async function save(page: Page, path: string, settleFor = 5_000): Promise<void> {
  await untilLoaded(page);
  await page.mouse.click(0, 0);
  await sleep(settleFor);
  await page.getByTestId('toast').first().waitFor({ state: 'detached' });
  await page.screenshot({ path });
  console.log(resolve(path));
}
