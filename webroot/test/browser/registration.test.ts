import { createHmac } from 'node:crypto';
import { describe } from 'node:test';
import { Bourse } from '../../../clients/typescript/src/bourse.ts';
import { act, button, enter, expectUsable, send } from './forms.ts';
import { expect, it, newTrader, newUser, open, operator, SERVER, unique } from './harness/index.ts';
import { operate } from './harness/system.ts';

const PASSWORD = 'correct horse battery';

/** What an authenticator app shows now for a key in base32. */
function codeOf(key: string): string {
  const digits = [...key.replaceAll(' ', '')].map((digit) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(digit));
  const secret = digits.reduce((number, digit) => number * 32n + BigInt(digit), 0n);
  const bytes = (number: bigint, length: number) => Buffer.from(number.toString(16).padStart(2 * length, '0'), 'hex');
  const hash = createHmac('sha1', bytes(secret, 20))
    .update(bytes(BigInt(Date.now()) / 30_000n, 8))
    .digest();
  return String((hash.readUInt32BE(hash.readUInt8(19) % 16) % 2 ** 31) % 1e6).padStart(6, '0');
}

describe('a newcomer', () => {
  it('registers with a document, and sees that an operator has verified it', async () => {
    const user = unique('new-');
    const { page } = await open({ path: '?panels=' });
    const dialog = page.getByRole('dialog');

    await page.getByTestId('sign-in').press('Enter');
    await button(dialog, 'Open an account').press('Enter');
    await send(page, { repeated: PASSWORD, user, password: PASSWORD });
    const file = { name: 'passport.pdf', mimeType: 'application/pdf', buffer: Buffer.alloc(100) };
    await page.getByLabel('image or PDF').setInputFiles(file);
    await send(page, { country: 'Switzerland', legalName: 'Nina New' });
    await expect(dialog).toContainText(/under review.*Nina New.*passport\.pdf/s);
    const { account } = await new Bourse(SERVER, { user, password: PASSWORD }).call('GET', '/v1/account');
    await operate('PUT', `/v1/verifications/${account}`, { decision: 'verified' });

    await expect(dialog.getByRole('status')).toContainText('Your account is ready');
  });

  it('asks for a withdrawal, and needs a code for a key after setting up a second factor', async () => {
    const user = await newTrader();
    await user.api.transfers.addDestination({ label: 'Savings', type: 'other', address: '12-345' });
    const { page } = await open({ path: '?panels=transfers,keys', user });

    await button(page, 'Withdraw').press('Enter');
    await enter(page.getByRole('dialog').getByLabel('Amount'), '30,000.00');
    await expect(page.getByRole('row', { name: '12-345' })).toContainText(/30,000.00.*requested/s);
    await expect(page.getByRole('dialog')).toBeHidden();

    await page.getByTestId('trade-user').press('Enter');
    await page.getByRole('menuitem', { name: 'Two-factor authentication' }).press('Enter');
    await send(page, { password: user.password });
    await send(page, { code: codeOf(await page.getByTestId('factor-secret').innerText()) });
    const codes = page.getByRole('dialog', { name: 'Your recovery codes' });
    const code = await codes.getByRole('listitem').first().innerText();
    await codes.press('Escape');
    await button(page, 'Create key').press('Enter');
    await send(page, { label: 'robot' });
    await enter(page.getByRole('dialog', { name: 'Enter your code' }).getByLabel('Code'), code);

    await expect(page.getByLabel('Secret', { exact: true })).toBeVisible();
  });

  it('registers, is rejected by an operator, sends another document, is verified and deposits money @live @long', async () => {
    const user = unique('new-');
    const { page } = await open({ path: '?panels=balances' });
    const dialog = page.getByRole('dialog');
    const upload = async (name: string, buffer: Buffer): Promise<void> => {
      await page.getByLabel('image or PDF').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
      await send(page, { country: 'Switzerland', legalName: 'Nina New' });
    };

    await page.getByTestId('sign-in').press('Enter');
    await button(dialog, 'Open an account').press('Enter');
    await send(page, { repeated: 'another one', user: 'operator', password: PASSWORD });
    await expect(dialog.getByRole('alert')).toHaveText('The passwords do not match.');
    await send(page, { repeated: PASSWORD });
    await expect(dialog.getByRole('alert')).toContainText('taken');
    await expect(dialog.getByLabel('Username')).toBeFocused();
    await send(page, { user });
    await upload('empty.pdf', Buffer.alloc(0));
    await expect(dialog.getByRole('alert')).toContainText('but is 0 bytes');
    await expectUsable(page, 'dialog');
    await upload('blurred.pdf', Buffer.alloc(2_000_000));
    await expect(dialog.getByRole('status')).toContainText('under review');

    const { page: office } = await open({ path: '?panels=kyc', user: await operator() });
    const queue = office.locator('[data-panel=kyc]');
    await queue.getByRole('searchbox').fill(user);
    await queue.getByRole('row', { name: user }).press('Enter');
    await expect(queue).toContainText('Nina New');
    await act(queue, 'Reject', { reason: 'The picture is blurred' });
    await expect(dialog).toContainText('The picture is blurred');
    await button(dialog, 'Submit new documents').press('Enter');
    await upload('sharp.png', await page.screenshot({ clip: { x: 0, y: 0, width: 300, height: 200 } }));
    await expect(dialog.getByRole('status')).toContainText('under review');

    await button(queue, 'Refresh').press('Enter');
    await button(queue, 'View sharp.png').press('Enter');
    await expect(office.getByRole('img', { name: 'sharp.png' })).toHaveAttribute('width', '300');
    await office.keyboard.press('Escape');
    await expectUsable(office, '[data-panel=kyc]');
    await act(queue, 'Verify');
    await expect(queue.getByRole('row', { name: user })).toBeHidden();

    await act(dialog, 'Deposit funds', { amount: '2500' });
    await expect(page.getByTestId('equity')).toContainText('2,500.00');
  });

  it('sets up a second factor, and is then asked for a code for a key and at the sign-in @long', async () => {
    const user = await newUser();
    const { page } = await open({ path: '?panels=keys', user });
    const question = page.getByRole('dialog', { name: 'Enter your code' });
    const choose = async (name: string): Promise<void> => {
      await page.getByTestId('trade-user').press('Enter');
      await page.getByRole('menuitem', { name }).press('Enter');
    };
    const answer = async (code = ''): Promise<void> => {
      await question.getByLabel('Code').fill(code);
      await page.keyboard.press('Enter');
    };

    await choose('Two-factor authentication');
    await send(page, { password: user.password });
    const key = await page.getByTestId('factor-secret').innerText();
    await expectUsable(page, 'dialog');
    await send(page, { code: codeOf(key) });
    const listed = page.getByRole('dialog', { name: 'Your recovery codes' }).getByRole('listitem');
    await expect(listed).toHaveCount(10);
    const [first, second] = await listed.allInnerTexts();
    await page.reload();

    await button(page, 'Create key').press('Enter');
    await send(page, { label: 'robot' });
    await answer(first);
    await expect(page.getByLabel('Secret', { exact: true })).toBeVisible();
    await page.keyboard.press('Escape');

    await choose('Log out');
    await page.getByTestId('sign-in').press('Enter');
    await send(page, { user: user.name, password: user.password });
    await answer(first);
    await expect(question.getByRole('alert')).toContainText('already been used');
    await answer(second);
    await choose('Two-factor authentication');
    await expect(page.getByRole('dialog')).toContainText('Recovery codes left: 8');
  });

  it('adds a destination, withdraws to it, cancels that, and freezes withdrawals @long', async () => {
    const { page } = await open({ path: '?panels=transfers', user: await newTrader() });
    const panel = page.locator('[data-panel=transfers]');
    const dialog = page.getByRole('dialog');

    await panel.getByRole('button', { name: 'Withdraw', exact: true }).press('Enter');
    await send(page, { label: 'Savings', address: 'GB82 WEST 1234 5698 7654 23' });
    await expect(dialog.getByRole('alert')).toContainText('check digits');
    await send(page, { address: 'GB82 WEST 1234 5698 7654 32' });
    await expect(dialog).toContainText('Paid to Ada Example');
    await dialog.getByLabel('Amount').fill('30,000.00');
    await page.keyboard.press('Enter');
    const row = panel.getByRole('row', { name: 'GB82WEST12345698765432' });
    await expect(row).toContainText('requested');
    await expectUsable(page, '[data-panel=transfers]');

    await act(row, 'Cancel');
    await expect(row).toContainText('cancelled');
    await act(panel, 'Freeze');
    await expect(panel).toContainText('Withdrawals frozen');
  });

  it('creates a key for a program, revokes it, and changes the password @long', async () => {
    const user = await newUser();
    const { page } = await open({ path: '?panels=keys', user });
    const panel = page.locator('[data-panel=keys]');
    await expect(panel).toContainText('No API keys yet');

    // Another test can have added a second currency.
    const limits = { asset: 'USD', maxDayValue: '500', collarBps: '150' };
    await act(panel, 'Create key', { label: 'robot', scopes: 'read, trade', ...limits });
    const shown = (label: string): Promise<string> => page.getByLabel(label, { exact: true }).inputValue();
    const program = new Bourse(SERVER, { key: await shown('Key'), secret: await shown('Secret') });
    await page.keyboard.press('Escape');
    expect((await program.call('GET', '/v1/keys')).keys).toMatchObject([{ label: 'robot', scopes: ['read', 'trade'] }]);
    await expect(panel).toContainText('500.00 USD per day; within 1.5 %');
    await expectUsable(page, '[data-panel=keys]');

    await act(panel, 'Revoke');
    await expect(program.call('GET', '/v1/keys')).rejects.toMatchObject({ status: 401 });

    await act(panel, 'Change password', { password: user.password, newPassword: PASSWORD });
    await new Bourse(SERVER).session.signIn(user.name, PASSWORD);
    await expect(panel).toContainText('No API keys yet');
  });
});
