// Buys once at the market. After an error, it asks for the order before it sends it again.
import { ignoreNotFound, retry } from './careful.js';
import { exchange, SYMBOL } from './venue.js';

const params = { clientOrderId: crypto.randomUUID() };
const ask = () => exchange.fetchOrder(undefined, SYMBOL, params).catch(ignoreNotFound);
const send = () => exchange.createOrder(SYMBOL, 'market', 'buy', 0.1, undefined, params);

let attempts = 0;
// The mistake: an order that the venue does not know yet can still turn up.
await retry(async () => (attempts++ > 0 && (await ask())) || send());
