import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FreeSpace, stack, type Box, type Extent } from '../../src/chart/layout.ts';

/** The same numbers from 0 to 1 in each run. */
function numbers(seed: number): () => number {
  let state = seed;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}

function overlap(one: Box, other: Box): boolean {
  return (
    one.left < other.left + other.width &&
    other.left < one.left + one.width &&
    one.top < other.top + other.height &&
    other.top < one.top + one.height
  );
}

describe('the tags in the lane', () => {
  const row = (y: number, weight = 1) => ({ y, height: 20, weight });

  it('stand at their prices, share the way if they are near, and wait at the ends if they are beyond', () => {
    assert.deepEqual(stack([row(900), row(100), row(104), row(-50), row(200)], 300), [280, 82, 102, 0, 190]);
  });

  it('make way for the one that is dragged', () => {
    assert.deepEqual(stack([row(100), row(104, 100)], 300), [74, 94]);
  });

  it('never cover each other or leave the lane, and keep the order of their prices', () => {
    const next = numbers(37);
    for (let run = 0; run < 500; run++) {
      const [middle, spread] = [next() * 500 - 100, next() * next() * 600];
      const rows = Array.from({ length: 1 + Math.floor(next() * 10) }, () => ({
        y: middle + (next() - 0.5) * spread,
        height: next() < 0.2 ? 18 : 30,
        weight: 100 ** Math.round(next() * 2 - 1),
      }));
      const tops = stack(rows, 300);
      let free = 0;
      for (const [index, { height }] of [...rows.entries()].sort(([, upper], [, lower]) => upper.y - lower.y)) {
        assert.ok((tops[index] as number) >= free, `run ${run}`);
        free = (tops[index] as number) + height;
      }
      assert.ok(free <= 300, `run ${run}`);
    }
  });
});

describe('the marks among the candles', () => {
  const area = { left: 0, top: 20, width: 400, height: 280 };

  function extentOf(candles: readonly Box[]): Extent {
    return (left, right) => {
      const within = candles.filter((candle) => candle.left < right && left < candle.left + candle.width);
      return within.length === 0
        ? undefined
        : [Math.min(...within.map(({ top }) => top)), Math.max(...within.map(({ top, height }) => top + height))];
    };
  }

  it('line up beside their candle, and are left out where there is no room', () => {
    const space = new FreeSpace(area, extentOf([{ left: 97, top: 40, width: 6, height: 100 }]));
    const tops = ([1, 1, -1, -1] as const).map((way) => space.beside(100, 10, 10, way)?.top);
    assert.deepEqual(tops, [142, 152, 28, undefined]);
  });

  it('never cover a candle or each other, at any zoom', () => {
    const next = numbers(7);
    for (const width of [1, 3, 8, 25, 60]) {
      let y = 120;
      const candles = Array.from({ length: Math.ceil(400 / width) }, (_, index) => {
        y = Math.max(-20, Math.min(260, y + (next() - 0.5) * 30));
        return { left: index * width, top: y, width, height: 1 + next() * 50 };
      });
      const space = new FreeSpace(area, extentOf(candles));
      const boxes = [
        space.take({ left: 200, top: 150, width: 90, height: 13 }, 1),
        ...Array.from({ length: 80 }, () =>
          space.beside(next() * 400, 10 + Math.round(next() * 60), 23, next() < 0.5 ? 1 : -1),
        ),
      ].filter((box) => box !== undefined);

      assert.ok(boxes.length > 20);
      boxes.forEach((box, index) => {
        assert.deepEqual(
          [...candles, ...boxes.slice(index + 1)].filter((other) => overlap(box, other)),
          [],
        );
        assert.ok(box.left >= 0 && box.left + box.width <= 400 && box.top >= 20 && box.top + box.height <= 300);
      });
    }
  });
});
