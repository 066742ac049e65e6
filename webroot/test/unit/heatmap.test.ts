import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { OpenOrder, Position } from '../../../clients/typescript/src/bourse.ts';
import type { Action } from '../../src/actions/terms.ts';
import { Heat } from '../../src/heatmap/heat.ts';
import { ownLines } from '../../src/heatmap/own-lines.ts';
import { Recording } from '../../src/heatmap/recording.ts';
import { KEPT_BOOKS, pack, Trail, type PackedBook } from '../../src/heatmap/trail.ts';
import { rangeOf, steady, Viewport } from '../../src/heatmap/viewport.ts';
import type { InstrumentMarket, Print } from '../../src/market/instrument-market.ts';
import { MarketRecord } from '../../src/market/market-record.ts';

const bids = (...prices: number[]): PackedBook =>
  pack(
    prices.map((price) => [price, 10, 1]),
    [],
  );
const buy = (id: number, second: number, price: number): Print => ({
  id: String(id),
  time: second * 1_000,
  price,
  size: 2,
  aggressor: 'buy',
});

function trailWith(book: PackedBook): Trail {
  const trail = new Trail();
  trail.advance(10);
  trail.setBook(book);
  return trail;
}

describe('the heat map', () => {
  it('keeps a book in force until the next one, however long that takes, and forgets the oldest of too many', () => {
    const trail = trailWith(bids(100));

    trail.advance(100_000);
    assert.deepEqual(
      [trail.first, ...[9, 10, trail.now].map((second) => trail.book(second)?.bid)],
      [10, undefined, 100, 100],
    );

    for (let count = 0; count < KEPT_BOOKS; count++) {
      trail.advance(trail.now + 1);
      trail.setBook(bids(101));
    }
    assert.deepEqual([trail.first, trail.book(10)], [100_001, undefined]);
  });

  it('sums up bought minus sold from the left edge on, without auctions', () => {
    const trail = new Trail();
    const sale = { ...buy(3, 12, 99), size: 7, aggressor: 'sell' } as const;
    trail.addTrades([buy(1, 9, 100), buy(2, 10, 100), sale, { ...buy(4, 13, 99), aggressor: 'auction' }]);

    assert.deepEqual(trail.cumulativeDelta(10, 14), [2, 2, -5, -5]);
  });

  it('has a line for a short position, and one for the orders of a kind at a price', () => {
    const market = { isListed: true, scale: { price: 2, size: 0 }, tick: 1, last: 990 } as InstrumentMarket;
    const position = { quantity: '-10', cost: '-100.05', averagePrice: '10.00500000' } as Position;
    const orders = [{ price: '9.50' }, { price: '9.50' }, { stopPrice: '10.10' }].map(
      (terms) => ({ side: 'buy', remainingQuantity: '3', ...terms }) as unknown as OpenOrder,
    );

    assert.deepEqual(
      ownLines(market, position, orders).map(({ price, label, profit }) => [price, label, profit]),
      [
        [1000.5, 'Short 10 at 10.005', '1.05'],
        [1010, 'Buy stop 3 at 10.10', undefined],
        [950, 'Buy 6 at 9.50', undefined],
      ],
    );
  });

  it('still calls an exit a stop loss when its limit rests in the book', () => {
    const market = { isListed: true, scale: { price: 2, size: 0 }, tick: 1, last: 890 } as InstrumentMarket;
    const exit = { side: 'sell', remainingQuantity: '3', reduceOnly: true, price: '9.00', stopPrice: '9.10' };

    const [line] = ownLines(market, undefined, [{ ...exit, triggered: true } as OpenOrder]);

    assert.equal(line?.label, 'Stop loss 3 at 9.00');
  });

  it('joins trades to candles with the volume of each aggressor', () => {
    const trail = new Trail();
    trail.addTrades([buy(1, 10, 101), buy(2, 10, 103), { ...buy(3, 14, 99), aggressor: 'sell' }, buy(4, 15, 200)]);

    assert.deepEqual(trail.trading(12, 20, 5).get(10), {
      open: 101,
      high: 103,
      low: 99,
      close: 99,
      buy: { size: 4, value: 408 },
      sell: { size: 2, value: 198 },
      auction: { size: 0, value: 0 },
    });
  });

  it('adds up the levels of a row if ticks are too thin to see', () => {
    const view = new Viewport({ from: 10, to: 11 }, { low: 50, high: 150 }, 1, 100, 60);
    const heat = new Heat();

    heat.fill(trailWith(bids(105, 104, 100, 1)), view, 1);

    assert.deepEqual(
      [105, 100, 95].map((price) => heat.size(0, view.rowOf(price))),
      [10, 20, 0],
    );
    assert.deepEqual(
      [0, heat.sizeAt(0.5), 1e12].map((size) => heat.shade(size)),
      [0, 128, 255],
    );
  });

  it('moves its axis neither for a distant order nor for a small change', () => {
    const shown = { low: 0, high: 100 };

    assert.deepEqual(rangeOf(trailWith(bids(100, 99, 98, 1)), 10, 11, 1), { low: 94, high: 106 });
    assert.equal(steady(shown, { low: 3, high: 103 }), shown);
    assert.notEqual(steady(shown, { low: 20, high: 120 }), shown);
  });

  it('begins again after a split, without the old prices, and after a cancelled trade', () => {
    const market = new MarketRecord('A');
    const before = new Recording(market, 10_000);
    market.actions = [{ type: 'split', updateTime: 11_500_000 } as Action];
    const after = new Recording(market, 13_000);
    after.trail.setBook(bids(100), 10, 12);
    after.trail.addTrades([buy(1, 11, 100), buy(2, 12, 50)]);
    assert.deepEqual([before.fits(market), after.fits(market), after.trail.first], [false, true, 12]);
    market.amendTrade('2', undefined);
    assert.equal(after.fits(market), false);
  });

  it('loads the past with the depth that the user may see, and counts each trade once', async () => {
    const known: Partial<InstrumentMarket> = {
      symbol: 'A',
      isListed: true,
      scale: { price: 0, size: 0 },
      depth: 5,
      time: 12_500,
      splitTime: 0,
      bids: [[101, 1, 1]],
      asks: [],
    };
    const market = { ...known, trades: [buy(2, 13, 101), buy(1, 13, 101)] } as InstrumentMarket;
    const past = {
      books: [{ time: 10_200_000, bids: [{ price: '100', quantity: '1' }], asks: [] }],
      trades: [{ id: '1', time: 13_000_000, price: '101', quantity: '2', aggressor: 'buy' }],
    };
    const asked: string[] = [];
    const call = async <T>(_method: string, path: string): Promise<T> => {
      asked.push(path);
      return past as T;
    };
    const recording = new Recording(market, 13_000);

    recording.add(market, market.trades.toReversed());
    await recording.loadPast({ call }, new AbortController().signal);

    assert.match(asked[0] ?? '', /depth=5&endTime=12000000&/);
    assert.deepEqual(
      [9, 10, 11, 12, 13].map((second) => recording.trail.book(second)?.bid),
      [undefined, 100, 100, 101, 101],
    );
    assert.equal(recording.trail.trading(13, 14, 1).get(13)?.buy.size, 4);
    assert.equal(recording.fits({ ...market, depth: 50 }), false);
  });
});
