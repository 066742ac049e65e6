import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { MAX_ROWS } from '../../src/frame/wire.ts';
import {
  covers,
  MARGIN,
  moveCursor,
  renderedFor,
  scrollToShow,
  visibleSpan,
  windowFor,
} from '../../src/watchlist/geometry.ts';

const ROW = 28;
const TOTAL = 5_000;

describe('the visible rows', () => {
  it('include partly visible ones', () => {
    assert.deepEqual(visibleSpan(0, 280, ROW, TOTAL), { first: 0, count: 10 });
    assert.deepEqual(visibleSpan(1, 280, ROW, TOTAL), { first: 0, count: 11 });
    assert.deepEqual(visibleSpan(2_800, 280, ROW, TOTAL), { first: 100, count: 10 });
  });

  it('end with the list, even if the browser scrolls beyond it', () => {
    assert.deepEqual(visibleSpan(TOTAL * ROW - 140, 280, ROW, TOTAL), { first: 4_995, count: 5 });
    assert.deepEqual(visibleSpan(TOTAL * ROW * 2, 280, ROW, TOTAL), { first: 4_999, count: 1 });
  });

  it('are empty without a height or without rows', () => {
    assert.deepEqual(visibleSpan(0, 0, ROW, TOTAL), { first: 0, count: 0 });
    assert.deepEqual(visibleSpan(50, 280, ROW, 0), { first: 0, count: 0 });
  });
});

describe('the requested window', () => {
  it('has the visible rows and a small margin', () => {
    assert.deepEqual(windowFor({ first: 100, count: 30 }, TOTAL, 0), { first: 100 - MARGIN, count: 30 + 2 * MARGIN });
  });

  it('extends two screens ahead while the user scrolls', () => {
    assert.deepEqual(windowFor({ first: 100, count: 30 }, TOTAL, 1), { first: 94, count: 6 + 30 + 60 });
    assert.deepEqual(windowFor({ first: 100, count: 30 }, TOTAL, -1), { first: 40, count: 60 + 30 + 6 });
  });

  it('stays within the list', () => {
    assert.deepEqual(windowFor({ first: 0, count: 30 }, TOTAL, -1), { first: 0, count: 36 });
    assert.deepEqual(windowFor({ first: 4_980, count: 20 }, TOTAL, 1), { first: 4_974, count: 26 });
  });

  it('covers the visible rows within the limit of a view', () => {
    for (const count of [1, 10, 66, 67, 120, MAX_ROWS]) {
      for (const first of [0, 1, 777, TOTAL - count]) {
        for (const direction of [-1, 0, 1] as const) {
          const window = windowFor({ first, count }, TOTAL, direction);
          assert.ok(window.count <= MAX_ROWS, `${window.count} rows`);
          assert.ok(covers(window, { first, count }), `${JSON.stringify(window)} covers ${first}, ${count}`);
          assert.ok(window.first >= 0 && window.first + window.count <= TOTAL);
        }
      }
    }
  });
});

describe('scrolling to a row', () => {
  it('moves no more than necessary', () => {
    assert.deepEqual(
      [scrollToShow(10, 0, 280, ROW), scrollToShow(3, 280, 280, ROW), scrollToShow(5, 0, 280, ROW)],
      [28, 84, 0],
    );
  });
});

describe('the keys', () => {
  it('move the cursor within the list', () => {
    const from = (key: string, cursor: number): number | undefined => moveCursor(key, cursor, TOTAL, 30);
    assert.deepEqual(
      [
        from('ArrowDown', -1),
        from('ArrowDown', 4_999),
        from('ArrowUp', 0),
        from('PageDown', 10),
        from('PageUp', 10),
        from('Home', 77),
        from('End', 77),
      ],
      [0, 4_999, 0, 39, 0, 0, 4_999],
    );
  });

  it('do nothing if they are unknown or the list is empty', () => {
    assert.deepEqual([moveCursor('x', 5, TOTAL, 30), moveCursor('ArrowDown', -1, 0, 30)], [undefined, undefined]);
  });
});

describe('the rendered rows', () => {
  it('reach further in the direction of scrolling, and are all requested', () => {
    const visible = { first: 100, count: 5 };

    assert.deepEqual(renderedFor(visible, TOTAL, 0), { first: 94, count: 17 });
    assert.deepEqual(renderedFor(visible, TOTAL, 1), { first: 94, count: 29 });
    assert.deepEqual(renderedFor(visible, TOTAL, -1, 0.5), { first: 91, count: 17 });
    assert.ok(covers(windowFor(visible, TOTAL, 1), renderedFor(visible, TOTAL, 1)));
  });
});
