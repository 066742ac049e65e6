import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { faultOf } from '../../src/account/entered-number.ts';
import { sellable } from '../../src/account/exits.ts';
import { Value } from '../../src/kit/value.ts';
import {
  check,
  EMPTY,
  forNewInstrument,
  has,
  orderOf,
  sized,
  timeInForce,
  type Draft,
  withSize,
} from '../../src/ticket/draft.ts';
import { KeptDrafts, type KeptDraft } from '../../src/ticket/kept-drafts.ts';
import { stopAt } from '../../src/chart/orders-at.ts';
import { plan } from '../../src/ticket/plan.ts';

const AERO = { symbol: 'AERO01', base: 'AERO01', quote: 'USD', tickSize: '0.05', lotSize: '0.1', takerFeeBps: 10 };
const NOW = Date.UTC(2026, 10, 22);
const BUY = { symbol: 'AERO01', side: 'buy', quantity: '10' };

function draft(values: Draft['values'] = {}, of: Partial<Draft> = {}): Draft {
  return { ...EMPTY, ...of, values: { quantity: '10', price: '25.10', ...values } };
}

const order = (...of: Parameters<typeof draft>): object => orderOf(draft(...of), 'AERO01');
const faults = (...of: Parameters<typeof draft>): object => check(draft(...of), AERO, NOW);

describe('the order ticket', () => {
  it('sends exact numbers, and only the fields of the order type', () => {
    const values = { stopPrice: '24', displayQuantity: '2', expireTime: '2026-11-22T16:00', takeProfitPrice: '30' };

    assert.deepEqual(order({ ...values, quantity: ' 1,000.5 ' }, { postOnly: true }), {
      ...BUY,
      orderType: 'limit',
      timeInForce: 'gtc',
      quantity: '1000.5',
      price: '25.10',
      displayQuantity: '2',
      postOnly: true,
    });
    assert.deepEqual(order(values, { kind: 'market', postOnly: true, cancelOnDisconnect: true }), {
      ...BUY,
      orderType: 'market',
      timeInForce: 'ioc',
    });
    assert.deepEqual(
      order(values, { side: 'sell', kind: 'stop-limit', times: { 'stop-limit': 'gtd' }, bracket: true }),
      {
        ...BUY,
        side: 'sell',
        orderType: 'stop-limit',
        timeInForce: 'gtd',
        price: '25.10',
        stopPrice: '24',
        displayQuantity: '2',
        expireTime: String(Date.UTC(2026, 10, 22, 16) * 1_000),
      },
    );
  });

  it('sends a trail in percent as basis points', () => {
    assert.deepEqual(order({ trailingBps: '1.15', trailingDistance: '3' }, { side: 'sell', kind: 'trailing' }), {
      ...BUY,
      side: 'sell',
      orderType: 'stop',
      timeInForce: 'ioc',
      trailingBps: 115,
    });
  });

  it('sends an order for the close without the fields that it cannot have', () => {
    assert.deepEqual(order({ quantity: '2', minimumQuantity: '1' }, { kind: 'market', times: { market: 'cls' } }), {
      ...BUY,
      quantity: '2',
      orderType: 'market',
      timeInForce: 'cls',
    });
  });

  it('sends a budget in place of the limit', () => {
    assert.deepEqual(order({ funds: '260' }, { times: { limit: 'fok-budget' } }), {
      ...BUY,
      orderType: 'limit',
      timeInForce: 'fok-budget',
      funds: '260',
    });
  });

  it('takes an amount in place of the quantity, except for a market order that must fill completely', () => {
    assert.ok(has('amount', draft({}, { kind: 'market', size: 'amount' })));
    assert.ok(has('quantity', draft({}, { kind: 'market', size: 'amount', times: { market: 'fok' } })));
  });

  it('remembers the time in force for each order type', () => {
    const of = (kind: Draft['kind']): string => timeInForce(draft({}, { kind, times: { limit: 'day' } }));
    assert.deepEqual([of('market'), of('limit'), of('stop-limit')], ['ioc', 'day', 'gtc']);
  });

  it('keeps the size for another instrument, and no price', () => {
    const before = draft({ amount: '500', stopPrice: '24', stopLossPrice: '20', trailingDistance: '1', funds: '9' });
    assert.deepEqual(forNewInstrument(before).values, { quantity: '10', amount: '500' });
  });

  it('has a highest price for a buy stop order, and no price for a sell stop order', () => {
    assert.ok(has('price', draft({}, { kind: 'stop' })));
    assert.ok(has('expireTime', draft({}, { kind: 'stop', times: { stop: 'gtd' } })));
    assert.ok(!has('postOnly', draft({}, { kind: 'stop', times: { stop: 'day' } })));
    assert.ok(!has('price', draft({}, { kind: 'stop', side: 'sell' })));
  });

  it('places the same stop for a short position as the ladder, without a price', () => {
    const stop = stopAt({ side: 'buy', price: '26.00', quantity: '10' }, '-10', AERO);
    assert.equal(stop.price, undefined);
    assert.deepEqual(order({ stopPrice: '26.00' }, { kind: 'stop', reduceOnly: true }), {
      ...BUY,
      ...stop,
      timeInForce: 'ioc',
    });
    assert.deepEqual(faults({ stopPrice: '26.00' }, { kind: 'oco', reduceOnly: true }), {});
  });

  it('finds the error of each field, and ignores hidden fields', () => {
    assert.deepEqual(faults({ price: 'x', stopPrice: 'y' }, { kind: 'market' }), {});
    assert.deepEqual(faults({ quantity: '', price: '25.11' }), {
      quantity: 'Required',
      price: 'Must be a multiple of 0.05',
    });
    assert.deepEqual(faults({}, { times: { limit: 'gtd' } }), { expireTime: 'Required' });
    assert.deepEqual(faults({ expireTime: '2026-11-21T16:00' }, { times: { limit: 'gtd' } }), {
      expireTime: 'Must be after 11/22/2026 00:00',
    });
  });

  it('finds fields that contradict each other', () => {
    assert.deepEqual(faults({ displayQuantity: '10.1' }), { displayQuantity: 'Must not exceed the quantity 10' });
    assert.deepEqual(faults({ stopPrice: '26' }, { kind: 'oco', side: 'sell' }), {
      stopPrice: 'Must be below the take profit 25.10',
    });
    assert.deepEqual(faults({}, { bracket: true }), { stopLossPrice: 'Required' });
    assert.deepEqual(faults({ takeProfitPrice: '20', stopLossPrice: '30' }, { bracket: true }), {
      takeProfitPrice: 'Must be above the limit 25.10',
      stopLossPrice: 'Must be below the limit 25.10',
    });
  });

  it('sizes an order by the balance, in whole lots and with room for the fee', () => {
    assert.equal(sized(draft({ price: '25' }), AERO, '1000.00', 100).values.quantity, '39.9');
    assert.equal(sized(draft({ price: '25' }), { ...AERO, feePerShare: '1' }, '1000.00', 100).values.quantity, '38.4');
    assert.equal(sized(draft({}, { side: 'sell' }), AERO, '7.5', 50).values.quantity, '3.7');
    const market = sized(draft({}, { kind: 'market' }), AERO, '1000.03', 25);
    assert.deepEqual([market.size, market.values.amount], ['amount', '250.00']);
  });
});

describe('the exits of a bracket', () => {
  const exits = (
    exitUnit: Draft['exitUnit'],
    gain: string,
    loss: string,
    values = {},
    of = {},
    instrument: object = AERO,
  ) =>
    plan(
      draft({ takeProfitPrice: gain, stopLossPrice: loss, ...values }, { bracket: true, exitUnit, ...of }),
      { ...AERO, ...instrument },
      '30.00',
      NOW,
    );
  const prices = (...of: Parameters<typeof exits>): unknown[] => {
    const { order } = exits(...of);
    return [order?.takeProfitPrice, order?.stopLossPrice];
  };

  it('count ticks from the limit, or from the market', () => {
    assert.deepEqual(prices('ticks', '10', '4'), ['25.60', '24.90']);
    assert.deepEqual(prices('ticks', '10', '4', {}, { kind: 'market' }), ['30.50', '29.80']);
  });

  it('count ticks across the rows of a tick table', () => {
    const tickTable = [
      { from: '0', tickSize: '0.01' },
      { from: '25', tickSize: '0.05' },
    ];
    assert.deepEqual(prices('ticks', '1', '5', {}, {}, { tickSize: '0.01', tickTable }), ['25.15', '24.97']);
  });

  it('round a percentage so that the profit is no smaller and the loss no larger', () => {
    assert.deepEqual(prices('percent', '1', '1,5'), ['25.40', '24.75']);
  });

  it('include both fees in an amount of money', () => {
    // The purchase costs 251.251. Ten shares bring 301.698 at 30.20, and 231.2685 at 23.15.
    assert.deepEqual(prices('money', '50', '20'), ['30.20', '23.15']);
  });

  it('say why a distance gives no price', () => {
    assert.deepEqual(exits('percent', '', '100').faults, {
      stopLossPrice: 'Too far below 25.10: the price must be greater than 0',
    });
    assert.match(exits('money', '', '0.50').faults.stopLossPrice ?? '', /^Too small/);
  });

  it('give the largest size that loses no more than the risk', () => {
    const risked = (risk: string, instrument = {}) =>
      exits('price', '', '24.10', { risk }, { size: 'risk', bracket: false }, instrument);
    // A share loses 1.00, and 0.0492 in fees.
    assert.deepEqual(risked('100').order, {
      ...BUY,
      orderType: 'limit',
      timeInForce: 'gtc',
      quantity: '95.3',
      price: '25.10',
      stopLossPrice: '24.10',
    });
    assert.equal(risked('100', { minimumFee: '5' }).order?.quantity, '90.0');
    assert.equal(risked('100', { feePerShare: '0.10' }).order?.quantity, '80.0');
    assert.match(risked('0.05').faults.risk ?? '', /^Too small/);
  });

  it('lie the other way round for a short sale, whose stop loss needs no limit', () => {
    const short = { side: 'sell', sellShort: true };
    assert.deepEqual(prices('ticks', '10', '4', {}, short), ['24.60', '25.30']);
    assert.deepEqual(prices('percent', '1', '1', {}, short), ['24.80', '25.35']);
    // The two fees are 0.50, so 24.05 gains 10.01, and 26.00 loses 9.51 where 26.05 would lose 10.01.
    assert.deepEqual(prices('money', '10', '10', {}, short), ['24.05', '26.00']);
    assert.deepEqual(exits('price', '26', '24', {}, short).faults, {
      takeProfitPrice: 'Must be below the limit 25.10',
      stopLossPrice: 'Must be above the limit 25.10',
    });
    const risked = (values = {}) => exits('price', '', '26.10', { risk: '100', ...values }, { ...short, size: 'risk' });
    assert.equal(risked().order?.quantity, '95.1');
    assert.equal(risked().order?.stopLossLimitPrice, undefined);
    const limited = risked({ stopLossLimitPrice: '27.10' }).order;
    assert.deepEqual([limited?.quantity, limited?.stopLossLimitPrice], ['48.7', '27.10']);
  });

  it('are offered for each short sale, and for no other sell', () => {
    const offered = (of: Partial<Draft>) => has('bracket', draft({}, { side: 'sell', sellShort: true, ...of }));
    assert.ok(offered({}) && offered({ kind: 'stop' }) && offered({ kind: 'market', times: { market: 'cls' } }));
    assert.ok(!offered({ sellShort: false }));
  });

  it('are required for a size from the risk, and cannot be money then', () => {
    const risky = withSize(draft({ risk: '9', stopLossPrice: '20' }, { exitUnit: 'money' }), 'risk');
    assert.deepEqual([risky.exitUnit, plan(risky, AERO, '30', NOW).faults], ['price', { stopLossPrice: 'Required' }]);
  });

  it('stay for another instrument if they are distances', () => {
    assert.equal(forNewInstrument(draft({ stopLossPrice: '4' }, { exitUnit: 'ticks' })).values.stopLossPrice, '4');
  });
});

describe('a sale beside exits', () => {
  const sale = (remainingQuantity: string, more = {}) => ({ side: 'sell', remainingQuantity, ...more }) as OpenOrder;
  const shares = (available: string, held: string, ...orders: OpenOrder[]) =>
    sellable({ asset: 'A', available, held }, orders);

  it('may use the shares of exits, but not those of other orders or of a withdrawal', () => {
    assert.equal(shares('2', '10', sale('10', { parentId: '1' })), '12');
    assert.equal(shares('6', '4', sale('10', { parentId: '1' }), sale('4')), '6');
    assert.equal(shares('0', '15', sale('10', { reduceOnly: true })), '10');
  });

  it('has none of the options that an exit cannot have, if it only reduces', () => {
    assert.deepEqual(
      order({ displayQuantity: '1' }, { side: 'sell', reduceOnly: true, postOnly: true, sellShort: true }),
      {
        ...BUY,
        side: 'sell',
        orderType: 'limit',
        timeInForce: 'gtc',
        price: '25.10',
        reduceOnly: true,
      },
    );
  });
});

describe('an algorithm in the ticket', () => {
  it('is sent with its own fields only, in the units of the API', () => {
    const values = { price: '', durationSeconds: '15', participationBps: '2,5', displayQuantity: '1' };
    assert.deepEqual(order(values, { kind: 'pov', bracket: true, postOnly: true, size: 'amount', withinFirm: true }), {
      ...BUY,
      algorithm: 'pov',
      durationSeconds: 900,
      participationBps: 250,
    });
  });

  it('names what it lacks, and its bounds', () => {
    assert.deepEqual(faults({ price: '', durationSeconds: '1441' }, { kind: 'iceberg' }), {
      price: 'Required',
      displayQuantity: 'Required',
      durationSeconds: 'Must be at most 1,440',
    });
  });
});

describe('a kept draft', () => {
  it('goes to its user only, and has prices only for its instrument and its day', () => {
    const drafts = new KeptDrafts(new Value<readonly KeptDraft[]>([]));
    drafts.keep('ann', 'ACME', draft(), NOW);
    assert.deepEqual(drafts.find('ann', 'ACME', NOW), draft());
    assert.deepEqual(drafts.find('bob', 'ACME', NOW).values, EMPTY.values);
    assert.deepEqual(drafts.find('ann', 'BANK', NOW).values, { quantity: '10' });
    assert.deepEqual(drafts.find('ann', 'ACME', NOW + 86_400_000).values, { quantity: '10' });
  });
});

describe('a typed quantity', () => {
  const cases = {
    '1,000': undefined,
    '5.': undefined,
    abc: 'Enter a number',
    '1e3': 'Enter a number',
    '1,00,0': 'Enter a number',
    '.5': 'Must be a whole number',
    '-25': 'Must be greater than 0',
    '0': 'Must be greater than 0',
  };
  for (const [input, fault] of Object.entries(cases)) {
    it(`${input}: ${fault ?? 'is valid'}`, () => assert.equal(faultOf(input, '1'), fault));
  }
});
