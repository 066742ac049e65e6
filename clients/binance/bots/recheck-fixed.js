// Places one market buy. After an error, it queries the order before resending it.
import { place } from './careful.js';

// Keeps polling until the request has expired and the venue's queries have caught up.
await place('buy', 0.1);
