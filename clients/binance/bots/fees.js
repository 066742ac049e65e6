// Buys, then sells.
import { place } from './careful.js';

const { filled } = await place('buy', 0.1);
await place('sell', filled); // The bug: the venue deducted its fee from the coins.
