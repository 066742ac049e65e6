import assert from 'node:assert/strict';
import { it } from 'node:test';
import type { ChannelEvents, Message } from '../src/channel.ts';
import { followSignals } from '../src/loops.ts';
import { FakeClock } from './fake-clock.ts';

it('resumes signals from the last cursor, and throws when it has expired', async () => {
  const clock = new FakeClock();
  const log: string[] = [];
  let server!: ChannelEvents;
  const open = (events: ChannelEvents) => {
    server = events;
    return { send: ({ after }: Message) => log.push(`after ${after}`), close: () => undefined };
  };
  const loop = followSignals(open, clock, { checkpoint: (cursor) => log.push(`stored ${cursor}`) });
  const first = loop.next();
  server.opened();
  server.message({ type: 'signals', signals: [{ cursor: 'a' }] });
  server.message({ type: 'cursor', cursor: 'b' });
  server.closed(1006);
  await clock.advance(2_000);
  server.opened();
  server.message({ type: 'problem', problem: { status: 410, code: 'no-longer-kept' } });

  assert.deepEqual((await first).value, { cursor: 'a' });
  await assert.rejects(loop.next(), { code: 'no-longer-kept' });
  assert.deepEqual(log, ['after latest', 'after b', 'stored a', 'stored b']);
});
