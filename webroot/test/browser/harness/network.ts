import { once } from 'node:events';
import { createServer, request as forward, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline, type Duplex } from 'node:stream';
import { json, text } from 'node:stream/consumers';
import { WebSocket, WebSocketServer } from 'ws';
import type { Frame } from '../../../src/frame/wire.ts';
import { sendLocalFile } from './local-page.ts';
import { SERVER } from './system.ts';

/** All paths with data. The files of the page are not among them, so panels can still be opened. */
const DATA = /^\/(v1|eventbus)\//;
/** Codes that report the absence of a code, and cannot be sent. */
const NO_CLOSE_CODE = [1005, 1006];

/** Returns the message that the page gets, or undefined to lose it. */
type Rewrite = (message: string) => string | undefined;

/** A call of the page. */
interface Call extends Pick<IncomingMessage, 'method' | 'headers'> {
  readonly body: string;
  /** Sends the call to the server, and returns the body of its answer. */
  send<Body>(): Promise<Body>;
}

export interface Reply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly json: unknown;
}

interface Mock {
  readonly paths: RegExp;
  readonly answer: (call: Call) => Reply | Promise<Reply>;
  times: number;
}

/** The network between one page and the server: a proxy that can fail in the ways that networks do. */
export class Network {
  /** The messages that the page has sent by WebSocket. */
  readonly sent: string[] = [];

  private readonly server = createServer((request, response) => void this.relayCall(request, response));
  private readonly upgrades = new WebSocketServer({ noServer: true });
  /** Open calls and WebSockets, with their paths. */
  private readonly connections = new Map<Duplex | ServerResponse, string>();
  private readonly held: (() => void)[] = [];
  private readonly mocks: Mock[] = [];
  private unreachable: RegExp | undefined;
  private frozen: RegExp | undefined;
  private rewriting: { readonly paths: RegExp; readonly change: Rewrite } | undefined;

  static async start(): Promise<Network> {
    const network = new Network();
    network.server.keepAliveTimeout = 0;
    network.server.on('upgrade', (request, socket, head) => network.relaySocket(request, socket, head));
    await once(network.server.listen(0, '127.0.0.1'), 'listening');
    return network;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  /** Breaks the connections, and refuses new ones. */
  disconnect(paths = DATA): void {
    this.unreachable = paths;
    this.connections.forEach((path, connection) => paths.test(path) && connection.destroy());
  }

  /** Holds back the answers and messages of the server. Connections stay open. */
  freeze(paths = DATA): void {
    this.frozen = paths;
  }

  /** Changes or loses the messages that the server sends by WebSocket. */
  rewrite(paths: RegExp, change: Rewrite): void {
    this.rewriting = { paths, change };
  }

  /** Changes parts of the frames with the market. */
  rewriteFrames(change: (frame: Frame) => Partial<Frame>): void {
    this.rewrite(/^\/eventbus\//, (sent) => {
      const message = JSON.parse(sent);
      return JSON.stringify({ ...message, body: { ...message.body, ...change(message.body) } });
    });
  }

  /** Answers calls in place of the server. `page.route` cannot: an open page can get a call past a route that is new. */
  mock(paths: RegExp, answer: Mock['answer'], { times = Infinity } = {}): void {
    this.mocks.push({ paths, answer, times });
  }

  /** Ends all failures and mocks, and delivers what was held back. */
  restore(): void {
    this.unreachable = this.frozen = this.rewriting = undefined;
    this.mocks.length = 0;
    this.held.splice(0).forEach((send) => send());
  }

  stop(): void {
    this.disconnect(/^/);
    this.server.close().closeAllConnections();
  }

  private async relayCall(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { url: path = '/', method, headers } = request;
    if (!this.admit(path, response) || (await sendLocalFile(path, response))) {
      return;
    }
    const mock = this.mocks.find(({ paths, times }) => times > 0 && paths.test(path));
    if (mock !== undefined) {
      mock.times--;
      return answerBy(mock, request, response);
    }
    const call = forward(new URL(path, SERVER), { method, headers }, (answer) =>
      this.deliver(path, () => {
        if (!response.destroyed) {
          pipeline(answer, response.writeHead(answer.statusCode ?? 502, answer.headers), () => undefined);
        }
      }),
    );
    call.on('error', () => response.destroy());
    response.on('close', () => response.writableFinished || call.destroy());
    request.pipe(call);
  }

  private relaySocket(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const path = request.url ?? '/';
    if (!this.admit(path, socket)) {
      return;
    }
    // A sandbox tells its page from a program by the user agent.
    const { host = '', origin = '', 'user-agent': agent = '' } = request.headers;
    const headers = { host, origin, 'user-agent': agent };
    const server = new WebSocket(new URL(path, SERVER), { headers, perMessageDeflate: false });
    socket.on('error', () => server.terminate()).on('close', () => server.terminate());
    server.on('error', () => socket.destroy());
    server.on('open', () =>
      this.upgrades.handleUpgrade(request, socket, head, (page) => this.join(path, page, server)),
    );
  }

  private join(path: string, page: WebSocket, server: WebSocket): void {
    page.on('error', () => page.terminate());
    page.on('message', (data, binary) => {
      this.sent.push(String(data));
      server.send(data, { binary });
    });
    server.on('message', (data, binary) => {
      const message = this.rewriting?.paths.test(path) ? this.rewriting.change(String(data)) : data;
      if (message !== undefined) {
        this.deliver(path, () => page.send(message, { binary }));
      }
    });
    server.on('close', (code, reason) =>
      this.deliver(path, () => (NO_CLOSE_CODE.includes(code) ? page.terminate() : page.close(code, reason))),
    );
  }

  private admit(path: string, connection: Duplex | ServerResponse): boolean {
    if (this.unreachable?.test(path)) {
      connection.destroy();
      return false;
    }
    this.connections.set(connection, path);
    connection.on('close', () => this.connections.delete(connection));
    return true;
  }

  private deliver(path: string, send: () => void): void {
    if (this.frozen?.test(path)) {
      this.held.push(send);
    } else {
      send();
    }
  }
}

async function answerBy({ answer }: Mock, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { url: path = '/', method, headers } = request;
  const body = await text(request).catch(() => undefined);
  if (body === undefined) {
    return; // The page has given up the call.
  }
  const send = async <Body>(): Promise<Body> => {
    const call = forward(new URL(path, SERVER), { method, headers: { ...headers, 'accept-encoding': 'identity' } });
    const [answered] = await once(call.end(body), 'response');
    return json(answered) as Promise<Body>;
  };
  const reply = await answer({ method, headers, body, send });
  response.writeHead(reply.status ?? 200, { 'content-type': 'application/json', ...reply.headers });
  response.end(JSON.stringify(reply.json));
}
