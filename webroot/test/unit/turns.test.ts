import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Turns } from '../../src/kit/turns.ts';

describe('turns of panels', () => {
  const [chart, ladder, tape] = [() => {}, () => {}, () => {}];

  function waiting(): Turns {
    const turns = new Turns();
    [chart, ladder, tape, chart].forEach((work) => turns.add(work, 0, false));
    return turns;
  }

  it('draws one panel in each frame, and each once', () => {
    const turns = waiting();

    assert.deepEqual(
      [16, 32, 48, 64].map((now) => turns.take(now)),
      [[chart], [ladder], [tape], []],
    );
  });

  it('answers the user in the next frame', () => {
    const turns = waiting();
    turns.add(tape, 1, true);

    assert.deepEqual([turns.take(16), turns.take(32)], [[tape], [chart]]);
  });

  it('leaves a reserved frame free', () => {
    const turns = waiting();
    turns.reserve();

    assert.deepEqual([turns.take(16), turns.take(32)], [[], [chart]]);
  });

  it('lets nothing wait longer than 120 ms', () => {
    assert.deepEqual(waiting().take(120), [chart, ladder, tape]);
  });
});
