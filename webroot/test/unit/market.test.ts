import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { MarketWindow, ROWS_CHANGED, TOTAL_CHANGED, WINDOW_CHANGED } from '../../src/frame/market.ts';
import { asFrame, MAX_ROWS, type Frame, type InstrumentTuple, type RowTuple } from '../../src/frame/wire.ts';

function frame(parts: Partial<Frame>): Frame {
  return { type: 'frame', sequence: 1, time: 0, skipped: 0, live: true, ...parts };
}

function row(id: number, last: number, volume = 100): RowTuple {
  return [id, 1_000 + last, last, volume, last > 800 ? 'NEW_HIGH' : null, 900, 100, 500];
}

const THREE: readonly InstrumentTuple[] = [
  [11, 'AAA', 2, 0],
  [12, 'BBB', 4, 0],
  [13, 'CCC', 2, 3],
];

/** Returns the visible values. */
function shown(market: MarketWindow): readonly (readonly [string, number, number, string | null, number])[] {
  return Array.from({ length: market.count }, (_, place) => [
    market.columns.symbol[place] as string,
    market.columns.last[place] as number,
    market.columns.direction[place] as number,
    market.columns.signal[place] as string | null,
    market.columns.version[place] as number,
  ]);
}

describe('frames applied to the window', () => {
  it('set total, window and rows, and return what has changed', () => {
    const market = new MarketWindow();

    const bits = market.apply({ total: 5_000, offset: 120, instruments: THREE }, [row(11, 400), row(13, 850)]);

    assert.equal(bits, TOTAL_CHANGED | WINDOW_CHANGED | ROWS_CHANGED);
    assert.deepEqual(shown(market), [
      ['AAA', 400, 0, null, 1],
      ['BBB', 0, 0, null, 0],
      ['CCC', 850, 0, 'NEW_HIGH', 1],
    ]);
    assert.deepEqual([market.total, market.offset, market.priceDecimals], [5_000, 120, 4]);
    assert.deepEqual(
      [119, 120, 122, 123].map((index) => market.placeAt(index)),
      [-1, 0, 2, -1],
    );
  });

  it('change nothing if they are heartbeats', () => {
    const market = new MarketWindow();
    market.apply({ total: 3, offset: 0, instruments: THREE });

    assert.equal(market.apply(undefined), 0);
  });

  it('set the direction of the last price change, which a change of volume does not affect', () => {
    const market = new MarketWindow();
    market.apply({ total: 3, offset: 0, instruments: THREE }, [row(11, 400)]);

    const directions = [row(11, 401), row(11, 401, 150), row(11, 399)].map((next) => {
      market.apply(undefined, [next]);
      return market.columns.direction[0];
    });

    assert.deepEqual(directions, [1, 1, -1]);
  });

  it('keep the values that a short row leaves out, also when the window moves', () => {
    const market = new MarketWindow();
    market.apply({ total: 3, offset: 0, instruments: THREE }, [row(12, 850)]);
    const rows: readonly RowTuple[] = [
      [12, 2_000, 840, 110],
      [12, 2_001, 830, 120, null],
      [12, 2_002, 820, 0, null, null, null, 830],
    ];

    const values = rows.map((next) => {
      market.apply({ total: 3, offset: 1, instruments: THREE.slice(1) }, [next]);
      const { last, volume, signal, high, low, previousClose } = market.columns;
      return [last, volume, signal, high, low, previousClose].map((column) => column[0]);
    });

    assert.deepEqual(values, [
      [840, 110, 'NEW_HIGH', 900, 100, 500],
      [830, 120, null, 900, 100, 500],
      [820, 0, null, Number.NaN, Number.NaN, 830],
    ]);
  });

  it('move the window and keep the values of instruments that stay in it', () => {
    const market = new MarketWindow();
    market.apply({ total: 3, offset: 0, instruments: THREE }, [row(11, 400), row(12, 410), row(13, 420)]);

    const moved: readonly InstrumentTuple[] = [
      [13, 'CCC', 2, 3],
      [14, 'DDD', 2, 0],
      [12, 'BBB', 4, 0],
    ];
    market.apply({ total: 3, offset: 2, instruments: moved }, [row(14, 430)]);

    assert.deepEqual(shown(market), [
      ['CCC', 420, 0, null, 1],
      ['DDD', 430, 0, null, 1],
      ['BBB', 410, 0, null, 1],
    ]);
    assert.deepEqual([market.placeOf('DDD'), market.placeOf('AAA')], [1, -1]);
  });

  it('remove the values of instruments that leave the window', () => {
    const market = new MarketWindow();
    market.apply({ total: 3, offset: 0, instruments: THREE }, [row(11, 400)]);
    market.apply({ total: 3, offset: 1, instruments: THREE.slice(1) });

    market.apply({ total: 3, offset: 0, instruments: THREE });

    assert.deepEqual([market.columns.symbol[0], market.columns.version[0]], ['AAA', 0]);
  });

  it('do not add rows outside the window', () => {
    const market = new MarketWindow();
    market.apply({ total: 3, offset: 0, instruments: THREE });

    assert.equal(market.apply(undefined, [row(99, 400)]), 0);
  });

  it('have at most as many rows as a view', () => {
    const market = new MarketWindow();
    const many = Array.from({ length: MAX_ROWS + 50 }, (_, id): InstrumentTuple => [id, `S${id}`, 2, 0]);

    market.apply({ total: 3, offset: 0, instruments: many });

    assert.equal(market.count, MAX_ROWS);
  });
});

describe('a message', () => {
  it('is a frame if the five required fields are valid', () => {
    const heartbeat = frame({});
    assert.equal(asFrame(heartbeat), heartbeat);
  });

  it('is rejected otherwise', () => {
    const wrong = [
      null,
      'frame',
      {},
      { ...frame({}), type: 'other' },
      { ...frame({}), sequence: '1' },
      { ...frame({}), sequence: 1.5 },
      { ...frame({}), time: Number.NaN },
      { ...frame({}), skipped: null },
      { ...frame({}), live: 1 },
    ];
    assert.deepEqual(
      wrong.map(asFrame),
      wrong.map(() => undefined),
    );
  });
});
