// Buys once at the market. After an error, it asks for the order before it sends it again.
import { place } from './careful.js';

// It goes on asking until the request has expired and the venue's queries have caught up.
await place('buy', 0.1);
