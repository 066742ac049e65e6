// Buys in three equal slices, and follows its position on the stream.
import { onReport, pause, place } from './careful.js';

let position = 0;
// The mistake: a report can come twice, or never.
await onReport((order, traded) => (position += traded));

for (let slice = 0; slice < 3; slice++) {
  await place('buy', 0.1);
  await pause();
}
for (let waits = 0; waits < 20 && position < 0.2999; waits++) await pause();
console.log(`BELIEF position ${position}`);
process.exit();
