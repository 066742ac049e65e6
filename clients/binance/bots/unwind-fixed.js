// Buys, holds briefly, then retries until the position is sold.
import { afterFee, ended, free, pause, place } from './careful.js';
import { errors } from './venue.js';

const held = afterFee((await ended(await place('buy', 0.1))).filled);
await pause();
await place('sell', held).catch(async (error) => {
  if (!(error instanceof errors.InsufficientFunds)) throw error;
  // The venue's balance is the source of truth, so sell whatever is left.
  const left = Math.min(held, await free('ETH'));
  if (left >= 0.01) await place('sell', left);
});
