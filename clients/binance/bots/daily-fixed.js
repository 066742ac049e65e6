// Buys 1 ETH in slices, and counts its purchases for a daily report.
import { ended, pause, place } from './careful.js';

const today = () => new Date().toISOString().slice(0, 10);
let day = today();
let bought = 0;
let reported = 0;
while (bought <= 0.75) {
  if (day !== today()) {
    console.log(`Bought on ${day}: ${bought - reported}`);
    [day, reported] = [today(), bought]; // Only the daily total is reset.
  }
  bought += (await ended(await place('buy', 0.25))).filled;
  await pause();
}
