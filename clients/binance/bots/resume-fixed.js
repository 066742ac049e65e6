// Buys three slices, and goes on where it was if it is started again.
import { free, pause } from './careful.js';
import { placeOnce } from './journal.js';

console.log(`${await free('USDT')} USDT to spend`);
for (let slice = 0; slice < 3; slice++) {
  await placeOnce('buy', 0.1); // It saves the order's id first, and asks for it after a restart.
  await pause();
}
