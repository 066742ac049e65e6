import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { BACKOFF, pauseBefore } from '../../../clients/typescript/src/bourse.ts';
import { FakeClock } from '../../../clients/typescript/test/fake-clock.ts';
import { Link } from '../../src/connection/link.ts';
import type { Failure, Socket, SocketEvents } from '../../src/connection/socket.ts';
import type { Frame, View } from '../../src/frame/wire.ts';

const VIEW = viewAt(0);

function viewAt(offset: number): View {
  const window = { id: 1, search: '', sort: 'symbol', descending: false, offset, limit: 40 } as const;
  return { windows: [window], charts: [], signals: true, summary: false };
}

function frame(sequence: number, skipped = 0, live = true): Frame {
  return { type: 'frame', sequence, time: 0, skipped, live };
}

/** A link on a simulated network with a log of all events. */
class Scene {
  readonly clock = new FakeClock();
  readonly log: string[] = [];
  readonly sockets: SocketEvents[] = [];
  answer: Failure | undefined;
  random = 0;
  readonly link: Link;

  constructor() {
    let clients = 0;
    this.link = new Link(
      (events) => this.open(events),
      this.clock,
      () => this.random,
      () => `client-${++clients}`,
      {
        connected: () => this.log.push('connected'),
        frame: ({ sequence }) => this.log.push(`frame ${sequence}`),
        health: ({ phase, cause }) => this.log.push(cause === 'none' ? phase : `${phase}: ${cause}`),
        refused: ({ code, message }) => this.log.push(`refused ${code} ${message}`),
      },
    );
  }

  get socket(): SocketEvents {
    return this.sockets.at(-1) as SocketEvents;
  }

  /** Returns the log since the last call. */
  taken(): readonly string[] {
    return this.log.splice(0);
  }

  connect(): void {
    this.link.show(VIEW);
    this.link.start();
    this.socket.opened();
    this.socket.message(frame(1));
    this.taken();
  }

  private open(events: SocketEvents): Socket {
    this.sockets.push(events);
    this.log.push('open');
    return {
      register: (address) => this.log.push(`register ${address}`),
      send: (_address, body, answered) => {
        const { op, client, sequence, windows } = body as {
          op: string;
          client: string;
          sequence?: number;
          windows?: { offset: number }[];
        };
        this.log.push(op === 'view' ? `view ${client} ${windows?.[0]?.offset}` : `${op} ${client} ${sequence}`);
        answered?.(this.answer, this.answer === undefined ? { ok: true } : undefined);
      },
      close: () => this.log.push('close'),
    };
  }
}

describe('the link', () => {
  it('registers its address and sends its view', () => {
    const scene = new Scene();
    scene.link.show(VIEW);
    scene.link.start();
    scene.socket.opened();
    scene.socket.message(frame(1));
    scene.socket.message(frame(2));

    assert.deepEqual(scene.taken(), [
      'open',
      'register frames.client-1',
      'connected',
      'view client-1 0',
      'live',
      'frame 1',
      'frame 2',
    ]);
  });

  it('acknowledges every tenth frame, after the page has applied it', () => {
    const scene = new Scene();
    scene.connect();
    for (let sequence = 2; sequence <= 11; sequence++) {
      scene.socket.message(frame(sequence));
    }
    assert.deepEqual(scene.taken().slice(7), ['frame 9', 'frame 10', 'acknowledge client-1 10', 'frame 11']);
  });

  it('sends at most ten views a second, always the newest one, and none twice', () => {
    const scene = new Scene();
    scene.connect();

    scene.clock.advance(200);
    scene.link.show(viewAt(10));
    scene.link.show(viewAt(20));
    scene.link.show(viewAt(30));
    assert.deepEqual(scene.taken(), ['view client-1 10']);
    scene.clock.advance(99);
    assert.deepEqual(scene.taken(), []);
    scene.clock.advance(1);
    assert.deepEqual(scene.taken(), ['view client-1 30']);
    scene.clock.advance(500);
    scene.link.show(viewAt(30));
    assert.deepEqual(scene.taken(), []);
  });

  it('reconnects as a new client after a closed socket, and sends its view again', () => {
    const scene = new Scene();
    scene.connect();

    scene.socket.closed();
    assert.deepEqual(scene.taken(), ['close', 'lost: closed']);
    scene.clock.advance(BACKOFF.minimum - 1);
    assert.deepEqual(scene.taken(), []);
    scene.clock.advance(1);
    scene.socket.opened();
    scene.socket.message(frame(1));

    assert.deepEqual(scene.taken(), [
      'open',
      'register frames.client-2',
      'connected',
      'view client-2 0',
      'recovered',
      'frame 1',
    ]);
  });

  it('reconnects after a gap in the sequence, and drops the frame after it', () => {
    const scene = new Scene();
    scene.connect();
    scene.socket.message(frame(3));
    assert.deepEqual(scene.taken(), ['close', 'lost: gap']);
    assert.equal(scene.link.counters.gaps, 1);
  });

  it('is stale after 2 s without a frame, and lost after 3 s', () => {
    const scene = new Scene();
    scene.connect();
    scene.clock.advance(1_900);
    assert.deepEqual(scene.taken(), []);
    scene.clock.advance(200);
    assert.deepEqual(scene.taken(), ['stale: no-frames']);
    scene.clock.advance(1_000);
    assert.deepEqual(scene.taken(), ['close', 'lost: silence']);
  });

  it('keeps the connection if the page itself has stood still, and frames wait', () => {
    const scene = new Scene();
    scene.connect();
    scene.clock.stall(10_000);
    scene.socket.message(frame(2));
    scene.clock.advance(1_000);
    assert.deepEqual(scene.taken(), ['frame 2']);

    scene.clock.stall(60_000);
    scene.clock.stall(60_000);
    assert.deepEqual(scene.taken(), ['close', 'lost: silence'], 'all timers of a hidden tab are late');
  });

  it('has a timeout for a connection that does not open', () => {
    const scene = new Scene();
    scene.link.start();
    scene.clock.advance(8_000);
    assert.deepEqual(scene.taken(), ['open', 'close', 'lost: silence']);
  });

  it('ignores events of a closed socket', () => {
    const scene = new Scene();
    scene.connect();
    const old = scene.socket;
    old.closed();
    scene.clock.advance(BACKOFF.minimum);
    scene.taken();

    old.message(frame(2));
    old.closed();
    old.opened();

    assert.deepEqual(scene.taken(), []);
  });

  it('waits longer after each failed attempt, and resets the pause after a frame', () => {
    const scene = new Scene();
    scene.random = 1;
    scene.link.start();
    const waits: number[] = [];
    for (let attempt = 0; attempt < 6; attempt++) {
      scene.socket.closed();
      waits.push((scene.link.retryAt as number) - scene.clock.now());
      scene.clock.advance(waits.at(-1) as number);
    }
    scene.socket.opened();
    scene.socket.message(frame(1));
    scene.socket.closed();
    waits.push((scene.link.retryAt as number) - scene.clock.now());

    assert.deepEqual(waits, [1_000, 2_000, 4_000, 8_000, 10_000, 10_000, 1_000]);
  });

  it('reconnects at once on request, and only once', () => {
    const scene = new Scene();
    scene.connect();
    scene.socket.closed();
    scene.taken();

    scene.link.retryNow();
    scene.link.retryNow();
    scene.clock.advance(BACKOFF.maximum - 3_000);

    assert.deepEqual(scene.taken(), ['open']);
  });

  it('counts malformed messages, and continues', () => {
    const scene = new Scene();
    scene.connect();
    scene.socket.message({ type: 'frame', sequence: 'two' });
    scene.socket.message(frame(2));
    assert.deepEqual(scene.taken(), ['frame 2']);
    assert.equal(scene.link.counters.malformed, 1);
  });

  it('counts frames, bytes and skipped frames', () => {
    const scene = new Scene();
    scene.connect();
    scene.socket.received(120);
    scene.socket.message(frame(2, 4));
    const { frames, bytes, skipped } = scene.link.counters;
    assert.deepEqual({ frames, bytes, skipped }, { frames: 2, bytes: 120, skipped: 4 });
  });

  it('reports a rejected view', () => {
    const scene = new Scene();
    scene.connect();
    scene.clock.advance(200);
    scene.answer = { code: 400, message: 'rows.limit: 0 is not an integer from 1 to 200' };
    scene.link.show(viewAt(5));
    assert.deepEqual(scene.taken(), ['view client-1 5', 'refused 400 rows.limit: 0 is not an integer from 1 to 200']);
  });
});

describe('the pause before an attempt', () => {
  it('is from 0.5 to 10 s for any attempt', () => {
    for (const attempt of [0, 1, 5, 50, 5_000]) {
      for (const draw of [0, 0.25, 0.999_999]) {
        const pause = pauseBefore(attempt, () => draw);
        assert.ok(pause >= BACKOFF.minimum && pause <= BACKOFF.maximum, `${attempt}, ${draw}: ${pause}`);
      }
    }
  });

  it('differs between browsers, so that they do not all reconnect at once', () => {
    assert.notEqual(
      pauseBefore(3, () => 0.1),
      pauseBefore(3, () => 0.9),
    );
  });
});
