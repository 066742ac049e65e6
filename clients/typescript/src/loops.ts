import { ReconnectingChannel, type Message, type OpenChannel } from './channel.ts';
import type { Clock } from './clock.ts';
import type { EventStream, EventStreamListener } from './event-stream.ts';
import { Inbox } from './inbox.ts';
import { LiveBook } from './live-book.ts';
import type { MarketStream, MarketStreamListener } from './market-stream.ts';
import { pathOf, Problem, problemOf, type Caller, type Query } from './request.ts';
import type { AccountEvent, Level, LevelText, OrderBook, Schema, SignalOptions, Trade } from './types.ts';

/** Maximum number of buffered items. Beyond it, a slow loop fetches the rest from the server later, or misses it. */
const MAX_WAITING = 10_000;
const PAGE = 1_000;

/** The calls and the streams from which the loops read. */
interface Source extends Caller {
  marketStream(listener: MarketStreamListener): MarketStream;
  eventStream(listener: EventStreamListener): EventStream;
}

/** Yields each trade once and in order. Trades between two connections come from REST. */
export async function* followTrades(
  bourse: Source,
  symbol: string,
  after: string | undefined,
): AsyncGenerator<Trade, never> {
  let last = after ?? (await tradesOf(bourse, { symbol, limit: 1 })).at(-1)?.id ?? '0';
  const inbox = new Inbox<Trade | 'missed'>();
  const missed = (): void => {
    inbox.clear();
    inbox.add('missed');
  };
  const stream: MarketStream = bourse.marketStream({
    trades: (trades) => (inbox.size < MAX_WAITING ? inbox.add(...trades) : missed()),
    subscribed: missed,
    missed,
    refused: (problem) => inbox.fail(problem),
  });
  stream.follow({ symbol });
  try {
    for (;;) {
      for (const item of await inbox.take()) {
        for await (const trade of item === 'missed' ? tradesAfter(bourse, symbol, last) : [item]) {
          if (BigInt(trade.id) > BigInt(last)) {
            last = trade.id;
            yield trade;
          }
        }
      }
    }
  } finally {
    stream.stop();
  }
}

async function* tradesAfter(bourse: Source, symbol: string, after: string): AsyncGenerator<Trade> {
  for (let last: string | undefined = after; last !== undefined;) {
    const page: readonly Trade[] = await tradesOf(bourse, { symbol, after: last, limit: PAGE });
    yield* page;
    last = page.at(-1)?.id;
  }
}

async function tradesOf(bourse: Source, query: Query): Promise<readonly Trade[]> {
  return (await bourse.call('GET', pathOf('/v1/marketdata/trades', query))).trades;
}

/** Yields the order book after changes. A new connection first gets the whole book. */
export async function* followBooks(bourse: Source, symbol: string, depth: number): AsyncGenerator<OrderBook, never> {
  const inbox = new Inbox<OrderBook>();
  const book = new LiveBook();
  const follow = (): void => {
    book.clear();
    stream.follow({ symbol, depth });
  };
  const stream: MarketStream = bourse.marketStream({
    book: (message) => {
      if (book.apply(message) && book.matches(message)) {
        const { sequence, time, phase } = message;
        inbox.clear();
        inbox.add({ symbol, phase, sequence, time, bids: levelsOf(book.bids), asks: levelsOf(book.asks) });
      } else if (book.sequence !== undefined) {
        follow(); // A change is missing or wrong.
      }
    },
    refused: (problem) => inbox.fail(problem),
  });
  follow();
  try {
    for (;;) {
      yield* await inbox.take();
    }
  } finally {
    stream.stop();
  }
}

function levelsOf(levels: readonly LevelText[]): readonly Level[] {
  return levels.map(([price, quantity, orders]) => ({ price, quantity, orders }));
}

/** Yields each event of the account once and in order. */
export async function* followEvents(bourse: Source, after: number | undefined): AsyncGenerator<AccountEvent, never> {
  let last = after;
  const inbox = new Inbox<AccountEvent>();
  const stream: EventStream = bourse.eventStream({
    load: async () => last,
    event: (event) => {
      inbox.add(event);
      if (inbox.size >= MAX_WAITING) {
        stream.stop(); // The stream resumes once the loop has read the buffered events.
      }
    },
    failed: (error) => {
      if (isFinal(error)) {
        stream.stop();
        inbox.fail(error);
      }
    },
  });
  try {
    for (;;) {
      if (!stream.isRunning) {
        stream.start();
      }
      for (const event of await inbox.take()) {
        last = event.sequence;
        yield event;
      }
    }
  } finally {
    stream.stop();
  }
}

/** Yields each signal once. Every connection resumes from the last cursor received. */
export async function* followSignals(
  open: OpenChannel,
  clock: Clock,
  { symbols = ['*'], engine, after = 'latest', checkpoint, missed }: SignalOptions,
): AsyncGenerator<Schema<'Signal'>, never> {
  const inbox = new Inbox<{ cursor: string; signal: Schema<'Signal'> | undefined }>();
  let received = after;
  let isPaused = true;
  const add = (cursor: string, signal?: Schema<'Signal'>): void => {
    received = cursor;
    inbox.add({ cursor, signal });
  };
  const subscribe = (): void =>
    connection.send({ type: 'subscribe', channel: 'signals', symbols, engine, after: received });
  const connection: ReconnectingChannel = new ReconnectingChannel(open, clock, {
    opened: subscribe,
    refused: (problem) => inbox.fail(problem),
    message: ({ type, problem, body, cursor, signals }) => {
      connection.resetBackoff();
      if (type === 'signals') {
        signals.forEach((signal: Required<Schema<'Signal'>>) => add(signal.cursor, signal));
      } else if (type === 'answer' || type === 'cursor') {
        add(cursor ?? body.cursor);
      } else if (problem?.code === 'no-longer-kept' && missed !== undefined) {
        received = 'latest';
        subscribe();
        missed();
      } else if (type === 'problem') {
        connection.stop();
        inbox.fail(problemOf(problem.status, problem));
      }
      if (inbox.size >= MAX_WAITING) {
        isPaused = true;
        connection.stop();
      }
    },
    released: () => undefined,
    idle: () => connection.send({ type: 'ping' }),
  });
  try {
    for (;;) {
      if (isPaused) {
        isPaused = false;
        connection.start();
      }
      for (const { cursor, signal } of await inbox.take()) {
        if (signal !== undefined) {
          yield signal;
        }
        await checkpoint?.(cursor);
      }
    }
  } finally {
    connection.stop();
  }
}

/** Yields the items of a channel for all symbols that match. A waiting state is replaced by a newer one. */
export async function* followPatterns(
  open: OpenChannel,
  clock: Clock,
  channel: string,
  patterns: readonly string[],
  missed: () => void = () => undefined,
): AsyncGenerator<Message, never> {
  const waiting = new Map<unknown, Message>();
  const keys = new Inbox<unknown>();
  let wasOpen = false;
  const add = (item: Message): void => {
    const key: unknown = channel === 'states' ? item['symbol'] : item;
    if (!waiting.has(key)) {
      keys.add(key);
    }
    waiting.set(key, item);
  };
  const connection: ReconnectingChannel = new ReconnectingChannel(open, clock, {
    opened: () => {
      patterns.forEach((symbol) => connection.send({ type: 'subscribe', channel, symbol }));
      if (wasOpen) {
        missed();
      }
      wasOpen = true;
    },
    refused: (problem) => keys.fail(problem),
    message: ({ type, problem, symbol, [channel]: items }) => {
      connection.resetBackoff();
      if (type === 'problem') {
        connection.stop();
        keys.fail(problemOf(problem.status, problem));
      } else if (type === channel && (channel === 'states' || waiting.size < MAX_WAITING)) {
        items.forEach((item: Message) => add(symbol === undefined ? item : { symbol, ...item }));
      } else if (type === channel || type === 'missed') {
        missed();
      }
    },
    released: () => undefined,
    idle: () => connection.send({ type: 'ping' }),
  });
  connection.start();
  try {
    for (;;) {
      for (const key of await keys.take()) {
        const item = waiting.get(key) as Message;
        waiting.delete(key);
        yield item;
      }
    }
  } finally {
    connection.stop();
  }
}

/** Returns whether another attempt would fail as well. */
function isFinal(error: unknown): boolean {
  return !(error instanceof Problem) || (error.status >= 400 && error.status < 500 && error.status !== 429);
}
