import { describe } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import {
  clipped,
  expect,
  expectSound,
  it,
  LAPTOP,
  LARGE,
  NARROW,
  newBroker,
  newStock,
  newTrader,
  open,
  refusal,
  signIn,
  violations,
} from './harness/index.ts';
import { operate } from './harness/system.ts';

const TICKET = '[data-panel=ticket]';

/** A trader's ticket, for a stock with a bid of 99.00 and offers from 101.00. */
async function openTicket(options: Parameters<typeof open>[0] = {}) {
  const [stock, user] = await Promise.all([newStock(), newTrader()]);
  await Promise.all([stock.bid('99.00', 500), stock.offer('101.00', 10), stock.offer('102.00', 500)]);
  const opened = await open({ path: `?panels=ticket#${stock.symbol}`, user, viewport: NARROW, ...options });
  const ticket = opened.page.locator(TICKET);
  await expect(quote(opened.page, 'Ask')).toContainText('101.00');
  await expect(quote(opened.page, 'Last')).toContainText('100.00');
  return { ...opened, stock, user, ticket, dialog: opened.page.getByRole('dialog') };
}

function quote(page: Page, name: 'Ask' | 'Last'): Locator {
  return page.locator(TICKET).getByRole('button', { name: new RegExp(`^${name}`) });
}

function control(page: Page, name: string): Locator {
  return page.locator(`${TICKET} [name=${name}]`);
}

async function enter(page: Page, values: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, value] of Object.entries(values)) {
    await control(page, name)[['kind', 'timeInForce', 'size', 'exitUnit'].includes(name) ? 'selectOption' : 'fill'](
      value,
    );
  }
}

/** Confirms by keyboard, and waits for the answer. */
async function confirm(page: Page, text: string | RegExp): Promise<void> {
  await expect(page.getByRole('dialog')).toContainText(text);
  await page.getByTestId('confirm-send').press('Enter');
  await expect(page.getByTestId('review')).toBeEnabled();
}

async function send(page: Page, values: Readonly<Record<string, string>>, text: string | RegExp): Promise<void> {
  await enter(page, values);
  await page.getByTestId('review').press('Enter');
  await confirm(page, text);
}

describe('the ticket', () => {
  it('keeps what the trader has entered, explains mistakes, and fits into a small panel', async () => {
    const { page, network, ticket, stock } = await openTicket({ viewport: { width: 390, height: 560 } });
    await enter(page, { kind: 'market' });
    await enter(page, { kind: 'limit' });
    await expect(control(page, 'timeInForce')).toHaveValue('gtc');

    await enter(page, { price: '', quantity: 'abc' });
    await page.keyboard.press('Enter');
    await expect(ticket.getByRole('alert')).toHaveText(['Quantity: Enter a number', 'Limit: Required']);
    await enter(page, { quantity: '1', price: '200' });
    await expect(ticket).toContainText('The limit price is 100.0 % above the market price of 100.00.');

    await ticket.getByRole('button', { name: 'Ask' }).click();
    await control(page, 'price').press('ArrowUp');
    await expect(control(page, 'price')).toHaveValue('101.01');
    await ticket.getByLabel('Post-only').check();
    await page.getByTestId('review').press('Enter');
    await expect(ticket.getByRole('alert')).toContainText('trade immediately');
    await ticket.getByRole('button', { name: '10%' }).click();
    await expect(control(page, 'quantity')).toHaveValue('99');

    await enter(page, { timeInForce: 'gtd' });
    await ticket.getByLabel('Post-only').uncheck();
    await ticket.getByLabel('Bracket').check();
    await ticket.getByText('More options').click();
    await expect(page.getByTestId('review')).toBeInViewport({ ratio: 1 });
    await expect.poll(async () => [...(await clipped(page, TICKET)), ...(await violations(page, TICKET))]).toEqual([]);

    await stock.phase('halted');
    await expect(ticket).toHaveAttribute('data-status', 'halted');
    await stock.phase('opening-auction');
    await expect(ticket).toHaveAttribute('data-status', 'auction');

    const listedLater = await newStock();
    network.freeze(/marketdata/);
    await page.evaluate((symbol) => (location.hash = symbol), listedLater.symbol);
    await expect(page.getByTestId('review')).toContainText(listedLater.symbol);
    await expect(control(page, 'quantity')).toHaveValue('99');
    await control(page, 'price').focus();
    network.restore();
    await expect(control(page, 'price')).toHaveValue('100.00');
    await page.keyboard.type('97');
    await expect(control(page, 'price'), 'typing replaces a limit that has just been suggested').toHaveValue('97');
  });

  it('shares its size with the ladder, and a position of that size fits a phone', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.offer('101.00', 500);
    const { page } = await open({ path: `?panels=ticket,ladder#${stock.symbol}`, user, viewport: LAPTOP });
    const inLadder = page.getByRole('textbox', { name: 'Order size' });
    await expect(control(page, 'quantity')).toHaveValue('10');
    await enter(page, { quantity: '25' });
    await expect(inLadder).toHaveValue('25');
    await inLadder.fill('x');
    await expect(control(page, 'quantity')).toHaveValue('25');
    await inLadder.fill('120');
    await expect(control(page, 'quantity')).toHaveValue('120');
    await send(page, { kind: 'market' }, /Buy 120 /);

    const phone = await open({ path: '?panels=positions', user, viewport: { width: 360, height: 700 } });
    await expect(phone.page.getByRole('button', { name: `Close ${stock.symbol}` })).toBeInViewport({ ratio: 1 });
    await expect(phone.page.getByRole('columnheader')).toHaveText([/Symbol/, /Quantity/, /Unrealized/, /Actions/]);
  });

  it('shows cost and risk, places contingent orders, and trades by hotkeys @long', async () => {
    const { page, ticket, stock, user } = await openTicket();
    await stock.give(user, 100);
    await send(page, { kind: 'market', quantity: '20' }, /20 at 101.50[^]*Cost\s*2,030.00 USD/);
    await ticket.getByLabel('Bracket').press('Space');
    await send(
      page,
      { size: 'amount', amount: '1,100.00', takeProfitPrice: '108', stopLossPrice: '98' },
      /at stop loss\s*−40.00 USD/,
    );
    await ticket.getByRole('radio', { name: 'Buy' }).press('ArrowRight');
    await expect(page.getByTestId('available'), 'the shares of the exit count').toHaveText('of 130 shares');
    await send(page, { kind: 'trailing', quantity: '5', trailingBps: '5' }, 'trailing by 5.00 %');
    await send(page, { kind: 'oco', price: '105', stopPrice: '95' }, 'when the price reaches 95');
    await page.keyboard.press('Shift+D');
    await confirm(page, 'at 99.00 or better');
    expect(await user.api.orders()).toMatchObject([
      { orderType: 'oco', quantity: '10', price: '108.00', stopPrice: '98.00' },
      { orderType: 'stop', trailingBps: 500, reduceOnly: true },
      { orderType: 'oco', quantity: '5', price: '105.00', stopPrice: '95.00' },
      { side: 'buy', quantity: '5', price: '99.00' },
    ]);

    await expect(ticket.getByRole('button', { name: 'Reverse' })).toBeDisabled();
    await stock.lendTo(user, '50000');
    await page.keyboard.press('Shift+R');
    await confirm(page, /Sell short 260 .* cancelled first/);
    await stock.offer('100.00', 130); // At 102.00, the buy would get a warning.
    await expect(quote(page, 'Ask')).toContainText('100.00');
    await page.keyboard.press('Shift+C');
    await expect(page.getByTestId('confirm-send')).toBeFocused();
    await page.keyboard.type('HEM01');
    await expect(page.getByRole('button', { name: 'Back' }), 'a typed symbol confirms nothing').toBeFocused();
    await confirm(page, 'Buy 130');
    expect(await user.api.positions()).toMatchObject([{ quantity: '0', openBuyQuantity: '0' }]);

    await ticket.getByRole('radio', { name: 'Sell' }).press('Space');
    await expect(ticket).toContainText('You have no position to sell. To go short, select “Sell short”.');
    await ticket.getByLabel('Sell short').press('Space');
    await expect(ticket).not.toContainText('You have no position to sell');
  });

  it('places an order once despite a held key and a lost answer, and can cancel on disconnect', async () => {
    const { page, network, ticket, dialog, user } = await openTicket();
    await enter(page, { quantity: '1,000', price: '90' });
    await page.keyboard.down('Enter');
    await expect(page.getByTestId('confirm-send')).toBeFocused();
    await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    await expect(dialog).toContainText('Buy 1,000');

    // The order arrives. Its answer is a timeout, with a pause that is too long to retry without asking.
    network.mock(/order$/, (call) => call.send().then(() => refusal('unknown-outcome')), { times: 1 });
    await page.keyboard.press('Enter');
    await confirm(page, 'The order status is unknown.');
    expect(await user.api.orders()).toHaveLength(1);

    await ticket.getByText('More options').press('Enter');
    await ticket.getByLabel('Cancel on disconnect').press('Space');
    await send(page, { quantity: '1', price: '91' }, 'cancel on disconnect');
    network.disconnect();
    await expect(ticket).toHaveAttribute('data-status', 'disconnected');
    await expect
      .poll(() => user.api.orders({ status: 'all' }))
      .toMatchObject([{ status: 'new' }, { cancelReason: 'disconnected' }]);
  });

  it('sizes a short sale that the exchange takes, beside own shares and a dearer short sale, and cancels by a hotkey', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.lendTo(user, '10000');
    await stock.offer('100.00', 100);
    await user.api.buy(stock.symbol, 100, { price: '100.00' });
    await user.api.sell(stock.symbol, 100, { price: '104.00', sellShort: true });
    const { page } = await open({ path: `?panels=ticket#${stock.symbol}`, user });
    const ticket = page.locator(TICKET);
    await expect(control(page, 'price')).toHaveValue('104.00');

    await ticket.getByRole('radio', { name: 'Buy' }).press('ArrowRight');
    await ticket.getByLabel('Sell short').press('Space');
    await enter(page, { price: '100.00' });

    await expect(ticket.getByTestId('available')).toHaveText(/of 99\s+shares/);
    await user.api.sell(stock.symbol, 99, { price: '100.00', sellShort: true });

    await page.getByTestId('review').press('Shift+X');
    await confirm(page, 'Cancel all open orders');
    await expect.poll(() => user.api.orders()).toEqual([]);
  });

  it('sells short with a bracket and a size from the risk, and chart and ladder show the exit @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await stock.lendTo(user, '10000');
    await Promise.all([stock.bid('100.00', 50), stock.offer('100.10', 1)]);
    const { page } = await open({ path: `?panels=ticket,chart,ladder#${stock.symbol}`, user, viewport: LARGE });
    const ticket = page.locator(TICKET);
    const told = page.getByRole('region', { name: 'Notifications' }).getByTestId('toast');
    await expect(control(page, 'price')).toHaveValue('100.10');

    await ticket.getByRole('radio', { name: 'Buy' }).press('ArrowRight');
    await expect(ticket.getByLabel('Bracket'), 'a plain sell has none').toHaveCount(0);
    await ticket.getByLabel('Sell short').press('Space');
    await expect(ticket.getByTestId('available')).toHaveText(/of 99\s+shares/);
    await ticket.getByRole('button', { name: '25%' }).press('Enter');
    await expect(control(page, 'quantity')).toHaveValue('24');
    await enter(page, { size: 'risk', risk: '2.50', exitUnit: 'ticks', takeProfitPrice: '6', stopLossPrice: '5' });
    await expect(page.getByTestId('derived')).toContainText('50 shares · target 99.94 · stop 100.05');
    await expect(page.getByTestId('outlook')).toContainText(/at take profit\s*3.00 USD[^]*at stop loss\s*−2.50 USD/);
    await expectSound(page, TICKET);
    await send(page, {}, /Sell short 50 [^]*stop loss at 100.05/);

    await expect(page.getByRole('slider', { name: 'Take profit 50' })).toBeVisible();
    await expect(page.getByRole('slider', { name: 'Stop loss 50' })).toBeVisible();
    const rows = page.getByRole('grid', { name: 'Price ladder' }).getByRole('row');
    await expect(rows.filter({ hasText: '100.05' })).toContainText('50');

    const orders = (await open({ path: '?panels=orders', user })).page.locator('[data-panel=orders]');
    const cover = await user.api.buy(stock.symbol, 10, { price: '99.90' });
    await expect(orders).toContainText(/Suspended.*another order is covering the position/s);
    await user.api.cancel(cover.id);
    await expect(orders).not.toContainText('Suspended');

    await stock.offer('100.10', 50);
    await stock.bid('100.10', 1);
    await expect(told.last()).toContainText(
      `Stop loss: bought 50 ${stock.symbol} at 100.10. Loss 5.00 USD. Position closed.`,
    );
  });

  it('sizes by risk with exits in ticks, in sight on a laptop, and announces each fill once @live @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader()]);
    await Promise.all([stock.bid('98.00', 500), stock.offer('100.00', 49), stock.offer('100.50', 500)]);
    const { page } = await open({ path: `#${stock.symbol}`, user, viewport: LAPTOP });
    const told = page.getByRole('region', { name: 'Notifications' }).getByTestId('toast');
    await expect(control(page, 'price'), 'the first limit is the ask').toHaveValue('100.00');

    await enter(page, { size: 'risk', risk: '50', exitUnit: 'ticks', takeProfitPrice: '300', stopLossPrice: '100' });
    await expect(page.getByTestId('derived')).toHaveText('50 shares · target 103.00 · stop 99.00');
    await expect(page.getByTestId('outlook')).toContainText(/at stop loss\s*−50.00 USD/);
    for (const name of ['kind', 'risk', 'price', 'takeProfitPrice', 'stopLossPrice']) {
      await expect(control(page, name)).toBeInViewport({ ratio: 1 });
    }
    await expect(page.getByTestId('review')).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Enter');
    await page.getByLabel('Do not ask again').press('Space');
    await expectSound(page, 'dialog');
    // The hint stays for 5 s, and a slow answer to the order must not outlast it.
    await Promise.all([expect(told.first()).toContainText('without confirmation'), confirm(page, 'Buy 50')]);
    await expect(told.filter({ hasNotText: 'without confirmation' })).toHaveText([
      `Bought 49 ${stock.symbol} at 100.00. Remaining: 1 of 50. Position: long 49.`,
    ]);
    await expect(page.locator('[data-panel=orders]')).toContainText('Take profit / stop loss');

    await stock.seller.api.sell(stock.symbol, 2);
    await expect(told.last()).toContainText(
      `Stop loss: sold 50 ${stock.symbol} at 98.00. Loss 100.00 USD. Position closed.`,
    );

    await stock.trade('100.00', 1);
    await expect(quote(page, 'Last')).toContainText('100.00');
    await enter(page, { size: 'quantity', quantity: '10', price: '100,50', exitUnit: 'money', takeProfitPrice: '20' });
    await page.keyboard.press('Enter');
    await expect(told.last(), 'nothing asks').toContainText('Bought 10');
    await expect(page.getByTestId('review'), 'the fill can overtake the answer').toBeEnabled();
    await stock.bid('102.50', 500);
    await expect(told.last()).toContainText(/Take profit: sold 10 .* at 102.50. Profit 20.00 USD/);
    await enter(page, { exitUnit: 'percent', stopLossPrice: '1', price: '120' });
    await expect(page.getByTestId('derived')).toHaveText('stop 118.80');
    await page.getByLabel('Bracket').uncheck();
    await page.getByTestId('review').press('Enter');
    await expect(page.getByRole('dialog'), 'a warning still asks').toContainText('above the market price');
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('review')).toBeEnabled();

    await stock.offer('102.51', 50);
    await expect(quote(page, 'Ask')).toContainText('102.51');
    await enter(page, { quantity: '3', price: '102.51' });
    await page.getByTestId('review').focus();
    await page.keyboard.type('aero01\n');
    await expect(told.last(), 'a word that misses the search').toContainText('No text field is selected');
    await page.keyboard.press('Shift+B');
    await expect(page.getByRole('dialog')).toContainText(/Buy 3 [^]*Add Alt/);
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('review')).toBeEnabled();
    await page.keyboard.press('Alt+Shift+B');
    await expect(told.last()).toContainText(/Bought 3 .* long 3\./);

    await expect.poll(() => user.api.preferences.get('confirmations')).toMatchObject({ value: false });
    await page.getByLabel('Confirm').press('Space');
    await expect.poll(() => user.api.preferences.get('confirmations')).toMatchObject({ value: true });
    await page.getByRole('tab', { name: 'Ladder' }).click();
    await expect(page.getByLabel('Confirm')).toBeChecked();
    await expect(page.getByRole('grid', { name: 'Price ladder' }).getByRole('row').nth(16)).toBeInViewport();
  });

  it('comes forward for a key, and keeps a draft for its user only @long', async () => {
    const [stock, user, other] = await Promise.all([newStock(), newTrader(), newTrader()]);
    await stock.bid('99.00', 5);
    const { page } = await open({ path: `?panels=book#${stock.symbol}`, device: { locale: 'de-DE', hasTouch: true } });
    await expect(page.locator('[data-panel=book]')).toContainText('99,00');
    await page.keyboard.press('Shift+B');
    await expect(page.getByTestId('toast')).toHaveText('Shift+B ignored. Log in as a trader first.');

    await signIn(page, user);
    await enter(page, { quantity: '7', price: '99,50' });
    await page.getByLabel('Bracket').check();
    await expectSound(page, TICKET);
    await operate('DELETE', `/v1/users/${user.name}/sessions`);
    await signIn(page, other);
    await expect(control(page, 'quantity')).toHaveValue('10');
    await operate('DELETE', `/v1/users/${other.name}/sessions`);
    await signIn(page, user);
    await expect(control(page, 'price')).toHaveValue('99,50');

    await page.reload();
    await expect(page.getByTestId('equity')).toBeAttached();
    await page.keyboard.press('Shift+D');
    await confirm(page, /Buy 7 .* at 99,00/);
    await expect(control(page, 'price')).toHaveValue('99,50');
    await page.getByRole('tab', { name: 'Order book' }).click();
    await page.keyboard.press('Shift+X');
    await confirm(page, 'Cancel all open orders');
    await control(page, 'quantity').press('Shift+C');
    await expect(page.getByTestId('toast').last()).toHaveText(`You have no position in ${stock.symbol}.`);
  });

  it('starts algorithms for an account of a firm, which the orders show, change, pause and cancel @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newBroker('Ada')]);
    await stock.offer('100.00', 500);
    const { page } = await open({ path: `?panels=orders,ticket#${stock.symbol}`, user });
    const orders = page.locator('[data-panel=orders]');
    const rows = orders.locator('tbody tr:not(.gone)');
    await expect(control(page, 'price')).toHaveValue('100.00');
    await send(
      page,
      { kind: 'twap', quantity: '60', durationSeconds: '60', intervalSeconds: '600' },
      'as TWAP, over 60 min',
    );
    await expect(page.getByTestId('toast').last()).toContainText('TWAP: bought 10');
    await expect(rows.getByRole('progressbar')).toHaveAttribute('value', '10');
    await expectSound(page, '[data-panel]');

    await orders.getByLabel('Pause TWAP').press('Enter');
    await expect(rows).toContainText('Paused');
    await orders.getByLabel('Modify TWAP').press('Enter');
    await page.getByRole('dialog').getByLabel('Quantity').fill('90');
    await page.keyboard.press('Enter');
    await expect(rows.getByRole('progressbar')).toHaveAttribute('max', '90');
    await expect(page.getByRole('dialog'), 'the row can change before the answer').toBeHidden();
    await orders.getByLabel('Cancel TWAP').press('Enter');
    await expect(page.getByTestId('toast').last()).toContainText(
      'was cancelled. It bought 10 at an average price of 100',
    );

    await enter(page, { kind: 'sweep' });
    await page.getByLabel('Simulate only').press('Space');
    await send(page, {}, 'simulated');
    await expect(page.getByTestId('toast').last()).toContainText(/simulated Sweep order .* is complete/);

    await send(page, { kind: 'iceberg', price: '99', displayQuantity: '5' }, 'display size 5');
    await expect(rows).toHaveText([/Iceberg/]);
    await page.keyboard.press('Shift+X');
    await confirm(page, 'Cancel all open orders');
    await expect(orders).toContainText('No open orders.');
  });
});
