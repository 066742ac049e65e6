import assert from 'node:assert/strict';
import { afterEach, beforeEach, describe, it, mock } from 'node:test';
import type { ChannelEvents } from '../src/channel.ts';
import { EventStream } from '../src/event-stream.ts';
import { FakeClock } from './fake-clock.ts';

/** A stream on a simulated network with a log of all messages. */
class Scene {
  readonly clock = new FakeClock();
  readonly log: string[] = [];
  readonly channels: ChannelEvents[] = [];
  token = 'a1';
  role = 'trader';
  loaded: number | Error | undefined = 10;
  readonly stream = new EventStream(
    (events) => this.open(events),
    this.clock,
    {
      login: async () => ({ token: this.token }),
      rejected: (token) => {
        this.log.push(`rejected ${token}`);
        return true;
      },
    },
    {
      entered: (role) => role === 'trader',
      load: async () => {
        this.log.push('load');
        if (this.loaded instanceof Error) {
          throw this.loaded;
        }
        return this.loaded;
      },
      event: ({ sequence }) => this.log.push(`event ${sequence}`),
      live: (isLive) => this.log.push(isLive ? 'live' : 'not live'),
      failed: () => this.log.push('failed'),
    },
  );

  get channel(): ChannelEvents {
    return this.channels.at(-1) as ChannelEvents;
  }

  taken(): readonly string[] {
    return this.log.splice(0);
  }

  say(...messages: readonly object[]): void {
    messages.forEach((message) => this.channel.message(message));
  }

  /** Connects and subscribes. */
  async connect(): Promise<void> {
    this.channel.opened();
    await turns();
    this.say({ type: 'answer', id: 'login', status: 200, body: { user: 'alice', role: this.role } });
    await turns();
    this.say({ type: 'answer', id: 'subscribe', status: 200, body: {} });
  }

  private open(events: ChannelEvents) {
    this.channels.push(events);
    this.log.push('open');
    return {
      send: (message: object) => {
        const { type, token, after } = message as { type: string; token?: string; after?: number };
        this.log.push(`${type} ${token ?? after}`);
      },
      close: () => this.log.push('close'),
    };
  }
}

async function turns(): Promise<void> {
  await new Promise((resume) => setImmediate(resume));
}

describe('the stream of events', () => {
  beforeEach(() => mock.method(Math, 'random', () => 0));
  afterEach(() => mock.restoreAll());

  it('loads the account, then delivers each event once and in order', async () => {
    const scene = new Scene();
    scene.stream.start();
    await scene.connect();
    scene.say({ type: 'event', sequence: 11 }, { type: 'event', sequence: 11 }, { type: 'event', sequence: 10 });
    scene.say({ type: 'heartbeat', sequence: 11 }, { type: 'event', sequence: 15 });

    assert.deepEqual(scene.taken(), ['open', 'login a1', 'load', 'subscribe 10', 'live', 'event 11', 'event 15']);
  });

  it('resumes on a new connection after the last event', async () => {
    const scene = new Scene();
    scene.stream.start();
    await scene.connect();
    scene.say({ type: 'event', sequence: 15 });
    scene.taken();
    scene.channel.closed(1006);
    scene.clock.advance(500);
    await scene.connect();
    scene.say({ type: 'event', sequence: 15 }, { type: 'event', sequence: 16 });

    assert.deepEqual(scene.taken(), ['close', 'not live', 'open', 'login a1', 'subscribe 15', 'live', 'event 16']);
  });

  it('loads the account again if the gateway no longer has the missing events', async () => {
    const scene = new Scene();
    scene.stream.start();
    await scene.connect();
    scene.channel.closed(4008);
    scene.clock.advance(500);
    scene.channel.opened();
    await turns();
    scene.say({ type: 'answer', id: 'login', body: { role: 'trader' } });
    await turns();
    scene.taken();
    scene.loaded = 900;
    scene.say({ type: 'problem', id: 'subscribe', problem: { status: 410, code: 'no-longer-kept' } });
    await turns();
    assert.deepEqual(scene.taken(), ['failed', 'load', 'subscribe 900']);
  });

  it('continues with a new token, and renews an expired one', async () => {
    const scene = new Scene();
    scene.stream.start();
    await scene.connect();
    scene.taken();
    scene.token = 'a2';
    scene.say({ type: 'heartbeat', sequence: 10 });
    await turns();
    scene.say({ type: 'answer', id: 'renewed', body: { role: 'trader' } }, { type: 'heartbeat', sequence: 10 });
    await turns();
    assert.deepEqual(scene.taken(), ['login a2']);

    scene.channel.closed(4002);
    assert.deepEqual(scene.taken(), ['rejected a2', 'close', 'not live']);
    scene.token = 'a3';
    scene.clock.advance(500);
    await scene.connect();
    assert.deepEqual(scene.taken(), ['open', 'login a3', 'subscribe 10', 'live']);
  });

  it('reconnects after five seconds without a message', async () => {
    const scene = new Scene();
    scene.stream.start();
    await scene.connect();
    scene.taken();
    for (let second = 0; second < 8; second++) {
      scene.clock.advance(1_000);
      scene.say({ type: 'heartbeat', sequence: 10 });
    }
    assert.deepEqual(scene.taken(), []);
    scene.clock.advance(10_000);
    assert.deepEqual(scene.taken().slice(0, 3), ['close', 'not live', 'open']);
  });

  it('keeps the connection if the program itself has stood still, and messages wait', async () => {
    const scene = new Scene();
    scene.stream.start();
    await scene.connect();
    scene.taken();
    scene.clock.stall(20_000);
    scene.say({ type: 'heartbeat', sequence: 10 });
    scene.clock.advance(4_000);
    assert.deepEqual(scene.taken(), []);
  });

  it('keeps a connection without a subscription alive by pings', async () => {
    const scene = new Scene();
    scene.role = 'operator';
    scene.stream.start();
    scene.channel.opened();
    await turns();
    scene.say({ type: 'answer', id: 'login', status: 200, body: { user: 'alice', role: 'operator' } });
    scene.taken();
    for (let round = 0; round < 4; round++) {
      scene.clock.advance(2_500);
      assert.deepEqual(scene.taken(), ['ping undefined']);
      scene.say({ type: 'pong' });
    }
  });

  it('tries again if the account cannot be loaded', async () => {
    const scene = new Scene();
    scene.loaded = new Error('no account yet');
    scene.stream.start();
    await scene.connect();
    assert.deepEqual(scene.taken(), ['open', 'login a1', 'load', 'failed', 'close', 'not live']);
    scene.loaded = 10;
    scene.clock.advance(500);
    await scene.connect();
    assert.deepEqual(scene.taken(), ['open', 'login a1', 'load', 'subscribe 10', 'live']);
  });

  it('does not subscribe for a role without events, and delivers nothing after a stop', async () => {
    const scene = new Scene();
    scene.role = 'operator';
    scene.stream.start();
    await scene.connect();
    scene.stream.stop();
    scene.say({ type: 'event', sequence: 11 });
    scene.clock.advance(60_000);
    assert.deepEqual(scene.taken(), ['open', 'login a1', 'live', 'close', 'not live']);
  });

  it('signs in again if the server rejects the token, and can begin with the next event', async () => {
    const scene = new Scene();
    scene.loaded = undefined;
    scene.stream.start();
    scene.channel.opened();
    await turns();
    scene.say({ type: 'problem', id: 'login', problem: { status: 401, code: 'invalid-token' } });
    assert.deepEqual(scene.taken(), ['open', 'login a1', 'rejected a1', 'close', 'not live']);

    scene.clock.advance(500);
    scene.channel.opened();
    await turns();
    scene.say({ type: 'answer', id: 'login', body: { role: 'trader' } });
    await turns();
    scene.say({ type: 'answer', id: 'subscribe', body: { after: 70 } }, { type: 'event', sequence: 71 });
    assert.deepEqual(scene.taken(), ['open', 'login a1', 'load', 'subscribe undefined', 'live', 'event 71']);
  });
});
