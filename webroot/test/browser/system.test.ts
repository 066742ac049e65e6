import { describe } from 'node:test';
import type { Kill, SystemMap } from '../../../clients/typescript/src/bourse.ts';
import { expectUsable } from './forms.ts';
import { expect, it, newTrader, open, operator, reply } from './harness/index.ts';
import { operate } from './harness/system.ts';

describe('the running system', () => {
  it('is a map with queues @live', async () => {
    const { page } = await open({ path: '?panels=cluster,queues', user: await operator() });
    const [cluster, queues] = [page.locator('[data-panel=cluster]'), page.locator('[data-panel=queues]')];

    await expect(cluster.locator('.toolbar .badge')).toHaveText([
      '1 of 1 ready',
      /^Leader: /,
      'Redis up',
      'PostgreSQL up',
    ]);
    await expect(cluster.getByRole('img', { name: /: (\d+) of \1 partitions/ })).toHaveCount(3);
    await expect(cluster.getByRole('group', { name: 'Engines' })).toContainText('crossover');
    await expect(cluster.getByRole('group', { name: 'Kills' })).toContainText('./bourse start demo');
    await queues.getByRole('radio', { name: 'Queued' }).press('ArrowRight');
    const missed = queues.getByRole('row').filter({ has: page.getByTitle('gateway.outputs.missed', { exact: true }) });
    await expect(missed.locator('td, th').nth(1)).toHaveText('0');
    await expectUsable(page, '[data-panel=cluster]');
  });

  it('asks before a kill, and shows what was lost @live @long', async () => {
    // The only process of this Bourse must not die. The gateway's tests cover the call itself.
    const failover = {
      group: 'state',
      from: 'state-1',
      to: 'state-2',
      partitions: 9,
      time: 1,
      durationMicros: 800_000,
    };
    const streams = [{ stream: 'ticks', sent: 1_200, received: 1_200, lost: 0 }];
    const outcome = { state: 'nothing-lost', restartMicros: 0, streams, increases: [], failovers: [failover] } as const;
    const kills: Kill[] = [];
    const { page, network } = await open({ path: '?panel=cluster', user: await operator() });
    network.mock(/system$/, async ({ send }) => {
      const json = await send<SystemMap>();
      const processes = json.processes.map((each) => ({ ...each, killable: true }));
      return reply<'GET', '/v1/system'>({ ...json, processes });
    });
    network.mock(/system\/kills$/, ({ method, body }) => {
      if (method === 'GET') {
        return reply<'GET', '/v1/system/kills'>({ kills });
      }
      const { process } = JSON.parse(body) as Pick<Kill, 'process'>;
      const kill = { number: 1, time: 1, user: 'operator', process, outcome };
      kills.push(kill);
      return reply<'POST', '/v1/system/kills'>(kill);
    });

    await page
      .getByRole('button', { name: /^Kill ./ })
      .first()
      .press('Enter');
    await expect(page.getByRole('dialog')).toContainText('simulating a crash');
    expect(kills).toEqual([]);
    await page.getByRole('dialog').getByRole('button', { name: 'Kill' }).press('Enter');

    await expect(page.getByRole('group', { name: 'Kills' })).toContainText(
      /Nothing lost.*Ticks\s*1,200\s*1,200\s*0\s.*9 state partitions moved from state-1 to state-2/s,
    );
    await expectUsable(page, '[data-panel=cluster]');
  });

  it('shows the bursts of a hop, and the traffic around a breach of a new threshold @live @long', async (test) => {
    const configure = (value?: string): Promise<unknown> =>
      operate('POST', '/v1/configuration', { values: [{ key: 'latency.thresholds', value }] });
    test.after(() => configure());
    await configure('exchange.command:1us');
    const { page } = await open({ path: '?panel=latency', user: await operator() });
    const panel = page.locator('[data-panel=latency]');

    await panel.locator('[data-key=answer]').press('Enter');
    await expect(panel).toContainText(/answer microbursts: peak [1-9]/);
    await expect(panel.getByRole('img', { name: 'Threshold 1 µs' })).toBeVisible();
    await panel.getByRole('radio', { name: 'Breaches' }).press('Enter');
    await panel.getByRole('table', { name: 'Breaches' }).locator('[data-key]').first().press('Enter');

    await expect(page.getByRole('table', { name: 'Traffic' }).locator('[data-key]').first()).toBeVisible();
    await expectUsable(page, 'dialog');
  });

  it('tells the program of a trader the latency of each hop of an order and of a tick @live', async () => {
    const { api } = await newTrader();
    // The simulated traders bypass the gateway's APIs.
    await api.place({ symbol: 'AERO01', side: 'buy', quantity: 1, price: '1.00' });
    const measured = async (): Promise<unknown[]> =>
      (await api.system.latency(60)).hops.filter(({ hop, nanos }) => hop !== 'web.frame' && nanos.max > 0);

    await expect.poll(measured).toHaveLength(15);
  });
});
