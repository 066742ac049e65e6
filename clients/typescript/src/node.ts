/* The Node.js entry point. Unlike a browser, it can sign a WebSocket handshake with an API key. */

import { WebSocket } from 'ws';
import { runtime } from './channel.ts';

runtime.signsHandshakes = true;
runtime.connect = (url, headers) => new WebSocket(url, { headers }) as unknown as globalThis.WebSocket;

export * from './bourse.ts';
