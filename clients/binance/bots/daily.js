// Buys 1 ETH in slices, and counts its purchases for a daily report.
import { ended, pause, place } from './careful.js';

const today = () => new Date().toISOString().slice(0, 10);
let day = today();
let bought = 0;
while (bought <= 0.75) {
  if (day !== today()) {
    console.log(`Bought on ${day}: ${bought}`);
    [day, bought] = [today(), 0]; // The mistake: the position carries over to the next day.
  }
  bought += (await ended(await place('buy', 0.25))).filled;
  await pause();
}
