import assert from 'node:assert/strict';
import { afterEach, beforeEach, describe, it, mock } from 'node:test';
import type { ChannelEvents } from '../src/channel.ts';
import { MarketStream } from '../src/market-stream.ts';
import { FakeClock } from './fake-clock.ts';

/** A stream on a simulated network with a log of all messages. */
class Scene {
  readonly clock = new FakeClock();
  readonly log: string[] = [];
  readonly channels: ChannelEvents[] = [];
  readonly stream = new MarketStream((events) => this.open(events), this.clock, {
    connected: () => this.log.push('connected'),
    book: ({ sequence }) => this.log.push(`book ${sequence}`),
    trades: (trades) => this.log.push(`trades ${trades.map(({ id }) => id).join()}`),
    amended: (id, terms) => this.log.push(`${id} is ${terms ? `${terms.quantity} at ${terms.price}` : 'cancelled'}`),
    missed: () => this.log.push('missed'),
    subscribed: () => this.log.push('subscribed'),
    refused: ({ code }) => this.log.push(code),
    lost: (isAbsent) => this.log.push(isAbsent ? 'absent' : 'lost'),
  });

  get channel(): ChannelEvents {
    return this.channels.at(-1) as ChannelEvents;
  }

  taken(): readonly string[] {
    return this.log.splice(0);
  }

  say(...messages: readonly object[]): void {
    messages.forEach((message) => this.channel.message(message));
  }

  /** Connects and subscribes to the book of AAA. */
  connect(): void {
    this.stream.follow({ symbol: 'AAA', depth: 5 });
    this.channel.opened();
    this.taken();
  }

  private open(events: ChannelEvents) {
    this.channels.push(events);
    this.log.push('open');
    return {
      send: (message: object) => this.log.push(Object.values(message).join(' ')),
      close: () => this.log.push('close'),
    };
  }
}

const DONE = { type: 'answer', id: '', status: 200, body: {} };

function problem(code: string, detail = ''): object {
  return { type: 'problem', id: '', problem: { code, detail } };
}

describe('the stream of market data', () => {
  beforeEach(() => mock.method(Math, 'random', () => 0));
  afterEach(() => mock.restoreAll());

  it('reports corrected and cancelled trades', () => {
    const scene = new Scene();
    scene.connect();
    scene.say({ type: 'trade-corrected', symbol: 'AAA', match: '7', price: '9.99', quantity: '60' });
    scene.say({ type: 'trade-cancelled', symbol: 'AAA', match: '7' });
    assert.deepEqual(scene.taken(), ['7 is 60 at 9.99', '7 is cancelled']);
  });

  it('connects for the first book, and follows several at a time', () => {
    const scene = new Scene();
    scene.stream.unfollow('AAA');
    assert.deepEqual(scene.taken(), []);
    scene.connect();
    scene.say(DONE, DONE);
    assert.deepEqual(scene.taken(), ['subscribed']);
    scene.stream.follow({ symbol: 'BBB', depth: 10 });
    scene.stream.unfollow('BBB');
    assert.deepEqual(scene.taken(), [
      'subscribe book BBB 10',
      'subscribe trades BBB',
      'unsubscribe book BBB 10',
      'unsubscribe trades BBB',
    ]);
  });

  it('delivers messages of the current book only', () => {
    const scene = new Scene();
    scene.connect();
    scene.say(
      { type: 'book', symbol: 'AAA', depth: 5, sequence: 1 },
      { type: 'change', symbol: 'AAA', depth: 10, sequence: 2 },
      { type: 'change', symbol: 'BBB', depth: 5, sequence: 3 },
      { type: 'trades', symbol: 'AAA', trades: [{ id: '7' }, { id: '8' }] },
      { type: 'missed', symbol: 'AAA', channel: 'trades', trades: 4 },
      { type: 'missed', symbol: 'BBB', channel: 'trades', trades: 4 },
    );
    assert.deepEqual(scene.taken(), ['book 1', 'trades 7,8', 'missed']);
  });

  it('subscribes again until the exchange lists the instrument', () => {
    const scene = new Scene();
    const unknown = problem('unknown-instrument');
    scene.connect();
    scene.say(unknown, unknown);
    assert.deepEqual(scene.taken(), ['unknown-instrument', 'unknown-instrument']);
    scene.clock.advance(2_500);
    assert.deepEqual(scene.taken().slice(-2), ['subscribe book AAA 5', 'subscribe trades AAA']);
    scene.say({ type: 'pong' }, DONE, DONE, DONE, DONE);
    scene.clock.advance(2_500);
    assert.deepEqual(scene.taken(), ['subscribed', 'ping']);
  });

  it('ignores an error of the previous book', () => {
    const scene = new Scene();
    scene.connect();
    scene.stream.unfollow('AAA');
    scene.taken();
    scene.say(problem('unknown-instrument'));
    assert.deepEqual(scene.taken(), []);
  });

  it('sends a key, and reports the allowed depth or the error', () => {
    const scene = new Scene();
    const heard: unknown[] = [];
    const answered = (depth: number, fault: string): unknown => heard.push([depth, fault]);
    scene.stream.logIn('too early', answered);
    scene.connect();
    scene.stream.logIn('a key', answered);
    scene.stream.logIn('another', answered);
    scene.say(DONE, DONE, { ...DONE, body: { depth: 50 } });
    scene.say(problem('sessions-unknown', 'The gateway does not answer'));
    assert.deepEqual(heard, [
      [0, 'Market data is temporarily unavailable'],
      [50, ''],
      [0, 'The gateway does not answer'],
    ]);
  });

  it('reports that a book is too deep for this connection', () => {
    const scene = new Scene();
    scene.connect();
    scene.say(problem('not-entitled'), DONE);
    assert.deepEqual(scene.taken(), ['not-entitled', 'subscribed']);
  });

  it('reconnects if the server has ignored a request', () => {
    const scene = new Scene();
    scene.connect();
    scene.say(DONE, problem('too-many-requests'));
    scene.clock.advance(500);
    assert.deepEqual(scene.taken(), ['too-many-requests', 'close', 'lost', 'open']);
  });

  it('reconnects, and reports if there is no server', () => {
    const scene = new Scene();
    scene.connect();
    scene.say(DONE);
    scene.channel.closed(1006);
    assert.deepEqual(scene.taken(), ['close', 'lost']);
    scene.clock.advance(500);
    scene.channel.closed(1006);
    assert.deepEqual(scene.taken(), ['open', 'close', 'absent']);
    scene.clock.advance(500);
    scene.channel.opened();
    assert.deepEqual(scene.taken(), ['open', 'connected', 'subscribe book AAA 5', 'subscribe trades AAA']);
  });

  it('spreads many subscriptions over time, to stay within the limit of the server', () => {
    const scene = new Scene();
    scene.connect();
    for (let number = 1; number < 30; number++) {
      scene.stream.follow({ symbol: `S${number}`, depth: 5 });
    }
    assert.equal(scene.taken().length, 38);
    scene.clock.advance(1_000);
    assert.equal(scene.taken().length, 20);
  });

  it('follows trades without a book', () => {
    const scene = new Scene();
    scene.stream.follow({ symbol: 'AAA' });
    scene.channel.opened();
    scene.say(DONE, { type: 'trades', symbol: 'AAA', trades: [{ id: '7' }] });
    scene.stream.stop();
    scene.clock.advance(60_000);
    assert.deepEqual(scene.taken(), [
      'open',
      'connected',
      'subscribe trades AAA',
      'subscribed',
      'trades 7',
      'close',
      'lost',
    ]);
  });
});

describe('an instrument with a new symbol', () => {
  it('still reaches those who follow the old one', () => {
    const scene = new Scene();
    scene.connect();
    scene.say(
      { type: 'symbol-changed', symbol: 'NEW', formerSymbols: ['AAA'] },
      { type: 'book', symbol: 'NEW', depth: 5, sequence: 7 },
    );
    assert.deepEqual(scene.taken(), ['book 7']);
  });
});
