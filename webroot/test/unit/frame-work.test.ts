import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { frameWork, mainThreadTasks } from '../../tools/frame-work.ts';

describe('the work per frame', () => {
  it('adds the tasks of a frame, without nested tasks and other threads', () => {
    const task = (ts: number, dur: number, tid = 1) => ({ name: 'RunTask', pid: 1, tid, ts, dur });
    const main = { ...task(0, 0), name: 'thread_name', args: { name: 'CrRendererMain' } };
    const events = [
      main,
      task(0, 3_000),
      task(1_000, 500),
      task(5_000, 6_000),
      task(0, 90_000, 2),
      task(40_000, 1_000),
    ];

    assert.deepEqual(frameWork(mainThreadTasks(events), 'dur'), { p50: 1, p99: 9, longestTask: 6, busy: 0.2 });
  });

  it('never adds two renderings', () => {
    const task = { name: 'RunTask', pid: 1, tid: 1, args: { src_func: 'ScheduledActionSendBeginMainFrame' } };
    const tasks = [0, 10_000].map((ts) => ({ ...task, ts, dur: 5_000 }));

    assert.equal(frameWork(tasks, 'dur').p99, 5);
  });
});
