// Buys, holds for a moment, and does not rest until it has sold again.
import { afterFee, ended, free, pause, place } from './careful.js';
import { errors } from './venue.js';

const held = afterFee((await ended(await place('buy', 0.1))).filled);
await pause();
await place('sell', held).catch(async (error) => {
  if (!(error instanceof errors.InsufficientFunds)) throw error;
  // The venue's balance is the truth, so we sell what is still there.
  const left = Math.min(held, await free('ETH'));
  if (left >= 0.01) await place('sell', left);
});
