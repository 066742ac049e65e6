import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { FakeServer } from '../../fake/server.mjs';
// Declares window.bourse.
import type {} from '../../src/shell/diagnostics.ts';

/** Path of Chromium: BOURSE_CHROMIUM, or the first one on the PATH. */
export const CHROMIUM = process.env['BOURSE_CHROMIUM'] ?? findChromium();

/** Reason why a suite is skipped, or false if there is a browser. */
export const SKIP = CHROMIUM === undefined ? 'no Chromium: install it, or name it in BOURSE_CHROMIUM' : false;

const FLAGS = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

const PAGE_FOLDER = 'target/classes/webroot';

export const WIDE = { viewport: { width: 1440, height: 900 } } as const;
export const NARROW = { viewport: { width: 390, height: 844 } } as const;

/**
 * A server with a generated market, and pages in a real browser. It collects errors, warnings and requests to other
 * hosts.
 */
export class Scene {
  /** Errors and warnings of the console, uncaught errors, and requests to anything but the server. */
  readonly faults: string[] = [];

  private constructor(
    readonly server: FakeServer,
    private readonly browser: Browser,
  ) {}

  static async start(options: ConstructorParameters<typeof FakeServer>[0] = {}): Promise<Scene> {
    const server = new FakeServer({ folder: PAGE_FOLDER, ...options });
    await server.start();
    const executablePath = CHROMIUM as string;
    return new Scene(server, await chromium.launch({ executablePath, args: FLAGS }));
  }

  /** Opens a page in a new profile. `prepare` runs before the scripts of the page. */
  async open(options: BrowserContextOptions = WIDE, path = '', prepare?: () => void): Promise<Page> {
    // Without a graphics card, animations take most of the time of a test.
    const context = await this.browser.newContext({ reducedMotion: 'reduce', ...options });
    const page = await context.newPage();
    if (prepare !== undefined) {
      await page.addInitScript(prepare);
    }
    page.on('pageerror', (error) => this.faults.push(`error: ${error.message}`));
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) {
        this.faults.push(`${message.type()}: ${message.text()}`);
      }
    });
    page.on('request', (request) => {
      if (!request.url().startsWith(this.server.url)) {
        this.faults.push(`request: ${request.url()}`);
      }
    });
    await page.goto(this.server.url + path);
    return page;
  }

  /** Returns the newest view that a page has sent. */
  lastView(): Record<string, any> {
    return this.server.received.findLast((body) => body.op === 'view') ?? {};
  }

  /** Waits until the newest view matches. Returns the result of `wanted`. */
  async untilView<T>(wanted: (view: Record<string, any>) => T | false): Promise<T> {
    return until(() => wanted(this.lastView()));
  }

  async stop(): Promise<void> {
    await this.browser.close();
    await this.server.stop();
  }
}

/** Waits until `check` returns a value other than false, and returns it. */
export async function until<T>(check: () => T | false): Promise<T> {
  for (let tries = 0; tries < 1_000; tries++) {
    const seen = check();
    if (seen !== false) {
      return seen;
    }
    await setTimeout(20);
  }
  throw new Error(`not within 20 s: ${check}`);
}

/** Waits until the page shows this connection state. */
export async function untilConnection(page: Page, label: string): Promise<void> {
  await page.getByTestId('connection').filter({ hasText: label }).waitFor();
}

/** Waits until rows are visible. */
export async function untilRows(page: Page): Promise<void> {
  await page.waitForFunction(() => window.bourse.rowsShown > 5);
}

/** Returns the visible symbols from top to bottom. */
export async function symbols(page: Page): Promise<readonly string[]> {
  return page.getByTestId('market-row').evaluateAll((rows) =>
    rows
      .filter((row) => !(row as HTMLElement).hidden)
      .map((row) => ({ top: row.getBoundingClientRect().top, symbol: (row as HTMLElement).dataset['symbol'] ?? '' }))
      .sort((left, right) => left.top - right.top)
      .map(({ symbol }) => symbol),
  );
}

function findChromium(): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find((path) => existsSync(path));
}
