import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core';
import { expect as playwrightExpect } from 'playwright/test';
import { launchChromium } from './chromium.ts';
import { Network } from './network.ts';
import { PATIENCE, type User } from './system.ts';

export const WIDE = { width: 1440, height: 900 } as const;
export const NARROW = { width: 390, height: 844 } as const;
export const LAPTOP = { width: 1366, height: 657 } as const;
export const LARGE = { width: 2560, height: 1440 } as const;

/** A document of the same origin that runs no script. */
const BLANK = 'font-license.txt';

/** A page of a test is gone before optimised code pays off. With fewer processes too, tests take a third less time. */
const CHEAP = [
  '--js-flags=--no-opt --no-maglev --no-flush-bytecode --min-semi-space-size=32',
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2',
];

/** Assertions that wait until they hold. */
export const expect = playwrightExpect.configure({ timeout: PATIENCE });

type Device = Pick<BrowserContextOptions, 'locale' | 'timezoneId' | 'hasTouch'>;

export interface PageOptions extends Pick<BrowserContextOptions, 'viewport' | 'colorScheme' | 'reducedMotion'> {
  /** The address after the first slash, such as `#AERO01/1m`. */
  readonly path?: string;
  /** Signs this user in. */
  readonly user?: User;
  /** Content of the local storage at the first visit. */
  readonly storage?: Readonly<Record<string, string>>;
  /** The test changes the profile for good, as with `page.clock`. No later test gets it. */
  readonly spoils?: boolean;
  /** Language, zone and touch screen, in place of American English, UTC and a mouse. */
  readonly device?: Device;
  /** Runs before the page is loaded. */
  readonly prepare?: (opened: Opened) => unknown;
}

export interface Opened {
  readonly page: Page;
  readonly network: Network;
}

let browser: Promise<Browser> | undefined;
const opened: (Opened & { readonly spoils: boolean })[] = [];
/** Empty pages. Their processes and caches make the next visit much cheaper than one in a new profile. */
const idle: Opened[] = [];
const faults: string[] = [];

/** Opens the page in a profile without cookies and storage. It is closed at the end of the test. */
export async function open(options: PageOptions = {}): Promise<Opened> {
  // Without a graphics card, animations take most of the time of a test.
  const { path = '', user, device, colorScheme = 'dark', reducedMotion = 'reduce' } = options;
  const { spoils = device !== undefined } = options;
  const { page, network } = (device === undefined && idle.pop()) || (await newProfile(device));
  opened.push({ page, network, spoils });
  const storage = { ...options.storage, ...(user && { 'bourse.user': JSON.stringify(user.name) }) };
  await Promise.all([
    page.setViewportSize(options.viewport ?? WIDE),
    page.emulateMedia({ colorScheme, reducedMotion, contrast: null }),
    page.evaluate(replaceStorage, storage),
    page
      .context()
      .clearCookies()
      .then(() => user && beginSession(page, user)),
  ]);
  await options.prepare?.({ page, network });
  await page.goto(network.url + path);
  if (user !== undefined) {
    await page.getByTestId('trade-user').waitFor({ state: 'attached' });
    // The page takes no order before it has the account. A test that prepares its network may hold the account back.
    if (('account' in user || 'accounts' in user) && options.prepare === undefined) {
      await page.locator('[data-testid=account][data-state=live]').waitFor({ state: 'attached' });
    }
  }
  return { page, network };
}

async function newProfile(device: Device = {}): Promise<Opened> {
  browser ??= launchChromium(CHEAP);
  const context = await (await browser).newContext({ viewport: WIDE, locale: 'en-US', timezoneId: 'UTC', ...device });
  context.setDefaultTimeout(PATIENCE);
  collectFaults(context);
  const [page, network] = await Promise.all([context.newPage(), Network.start()]);
  await page.goto(network.url + BLANK);
  return { page, network };
}

/** Gets the cookie of a user who has signed in at an earlier visit. */
async function beginSession(page: Page, { name, password }: User): Promise<void> {
  const { origin } = new URL(page.url());
  await page.request.post(`${origin}/v1/session`, {
    data: { user: name, password },
    headers: { 'Bourse-Page': origin },
    failOnStatusCode: true,
  });
}

async function empty({ page, network }: Opened): Promise<void> {
  const others = page
    .context()
    .pages()
    .filter((other) => other !== page);
  await Promise.all([page.unrouteAll({ behavior: 'ignoreErrors' }), ...others.map((other) => other.close())]);
  network.restore();
  await page.goto(network.url + BLANK);
  await page.mouse.move(0, 0);
  network.sent.length = 0;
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
export async function closePages(hasFailed: boolean): Promise<readonly string[]> {
  const found = [...new Set(faults)];
  for (const { page, network, spoils } of opened.splice(0).reverse()) {
    if (hasFailed || spoils || page.isClosed()) {
      await page.context().close();
      network.stop();
    } else {
      await empty({ page, network });
      idle.push({ page, network });
    }
  }
  faults.length = 0;
  return found;
}

export async function closeBrowser(): Promise<void> {
  await (await browser)?.close();
  browser = undefined;
  idle.splice(0).forEach(({ network }) => network.stop());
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

/** Runs in the page. */
function replaceStorage(values: Readonly<Record<string, string>>): void {
  sessionStorage.clear();
  localStorage.clear();
  Object.entries(values).forEach(([key, value]) => localStorage.setItem(key, value));
}
