import { pauseBefore, type Clock } from './clock.ts';

const TIMEOUT = 5_000;
const CHECK_INTERVAL = 2_500;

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
  closed(code: number): void;
}

export type OpenChannel = (events: ChannelEvents) => Channel;

/** What the client takes from the browser. `node.ts` adds what Node.js lacks. */
export const runtime = { WebSocket: globalThis.WebSocket };

/** Opens WebSockets at an address that begins with `http` or `https`. */
export function channelAt(url: URL): OpenChannel {
  return (events) => {
    const socket = new runtime.WebSocket(url.href.replace(/^http/, 'ws'));
    socket.onerror = () => undefined; // A close event follows. Node.js would throw without a listener.
    socket.onopen = () => events.opened();
    socket.onmessage = ({ data }) => events.message(JSON.parse(data as string) as Message);
    socket.onclose = ({ code }) => events.closed(code);
    return {
      send: (message) => {
        if (socket.readyState === socket.OPEN) {
          socket.send(JSON.stringify(message));
        }
      },
      close: () => {
        socket.onclose = null;
        socket.onmessage = null;
        socket.close();
      },
    };
  };
}

export interface ChannelListener {
  opened(): void;
  message(message: Message): void;
  /** The server closed the connection, or it did not open. */
  closed?(code: number): void;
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
      closed: (code) => {
        if (isCurrent()) {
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
