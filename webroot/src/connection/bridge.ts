import { systemClock } from '../../../clients/typescript/src/bourse.ts';
import { newClientId } from '../client-id.ts';
import { Feed } from './feed.ts';
import { Link } from './link.ts';
import type { Failure, OpenSocket, Socket, SocketEvents } from './socket.ts';

/** Without iframe and JSONP, which need inline scripts. */
const TRANSPORTS = ['websocket', 'xhr-streaming', 'xhr-polling'];
/** The `readyState` of WebSocket and of SockJS. */
const OPEN = 1;

/** A message of the event bus bridge. */
interface Envelope {
  readonly type?: string;
  readonly address?: string;
  readonly body?: unknown;
  readonly failureCode?: number;
  readonly message?: string;
}

type AccessToken = () => Promise<string | undefined>;

/** Creates the feed from the page's server. It connects when its link is started. */
export function createFeed(token: AccessToken): Feed {
  const open = bridgeAt(new URL('eventbus', document.baseURI).href, token);
  return new Feed((listener) => new Link(open, systemClock, Math.random, newClientId, listener));
}

/**
 * Opens connections to the event bus bridge. A plain WebSocket costs the server least. Until one has opened, every
 * second attempt uses SockJS, which passes proxies that block WebSockets.
 */
function bridgeAt(url: string, token: AccessToken): OpenSocket {
  let attempts = 0;
  let hasWebSockets = false;
  const connect = async (accessToken: string | undefined): Promise<WebSocket> => {
    const query = accessToken === undefined ? '' : `?access_token=${accessToken}`;
    if (hasWebSockets || ('WebSocket' in globalThis && attempts++ % 2 === 0)) {
      const socket = new WebSocket(`${url.replace(/^http/, 'ws')}/websocket${query}`);
      socket.addEventListener('open', () => (hasWebSockets = true));
      return socket;
    }
    const { default: SockJS } = await import('sockjs-client');
    return new SockJS(url + query, null, { transports: TRANSPORTS });
  };
  return (events) => bridgeOver(token().then(connect), events);
}

function bridgeOver(connecting: Promise<WebSocket>, events: SocketEvents): Socket {
  const waiting = new Map<string | undefined, (failure: Failure | undefined, answer: unknown) => void>();
  let requests = 0;
  let socket: WebSocket | undefined;

  const write = (message: object): void => {
    if (socket?.readyState === OPEN) {
      socket.send(JSON.stringify(message));
    }
  };
  const receive = (text: string): void => {
    events.received(text.length);
    const { type, address, body, failureCode = 0, message = String(body) } = envelopeOf(text);
    const answered = waiting.get(address);
    if (answered !== undefined) {
      waiting.delete(address);
      answered(type === 'err' ? { code: failureCode, message } : undefined, body);
    } else if (type === 'err') {
      console.error('bridge:', message);
    } else {
      events.message(body);
    }
  };
  const attached = connecting.then(
    (created) => {
      socket = created;
      socket.onopen = () => events.opened();
      socket.onmessage = (event: MessageEvent<string>) => receive(event.data);
      socket.onclose = () => events.closed();
    },
    () => events.closed(),
  );

  return {
    register: (address) => write({ type: 'register', address }),
    send: (address, body, answered) => {
      const replyAddress = answered && `reply.${++requests}`;
      if (answered !== undefined) {
        waiting.set(replyAddress, answered);
      }
      write({ type: 'send', address, body, replyAddress });
    },
    close: () => void attached.then(() => socket?.close()),
  };
}

/** An unreadable message has no body, and the link counts it. */
function envelopeOf(text: string): Envelope {
  try {
    return (JSON.parse(text) as Envelope | null) ?? {};
  } catch {
    return {};
  }
}
