// Buys, holds briefly, then retries until the position is sold.
import { afterFee, ended, pause, place } from './careful.js';

const held = afterFee((await ended(await place('buy', 0.1))).filled);
await pause();
// The mistake: if someone else has sold the coins, the same order is rejected forever.
while (!(await place('sell', held).catch((error) => console.log(error.message)))) await pause();
