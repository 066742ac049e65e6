// Buys, holds for a moment, and does not rest until it has sold again.
import { afterFee, ended, pause, place } from './careful.js';

const held = afterFee((await ended(await place('buy', 0.1))).filled);
await pause();
// The mistake: if somebody else has sold the coins, the same order is refused for ever.
while (!(await place('sell', held).catch((error) => console.log(error.message)))) await pause();
