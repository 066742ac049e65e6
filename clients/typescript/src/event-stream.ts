import { ReconnectingChannel, type Message, type OpenChannel } from './channel.ts';
import type { Clock } from './clock.ts';
import { Problem, problemOf } from './request.ts';
import type { Signature } from './signature.ts';
import type { AccountEvent, BalanceEvent, Margin, NewOrder, OrderAnswer } from './types.ts';

const SESSION_ENDED = 4002;
const NOT_LOGGED_IN = 4001;

/** The fields of a `login` message: a token or a signature. */
export type LoginFields = Readonly<Partial<Record<'token' | keyof Signature, string | undefined>>>;

/** Authenticates a WebSocket connection. */
export interface Access {
  login(): Promise<LoginFields>;
  /** The account that a new stream follows, if the user is a member of a firm. */
  account?(): number | undefined;
  /** The server rejected a token. Returns false if no new token can be obtained. */
  rejected(token: string | undefined): boolean;
}

export interface EventStreamListener {
  event(event: AccountEvent): void;
  /** Define this method to receive balance updates. It is called before `event`. */
  balances?(event: BalanceEvent): void;
  /** Reports a new margin state or credit limit. It is only called if `balances` is defined too. */
  margin?(margin: Margin): void;
  /**
   * Returns the sequence number to resume after, typically from an account snapshot, or undefined for new events only.
   * Called at startup, and whenever the server no longer retains the missed events.
   */
  load(): Promise<number | undefined>;
  /** An attempt failed. The stream keeps retrying until it is stopped. */
  failed(error: unknown): void;
  /** Called after login. Return false if this role has no account events. */
  entered?(role: string): boolean;
  /** Reports whether the stream is connected and delivering events. */
  live?(isLive: boolean): void;
}

/** Delivers account events exactly once and in order, resuming from the last event after a reconnect. */
export class EventStream {
  /** Sequence of the last event, or undefined before the first subscription. */
  sequence: number | undefined;

  private readonly access: Access;
  private readonly listener: EventStreamListener;
  private readonly channel: ReconnectingChannel;
  private token: string | undefined;
  private chosen: { readonly account?: number } = {};
  /** The timeline that `sequence` belongs to. A restore of the exchange starts a new one. */
  private timeline: number | undefined;
  private isSignedIn = false;
  private isLive = false;
  /** Whether the server expects signs of life, because orders depend on this connection. */
  private mustPing = false;
  private requests = 0;
  /** Requests without an answer, by id. */
  private readonly waiting = new Map<string, (result: Message | Problem) => void>();

  constructor(open: OpenChannel, clock: Clock, access: Access, listener: EventStreamListener) {
    this.access = access;
    this.listener = listener;
    this.channel = new ReconnectingChannel(open, clock, {
      opened: () => void this.login('login'),
      message: (message) => this.received(message),
      closed: (code) => {
        if (code === SESSION_ENDED || code === NOT_LOGGED_IN) {
          this.access.rejected(this.token);
        }
      },
      released: () => this.released(),
      // Heartbeats start only with the subscription. A slow load precedes it, and some roles have no subscription.
      idle: () => this.isSignedIn && !this.isLive && this.channel.send({ type: 'ping' }),
    });
  }

  get isRunning(): boolean {
    return this.channel.isRunning;
  }

  start(): void {
    const account = this.access.account?.();
    this.chosen = account === undefined ? {} : { account };
    this.sequence = undefined;
    this.channel.start();
  }

  stop(): void {
    this.channel.stop();
    this.sequence = undefined;
  }

  /** Places a cancel-on-disconnect order that is tied to the current connection. */
  async placeUntilDisconnect(order: NewOrder): Promise<OrderAnswer> {
    await this.request({ type: 'cancel-on-disconnect' });
    this.mustPing = true;
    return (await this.request({
      type: 'call',
      call: 'placeOrder',
      body: { ...this.chosen, ...order },
    })) as unknown as OrderAnswer;
  }

  private async request(message: object): Promise<Message> {
    if (!this.isLive) {
      throw new Problem(0, 'connection-lost', 'Not connected. Nothing was sent.');
    }
    const id = String(++this.requests);
    const result = await new Promise<Message | Problem>((settle) => {
      this.waiting.set(id, settle);
      this.channel.send({ ...message, id });
    });
    this.waiting.delete(id);
    if (result instanceof Problem) {
      throw result;
    }
    return result;
  }

  private released(): void {
    this.isSignedIn = this.isLive = this.mustPing = false;
    this.waiting.forEach((settle) =>
      settle(new Problem(504, 'unknown-outcome', 'The connection closed before a response arrived.')),
    );
    this.listener.live?.(false);
  }

  private received(message: Message): void {
    const settle = this.waiting.get(message['id'] as string);
    if (settle !== undefined) {
      settle(
        message['type'] === 'problem'
          ? problemOf(message['problem'].status as number, message['problem'])
          : message['body'],
      );
      return;
    }
    switch (message['type']) {
      case 'event':
        this.take(message as unknown as AccountEvent | BalanceEvent);
        break;
      case 'answer':
        this.answered(message['id'] as string, message['body'] as Message);
        break;
      case 'problem':
        this.failed(problemOf(message['problem'].status as number, message['problem']));
        break;
      case 'heartbeat':
        if (this.mustPing) {
          this.channel.send({ type: 'ping' });
        }
        if (this.token !== undefined) {
          void this.login('renewed');
        }
        break;
      default: // Other messages need no action.
    }
  }

  private take(event: AccountEvent | BalanceEvent): void {
    if (this.sequence === undefined || event.sequence > this.sequence) {
      this.sequence = event.sequence;
      if (event.balances !== undefined) {
        this.listener.balances?.(event as BalanceEvent);
      }
      if (event.margin !== undefined) {
        this.listener.margin?.(event.margin);
      } else if (event.event !== 'balance') {
        this.listener.event(event as AccountEvent);
      }
    }
  }

  private answered(id: string, { role, after, timeline }: Message): void {
    if (id === 'login') {
      this.isSignedIn = true;
      if (this.listener.entered?.(role as string) ?? true) {
        void this.subscribe();
      }
    } else if (id === 'subscribe') {
      this.sequence ??= after as number;
      this.timeline = timeline as number | undefined;
      this.channel.resetBackoff();
      this.isLive = true;
      this.listener.live?.(true);
    }
  }

  /** Signs in on the open connection. `renewed` sends a token only if it is a new one. */
  private async login(id: 'login' | 'renewed'): Promise<void> {
    const isCurrent = this.channel.current();
    try {
      const fields = await this.access.login();
      if (isCurrent() && (id === 'login' || fields.token !== this.token)) {
        this.token = fields.token;
        this.channel.send({ type: 'login', id, ...fields });
      }
    } catch (error) {
      if (isCurrent()) {
        this.failed(error);
      }
    }
  }

  private async subscribe(): Promise<void> {
    const isCurrent = this.channel.current();
    try {
      const timeline = this.sequence === undefined ? undefined : this.timeline;
      const after = this.sequence ?? (await this.listener.load());
      if (isCurrent()) {
        this.sequence = after;
        this.channel.resetTimeout();
        this.channel.send({
          type: 'subscribe',
          id: 'subscribe',
          ...this.chosen,
          ...(after === undefined ? {} : { after }),
          ...(timeline === undefined ? {} : { timeline }),
          ...(this.listener.balances === undefined ? {} : { balances: true }),
        });
      }
    } catch (error) {
      if (isCurrent()) {
        this.failed(error);
      }
    }
  }

  private failed(error: unknown): void {
    const status = error instanceof Problem ? error.status : 0;
    if (status === 401 && this.access.rejected(this.token)) {
      this.channel.reconnect(); // It signs in with a new token.
      return;
    }
    this.listener.failed(error);
    if (!this.channel.isRunning) {
      return;
    }
    if (status === 410) {
      this.sequence = undefined;
      void this.subscribe();
    } else {
      this.channel.reconnect();
    }
  }
}
