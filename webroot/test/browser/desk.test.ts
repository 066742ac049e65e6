import { describe } from 'node:test';
import { enter } from './forms.ts';
import { clipped, expect, it, NARROW, newStock, newTrader, open, refusal, violations } from './harness/index.ts';
import { sendNews } from './harness/news.ts';

describe('the chat', () => {
  it('shows a message as plain text, and only once if it is sent again after a lost answer', async () => {
    const user = await newTrader();
    const { page, network } = await open({ path: '?panel=chat', user, viewport: NARROW });
    const messages = page.getByTestId('chat-message').filter({ hasText: user.name });
    network.mock(/messages$/, (call) => call.send().then(() => refusal('overloaded')), { times: 1 });

    await enter(page.getByRole('textbox', { name: 'Message', exact: true }), '<b>Watch</b> $BANK01.');
    await page.getByRole('button', { name: 'Resend' }).press('Enter');

    await expect(page.getByRole('log').locator('> p').last()).toContainText(user.name);
    await expect(messages).toHaveText([/<b>Watch<\/b> BANK01\./]);
  });

  it('lets a desk talk in a private room by keyboard, and loses nothing while disconnected @long', async () => {
    const [ann, bob] = await Promise.all([newTrader(), newTrader()]);
    // His first token is from before his verification.
    await bob.api.session.signIn(bob.name, bob.password);
    await bob.api.chat.rooms();
    const { page, network } = await open({ path: '?panel=chat', user: ann, viewport: NARROW });
    const type = async (label: string, text: string): Promise<void> => {
      const input = page.getByRole('textbox', { name: label, exact: true });
      await input.fill(text);
      await input.press('Enter');
    };
    const messages = page.getByTestId('chat-message');

    await page.getByRole('button', { name: 'New room' }).press('Enter');
    await type('Name', 'Equities');
    await expect(page.getByRole('dialog')).toBeHidden();
    await page.getByRole('button', { name: 'Members' }).press('Enter');
    await type('Username', 'nobody-at-all');
    await expect(page.getByRole('dialog')).toContainText('No verified user named nobody-at-all');
    await type('Username', bob.name);
    await expect(page.getByRole('button', { name: `Remove ${bob.name}` })).toBeVisible();
    await page.keyboard.press('Escape');
    await type('Message', '<b>Watch</b> $BANK01.');
    await expect(messages.last()).toContainText('<b>Watch</b> BANK01.');

    const room = await page.getByRole('combobox', { name: 'Room' }).inputValue();
    network.disconnect(/chat/);
    await bob.api.chat.send(room, 'I am buying');
    await type('Message', 'Still there?');
    await expect(page.locator('[data-status=disconnected]')).toBeVisible();
    await expect(page.getByRole('log')).toContainText('Not confirmed');
    network.restore();
    await page.getByRole('button', { name: 'Resend' }).press('Enter');
    await expect(messages).toHaveText([/created the room/, /added/, /Watch/, /I am buying/, /Still there/]);
    expect([...(await violations(page)), ...(await clipped(page))]).toEqual([]);

    await messages.getByRole('button', { name: 'BANK01' }).press('Enter');
    await expect(page).toHaveURL(/#BANK01/);
    await ann.api.chat.remove(room, ann.name);
    await expect(page.getByRole('combobox', { name: 'Room' })).toHaveValue('floor');
  });
});

describe('the news', () => {
  it('shows the items of an instrument as plain text, and holds them under the pointer @live @long', async () => {
    const { symbol } = await newStock();
    const { page, network } = await open({ path: `?panel=news#${symbol}`, viewport: NARROW });
    const items = page.getByTestId('news-item');

    network.freeze(/analysis\/news/);
    await page.getByRole('radio', { name: symbol }).press('Enter');
    await expect(page.getByText('Loading')).toBeVisible();
    network.restore();
    await expect(page.getByText(`No news for ${symbol}`)).toBeVisible();

    await sendNews(symbol, '<b>Up</b>');
    await expect(items).toHaveText([/<b>Up<\/b>/]);
    await items.hover();
    await sendNews(symbol, 'Down again');
    await expect(page.getByTestId('waiting')).toHaveText('1 new');
    await expect(items).toHaveCount(1);
    await page.mouse.move(0, 0);
    await expect(items).toHaveText([/Down again/, /Up/]);
    expect([...(await violations(page)), ...(await clipped(page))]).toEqual([]);

    await page.getByRole('radio', { name: 'All' }).press('Enter');
    await expect(items.first()).toBeVisible();
  });
});
