/* PrivateAccessIT runs this against a private signal service that has a signal for IBM. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { Bourse, randomId } from '../src/node.ts';

const url = process.env['BOURSE_SERVER'];
const password = readFileSync(process.env['BOURSE_PASSWORD_FILE'] ?? '', 'utf8').trim();
const operator = new Bourse(url, { user: 'operator', password });

it('tells a stranger to log in', async () => {
  await assert.rejects(new Bourse(url).signals().next(), /This service is private/);
  await assert.rejects(new Bourse(url).subscribe('states').next(), /This service is private/);
});

for (const kind of ['login', 'key']) {
  it(`streams signals with a ${kind} until the user is disabled`, { timeout: 90_000 }, async () => {
    const login = { user: randomId(), password: 'nine tulips in a row' };
    const { token } = await operator.call('POST', '/v1/invitations', { user: login.user });
    const user = new Bourse(url, login);
    await user.session.acceptInvitation(login.user, token, login.password);
    const client = kind === 'key' ? new Bourse(url, await user.call('POST', '/v1/keys', { label: 'bot' })) : user;
    await operator.call('DELETE', `/v1/users/${login.user}/sessions`);

    const signals = client.signals({ symbols: ['IBM'], after: 'oldest' });
    assert.equal((await signals.next()).value.symbol, 'IBM');
    assert.equal((await client.call('GET', '/v1/analysis/states/IBM')).symbol, 'IBM');

    await operator.call('PUT', `/v1/users/${login.user}`, { enabled: false });
    await assert.rejects(
      async () => {
        for await (const { symbol } of signals) {
          assert.equal(symbol, 'IBM');
        }
      },
      { status: kind === 'key' ? 401 : 403 },
    );
  });
}
