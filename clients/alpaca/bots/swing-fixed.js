// Bids for 10 shares, buys any remainder at market, briefly protects them with a stop, then sells them.
import { buy, cancel, ended, lastPrice, pause, place, sell } from './careful.js';

const symbol = 'AAPL';
const filled = (order) => Number(order.filledQty);
const below = async (share) => (share * (await lastPrice(symbol))).toFixed(2);

const bid = await place({ symbol, side: 'buy', qty: 10, type: 'limit', limitPrice: await below(0.995) });
await pause();
let held = filled(await cancel(bid));
if (held < 10) held += filled(await ended(await buy(symbol, 10 - held)));
if (held > 0) {
  const stop = await place({ symbol, side: 'sell', qty: held, type: 'stop', stopPrice: await below(0.95) });
  await pause();
  held -= filled(await cancel(stop));
}
while (held > 0) held -= filled(await ended(await sell(symbol, held)));
process.exit(); // After a cancel, an SDK timer would keep Node.js running.
