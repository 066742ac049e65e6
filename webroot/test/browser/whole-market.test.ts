import { describe } from 'node:test';
import { act, expectUsable } from './forms.ts';
import { expect, it, open, operator } from './harness/index.ts';
import { operate } from './harness/system.ts';
import { panel } from './harness/workspace.ts';

const MINUTE = 60_000_000;

/* These tests stop all trading. They run after all others. */
describe('the trading day', () => {
  it('is extended, and a later one becomes a holiday @live @long', async () => {
    const { calendar, days } = await operate('GET', '/v1/calendar');
    expect(calendar, 'the server needs a calendar with trading hours').not.toBe('continuous');
    const [{ date: today, phases }] = days;
    const [{ date }] = days.slice(1).filter((day) => day.phases.length > 0);
    const close = new Date((phases[phases.length - 1].time + 7 * MINUTE) / 1_000).toISOString().slice(11, 16);
    const { page } = await open({ path: '?panels=day', user: await operator() });
    const schedule = (of: string) => page.locator(`[data-key="${of}"] > :nth-child(3)`);

    await act(panel(page, 'day'), 'Extend', { minutes: '7', reason: 'late start' });
    await expect(schedule(today)).toContainText(`${close} Closed`);

    await act(panel(page, 'day'), 'Add holiday', { date, reason: 'storm' });
    await expect(schedule(date)).toHaveText('Closed');
  });

  it('is halted, resumed, closed and opened @live @long', async (test) => {
    test.after(() =>
      Promise.allSettled([
        operate('PUT', '/v1/market', { halted: false, immediately: true }),
        operate('POST', '/v1/calendar/override', { action: 'open', reason: 'end of the test' }),
      ]),
    );
    const { page } = await open({ path: '?panels=day', user: await operator() });

    for (const [form, entries, phase] of [
      ['Halt market', {}, 'Halted'],
      ['Resume market', {}, 'Continuous'],
      ['Close now', { reason: 'fire alarm' }, 'Closed'],
      ['Open now', { reason: 'false alarm' }, 'Continuous'],
    ] as const) {
      await act(panel(page, 'day'), form, entries);
      await expect(page.getByTestId('market-phase')).toHaveText(phase);
    }
    await expect(page.getByRole('button', { name: /now$/ })).toHaveText(['Close now']);
    await expectUsable(page, '[data-panel=day]');
  });
});
