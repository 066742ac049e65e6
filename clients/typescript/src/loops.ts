import type { Bourse } from './bourse.ts';
import type { EventStream } from './event-stream.ts';
import { Inbox } from './inbox.ts';
import { LiveBook } from './live-book.ts';
import type { MarketStream } from './market-stream.ts';
import { pathOf, Problem, type Query } from './request.ts';
import type { AccountEvent, Level, LevelText, OrderBook, Trade } from './types.ts';

/** With more waiting items, a slow loop reads the rest from the server later. */
const MOST_WAITING = 10_000;
const PAGE = 1_000;

/** Yields each trade once and in order. Trades between two connections come from REST. */
export async function* followTrades(
  bourse: Bourse,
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
    trades: (trades) => (inbox.size < MOST_WAITING ? inbox.add(...trades) : missed()),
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

async function* tradesAfter(bourse: Bourse, symbol: string, after: string): AsyncGenerator<Trade> {
  for (let last: string | undefined = after; last !== undefined;) {
    const page: readonly Trade[] = await tradesOf(bourse, { symbol, after: last, limit: PAGE });
    yield* page;
    last = page.at(-1)?.id;
  }
}

async function tradesOf(bourse: Bourse, query: Query): Promise<readonly Trade[]> {
  return (await bourse.call<{ trades: readonly Trade[] }>('GET', pathOf('/v1/marketdata/trades', query))).trades;
}

/** Yields the order book after changes. A new connection first gets the whole book. */
export async function* followBooks(bourse: Bourse, symbol: string, depth: number): AsyncGenerator<OrderBook, never> {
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
export async function* followEvents(bourse: Bourse, after: number | undefined): AsyncGenerator<AccountEvent, never> {
  let last = after;
  const inbox = new Inbox<AccountEvent>();
  const stream: EventStream = bourse.eventStream({
    load: async () => last,
    event: (event) => {
      inbox.add(event);
      if (inbox.size >= MOST_WAITING) {
        stream.stop(); // It resumes when the loop has read these events.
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

/** Returns whether another attempt would fail as well. */
function isFinal(error: unknown): boolean {
  return !(error instanceof Problem) || (error.status >= 400 && error.status < 500 && error.status !== 429);
}
