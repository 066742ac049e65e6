import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, type TestContext } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { expect, expectSound, it, newStock, newTrader, open } from './harness/index.ts';
import { operate } from './harness/system.ts';

const PANEL = '[data-panel=alerts]';
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const toasts = (page: Page, hasText: string): Locator => page.getByTestId('toast').filter({ hasText });

interface Received {
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** A receiver of webhooks on this machine, which `bourse.properties` allows. */
async function newReceiver(test: TestContext): Promise<{ url: string; received: Received[] }> {
  const received: Received[] = [];
  const server = createServer(async (request, response) => {
    received.push({ headers: request.headers, body: await text(request) });
    response.end();
  }).listen(0, '127.0.0.1');
  test.after(() => server.close());
  await once(server, 'listening');
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/hook`, received };
}

async function setAlert(page: Page, price: string): Promise<void> {
  await button(page, 'New alert').press('Enter');
  await expect(page.getByRole('textbox', { name: 'Price' })).toBeFocused();
  await page.keyboard.type(price);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

describe('alerts', () => {
  it('fire in the browser of a visitor, and move to the server at the sign-in', async () => {
    const stock = await newStock();
    const { symbol } = stock;
    const alerts = [
      { id: 'waits', symbol, direction: 'falls', price: '90.00' },
      { id: 'fires', symbol, direction: 'rises', price: '100.50' },
    ];
    const { page } = await open({
      path: `?panels=alerts#${symbol}`,
      storage: { 'bourse.alerts': JSON.stringify(alerts) },
    });
    const rows = page.locator(`${PANEL} tbody tr`);
    await expect(rows).toHaveText([/90.00.*Active/s, /100.50.*Active/s]);

    await stock.trade('100.60', 1);
    await expect(rows).toHaveText([/90.00.*Active/s, /100.50.*100.60/s]);

    await page.getByTestId('try-out').press('Enter');
    await expect(button(page, 'Webhook')).toBeVisible();
    await expect(rows).toHaveText([/90.00.*Active/s]);
    await setAlert(page, '101');
    await expect(rows).toHaveText([/Rises to 101/, /Falls to 90.00/]);
  });

  it('fire while the page is closed, go to a webhook outside the own network, and are told on return @live @long', async (test) => {
    const [stock, user, { url, received }] = await Promise.all([newStock(), newTrader(), newReceiver(test)]);
    const path = `?panels=alerts#${stock.symbol}`;
    const { page } = await open({ path, user });
    const dialog = page.getByRole('dialog');
    await setAlert(page, '100.50');

    await button(page, 'Webhook').press('Enter');
    await expect(dialog.getByRole('textbox')).toBeFocused();
    await page.keyboard.type('https://169.254.169.254/latest');
    await page.keyboard.press('Enter');
    await expect(dialog.getByRole('alert')).toHaveText('The URL does not resolve to a public address');
    await dialog.getByRole('textbox').fill(url);
    await page.keyboard.press('Enter');
    const secret = await dialog.getByRole('textbox', { name: 'Secret' }).inputValue();
    await expect(dialog.getByRole('status')).toHaveText('No deliveries yet.');
    await button(page, 'Send test').press('Enter');
    await expect(dialog.getByRole('status')).toHaveText(/Delivered.*Status 200/);
    await expectSound(page, 'dialog');
    await page.close();

    // The price only touches the level.
    await stock.trade('100.60', 1);
    await stock.trade('100.00', 1);
    await expect.poll(() => received.map(({ body }) => JSON.parse(body).type)).toEqual(['alert.test', 'alert.fired']);
    const { headers, body } = received[1] as Received;
    const signature = createHmac('sha256', Buffer.from(secret.replace('whsec_', ''), 'base64'))
      .update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`)
      .digest('base64');
    expect(headers['webhook-signature']).toBe(`v1,${signature}`);

    const { page: later } = await open({ path, user });
    await expect(toasts(later, `While you were away: ${stock.symbol} has risen to 100.60`)).toBeVisible();
    await expect(later.getByRole('row', { name: stock.symbol })).toContainText(
      /Rises to 100.50.*100.60.*Webhook sent/s,
    );
    await expect.poll(async () => (await user.api.alerts.list()).firings?.map(({ seen }) => seen)).toEqual([true]);
    await expectSound(later, PANEL);
  });

  it('are the same in two browsers, with those of 0.2.0, and sound at once @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const earlier = { symbol: stock.symbol, direction: 'falls' };
    await user.api.preferences.put('alerts', {
      value: [
        { ...earlier, id: 'waits', price: '91.00' },
        { ...earlier, id: 'fired', price: '92.00', firedAt: 1 },
      ],
    });
    const path = `?panels=alerts#${stock.symbol}`;
    const { page } = await open({ path, user });
    await expect.poll(() => user.api.preferences.names()).not.toContain('alerts');
    const { page: other } = await open({ path, user, spoils: true });

    await setAlert(page, '100.50');
    await setAlert(other, '99,50');
    for (const each of [page, other]) {
      await expect(each.locator(`${PANEL} tbody tr`)).toHaveText([
        /Falls to 99.50/,
        /Rises to 100.50/,
        /Falls to 91.00/,
      ]);
    }
    await page.getByRole('row', { name: '91.00' }).getByRole('button', { name: 'Remove' }).press('Enter');
    await expect(other.getByRole('row', { name: '91.00' })).toHaveCount(0);

    const heard = await other.evaluateHandle(() => {
      const events: string[] = [];
      OscillatorNode.prototype.stop = () => events.push('note');
      const Notification = class {
        static readonly permission = 'granted';
        constructor(_title: string, { body }: { body: string }) {
          events.push(body);
        }
      };
      Object.assign(window, { Notification });
      return events;
    });
    await stock.trade('99.40', 1);
    const message = `${stock.symbol} has fallen to 99.40`;
    await Promise.all([page, other].map((each) => expect(each.getByText(message, { exact: true })).toBeVisible()));
    expect(await heard.jsonValue()).toEqual(['note', 'note', message]);
  });

  it('of a visitor wait in the browser, with those of 0.2.0, follow a split, and move to the server at the sign-in @live @long', async () => {
    const stock = await newStock();
    const { symbol } = stock;
    const { page } = await open({ path: `?panels=alerts#${symbol}` });
    const rows = page.locator(`${PANEL} tbody tr`);
    const earlier = [
      { id: 'waits', symbol, direction: 'falls', price: '90.00' },
      { id: 'gone', symbol: 'GONE', direction: 'falls', price: '1.00' },
      { id: 'fired', symbol, direction: 'falls', price: '92.00', firedAt: Date.now() },
    ];
    await page.evaluate((text) => localStorage.setItem('bourse.alerts', text), JSON.stringify(earlier));
    await expect(page.locator(PANEL)).toContainText('Alerts are only active while this page is open. Log in');
    await setAlert(page, '100.50');

    await stock.trade('100.60', 1);
    await stock.trade('100.00', 1);
    await expect(page.getByText(`${symbol} has risen to 100.60`, { exact: true })).toBeVisible();
    await operate('POST', '/v1/corporateActions', { symbol, type: 'split', newShares: 2, oldShares: 1, now: true });
    await expect(rows).toHaveText([/45.00.*Active/s, /Inactive.*GONE is not currently trading/s, /100.60/, /92.00/]);
    await expectSound(page, PANEL);

    await button(page, 'Try it').first().press('Enter');
    await expect(toasts(page, 'An older alert was removed (GONE: Falls to 1.00). No instrument has')).toBeVisible();
    await expect(rows).toHaveText([/45.00.*Active/s]);
    await expect(button(page, 'Webhook')).toBeVisible();
  });

  it('wait for signals of engines that run, with and without a user, and for instruments that the exchange does not list @live @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    const { api } = user;
    const onSignal = { symbol: stock.symbol, type: 'signal' } as const;
    for (const [terms, field, message] of [
      [{ engine: 'rnage' }, 'engine', /^No engine has the ID 'rnage', expected one of .*range/],
      [{ class: 'UP' }, 'class', /^No engine has the class 'UP', expected one of .*NEW_HIGH/],
      [
        { engine: 'range', class: 'ABOVE' },
        'class',
        /^The engine range has no class 'ABOVE', expected one of INSIDE, NEW_HIGH, NEW_LOW$/,
      ],
    ] as const) {
      await assert.rejects(api.alerts.set('typo', { ...onSignal, ...terms }), { field, message });
    }
    await api.alerts.set('high', { ...onSignal, engine: 'range', class: 'NEW_HIGH' });
    const { page } = await open({ path: `?panels=alerts#${stock.symbol}` });

    await button(page, 'New alert').press('Enter');
    await page.getByRole('radio', { name: 'Price' }).press('ArrowRight');
    await page.getByRole('combobox', { name: 'Signal' }).selectOption('NEW_HIGH');
    await expectSound(page, 'dialog');
    await button(page, 'Set alert').press('Enter');
    const row = page.getByRole('row', { name: stock.symbol });
    await expect(row).toContainText('Active');
    // The engine looks back twenty trades.
    await Promise.all([...Array<string>(20).fill('100.00'), '100.20'].map((price) => stock.offer(price, 1)));
    await stock.bid('100.20', 21);
    await expect(row).toContainText(/Signal: New high.*high of 100.00.*100.20/s);
    await expect.poll(async () => (await api.alerts.list()).firings?.[0]?.signal?.class).toBe('NEW_HIGH');

    await api.alerts.set('index', { symbol: '^INDEX', type: 'price', direction: 'rises', price: '0' });
    await expect.poll(async () => (await api.alerts.list()).firings?.[0]?.alert.symbol).toBe('^INDEX');
  });
});
