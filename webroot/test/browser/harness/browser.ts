import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core';
import { expect as playwrightExpect } from 'playwright/test';
import { launchChromium } from './chromium.ts';
import { Network } from './network.ts';
import { signIn } from './sign-in.ts';
import { PATIENCE, type User } from './system.ts';

export const WIDE = { width: 1440, height: 900 } as const;
export const NARROW = { width: 390, height: 844 } as const;

/** Assertions that wait until they hold. */
export const expect = playwrightExpect.configure({ timeout: PATIENCE });

export interface PageOptions extends BrowserContextOptions {
  /** The address after the first slash, such as `#AERO01/1m`. */
  readonly path?: string;
  /** Signs this user in. */
  readonly user?: User;
  /** Content of the local storage at the first visit. */
  readonly storage?: Readonly<Record<string, string>>;
  /** Runs before the page is loaded. */
  readonly prepare?: (opened: Opened) => unknown;
}

export interface Opened {
  readonly page: Page;
  readonly network: Network;
}

let browser: Promise<Browser> | undefined;
const opened: Opened[] = [];
const faults: string[] = [];

/** Opens the page in a new profile. It is closed at the end of the test. */
export async function open({ path = '', user, storage = {}, prepare, ...options }: PageOptions = {}): Promise<Opened> {
  browser ??= launchChromium();
  const context = await (
    await browser
  ).newContext({
    viewport: WIDE,
    colorScheme: 'dark',
    locale: 'en-US',
    timezoneId: 'UTC',
    // Without a graphics card, animations take most of the time of a test.
    reducedMotion: 'reduce',
    ...options,
  });
  context.setDefaultTimeout(PATIENCE);
  await context.addInitScript(fillStorage, storage);
  const [page, network] = await Promise.all([context.newPage(), Network.start()]);
  opened.push({ page, network });
  collectFaults(context);
  await prepare?.({ page, network });
  await page.goto(network.url + path);
  if (user !== undefined) {
    await signIn(page, user);
  }
  return { page, network };
}

/** Saves a picture of the page in target/screenshots. */
export async function picture(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: `target/screenshots/${name.replace(/\W+/g, '-').slice(0, 80)}.png` });
}

/** Saves a picture of each page that can still be drawn. */
export async function pictureAll(name: string): Promise<void> {
  await Promise.allSettled(opened.map(({ page }, index) => picture(page, `failed ${index} ${name}`)));
}

/** Closes all pages. Returns their uncaught errors and their violations of the content policy. */
export async function closePages(): Promise<readonly string[]> {
  const found = [...new Set(faults)];
  for (const { page, network } of opened.splice(0)) {
    await page.context().close();
    network.stop();
  }
  faults.length = 0;
  return found;
}

export async function closeBrowser(): Promise<void> {
  await (await browser)?.close();
  browser = undefined;
}

/** The content policy also forbids all requests to other hosts. */
function collectFaults(context: BrowserContext): void {
  context.on('weberror', (thrown) => faults.push(thrown.error().stack || thrown.error().message));
  context.on('console', (message) => {
    if (message.text().includes('Content Security Policy')) {
      faults.push(message.text());
    }
  });
}

/** Runs in the page. After a reload, the values that the page has stored stay. */
function fillStorage(values: Readonly<Record<string, string>>): void {
  if (location.protocol === 'http:') {
    Object.entries(values).forEach(([key, value]) => localStorage.setItem(key, localStorage.getItem(key) ?? value));
  }
}
