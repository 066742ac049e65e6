// Buys, then sells.
import { afterFee, place } from './careful.js';

const { filled } = await place('buy', 0.1);
await place('sell', afterFee(filled)); // The venue deducted its fee from the coins.
