import { describe, it } from 'node:test';
import { Bourse } from '../../../clients/typescript/src/bourse.ts';
import { act, button, expectUsable, send } from './forms.ts';
import { expect, newUser, open, operator, SERVER, unique } from './harness/index.ts';

const PASSWORD = 'correct horse battery';

describe('a newcomer', () => {
  it('registers, is rejected by an operator, sends another document, is verified and deposits money', async () => {
    const user = unique('new-');
    const { page } = await open({ path: '?panels=balances' });
    const dialog = page.getByRole('dialog');
    const upload = async (name: string, buffer: Buffer): Promise<void> => {
      await page.getByLabel('Picture or PDF').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
      await send(page, { country: 'Switzerland' });
    };

    await page.getByTestId('sign-in').press('Enter');
    await button(dialog, 'Open an account').press('Enter');
    await send(page, { repeated: 'another one', user: 'operator', password: PASSWORD });
    await expect(dialog.getByRole('alert')).toHaveText('The two passwords differ.');
    await send(page, { repeated: PASSWORD });
    await expect(dialog.getByRole('alert')).toContainText('taken');
    await expect(dialog.getByLabel('User name')).toBeFocused();
    await send(page, { user });
    await upload('empty.pdf', Buffer.alloc(0));
    await expect(dialog.getByRole('alert')).toContainText('The file has 0 bytes');
    await expectUsable(page, 'dialog');
    await upload('blurred.pdf', Buffer.alloc(2_000_000));
    await expect(dialog.getByRole('status')).toContainText('being checked');

    const { page: office } = await open({ path: '?panels=kyc', user: await operator() });
    const queue = office.locator('[data-panel=kyc]');
    await queue.getByRole('searchbox').fill(user);
    await queue.getByRole('row', { name: user }).press('Enter');
    await act(queue, 'Reject', { reason: 'The picture is blurred' });
    await expect(dialog).toContainText('The picture is blurred');
    await button(dialog, 'Send other documents').press('Enter');
    await upload('sharp.png', await page.screenshot({ clip: { x: 0, y: 0, width: 300, height: 200 } }));
    await expect(dialog.getByRole('status')).toContainText('being checked');

    await button(queue, 'Refresh').press('Enter');
    await button(queue, 'View sharp.png').press('Enter');
    await expect(office.getByRole('img', { name: 'sharp.png' })).toHaveAttribute('width', '300');
    await office.keyboard.press('Escape');
    await expectUsable(office, '[data-panel=kyc]');
    await act(queue, 'Verify');
    await expect(queue.getByRole('row', { name: user })).toBeHidden();

    await act(dialog, 'Deposit money', { amount: '2500' });
    await expect(page.getByTestId('equity')).toContainText('2,500.00');
  });

  it('creates a key for a program, revokes it, and changes the password', async () => {
    const user = await newUser();
    const { page } = await open({ path: '?panels=keys', user });
    const panel = page.locator('[data-panel=keys]');
    await expect(panel).toContainText('You have no keys');

    await act(panel, 'Create key', { label: 'robot', scopes: 'read, trade' });
    const shown = (label: string): Promise<string> => page.getByLabel(label, { exact: true }).inputValue();
    const program = new Bourse(SERVER, { key: await shown('Key'), secret: await shown('Secret') });
    await page.keyboard.press('Escape');
    expect((await program.call('GET', '/v1/keys')).keys).toMatchObject([{ label: 'robot', scopes: ['read', 'trade'] }]);
    await expectUsable(page, '[data-panel=keys]');

    await act(panel, 'Revoke');
    await expect(program.call('GET', '/v1/keys')).rejects.toMatchObject({ status: 401 });

    await act(panel, 'Change password', { password: user.password, newPassword: PASSWORD });
    await new Bourse(SERVER).session.signIn(user.name, PASSWORD);
    await expect(panel).toContainText('You have no keys');
  });
});
