// Places one market buy. After an error, it queries the order before resending it.
import { ignoreNotFound, retry } from './careful.js';
import { exchange, SYMBOL } from './venue.js';

const params = { clientOrderId: crypto.randomUUID() };
const ask = () => exchange.fetchOrder(undefined, SYMBOL, params).catch(ignoreNotFound);
const send = () => exchange.createOrder(SYMBOL, 'market', 'buy', 0.1, undefined, params);

let attempts = 0;
// The mistake: an order that is not found yet can still appear later.
await retry(async () => (attempts++ > 0 && (await ask())) || send());
