import { ReconnectingChannel, type Message, type OpenChannel } from './channel.ts';
import type { Clock } from './clock.ts';
import { problemOf, type Problem } from './request.ts';
import type { BookMessage, Trade } from './types.ts';

/** A subscription to one instrument. Set `depth` to include that many order book levels per side. */
export interface Wanted {
  readonly symbol: string;
  readonly depth?: number;
  /** Set to false to omit trades. */
  readonly trades?: boolean;
}

export interface MarketStreamListener {
  /** A new connection is open, with the public book depth. Subscriptions are sent after this callback. */
  connected?(): void;
  book?(message: BookMessage): void;
  trades?(trades: readonly Trade[], symbol: string): void;
  /** An operator corrected the trade with this ID, or busted it if `terms` is undefined. */
  amended?(id: string, terms: Pick<Trade, 'price' | 'quantity'> | undefined, symbol: string): void;
  /** The trade subscription is active. Fetch earlier trades from `GET /v1/marketdata/trades`. */
  subscribed?(symbol: string): void;
  /** The server dropped trades because this client was too slow. */
  missed?(symbol: string): void;
  /** The server rejected a subscription or the credentials. Subscriptions to unknown instruments are retried. */
  refused?(problem: Problem, symbol: string): void;
  /** Called with true when a ping response is overdue, and with false once it arrives. */
  stale?(isStale: boolean): void;
  /** The connection is lost. `isAbsent` is true if it never opened. */
  lost?(isAbsent: boolean): void;
}

type Answered = (answer: Message) => void;

const NOT_CONNECTED = { type: 'problem', problem: { detail: 'Market data is temporarily unavailable' } };

/** Types of answers. Each request has one answer, in the order of the requests. */
const ANSWERS: ReadonlySet<unknown> = new Set(['answer', 'problem', 'pong']);

/** A change of the subscriptions takes two messages, and the server allows 50 in a second. */
const CHANGES_PER_SECOND = 20;
const SECOND = 1_000;
const UNLISTED_PAUSE = 2_500;

/** Streams order books and trades from the market data WebSocket. Reconnects and resubscribes automatically. */
export class MarketStream {
  private readonly listener: MarketStreamListener;
  private readonly clock: Clock;
  private readonly channel: ReconnectingChannel;
  private readonly wanted = new Map<string, Wanted>();
  /** What this connection has requested. */
  private readonly subscribed = new Map<string, Wanted>();
  /** Former symbols by the present one. */
  private readonly former = new Map<string, readonly string[]>();
  private pending: Answered[] = [];
  private isOpen = false;
  private recentChanges = 0;

  constructor(open: OpenChannel, clock: Clock, listener: MarketStreamListener) {
    this.listener = listener;
    this.clock = clock;
    this.channel = new ReconnectingChannel(open, clock, {
      opened: () => this.opened(),
      message: (message) => this.received(message),
      refused: (problem) => this.wanted.forEach(({ symbol }) => listener.refused?.(problem, symbol)),
      released: () => this.released(),
      idle: () => this.isOpen && this.ping(),
    });
  }

  /** Subscribes to an instrument, replacing any existing subscription. A full book snapshot arrives first. */
  follow(wanted: Wanted): void {
    this.wanted.set(wanted.symbol, { ...wanted });
    if (this.channel.isRunning) {
      this.reconcile();
    } else {
      this.channel.start();
    }
  }

  unfollow(symbol: string): void {
    this.wanted.delete(symbol);
    this.reconcile();
  }

  /** Closes the connection. `follow` opens it again. */
  stop(): void {
    this.channel.stop();
  }

  /** Authenticates with a key or access token for deeper books. `answered` receives the allowed depth or an error. */
  logIn(token: string, answered: (depth: number, fault: string) => void): void {
    this.request({ type: 'login', token }, ({ body, problem }) => answered(body?.depth ?? 0, problem?.detail ?? ''));
  }

  private opened(): void {
    this.isOpen = true;
    this.listener.connected?.();
    this.reconcile();
  }

  private released(): void {
    const { isOpen } = this;
    this.isOpen = false;
    this.subscribed.clear();
    this.pending = [];
    this.recentChanges = 0;
    this.listener.lost?.(!isOpen);
  }

  private ping(): void {
    const cancel = this.later(SECOND, () => this.listener.stale?.(true));
    this.request({ type: 'ping' }, () => {
      cancel();
      this.listener.stale?.(false);
    });
  }

  /** Sends the differences between the wanted and the requested subscriptions, as fast as the server allows. */
  private reconcile(): void {
    for (const [symbol, old] of this.subscribed) {
      if (old !== this.wanted.get(symbol) && this.takeChange()) {
        this.subscribed.delete(symbol);
        channelsOf(old).forEach((channel) => this.request({ type: 'unsubscribe', ...channel }));
      }
    }
    for (const [symbol, wanted] of this.wanted) {
      if (!this.subscribed.has(symbol) && this.takeChange()) {
        this.subscribed.set(symbol, wanted);
        for (const channel of channelsOf(wanted)) {
          this.request({ type: 'subscribe', ...channel }, (answer) => this.answered(wanted, channel, answer));
        }
      }
    }
  }

  private takeChange(): boolean {
    if (!this.isOpen || this.recentChanges >= CHANGES_PER_SECOND) {
      return false;
    }
    this.recentChanges++;
    this.later(SECOND, () => {
      this.recentChanges--;
      this.reconcile();
    });
    return true;
  }

  private answered(wanted: Wanted, { channel }: Message, { problem }: Message): void {
    const { symbol } = wanted;
    if (wanted !== this.wanted.get(symbol)) {
      return;
    }
    if (problem !== undefined) {
      this.listener.refused?.(problemOf(problem.status, problem), symbol);
    } else if (channel === 'trades') {
      this.listener.subscribed?.(symbol);
    }
    if (problem?.code === 'unknown-instrument') {
      this.later(UNLISTED_PAUSE, () => wanted === this.wanted.get(symbol) && this.follow(wanted));
    }
  }

  /** Runs an action after a delay, unless the connection has ended. */
  private later(delay: number, action: () => void): () => void {
    const isCurrent = this.channel.current();
    return this.clock.after(delay, () => isCurrent() && action());
  }

  private request(message: object, answered: Answered = () => undefined): void {
    if (this.isOpen) {
      this.pending.push(answered);
      this.channel.send(message);
    } else {
      answered(NOT_CONNECTED);
    }
  }

  private received(message: Message): void {
    const { type, symbol } = message;
    this.channel.resetBackoff();
    if (ANSWERS.has(type)) {
      this.pending.shift()?.(message);
      if (message['problem']?.code === 'too-many-requests') {
        this.channel.reconnect(); // The server ignored a request. A new connection has no old subscriptions.
      }
    } else if (type === 'symbol-changed') {
      this.former.set(symbol, message['formerSymbols'] as readonly string[]);
    } else {
      // After a rename, also deliver under the former symbols, which the listener may have subscribed to.
      new Set([symbol, ...(this.former.get(symbol) ?? [])]).forEach((name) =>
        this.deliver({ ...message, symbol: name }),
      );
    }
  }

  private deliver(message: Message): void {
    const { type, symbol } = message;
    const wanted = this.wanted.get(symbol);
    if (wanted === undefined) {
      return; // Sent before the server received the end of the subscription.
    } else if (type === 'book' || type === 'change') {
      if (message['depth'] === wanted.depth) {
        this.listener.book?.(message as unknown as BookMessage);
      }
    } else if (type === 'trades') {
      this.listener.trades?.(message['trades'] as readonly Trade[], symbol);
    } else if (type === 'trade-cancelled' || type === 'trade-corrected') {
      const { match, price, quantity } = message;
      this.listener.amended?.(match, type === 'trade-corrected' ? { price, quantity } : undefined, symbol);
    } else if (type === 'missed') {
      this.listener.missed?.(symbol);
    }
  }
}

function channelsOf({ symbol, depth, trades = true }: Wanted): readonly Message[] {
  return [
    ...(depth === undefined ? [] : [{ channel: 'book', symbol, depth }]),
    ...(trades ? [{ channel: 'trades', symbol }] : []),
  ];
}
