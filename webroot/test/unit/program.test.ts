import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { NO_PROGRAM, updated, type Program, type ProgramRow } from '../../src/sandbox/program.ts';

function row(id: number, topic: ProgramRow['topic'], outcome = 'accepted'): ProgramRow {
  return { id, topic, time: id, text: '', symbol: '', call: '', outcome, message: '', times: 1 };
}

function after(...updates: readonly (readonly ProgramRow[])[]): Program {
  return updates.map((rows): Program => ({ ...NO_PROGRAM, rows })).reduce(updated, NO_PROGRAM);
}

describe('the list of a program', () => {
  it('has the newest row first, and an answer in the place of its request', () => {
    const { rows } = after([row(1, 'order', 'waiting'), row(2, 'fault')], [row(1, 'problem', 'unknown')]);
    assert.deepEqual(rows, [row(2, 'fault'), row(1, 'problem', 'unknown')]);
  });

  it('forgets old queries, and keeps the order before them', () => {
    const queries = Array.from({ length: 2_000 }, (_, index) => row(index + 2, 'routine'));
    const { rows } = after([row(1, 'order')], queries);
    assert.deepEqual([rows.length, rows[0]?.id, rows.at(-1)?.id], [501, 2_001, 1]);
  });
});
