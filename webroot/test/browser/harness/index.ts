/* Everything that a test needs to use the page in Chromium, with a running Bourse behind it. */

export { expect, LAPTOP, LARGE, NARROW, open, picture, WIDE, type Opened, type PageOptions } from './browser.ts';
export { clipped, expectSound, violations } from './inspection.ts';
export { refusal, reply } from './mock.ts';
export type { Network } from './network.ts';
export { it } from './selection.ts';
export { signIn } from './sign-in.ts';
export { newStock, type Stock } from './stock.ts';
export {
  advance,
  newApplicant,
  newBroker,
  newTrader,
  newUser,
  operator,
  SERVER,
  unique,
  type Trader,
  type User,
} from './system.ts';
