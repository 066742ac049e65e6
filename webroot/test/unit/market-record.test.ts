import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { MarketRecord } from '../../src/market/market-record.ts';
import { middleOf, spreadOf } from '../../src/market/levels.ts';
import type { BookMessage, Trade } from '../../../clients/typescript/src/bourse.ts';
import type { Level } from '../../src/market/instrument-market.ts';

/** Returns a level as text, for an instrument with two decimals in its prices. */
function text([price, size, orders]: Level): readonly [string, string, number] {
  return [(price / 100).toFixed(2), String(size), orders];
}

function message(sequence: number, bids: readonly Level[], asks: readonly Level[], previous?: number): BookMessage {
  const sides = { bids: bids.map(text), asks: asks.map(text) };
  return { symbol: 'AAA', depth: 5, sequence, time: 0, phase: 'continuous', ...sides, ...(previous && { previous }) };
}

const BIDS: readonly Level[] = [
  [1_000, 50, 2],
  [999, 70, 1],
];
const ASKS: readonly Level[] = [
  [1_002, 30, 1],
  [1_005, 90, 3],
];

function record(): MarketRecord {
  const made = new MarketRecord('AAA');
  made.applyBook(message(10, BIDS, ASKS));
  return made;
}

describe('the order book', () => {
  it('is replaced by a whole book', () => {
    const book = record();
    assert.equal(book.applyBook(message(20, [[900, 1, 1]], [])), 'applied');
    assert.deepEqual([book.bids, book.asks, book.scale], [[[900, 1, 1]], [], { price: 2, size: 0 }]);
  });

  it('inserts new levels, replaces changed ones, and removes those with size 0', () => {
    const book = record();
    const bids: Level[] = [
      [1_001, 5, 1],
      [1_000, 0, 0],
      [999, 60, 2],
      [990, 1, 1],
    ];
    const asks: Level[] = [
      [1_003, 8, 1],
      [1_005, 0, 0],
    ];
    assert.equal(book.applyBook(message(11, bids, asks, 10)), 'applied');
    assert.deepEqual(book.bids, [bids[0], bids[2], bids[3]]);
    assert.deepEqual(book.asks, [ASKS[0], asks[0]]);
  });

  it('rejects a change if one before it is missing', () => {
    const book = record();
    assert.equal(book.applyBook(message(12, [[1_001, 5, 1]], [], 9)), 'broken');
    assert.deepEqual(book.bids, BIDS);
  });

  it('keeps its scale after a change without levels', () => {
    const book = record();
    book.applyBook({ ...message(11, [], [], 10), phase: 'halted' });
    assert.deepEqual([book.phase, book.scale, book.bids], ['halted', { price: 2, size: 0 }, BIDS]);
  });

  it('has a spread if both sides have levels', () => {
    const book = record();
    assert.deepEqual([spreadOf(book.bids, book.asks), middleOf(book.bids, book.asks)], [2, 1_001]);
    const gone = ASKS.map(([price]): Level => [price, 0, 0]);
    book.applyBook(message(11, [], gone, 10));
    assert.deepEqual([spreadOf(book.bids, book.asks), middleOf(book.bids, book.asks)], [undefined, 1_000]);
  });

  it('is equal to the whole book after any changes', () => {
    let seed = 7;
    const random = (max: number): number => (seed = (seed * 48_271) % 2_147_483_647) % max;
    const side = (isBid: boolean): Level[] =>
      Array.from({ length: 60 }, (_, place): Level => [place + 1, 1 + random(3), 1])
        .filter(() => random(3) === 0)
        .sort((left, right) => (isBid ? right[0] - left[0] : left[0] - right[0]));
    const difference = (from: readonly Level[], to: readonly Level[], isBid: boolean): Level[] =>
      [
        ...to.filter((level) => !from.some((old) => String(old) === String(level))),
        ...from.filter(([price]) => !to.some((level) => level[0] === price)).map(([price]): Level => [price, 0, 0]),
      ].sort((left, right) => (isBid ? right[0] - left[0] : left[0] - right[0]));
    const book = record();
    for (let number = 11; number < 200; number++) {
      const [bids, asks] = [side(true), side(false)];
      const change = [difference(book.bids, bids, true), difference(book.asks, asks, false)] as const;
      assert.equal(book.applyBook(message(number, ...change, number - 1)), 'applied');
      assert.deepEqual([book.bids, book.asks], [bids, asks]);
    }
  });
});

describe('the tape', () => {
  const trade = (id: string, time: number): Trade => ({
    id,
    sequence: 1,
    time,
    price: '1.00',
    quantity: '5',
    aggressor: 'buy',
  });

  it('has the newest trades first, without duplicates', () => {
    const tape = record();
    assert.equal(tape.addTrades([trade('8', 1), trade('9', 1)]).length, 2);
    assert.equal(tape.addTrades([trade('9', 1), trade('10', 1), trade('11', 2)]).length, 2);
    assert.deepEqual(
      tape.trades.map(({ id }) => id),
      ['11', '10', '9', '8'],
    );
  });
});
