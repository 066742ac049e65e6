import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { curveOf, levelNear, type DepthCurve } from '../../src/depth/depth-curve.ts';
import { fitOf } from '../../src/ladder/columns.ts';
import { changeOf, marksOf } from '../../src/ladder/own-orders.ts';
import { PriceAxis } from '../../src/ladder/price-axis.ts';
import { QueuePlaces } from '../../src/ladder/queue-places.ts';
import type { InstrumentMarket, Level, Print } from '../../src/market/instrument-market.ts';
import { MarketRecord } from '../../src/market/market-record.ts';
import { priceText } from '../../src/market/price-text.ts';
import { alignedSize, sizeText } from '../../src/market/scaled.ts';
import { VolumeProfile } from '../../src/market/volume-profile.ts';
import { Tape } from '../../src/tape/tape.ts';

const SCALE = { price: 2, size: 0 };
const levels = (...prices: number[]): Level[] => prices.map((price) => [price, 10, 1]);

describe('the price axis', () => {
  it('has the spread in its middle, or else the last price', () => {
    const book = { bids: levels(98), asks: levels(102), tick: 1, last: 90 };
    assert.equal(PriceAxis.around(book, 11, 0)?.priceOf(5), 100);
    assert.equal(PriceAxis.around({ ...book, bids: [], asks: [] }, 11, 0)?.priceOf(5), 90);
  });

  it('takes the usual gap between levels as its step, unless the user chooses one', () => {
    const book = { bids: levels(95, 90, 89, 80), asks: levels(105, 110, 115, 120), tick: 1, last: 100 };
    assert.deepEqual([PriceAxis.around(book, 11, 0)?.step, PriceAxis.around(book, 11, 2)?.step], [5, 2]);
  });

  it('never shows a size at a better price than it has', () => {
    const axis = new PriceAxis(110, 5);
    assert.deepEqual(Object.fromEntries(axis.sizes(levels(99, 95, 94), 'buy', false)), { 3: 20, 4: 10 });
    assert.deepEqual(Object.fromEntries(axis.sizes(levels(101, 105, 106), 'sell', true)), { 1: 20, 0: 30 });
  });
});

describe('an own order that is moved to 9.50', () => {
  const moved = (fields: Partial<OpenOrder>): unknown =>
    marksOf([{ remainingQuantity: '5', ...fields } as OpenOrder], SCALE).map((mark) => changeOf(mark, 950, SCALE));
  const stop = { orderType: 'stop-limit', stopPrice: '9.00', price: '8.90' } as const;

  it('keeps the distance between its stop and its limit', () => {
    assert.deepEqual(moved(stop), [{ stopPrice: '9.50', price: '9.40' }]);
  });

  it('has only a limit after its stop was reached', () => {
    assert.deepEqual(moved({ ...stop, triggered: true }), [{ price: '9.50' }]);
  });

  it('changes one leg of a one-cancels-other order', () => {
    assert.deepEqual(moved({ ...stop, orderType: 'oco', price: '11.00' }), [{ price: '9.50' }, { stopPrice: '9.50' }]);
  });
});

describe('numbers in a column', () => {
  const texts = (market: Partial<InstrumentMarket>, ...prices: number[]): string[] =>
    prices.map(priceText({ isListed: true, tick: 1, ...market } as InstrumentMarket, prices));

  it('keep the zeros that the tick gives them', () => {
    assert.deepEqual(texts({ scale: { price: 5, size: 0 } }, 123_401, 123_400), ['1.23401', '1.23400']);
    assert.deepEqual(texts({ scale: { price: 8, size: 0 }, tick: 100_000 }, 250_000_000), ['2.500']);
    assert.deepEqual(texts({ scale: SCALE, tick: 50 }, 10_000), ['100.00']);
  });

  it('have the same decimals on both sides of a step in the tick table', () => {
    assert.deepEqual(texts({ scale: { price: 4, size: 0 }, tick: 100 }, 10_100, 9_999), ['1.0100', '0.9999']);
  });

  it('have eight digits at most if they come from a feed without a book', () => {
    const feed = { isListed: false, scale: { price: 8, size: 0 } };
    assert.deepEqual(texts(feed, 6_500_012_345_678, 6_500_010_000_000), ['65,000.123', '65,000.100']);
  });

  it('show no zeros at the end of a size, and keep the decimal points of a column in line', () => {
    assert.deepEqual([sizeText(1_500, 3), sizeText(120_000, 3), sizeText(12_345, 0, 5)], ['1.5', '120', '12.3K']);
    assert.deepEqual(
      [alignedSize(1_500, 3), alignedSize(2_000, 3), alignedSize(1_001, 3), alignedSize(123_450_000_000, 8)],
      ['1.5\u2007\u2007', '2\u2008\u2007\u2007\u2007', '1.001', '1,234.5'],
    );
  });

  it('leave the volume out of a ladder that is too narrow for it', () => {
    assert.deepEqual(
      [fitOf(300, 6, 12).hasVolume, fitOf(260, 6, 12).hasVolume, fitOf(300, 12, 12).hasVolume],
      [true, false, false],
    );
  });
});

describe('the place in the queue', () => {
  const market = {
    symbol: 'A',
    scale: SCALE,
    time: 0,
    depth: 50,
    bids: levels(101, 100),
    asks: [] as Level[],
  } as unknown as InstrumentMarket;
  const own = (remainingQuantity: string): ReturnType<typeof marksOf> =>
    marksOf([{ id: '4', side: 'buy', price: '1.00', remainingQuantity } as OpenOrder], SCALE);
  const bids = [
    ['1.01', '9'],
    ['1.00', '20'],
    ['1.00', '30'],
    ['1.00', '5'],
    ['1.00', '70'],
  ].map(([price, quantity], index) => ({ id: String(index + 1), price, quantity }));
  const { signal } = new AbortController();
  const client = { call: async <T>(): Promise<T> => ({ bids, asks: [] }) as T };

  it('is the size of the older orders at the price, and is read again only after a change', async () => {
    const queue = new QueuePlaces(client);
    const reads = [await queue.refresh(market, own('5'), signal), await queue.refresh(market, own('5'), signal)];
    assert.deepEqual([reads, own('5').map((mark) => queue.ahead(mark))], [[true, false], [50]]);
  });

  it('is unknown while the book still has the order as it was before an increase', async () => {
    const queue = new QueuePlaces(client);
    await queue.refresh(market, own('8'), signal);
    assert.deepEqual(
      own('8').map((mark) => queue.ahead(mark)),
      [undefined],
    );
  });
});

describe('the volume profile', () => {
  it('counts each trade once, whether it comes before or after the answer, and loads again after a cancellation', async () => {
    const market = new MarketRecord('A');
    const trade = (id: number): unknown =>
      market.addTrades([{ id: String(id), time: id * 1_000, price: '1.00', quantity: '2' }]);
    let answer = { lastTradeId: '9', complete: true, levels: [{ price: '1.00', volume: '50' }] };
    let loaded = (): void => undefined;
    const profile = new VolumeProfile(
      { call: async <T>(): Promise<T> => answer as T },
      () => loaded(),
      new AbortController().signal,
    );
    const load = (): Promise<void> =>
      new Promise((resolve) => {
        loaded = resolve;
        profile.update(market, 0);
      });
    market.state = 'live';

    [9, 10].forEach(trade);
    await load();
    [11, 12].forEach(trade);
    profile.update(market, 0);
    profile.update(market, 0);
    assert.deepEqual([...profile.volumes], [[100, 56]]);

    market.amendTrade('12', undefined);
    answer = { lastTradeId: '12', complete: true, levels: [{ price: '1.00', volume: '54' }] };
    await load();
    assert.deepEqual([...profile.volumes], [[100, 54]]);
  });
});

describe('the depth curve', () => {
  const curve = curveOf(levels(99, 98, 1), levels(101, 102), 1) as DepthCurve;

  it('leaves out an order that is far from all others', () => {
    assert.deepEqual([curve.low, curve.high, curve.maxSize], [97, 103, 20]);
  });

  it('steps from level to level across the spread, up to the last one', () => {
    assert.deepEqual([levelNear(curve, 99, 1)?.[0], levelNear(curve, 102, 1)?.[0]], [101, 102]);
  });
});

describe('time and sales', () => {
  const prints = (...sizes: number[]): Print[] =>
    sizes.map((size) => ({ id: '', time: 0, price: 1, size, aggressor: 'buy' }));

  it('stands still after scrolling, until the instrument changes', () => {
    const tape = new Tape();
    tape.update({ symbol: 'A', scale: SCALE, trades: prints(3, 2, 1) }, []);
    tape.scroll(5);
    tape.update({ symbol: 'A', scale: SCALE, trades: prints(4, 3, 2, 1) }, prints(4));
    assert.deepEqual([tape.page(2), tape.waiting], [prints(2, 1), 1]);
    tape.update({ symbol: 'B', scale: SCALE, trades: prints(9) }, []);
    assert.deepEqual([tape.page(2), tape.isPaused], [prints(9), false]);
  });
});
