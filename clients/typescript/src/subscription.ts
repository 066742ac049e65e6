import { ReconnectingChannel, type Message, type OpenChannel } from './channel.ts';
import type { Clock } from './clock.ts';
import { Inbox } from './inbox.ts';
import { problemOf } from './request.ts';

/** With more waiting items, the items of a slow loop are dropped. */
const MOST_WAITING = 10_000;

/** Yields the items of a channel for all symbols that match. A waiting state is replaced by a newer one. */
export async function* followPatterns(
  open: OpenChannel,
  clock: Clock,
  channel: string,
  patterns: readonly string[],
  missed: () => void,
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
    message: ({ type, problem, symbol, [channel]: items }) => {
      connection.resetBackoff();
      if (type === 'problem') {
        connection.stop();
        keys.fail(problemOf(problem.status, problem));
      } else if (type === channel && (channel === 'states' || waiting.size < MOST_WAITING)) {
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
