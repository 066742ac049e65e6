import { describe } from 'node:test';
import type { Configuration } from '../../src/rest.ts';
import { act, button, part, send } from './forms.ts';
import {
  advance,
  expect,
  expectSound,
  it,
  LAPTOP,
  newStock,
  newTrader,
  open,
  operator,
  refusal,
} from './harness/index.ts';
import type { Opened } from './harness/browser.ts';
import { deposit, operate } from './harness/system.ts';
import { panel } from './harness/workspace.ts';

describe('a margin account', () => {
  it('buys on credit by the terms that an operator has set', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader('1000.00')]);
    await Promise.all([stock.lendTo(user, '5000'), stock.offer('100.00', 100)]);
    const staff = await open({ path: '?panels=instruments', user: await operator() });
    const instruments = panel(staff.page, 'instruments');
    await instruments.getByRole('searchbox').fill(stock.symbol);
    await instruments.getByRole('cell', { name: stock.symbol }).click();
    await act(part(instruments, 'Margin'), 'Edit', { initialBps: '5000', maintenanceBps: '2500' });

    const { page } = await open({ path: `?panels=ticket,balances#${stock.symbol}`, user, viewport: LAPTOP });
    await expect(page.getByTestId('available')).toHaveText(/Buying power\s+1,900\s+USD/);
    await button(page, '100%').press('Enter');
    await expect(page.getByTestId('outlook')).toContainText(/Margin used\s*950.00 USD\s*On margin\s*900.00 USD/);
    await page.getByTestId('review').press('Enter');
    await page.getByTestId('confirm-send').press('Enter');

    await expect(page.getByTestId('margin')).toContainText(
      /Equity\s*1,000.00 USD\s*Excess equity\s*50.00\s*Maintenance\s*475.00\s*Borrowed\s*900.00 of 5,000.00/,
    );
  });

  it('is warned of a margin call, and told on return that an operator has bought it in', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader('1000.00')]);
    await Promise.all([stock.lendTo(user, '5000'), stock.bid('100.00', 20)]);
    await user.api.sell(stock.symbol, 20, { price: '100.00', sellShort: true });
    const { page } = await open({ path: `?panels=ticket,balances,fills#${stock.symbol}`, user, viewport: LAPTOP });
    await expect(page.getByTestId('margin')).toContainText(/Borrowed\s*2,000.00 of 5,000.00/);

    for (const price of ['109.00', '118.00']) {
      await stock.trade(price, 1);
    }
    await advance('2s');
    await expect(page.getByTestId('margin-state')).toHaveText('Margin call');
    await expect(page.getByTestId('margin-warning').first()).toContainText('Deposit at least 68.00 USD');
    await expectSound(page, '[data-panel=balances]');
    const address = page.url();
    await page.goto('about:blank');

    await stock.offer('118.00', 20);
    const staff = await open({ path: '?panels=risk', user: await operator(), viewport: LAPTOP });
    const risk = panel(staff.page, 'risk');
    await risk.getByRole('radio', { name: 'Lending pool' }).click();
    await risk.getByRole('searchbox').fill(stock.symbol);
    await expect(risk.getByRole('row', { name: stock.symbol }).getByRole('cell').nth(2), 'lent').toHaveText('20');
    await risk.getByRole('radio', { name: 'Margin' }).click();
    await risk.getByRole('cell', { name: String(user.account), exact: true }).click();
    await expect(part(risk, 'Margin')).toContainText('Margin call');
    // SecondOperatorIT gets this refusal from a real market.
    staff.network.mock(/liquidation$/, () => refusal('second-operator-needed'), { times: 1 });
    await button(risk, 'Liquidate').press('Enter');
    await send(staff.page, { price: '118' });
    await expect(button(staff.page, 'Propose')).toBeVisible();
    await button(staff.page, 'Back').press('Enter');
    await act(part(risk, 'Margin'), 'Liquidate', { price: '118' });
    await act(part(risk, 'Margin'), 'Set credit limit', { creditLimit: '0' });
    await advance('2s');

    await page.goto(address);
    await expect(
      page.getByText(`While you were away: Liquidation: bought 20 ${stock.symbol} at 118.00.`),
    ).toBeVisible();
    await expect(panel(page, 'fills')).toContainText('Liquidation');
    await expect(page.getByTestId('margin')).toContainText(/Borrowed\s*0.00 of 0.00/);
    await expect(page.getByTestId('margin-state')).toBeHidden();
  });

  it('is offered no credit in a real market, and is a cash account once its loan is bought in', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader('1000.00')]);
    await Promise.all([stock.lendTo(user, '5000'), stock.bid('100.00', 10), stock.offer('101.00', 10)]);
    await user.api.sell(stock.symbol, 10, { price: '100.00', sellShort: true });
    const prepare = ({ network }: Opened): void =>
      network.mock(/config.json/, async (call) => ({
        json: { ...(await call.send<Configuration>()), simulated: undefined },
      }));
    const { page } = await open({ path: `?panels=ticket,balances#${stock.symbol}`, user, prepare, viewport: LAPTOP });
    await expect(page.getByTestId('margin-state')).toHaveText('Loan outstanding');
    await expect(page.getByTestId('available')).toHaveText(/Buying power\s+2,000\s+USD/);
    await panel(page, 'ticket').getByRole('radio', { name: 'Sell' }).click();
    await expect(page.getByTestId('review')).toContainText('Sell');
    await expect(page.getByLabel('Sell short')).toBeHidden();

    const staff = await open({ path: '?panels=risk,instruments', user: await operator(), prepare });
    const [risk, instruments] = [panel(staff.page, 'risk'), panel(staff.page, 'instruments')];
    await instruments.getByRole('searchbox').fill(stock.symbol);
    await instruments.getByRole('cell', { name: stock.symbol }).click();
    await expect(part(instruments, 'Fees')).toBeVisible();
    await expect(instruments).not.toContainText(/Margin|Lendable/);
    await risk.getByRole('radio', { name: 'Loans' }).click();
    await risk.getByRole('cell', { name: String(user.account), exact: true }).click();
    await expect(part(risk, 'Loan')).toContainText(/Borrowed\s*1,000.00/);
    await expect(risk).not.toContainText(/credit limit|lending pool/i);
    await act(part(risk, 'Loan'), 'Liquidate', { price: '101' });

    await expect(part(risk, 'Loan')).toBeHidden();
    await page.bringToFront();
    await expect(page.getByTestId('margin')).toBeHidden();
    await expect(page.getByTestId('margin-state')).toBeHidden();
  });

  it('is liquidated while its owner watches, and shows its deficit until that is paid @long', async () => {
    const [stock, user] = await Promise.all([newStock(), newTrader('1000.00')]);
    await Promise.all([stock.lendTo(user, '5000'), stock.bid('100.00', 20)]);
    await user.api.sell(stock.symbol, 20, { price: '100.00', sellShort: true });
    const { page } = await open({ path: `?panels=orders,positions#${stock.symbol}`, user, viewport: LAPTOP });
    await expect(panel(page, 'positions')).toContainText(stock.symbol);

    await operate('PUT', `/v1/instruments/${stock.symbol}/priceBand`, { referencePrice: '200.00' });
    await stock.offer('200.00', 20);
    await advance('2s');

    await expect(page.getByText(`Liquidation: bought 20 ${stock.symbol} at 200.00. Loss 2,000.00 USD.`)).toBeVisible();
    await expect(page.getByTestId('margin-warning')).toContainText(/Deficit.*Deposit at least 1,000.00 USD/);
    await page.getByRole('radio', { name: 'History' }).click();
    await expect(panel(page, 'orders')).toContainText('Liquidation');
    await deposit(user, 'USD', '1000.00');
    await advance('2s');
    await expect(page.getByTestId('margin-state')).toBeHidden();
  });
});
