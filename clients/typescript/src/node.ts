/* The Node.js entry point. Node.js has no built-in WebSocket before version 22. */

import { WebSocket } from 'ws';
import { runtime } from './channel.ts';

runtime.WebSocket ??= WebSocket as unknown as typeof globalThis.WebSocket;

export * from './bourse.ts';
