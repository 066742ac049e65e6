import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { SystemMap, SystemProcess } from '../../../clients/typescript/src/bourse.ts';
import { formatNanos, peaks } from '../../src/system/figures.ts';
import { stagesOf } from '../../src/system/stages.ts';

describe('the figures of the system', () => {
  it('have three digits and a unit', () => {
    assert.deepEqual([950, 1_254, 999_700, 48_260_000, 3_600e9].map(formatNanos), [
      '950 ns',
      '1.25 µs',
      '1 ms',
      '48.3 ms',
      '3600 s',
    ]);
  });

  it('keep a burst if windows share a column', () => {
    assert.deepEqual(peaks([0, 90, 1, 1, 0, 0, 2], 3), [90, 1, 2]);
    assert.deepEqual(peaks([4, 5], 100), [4, 5]);
  });
});

describe('the map of the system', () => {
  it('has each process in each of its groups, in the order of the flow', () => {
    const map: SystemMap = {
      time: 0,
      safe: true,
      servers: [],
      engines: [],
      failovers: [],
      processes: [
        process('past', ['history']),
        process('all', ['state', 'trading']),
        process('dead', ['state'], 'silent'),
      ],
      exchange: [{ process: 'all', leader: true, sequence: 1_200 }],
      partitions: ['all', 'all', 'dead'].map((owner, partition) => ({
        group: 'state',
        partition,
        owner,
        epoch: 1,
        applied: 9,
        lag: 2,
      })),
    };

    const lines = stagesOf(map).flatMap(({ group, members }) =>
      members.map((member) => `${group} ${member.process.name}: ${member.work.join(', ')}`),
    );

    assert.deepEqual(lines, [
      'gateway all: Ready',
      'exchange all: Leader, #1,200',
      'state all: 2 partitions, lag 4',
      'state dead: No response',
      'history past: Ready',
    ]);
  });
});

function process(name: string, groups: string[], state: SystemProcess['state'] = 'ready'): SystemProcess {
  return { name, groups, state, version: '1', pid: 1, started: 0, killable: false, checks: [] };
}
