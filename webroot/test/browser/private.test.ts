import { describe } from 'node:test';
import { act, button, enter } from './forms.ts';
import { expect, it, open, operator, unique, violations, type Opened } from './harness/index.ts';

const PASSWORD = 'nine tulips in a row';

describe('a private signal service', () => {
  it('shows data only between an invitation and its revocation @private', async () => {
    const name = unique('guest-');
    const failed: string[] = [];
    const prepare = ({ page }: Opened): unknown =>
      page.on('response', (response) => response.status() >= 400 && failed.push(response.url()));
    const { page: staff } = await open({ path: '?layout=operate', user: await operator(), prepare, spoils: true });
    const users = staff.locator('[data-panel=users]');
    await act(users, 'Invite', { user: name });
    const link = new URL(await staff.getByRole('dialog').getByLabel('Link').inputValue());
    await button(staff, 'Done').click();
    await expect(users.getByRole('row', { name })).toContainText('Invited');
    await expect(staff.locator('[data-panel=overview]')).toContainText('Healthy');

    const { page, network } = await open({ path: '?panels=watchlist,book', prepare, spoils: true });
    const watchlist = page.locator('[data-panel=watchlist]');
    await expect(page.getByRole('button')).toHaveText(['Log in']);
    expect(await violations(page, '.login-screen')).toEqual([]);

    await page.evaluate((hash) => (location.hash = hash), link.hash);
    await expect(page.getByTestId('user')).toHaveValue(name);
    expect(page.url()).not.toContain('invitation');
    await enter(page.getByTestId('password'), PASSWORD);
    await expect(watchlist).toContainText('IBM');

    network.disconnect(/websocket/);
    await page.reload();
    await expect(watchlist).toContainText('IBM');
    expect(failed).toEqual([]);

    await page.getByTestId('trade-user').click();
    await page.getByRole('menuitem', { name: 'Log out' }).click();
    await page.getByTestId('user').fill(name);
    await enter(page.getByTestId('password'), PASSWORD);
    await expect(watchlist).toContainText('IBM');

    await users.getByRole('row', { name }).click();
    await act(users, 'Grant export');
    await act(users, 'Revoke export');
    await act(users, 'Disable', { reason: 'Unpaid' });
    await expect(page.getByRole('heading', { name: 'Log in' })).toBeVisible();
    await expect(page.getByTestId('toast')).toHaveText('Your session has ended. Log in again.');
    await expect(page.locator('html')).not.toContainText('IBM');
  });
});
