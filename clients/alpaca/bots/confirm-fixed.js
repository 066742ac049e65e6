// Buys a fraction of a share, and reports the outcome.
import { buy, ended } from './careful.js';

const order = await ended(await buy('SPY', 0.173611));
console.log(order.status, order.filledQty);
