import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { setPriority, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { Browser, Page } from 'playwright-core';
import { launchChromium } from '../test/browser/harness/chromium.ts';

const GROUPS = ['management', 'web', 'gateway', 'fix', 'marketdata', 'history', 'reporting'];
const LOW_PRIORITY = 15;
const PASSWORD_FILE = '.bourse/gateway/operator-password';

export interface Session {
  readonly browser: Browser;
  readonly url: string;
  readonly passwordFile: string;
}

/** Runs work with Chromium and a new Bourse in a temporary folder, or with the Bourse at BOURSE_SERVER. */
export async function withBourse(
  settings: readonly string[],
  work: (session: Session) => Promise<void>,
): Promise<void> {
  const { BOURSE_SERVER: url, BOURSE_PASSWORD_FILE: passwordFile = join('..', PASSWORD_FILE) } = process.env;
  const browser = await launchChromium();
  try {
    await (url === undefined ? withProcess(browser, settings, work) : work({ browser, url, passwordFile }));
  } finally {
    await browser.close();
  }
}

/** Waits until the visible panels have their first data. */
export async function untilLoaded(page: Page): Promise<void> {
  await page.locator('[data-panel]').first().waitFor();
  await page.locator('[data-panel][data-status=loading]').first().waitFor({ state: 'detached' });
}

/** A user's browser does not wait for the server's processor. Linux also has a priority for a whole session. */
async function yieldToBrowser(pid: number | undefined): Promise<void> {
  if (pid !== undefined) {
    setPriority(pid, LOW_PRIORITY);
    if (existsSync(`/proc/${pid}/autogroup`)) {
      await writeFile(`/proc/${pid}/autogroup`, String(LOW_PRIORITY));
    }
  }
}

async function withProcess(
  browser: Browser,
  settings: readonly string[],
  work: (session: Session) => Promise<void>,
): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'bourse-page-'));
  const ports = [...GROUPS.map((group) => `--${group}.port=0`), `--exchange.port=${randomInt(20_000, 30_000)}`];
  // A supervised process ends with its standard input, so it cannot outlive this one.
  const bourse = spawn(resolve('../bourse'), ['run', '--node.supervised=true', ...ports, ...settings], {
    cwd: folder,
    detached: true,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const ended = once(bourse, 'exit');
  try {
    await yieldToBrowser(bourse.pid).catch((error) => console.warn(`Bourse keeps its priority: ${error}`));
    const url = await new Promise<string>((found, failed) => {
      createInterface(bourse.stdout).on('line', (line) => line.match(/http:\/\/[\w.]+:\d+/)?.forEach(found));
      bourse.on('exit', (code) => failed(new Error(`Bourse ended with code ${code}`)));
    });
    await work({ browser, url, passwordFile: join(folder, PASSWORD_FILE) });
  } finally {
    bourse.stdin.end();
    await ended;
    await rm(folder, { recursive: true, force: true });
  }
}
