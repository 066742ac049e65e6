// Buys three slices, and resumes where it left off after a restart.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { free, pause, place } from './careful.js';

console.log(`${await free('USDT')} USDT to spend`);
const done = existsSync('slices.txt') ? Number(readFileSync('slices.txt', 'utf8')) : 0;
for (let slice = done; slice < 3; slice++) {
  await place('buy', 0.1);
  writeFileSync('slices.txt', `${slice + 1}`); // The mistake: the bot can crash between the order and this line.
  await pause();
}
