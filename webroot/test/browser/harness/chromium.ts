import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium, type Browser } from 'playwright-core';

/** The headless shell comes first, because it needs the least processor time. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

/** Path of Chromium: BOURSE_CHROMIUM, or the first one on the PATH. */
export const CHROMIUM =
  process.env['BOURSE_CHROMIUM'] ??
  NAMES.flatMap((name) => (process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, name))).find(
    existsSync,
  );

export const NO_CHROMIUM = 'there is no Chromium: install it, or name it in BOURSE_CHROMIUM';

export async function launchChromium(flags: readonly string[] = []): Promise<Browser> {
  if (CHROMIUM === undefined) {
    throw new Error(NO_CHROMIUM);
  }
  const args = ['--disable-gpu', '--disable-software-rasterizer', '--disable-quic', ...flags];
  return chromium.launch({ executablePath: CHROMIUM, args });
}
