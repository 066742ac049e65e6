/* The client in Node.js, which has a WebSocket of its own only from version 22 on. */

import { WebSocket } from 'ws';
import { runtime } from './channel.ts';

runtime.WebSocket ??= WebSocket as unknown as typeof globalThis.WebSocket;

export * from './bourse.ts';
