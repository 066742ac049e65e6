import type { Locator, Page } from 'playwright-core';
import { clipped, expect, NARROW, violations, WIDE } from './harness/index.ts';

type Entries = Readonly<Record<string, string>>;

export function button(within: Page | Locator, name: string): Locator {
  return within.getByRole('button', { name, exact: true });
}

export function part(within: Locator, name: string): Locator {
  return within.getByRole('group', { name, exact: true });
}

export async function enter(field: Locator, text: string): Promise<void> {
  await field.fill(text);
  await field.press('Enter');
}

/** Presses `Enter` once the control takes the focus. It does not while it is disabled, or behind an earlier dialog. */
async function press(control: Locator): Promise<void> {
  const takesFocus = (element: HTMLElement): boolean => {
    element.focus();
    return element === document.activeElement;
  };
  await expect.poll(() => control.evaluate(takesFocus), { message: `${control} takes the focus` }).toBe(true);
  await control.press('Enter');
}

/** Fills in the open form by the names of its fields, and sends it with the keyboard. */
export async function send(page: Page, entries: Entries = {}): Promise<void> {
  const form = page.locator('dialog[open] form').last();
  for (const [name, value] of Object.entries(entries)) {
    const control = form.locator(`[name=${name}]`);
    await ((await control.evaluate(({ localName }) => localName)) === 'select'
      ? control.selectOption(value)
      : control.fill(value));
  }
  await form.locator('button:not([type])').press('Enter');
}

/** Opens the form behind a button, sends it, and waits until the server has accepted it. */
export async function act(within: Locator, name: string, entries: Entries = {}): Promise<void> {
  await press(button(within, name));
  await send(within.page(), entries);
  await expect(within.page().locator('dialog form')).toHaveText([]);
}

/** Checks that a part of the page is accessible, and fits on a small screen and on a large one. */
export async function expectUsable(page: Page, selector: string): Promise<void> {
  expect(await violations(page, selector)).toEqual([]);
  for (const size of [NARROW, WIDE]) {
    await page.setViewportSize(size);
    await expect.poll(() => clipped(page, selector)).toEqual([]);
  }
}
