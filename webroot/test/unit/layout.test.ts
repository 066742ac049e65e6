import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { tileAt, treemap } from '../../src/sectors/treemap.ts';
import { fitColumns } from '../../src/watchlist/columns.ts';
import { flatten, fromGrid, prune, split, tabs, toGrid } from '../../src/workspace/layout.ts';

describe('a layout', () => {
  const layout = split(1000, tabs(250, 'a', 'b'), split(750, tabs(600, 'c'), tabs(400, 'd')));

  it('is the same after it was shown on a screen', () => {
    const grid = toGrid(layout, 2560, 1440, ({ type }) => type);
    assert.deepEqual(
      fromGrid(grid, (type) => ({ type })),
      layout,
    );
  });

  it('loses the panels that the server does not offer, and their places', () => {
    assert.deepEqual(
      prune(layout, (type) => type === 'b'),
      split(1000, tabs(250, 'b')),
    );
  });

  it('becomes tabs on a phone, with the visible panels first', () => {
    assert.deepEqual(flatten(layout), split(1, tabs(1, 'a', 'c', 'd', 'b')));
  });
});

describe('the columns of the watchlist', () => {
  it('make room for a long symbol', () => {
    assert.deepEqual(Object.keys(fitColumns(22, { name: 12 })), ['symbol', 'last', 'change', 'volume']);
    assert.deepEqual(fitColumns(22, { symbol: 11 }), { symbol: 11, last: 4.5, change: 5.4 });
  });
});

describe('a treemap', () => {
  it('covers its box with tiles that match the weights and are nearly square', () => {
    const weights = [6, 6, 4, 3, 2, 2, 1];
    const tiles = treemap(
      [0, ...weights].map((weight) => ({ weight })),
      { x: 0, y: 0, width: 6, height: 4 },
    );

    assert.deepEqual(
      tiles.map(({ width, height }) => Math.round(width * height)),
      weights,
    );
    assert.ok(tiles.every(({ width, height }) => width < 3 * height && height < 3 * width));
    for (let cell = 0; cell < 24; cell++) {
      assert.ok(tileAt(tiles, (cell % 6) + 0.5, Math.floor(cell / 6) + 0.5));
    }
  });
});
