import assert from 'node:assert/strict';
import { afterEach, describe, it, mock } from 'node:test';
import { Bourse, Problem, type Options } from '../src/bourse.ts';
import { FakeClock } from './fake-clock.ts';

interface Request {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body?: string;
  readonly credentials: string;
}

/** A client with a simulated server. It gives the tokens a1, a2 and so on, unless `answer` returns something else. */
class Scene {
  readonly clock = new FakeClock();
  readonly asked: string[] = [];
  readonly log: string[] = [];
  answer: (request: Request) => unknown = () => undefined;
  readonly bourse: Bourse;
  private tokens = 0;

  constructor(options: Options = {}) {
    this.bourse = new Bourse('http://bourse', { ...options, ended: () => this.log.push('ended') }, this.clock);
    mock.method(globalThis, 'fetch', async (url: URL, request: Request) => this.fetch(url, request));
  }

  private fetch(url: URL, request: Request): Response {
    const { method, headers, body = '-', credentials } = request;
    assert.equal(credentials, 'omit');
    this.asked.push(`${method} ${url.pathname} ${headers['authorization']?.slice(7) ?? '-'} ${body}`);
    const answer = this.answer(request);
    if (answer instanceof Problem) {
      const { status, code, message, field } = answer;
      return new Response(JSON.stringify({ status, code, detail: message, field }), { status });
    }
    const isToken = url.pathname === '/v1/session' && method !== 'DELETE';
    return new Response(JSON.stringify(answer ?? (isToken ? this.next() : {})));
  }

  private next(): object {
    this.tokens++;
    return {
      user: 'alice',
      role: 'trader',
      accessToken: `a${this.tokens}`,
      refreshToken: `r${this.tokens}`,
      expiresInSeconds: 300,
    };
  }
}

const SIGN_IN = 'POST /v1/session - {"user":"alice","password":"secret"}';
const stale = new Problem(401, 'invalid-token', 'The token has expired');
const used = new Problem(401, 'invalid-refresh-token', 'The refresh token was used before');

describe('the session of a user who signs in', () => {
  afterEach(() => mock.restoreAll());

  it('sends its token with each call, and no cookies', async () => {
    const { bourse, asked } = new Scene();
    await bourse.session.signIn('alice', 'secret');
    await bourse.call('PUT', '/v1/orders/7', { quantity: '1' });
    await bourse.call('GET', '/v1/account');
    assert.deepEqual(asked, [SIGN_IN, 'PUT /v1/orders/7 a1 {"quantity":"1"}', 'GET /v1/account a1 -']);
    assert.equal(bourse.session.user, 'alice');
  });

  it('renews its token before it expires', async () => {
    const { bourse, asked, clock } = new Scene();
    await bourse.session.signIn('alice', 'secret');
    for (const token of ['a2', 'a3']) {
      clock.advance(225_000);
      assert.equal(await bourse.session.token(), token);
      assert.equal(await bourse.session.token(), token);
    }
    assert.deepEqual(asked.slice(1), [
      'PUT /v1/session - {"refreshToken":"r1"}',
      'PUT /v1/session - {"refreshToken":"r2"}',
    ]);
  });

  it('uses a refresh token once for parallel calls with an expired token', async () => {
    const scene = new Scene();
    const { bourse, asked } = scene;
    await bourse.session.signIn('alice', 'secret');
    scene.answer = ({ headers }) => (headers['authorization'] === 'Bearer a1' ? stale : undefined);
    await Promise.all([bourse.call('GET', '/v1/orders'), bourse.call('GET', '/v1/account')]);
    assert.equal(asked.filter((one) => one.startsWith('PUT')).length, 1);
    assert.deepEqual(asked.slice(-2), ['GET /v1/orders a2 -', 'GET /v1/account a2 -']);
  });

  it('ends if the server rejects the refresh token', async () => {
    const scene = new Scene();
    const { session } = scene.bourse;
    await session.signIn('alice', 'secret');
    scene.answer = () => used;
    scene.clock.advance(225_000);
    await assert.rejects(session.token(), { code: 'invalid-refresh-token' });
    assert.deepEqual(scene.log, ['ended']);
    assert.deepEqual([session.isOpen, await session.token(), session.user], [false, undefined, '']);
  });

  it('keeps a valid token if there is no answer to the renewal, and tries again', async () => {
    const scene = new Scene();
    const { session } = scene.bourse;
    await session.signIn('alice', 'secret');
    scene.answer = () => {
      throw new TypeError('failed to fetch');
    };
    scene.clock.advance(225_000);
    assert.equal(await session.token(), 'a1');
    scene.answer = () => undefined;
    assert.equal(await session.token(), 'a1');
    scene.clock.advance(3_000);
    assert.equal(await session.token(), 'a2');
  });

  it('deletes its tokens at once when the user signs out, and answers no earlier call', async () => {
    const { bourse, asked } = new Scene();
    await bourse.session.signIn('alice', 'secret');
    const account = assert.rejects(bourse.call('GET', '/v1/account'), { code: 'signed-out' });
    const out = bourse.session.signOut();
    assert.equal(bourse.session.isOpen, false);
    await out;
    await account;
    assert.deepEqual(asked.slice(1), ['DELETE /v1/session a1 -']);
  });

  it('reports errors of the server with their field', async () => {
    const scene = new Scene();
    scene.answer = () => new Problem(401, 'wrong-password', 'The password is wrong', { field: 'password' });
    await assert.rejects(scene.bourse.session.signIn('alice', 'guess'), {
      status: 401,
      code: 'wrong-password',
      message: 'The password is wrong',
      field: 'password',
    });
    assert.equal(scene.bourse.session.isOpen, false);
  });
});

describe('the session of a program', () => {
  afterEach(() => mock.restoreAll());

  it('begins with the first call, and again after a restart of the server', async () => {
    const scene = new Scene({ user: 'alice', password: 'secret' });
    const { bourse, asked } = scene;
    await bourse.positions();
    scene.answer = ({ method, headers }) =>
      method === 'PUT' ? used : headers['authorization'] === 'Bearer a1' ? stale : undefined;
    await bourse.positions();
    assert.deepEqual(asked, [
      SIGN_IN,
      'GET /v1/positions a1 -',
      'GET /v1/positions a1 -',
      'PUT /v1/session - {"refreshToken":"r1"}',
      SIGN_IN,
      'GET /v1/positions a2 -',
    ]);
    assert.deepEqual(scene.log, []);
  });

  it('reports a wrong password', async () => {
    const scene = new Scene({ user: 'alice', password: 'guess' });
    scene.answer = () => new Problem(401, 'wrong-password', 'The password is wrong');
    await assert.rejects(scene.bourse.positions(), { code: 'wrong-password' });
    assert.equal(scene.asked.length, 1);
  });
});

describe('an address', () => {
  it('must be one of HTTP', () => {
    assert.throws(() => new Bourse('localhost:8080'), /url must be .*, but is 'localhost:8080'/);
  });
});

describe('a second factor', () => {
  afterEach(() => mock.restoreAll());
  const refusal = (code: string): Problem => new Problem(403, code, code, { field: 'Bourse-Code' });

  it('is asked for when the server wants it, and a lost answer is repeated with the same code', async () => {
    const [codes, refusals, sent] = [['111111', '222222'], [] as string[], [] as unknown[]];
    const scene = new Scene({ askCode: ({ code }) => (refusals.push(code) && codes.shift()) || undefined });
    const answers = [refusal('code-required'), refusal('wrong-code'), new Problem(504, 'unknown-outcome', 'lost')];
    scene.answer = ({ headers }) => sent.push(headers['bourse-code']) && answers.shift();
    mock.method(scene.clock, 'after', (_: number, run: () => void) => run());

    await scene.bourse.call('POST', '/v1/withdrawals', {}, { repeatable: true });

    assert.deepEqual(refusals, ['code-required', 'wrong-code']);
    assert.deepEqual(sent, [undefined, '111111', '222222', '222222']);
  });

  it('is asked for five times at most, also by a call that signs in', async () => {
    const askCode = mock.fn(() => '111111');
    const scene = new Scene({ user: 'alice', password: 'secret', askCode });
    scene.answer = () => refusal('wrong-code');
    await assert.rejects(scene.bourse.positions(), { code: 'wrong-code' });
    assert.equal(askCode.mock.callCount(), 5);
  });
});
