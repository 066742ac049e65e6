import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { faultOf } from '../../src/account/entered-number.ts';
import {
  check,
  EMPTY,
  forNewInstrument,
  has,
  orderOf,
  sized,
  timeInForce,
  type Draft,
} from '../../src/ticket/draft.ts';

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

  it('finds the error of each field, and ignores hidden fields', () => {
    assert.deepEqual(faults({ price: 'x', stopPrice: 'y' }, { kind: 'market' }), {});
    assert.deepEqual(faults({ quantity: '', price: '25.11' }), {
      quantity: 'Required',
      price: 'Must be a multiple of 0.05',
    });
    assert.deepEqual(faults({}, { times: { limit: 'gtd' } }), { expireTime: 'Required' });
    assert.deepEqual(faults({ expireTime: '2026-11-21T16:00' }, { times: { limit: 'gtd' } }), {
      expireTime: 'Must be in the future',
    });
  });

  it('finds fields that contradict each other', () => {
    assert.deepEqual(faults({ displayQuantity: '10.1' }), { displayQuantity: 'Must not be more than the quantity' });
    assert.deepEqual(faults({ stopPrice: '26' }, { kind: 'oco', side: 'sell' }), {
      stopPrice: 'Must be below the limit',
    });
    assert.deepEqual(faults({}, { bracket: true }), { stopLossPrice: 'Required' });
    assert.deepEqual(faults({ takeProfitPrice: '20', stopLossPrice: '30' }, { bracket: true }), {
      takeProfitPrice: 'Must be above the limit',
      stopLossPrice: 'Must be below the limit',
    });
  });

  it('sizes an order by the balance, in whole lots and with room for the fee', () => {
    assert.equal(sized(draft({ price: '25' }), AERO, '1000.00', 100).values.quantity, '39.9');
    assert.equal(sized(draft({}, { side: 'sell' }), AERO, '7.5', 50).values.quantity, '3.7');
    const market = sized(draft({}, { kind: 'market' }), AERO, '1000.03', 25);
    assert.deepEqual([market.size, market.values.amount], ['amount', '250.00']);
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
    '-25': 'Must be above 0',
    '0': 'Must be above 0',
  };
  for (const [input, fault] of Object.entries(cases)) {
    it(`${input}: ${fault ?? 'is valid'}`, () => assert.equal(faultOf(input, '1'), fault));
  }
});
