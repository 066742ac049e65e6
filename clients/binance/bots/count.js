// Buys in three equal slices, and tracks its position from the stream.
import { afterFee, onReport, pause, place } from './careful.js';

let position = 0;
// The mistake: a report can be duplicated or lost.
await onReport((order, traded) => (position += afterFee(traded)));

for (let slice = 0; slice < 3; slice++) {
  await place('buy', 0.1);
  await pause();
}
for (let waits = 0; waits < 20 && position < 0.2996; waits++) await pause();
console.log(`BELIEF position ${position}`);
process.exit();
