// Buys three slices, and resumes where it left off after a restart.
import { free, pause } from './careful.js';
import { placeOnce } from './journal.js';

console.log(`${await free('USDT')} USDT to spend`);
for (let slice = 0; slice < 3; slice++) {
  await placeOnce('buy', 0.1); // Saves the order ID first, and looks it up after a restart.
  await pause();
}
