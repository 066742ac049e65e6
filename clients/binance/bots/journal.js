// Lets a bot survive its death. Each start takes the same steps again, and finds the orders of those that are done.
import { randomUUID } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { find, place } from './careful.js';

const FILE = 'orders.txt';
const saved = existsSync(FILE) ? readFileSync(FILE, 'utf8').split('\n').filter(Boolean) : [];

/** Places the next order, unless an earlier start has done so. Its id is on the disk before the venue hears of it. */
export async function placeOnce(side, amount, price, params) {
  const earlier = saved.shift();
  const id = earlier ?? randomUUID();
  if (!earlier) appendFileSync(FILE, `${id}\n`, { flush: true });
  return (earlier && (await find(id))) || place(side, amount, price, id, params);
}
