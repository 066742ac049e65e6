import { pauseBefore, type Clock } from './clock.ts';
import type { Problem } from './request.ts';

const TIMEOUT = 5_000;
const CHECK_INTERVAL = 2_500;
const ABNORMAL_CLOSURE = 1006;

/** A message in JSON. */
export type Message = Readonly<Record<string, any>>;

/** A WebSocket with JSON messages. */
export interface Channel {
  send(message: object): void;
  close(): void;
}

export interface ChannelEvents {
  opened(): void;
  message(message: Message): void;
  /** Called once, but not if this side closed the WebSocket. */
  closed(code: number, refusal?: Problem): void;
}

export type OpenChannel = (events: ChannelEvents) => Channel;

/** Authenticates the opening of a WebSocket. */
export interface Handshake {
  headers(): Promise<Readonly<Record<string, string>>>;
  /** Called if the WebSocket did not open, with any error from `headers`. Returns the reason if it is permanent. */
  refusal(error?: unknown): Promise<Problem | undefined>;
}

/** A browser cannot send headers with a handshake, so it puts the token in the URL. `node.ts` replaces this. */
export const runtime = {
  signsHandshakes: false,
  connect: (url: string, { authorization }: Readonly<Record<string, string>>): WebSocket =>
    new WebSocket(url + (authorization?.replace('Bearer ', '?access_token=') ?? '')),
};

/** Opens WebSockets at an address that begins with `http` or `https`. */
export function channelAt(url: URL, handshake?: Handshake): OpenChannel {
  return (events) => {
    let socket: WebSocket | undefined;
    let hasOpened = false;
    let isWanted = true;
    const closed = async (code: number, error?: unknown): Promise<void> => {
      const refusal = isWanted && !hasOpened ? await handshake?.refusal(error) : undefined;
      if (isWanted) {
        events.closed(code, refusal);
      }
    };
    const connect = (headers = {}): void => {
      socket = runtime.connect(url.href.replace(/^http/, 'ws'), headers);
      socket.onerror = () => undefined; // A close event follows. Node.js would throw without a listener.
      socket.onopen = () => {
        hasOpened = true;
        events.opened();
      };
      socket.onmessage = ({ data }) => isWanted && events.message(JSON.parse(data as string) as Message);
      socket.onclose = ({ code }) => closed(code);
    };
    Promise.resolve(handshake?.headers()).then(
      (headers) => isWanted && connect(headers),
      (error: unknown) => closed(ABNORMAL_CLOSURE, error),
    );
    return {
      send: (message) => {
        if (socket !== undefined && socket.readyState === socket.OPEN) {
          socket.send(JSON.stringify(message));
        }
      },
      close: () => {
        isWanted = false;
        socket?.close();
      },
    };
  };
}

export interface ChannelListener {
  opened(): void;
  message(message: Message): void;
  /** The server closed the connection, or it did not open. */
  closed?(code: number): void;
  /** The channel has stopped, because retrying would not help. */
  refused?(problem: Problem): void;
  /** A connection has ended, for any reason. */
  released(): void;
  /** No message has arrived for 2.5 s. The listener can send a ping. */
  idle?(): void;
}

/** A WebSocket that reconnects after growing pauses, and after five seconds without a message. */
export class ReconnectingChannel {
  /** Number of the connection. Events of earlier connections are ignored. */
  generation = 0;
  isRunning = false;

  private readonly open: OpenChannel;
  private readonly clock: Clock;
  private readonly listener: ChannelListener;
  private channel: Channel | undefined;
  private attempts = 0;
  private lastMessageAt = 0;
  private cancelTimer: () => void = () => undefined;

  constructor(open: OpenChannel, clock: Clock, listener: ChannelListener) {
    this.open = open;
    this.clock = clock;
    this.listener = listener;
  }

  start(): void {
    this.isRunning = true;
    this.attempts = 0;
    this.connect();
  }

  stop(): void {
    this.isRunning = false;
    this.release();
  }

  send(message: object): void {
    this.channel?.send(message);
  }

  /** Returns a function that says whether the present connection still exists. */
  current(): () => boolean {
    const { generation } = this;
    return () => this.isRunning && generation === this.generation;
  }

  /** The connection works, so the next pause is the shortest again. */
  resetBackoff(): void {
    this.attempts = 0;
  }

  /** Restarts the timeout, for example before a request. */
  resetTimeout(): void {
    this.lastMessageAt = this.clock.now();
  }

  /** Closes the connection and opens another one after a pause. */
  reconnect(): void {
    this.release();
    if (this.isRunning) {
      this.cancelTimer = this.clock.after(pauseBefore(this.attempts++, Math.random), () => this.connect());
    }
  }

  private connect(): void {
    this.generation++;
    const isCurrent = this.current();
    this.resetTimeout();
    this.watch();
    this.channel = this.open({
      opened: () => isCurrent() && this.listener.opened(),
      message: (message) => {
        if (isCurrent()) {
          this.resetTimeout();
          this.listener.message(message);
        }
      },
      closed: (code, refusal) => {
        if (isCurrent() && refusal !== undefined) {
          this.stop();
          this.listener.refused?.(refusal);
        } else if (isCurrent()) {
          this.listener.closed?.(code);
          this.reconnect();
        }
      },
    });
  }

  /**
   * After a pause of the program, the timer fires before the waiting messages are handled, so one check is not enough.
   */
  private watch(wasIdle = false): void {
    this.cancelTimer();
    this.cancelTimer = this.clock.after(CHECK_INTERVAL, () => {
      const silence = this.clock.now() - this.lastMessageAt;
      if (wasIdle && silence >= TIMEOUT) {
        this.reconnect();
        return;
      }
      const isIdle = silence >= CHECK_INTERVAL;
      if (isIdle) {
        this.listener.idle?.();
      }
      this.watch(isIdle);
    });
  }

  private release(): void {
    this.generation++;
    this.cancelTimer();
    this.channel?.close();
    this.channel = undefined;
    this.listener.released();
  }
}
