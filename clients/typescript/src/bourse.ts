import { Alerts } from './alerts.ts';
import { channelAt } from './channel.ts';
import { Chat } from './chat.ts';
import { systemClock, type Clock } from './clock.ts';
import { EventStream, type EventStreamListener } from './event-stream.ts';
import { Firm } from './firm.ts';
import { followBooks, followEvents, followPatterns, followSignals, followTrades } from './loops.ts';
import { MarketStream, type MarketStreamListener } from './market-stream.ts';
import { Preferences } from './preferences.ts';
import { PAGE_HEADER, pathOf, Problem, request, type CallOptions, type Query } from './request.ts';
import { Retry } from './retry.ts';
import { concernsCode, withCode, type AskCode } from './second-factor.ts';
import { Session } from './session.ts';
import { randomId, sign, type Signature } from './signature.ts';
import { System } from './system.ts';
import { Transfers } from './transfers.ts';
import type {
  AccountEvent,
  Answer,
  BatchCommand,
  Method,
  OrderChange,
  OrderPreview,
  Portfolio,
  Position,
  Schema,
  SignalOptions,
  Candle,
  ChannelItems,
  MarketInstrument,
  NewOrder,
  Order,
  OrderAnswer,
  OrderBook,
  Trade,
} from './types.ts';

export { BACKOFF, pauseBefore, systemClock, type Clock } from './clock.ts';
export type { EventStream, EventStreamListener } from './event-stream.ts';
export { LiveBook } from './live-book.ts';
export type { MarketStream, MarketStreamListener, Wanted } from './market-stream.ts';
export type { PreferenceChange, Versioned } from './preferences.ts';
export { pathOf, Problem, type CallOptions, type Query } from './request.ts';
export type { AskCode } from './second-factor.ts';
export { randomId } from './signature.ts';
export type * from './types.ts';

const BEARER = 'Bearer ';
const PAGE = 1_000;

type Headers = Readonly<Record<string, string>>;

export interface Options {
  readonly user?: string;
  readonly password?: string;
  /** Called when a sign-in or a call needs a code of the second factor. */
  readonly askCode?: AskCode;
  /** A key and its secret, in place of user and password. */
  readonly key?: string;
  readonly secret?: string;
  /** A call is repeated for up to this number of seconds if that is safe. The default is 30. */
  readonly timeout?: number;
  /** Keeps the session in a cookie for `session.resume`. The page must have the origin of the server. */
  readonly cookie?: boolean;
  /** Called if the session of a user who signed in by `session.signIn` has ended. */
  readonly ended?: () => void;
}

/**
 * A connection to Bourse. Sign in with `user` and `password`, or with `key` and `secret`. Without them, you can read
 * public market data.
 */
export class Bourse {
  /** Signs users in and out, for pages. */
  readonly session: Session;
  readonly alerts: Alerts = new Alerts(this);
  readonly chat: Chat = new Chat(this);
  readonly firm: Firm = new Firm(this);
  readonly preferences: Preferences = new Preferences(this);
  /** Processes, latency and queues. */
  readonly system: System = new System(this);
  readonly transfers: Transfers = new Transfers(this);

  private readonly url: string;
  private readonly options: Options;
  private readonly clock: Clock;

  /** @param url address of the server. In a browser, the default is the server of the page */
  constructor(
    url: string = globalThis.document?.baseURI ?? 'http://localhost:8080',
    options: Options = {},
    clock: Clock = systemClock,
  ) {
    if (!/^https?:/.test(url)) {
      throw new TypeError(`url must be an address such as http://localhost:8080, but is '${url}'`);
    }
    const { user, password, ended, cookie } = options;
    const page = cookie === true ? { [PAGE_HEADER]: new URL(url).origin } : {};
    this.url = url;
    this.options = options;
    this.clock = clock;
    this.session = new Session(
      (method, path, body, token, code) =>
        withCode(options.askCode, code, (more) =>
          request(this.urlOf(path), method, textOf(body), { ...page, ...bearer(token), ...more }),
        ),
      clock,
      user === undefined || password === undefined ? undefined : { user, password },
      ended ?? (() => undefined),
    );
  }

  /** Creates a demo account with play money and signs in. The server must be on this machine. */
  static async demo(url?: string): Promise<Bourse> {
    const bourse = new Bourse(url);
    await bourse.session.signInAsDemo();
    return bourse;
  }

  // --- market data ----------------------------------------------------------------------------------

  /** All instruments with the statistics of the day. */
  async instruments(): Promise<readonly MarketInstrument[]> {
    const found: MarketInstrument[] = [];
    let after: string | undefined;
    do {
      const page: Schema<'InstrumentPage'> = await this.call(
        'GET',
        pathOf('/v1/marketdata/instruments', { after, limit: PAGE }),
      );
      found.push(...(page.instruments as readonly MarketInstrument[]));
      after = page.next;
    } while (after !== undefined);
    return found;
  }

  /** The order book, with up to 5 levels for each side. */
  async book(symbol: string, depth = 5): Promise<OrderBook> {
    return this.call('GET', pathOf('/v1/marketdata/orderBook/L2', { symbol, depth }));
  }

  /** The order book with up to 5 levels for each side: now, and after changes. A slow loop gets the newest one. */
  books(symbol: string, depth = 5): AsyncGenerator<OrderBook> {
    return followBooks(this, symbol, depth);
  }

  /** Candles, oldest first. `query` are the parameters of GET /v1/marketdata/candles. */
  async candles(symbol: string, query: Query = {}): Promise<readonly Candle[]> {
    const path = pathOf('/v1/marketdata/candles', { symbol, resolution: 60, ...query });
    return (await this.call('GET', path)).candles;
  }

  /** Each trade once and in order: from now on, or after the trade with the id `after`. */
  trades(symbol: string, after?: string): AsyncGenerator<Trade> {
    return followTrades(this, symbol, after);
  }

  /**
   * The items of all symbols that match a pattern such as `BANK*`. It connects again by itself. A slow loop gets only
   * the newest state of each instrument. If other items may have been left out, it calls `missed`.
   * Signals resume without loss, as in `signals`.
   */
  subscribe<C extends keyof ChannelItems>(
    channel: C,
    patterns: readonly string[] = ['*'],
    missed?: () => void,
  ): AsyncGenerator<ChannelItems[C]> {
    if (channel === 'signals') {
      return this.signals({ symbols: patterns, missed }) as AsyncGenerator<ChannelItems[C]>;
    }
    const open = channelAt(this.urlOf(channel === 'trades' ? '/v1/marketdata/stream' : '/v1/analysis/stream'));
    return followPatterns(open, this.clock, channel, patterns, missed) as AsyncGenerator<ChannelItems[C]>;
  }

  /**
   * Each signal once, also across lost connections and server restarts. Throws a `Problem` with the code
   * `no-longer-kept` if the cursor has expired.
   */
  signals(options: SignalOptions = {}): AsyncGenerator<Schema<'Signal'>> {
    return followSignals(channelAt(this.urlOf('/v1/analysis/stream')), this.clock, options);
  }

  /** Market data for a page, with order books and trades of several instruments on one connection. */
  marketStream(listener: MarketStreamListener): MarketStream {
    return new MarketStream(channelAt(this.urlOf('/v1/marketdata/stream')), this.clock, listener);
  }

  // --- trading --------------------------------------------------------------------------------------

  /** Buys at the market, or at `price` or better. `fields` are fields of POST /v1/order. */
  async buy(symbol: string, quantity: string | number, fields: Partial<NewOrder> = {}): Promise<OrderAnswer> {
    return this.place({ symbol, side: 'buy', quantity, ...fields });
  }

  /** Sells at the market, or at `price` or better. */
  async sell(symbol: string, quantity: string | number, fields: Partial<NewOrder> = {}): Promise<OrderAnswer> {
    return this.place({ symbol, side: 'sell', quantity, ...fields });
  }

  /**
   * Places an order. It is placed once, even if the connection breaks: it has a `clientOrderId`. If the error has the
   * code `unknown-outcome`, the client has repeated it for as long as that is safe: look for the order before you send it again.
   */
  async place(order: NewOrder): Promise<OrderAnswer> {
    return this.call('POST', '/v1/order', completed(order), { repeatable: true });
  }

  /** A dry run: what the order would do now. It changes nothing. */
  async preview(order: NewOrder, options: CallOptions = {}): Promise<OrderPreview> {
    return this.call('POST', '/v1/orders/preview', completed(order), {
      repeatable: true,
      ...options,
    }) as Promise<OrderPreview>;
  }

  /** Executes up to 20 commands in order, with no other command in between. Each has its own result. */
  async batch(batch: readonly BatchCommand[]): Promise<readonly Schema<'BatchResult'>[]> {
    const commands = batch.map((command) => ('place' in command ? { place: completed(command.place) } : command));
    return (await this.call('POST', '/v1/orders/batch', { commands })).results;
  }

  /** The dead man's switch: cancels all orders unless it is called again in time. 0 turns it off. */
  async cancelAfter(seconds: number): Promise<Schema<'CancelTime'>> {
    return this.call('POST', '/v1/orders/cancelAfter', { seconds }, { repeatable: true });
  }

  /** Changes an open order. What you leave out stays. The quantity includes the filled part. */
  async replace(id: string, change: OrderChange): Promise<OrderAnswer> {
    return this.call('PUT', `/v1/orders/${encodeURIComponent(id)}`, change);
  }

  /** Cancels all open orders, or those in one instrument or of one side, and returns their number. */
  async cancelAll(symbol?: string, side?: Schema<'NewOrder'>['side']): Promise<number> {
    const path = symbol === undefined ? pathOf('/v1/orders/all', { side }) : pathOf('/v1/orders', { symbol, side });
    return (await this.call('DELETE', path)).cancelledOrders;
  }

  /** Cancels an order by its id. */
  async cancel(id: string): Promise<Schema<'CancelAnswer'>> {
    return this.call('DELETE', `/v1/orders/${encodeURIComponent(id)}`);
  }

  /** A page of open orders by id, the oldest first. `query` are the parameters of GET /v1/orders. */
  async orders(query: Query = {}): Promise<readonly Order[]> {
    return (await this.call('GET', pathOf('/v1/orders', query))).orders;
  }

  /** What the account holds, has earned and has open, by instrument. */
  async positions(): Promise<readonly Position[]> {
    return (await this.portfolio()).positions;
  }

  /** The positions, with equity and profit of the whole account. */
  async portfolio(): Promise<Portfolio> {
    return this.call('GET', '/v1/positions');
  }

  /** What happens to the orders of the account, each event once: from now on, or after a sequence. */
  events(after?: number): AsyncGenerator<AccountEvent> {
    return followEvents(this, after);
  }

  /** The events of the account for a page, which loads the account first. */
  eventStream(listener: EventStreamListener): EventStream {
    const url = this.urlOf('/v1/stream');
    const access = {
      login: async () => (await this.signatureOf('GET', url, '')) ?? { token: await this.session.token() },
      account: () => this.firm.account,
      rejected: (token: string | undefined) => this.session.rejected(token),
    };
    return new EventStream(channelAt(url), this.clock, access, listener);
  }

  // --- any call -------------------------------------------------------------------------------------

  /** Makes any call of the API and returns its answer. Throws a Problem if it fails. */
  async call<M extends Method, Path extends string>(
    method: M,
    path: Path,
    body?: unknown,
    options: CallOptions = {},
  ): Promise<Answer<M, Path>> {
    const text = textOf(body);
    const url = this.firm.address(this.urlOf(path));
    const { epoch } = this.session;
    const send = (code: Headers): Promise<unknown> => this.repeat(method, url, text, code, epoch, options);
    return (await withCode(this.options.askCode, options.code, send)) as Answer<M, Path>;
  }

  /**
   * Sends a request until its outcome is known. All attempts use the same second-factor code, so that a withdrawal can
   * be retried.
   */
  private async repeat(
    method: string,
    url: URL,
    text: string | undefined,
    code: Headers,
    epoch: number,
    options: CallOptions,
  ): Promise<unknown> {
    const end = this.clock.now() + (this.options.timeout ?? 30) * 1_000;
    const retry = new Retry(method, options.repeatable ?? method === 'GET', end);
    let hasNewToken = false;
    for (;;) {
      let sent: Headers | undefined;
      const began = this.clock.now();
      try {
        const headers = await this.headersOf(method, url, text ?? '');
        this.checkUser(epoch);
        sent = headers;
        const answer = await request(url, method, text, { ...headers, ...code }, options.signal);
        this.checkUser(epoch);
        return answer;
      } catch (error) {
        if (concernsCode(error) || !(error instanceof Problem) || epoch !== this.session.epoch) {
          throw error;
        }
        const token = sent?.['authorization']?.slice(BEARER.length);
        if (error.status === 401 && error.code !== 'wrong-password' && !hasNewToken && this.session.rejected(token)) {
          hasNewToken = true;
          continue;
        }
        const pause = retry.pauseAfter(error, sent !== undefined, began, this.clock.now());
        await new Promise<void>((resolve) => this.clock.after(pause, resolve));
      }
    }
  }

  /** Throws if a user has signed in or out since the call began. */
  private checkUser(epoch: number): void {
    if (epoch !== this.session.epoch) {
      throw new Problem(0, 'signed-out', 'Logged out.');
    }
  }

  private async headersOf(method: string, url: URL, body: string): Promise<Headers> {
    const signature = await this.signatureOf(method, url, body);
    if (signature !== undefined) {
      const { key, timestamp, nonce } = signature;
      return {
        'bourse-key': key,
        'bourse-timestamp': timestamp,
        'bourse-nonce': nonce,
        'bourse-signature': signature.signature,
      };
    }
    return bearer(await this.session.token());
  }

  private async signatureOf(method: string, url: URL, body: string): Promise<Signature | undefined> {
    const { key, secret } = this.options;
    return key === undefined || secret === undefined
      ? undefined
      : sign(key, secret, method, url.pathname + url.search, body);
  }

  /** Paths are relative to the address of the server. */
  private urlOf(path: string): URL {
    return new URL(path.replace(/^\//, ''), this.url);
  }
}

function completed(order: NewOrder): NewOrder {
  return { clientOrderId: randomId(), orderType: order.price === undefined ? 'market' : 'limit', ...order };
}

function textOf(body: unknown): string | undefined {
  return body === undefined ? undefined : JSON.stringify(body);
}

function bearer(token: string | undefined): Headers {
  return token === undefined ? {} : { authorization: BEARER + token };
}
