// Crash recovery for a bot. Each restart replays the same steps, and looks up the orders that were already placed.
import { randomUUID } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { find, place } from './careful.js';

const FILE = 'orders.txt';
const saved = existsSync(FILE) ? readFileSync(FILE, 'utf8').split('\n').filter(Boolean) : [];

/** Places the next order, unless an earlier run already did. The ID is written to disk before the order is sent. */
export async function placeOnce(side, amount, price, params) {
  const earlier = saved.shift();
  const id = earlier ?? randomUUID();
  if (!earlier) appendFileSync(FILE, `${id}\n`, { flush: true });
  return (earlier && (await find(id))) || place(side, amount, price, id, params);
}
