import type { Page } from 'playwright-core';
import type { User } from './system.ts';

/** Signs in by the dialog of the page. */
export async function signIn(page: Page, user: Pick<User, 'name' | 'password'>): Promise<void> {
  await page.getByTestId('sign-in').first().click();
  await page.getByTestId('user').fill(user.name);
  await page.getByTestId('password').fill(user.password);
  await page.keyboard.press('Enter');
  await page.getByTestId('password').waitFor({ state: 'hidden' });
}
