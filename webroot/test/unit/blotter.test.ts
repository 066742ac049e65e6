import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Blotter, filled, MAX_EXECUTIONS, MAX_ORDERS } from '../../src/account/blotter.ts';
import { describeAmendment } from '../../src/account/order-text.ts';
import type { AccountEvent, Execution, OpenOrder } from '../../../clients/typescript/src/bourse.ts';

const COMMON = { time: 1_000, clientOrderId: '1', symbol: 'AERO01', side: 'buy' } as const;

function order(id: string, of: Partial<OpenOrder> = {}): OpenOrder {
  return {
    id,
    clientOrderId: '1',
    symbol: 'AERO01',
    side: 'buy',
    orderType: 'limit',
    timeInForce: 'gtc',
    postOnly: false,
    price: '25.00',
    quantity: '10',
    remainingQuantity: '10',
    creationTime: 1_000,
    ...of,
  };
}

function accepted(sequence: number, orderId: string): AccountEvent {
  const terms = { orderType: 'limit', timeInForce: 'gtc', postOnly: false, price: '25.00', quantity: '10' } as const;
  return { ...COMMON, ...terms, event: 'accepted', sequence, orderId };
}

function execution(sequence: number, orderId: string): Execution {
  const { time, symbol, side } = COMMON;
  return {
    id: String(sequence),
    match: '1',
    orderType: 'limit',
    remainingQuantity: '6',
    sequence,
    time,
    orderId,
    symbol,
    side,
    price: '25.00',
    quantity: '4',
    value: '100.00',
    fee: '0.10',
    liquidity: 'maker',
  };
}

function executed(sequence: number, orderId: string, remainingQuantity: string): AccountEvent {
  return { ...COMMON, ...execution(sequence, orderId), event: 'executed', remainingQuantity };
}

function replaced(sequence: number, orderId: string, price?: string): AccountEvent {
  return {
    ...COMMON,
    event: 'replaced',
    sequence,
    orderId,
    ...(price && { price }),
    quantity: '8',
    remainingQuantity: '4',
  };
}

function cancelled(sequence: number, orderId: string): AccountEvent {
  return { ...COMMON, event: 'cancelled', sequence, orderId, quantity: '6', reason: 'requested' };
}

describe('the blotter', () => {
  it('follows an order from its acceptance to its end', () => {
    const blotter = new Blotter();
    blotter.apply(accepted(1, '7'));
    assert.deepEqual([...blotter.orders.values()], [order('7')]);
    blotter.apply(executed(2, '7', '6'));
    assert.deepEqual([...blotter.orders.values()], [order('7', { remainingQuantity: '6' })]);
    assert.equal(filled(blotter.orders.get('7') as OpenOrder), '4');
    blotter.apply(replaced(3, '7', '24.00'));
    assert.deepEqual(
      [...blotter.orders.values()],
      [order('7', { price: '24.00', quantity: '8', remainingQuantity: '4' })],
    );
    blotter.apply(executed(4, '7', '0.0'));
    assert.equal(blotter.orders.size, 0);
    assert.deepEqual(
      blotter.executions.map(({ sequence }) => sequence),
      [4, 2],
    );
  });

  it('keeps an exit suspended over a split, and not over its return', () => {
    const blotter = new Blotter();
    blotter.load([order('7')], false, []);
    const states = [{ suspended: true }, { corporateAction: '1', suspended: true }, {}].map((more, index) => {
      blotter.apply({ ...replaced(index + 1, '7'), ...more } as AccountEvent);
      return blotter.orders.get('7')?.suspended;
    });
    assert.deepEqual(states, [true, true, undefined]);
  });

  it('removes a cancelled order, and the price of an order that no longer has one', () => {
    const blotter = new Blotter();
    blotter.load([order('7'), order('8')], false, []);
    blotter.apply(replaced(1, '8'));
    blotter.apply(cancelled(2, '7'));
    assert.deepEqual([...blotter.orders.keys()], ['8']);
    assert.equal(blotter.orders.get('8')?.price, undefined);
  });

  it('has the same result if events arrive again that it was loaded with', () => {
    const blotter = new Blotter();
    blotter.load([order('8', { remainingQuantity: '6' })], false, [execution(2, '8'), execution(3, '7')]);
    for (const event of [accepted(1, '8'), executed(2, '8', '6'), accepted(3, '9'), cancelled(4, '9')]) {
      blotter.apply(event);
    }
    assert.deepEqual([...blotter.orders.values()], [order('8', { remainingQuantity: '6' })]);
    assert.deepEqual(
      blotter.executions.map(({ sequence }) => sequence),
      [3, 2],
    );
  });

  it('limits the number of orders and executions', () => {
    const blotter = new Blotter();
    for (let id = 1; id <= MAX_ORDERS + 100; id++) {
      blotter.apply(accepted(2 * id, String(id)));
      blotter.apply(executed(2 * id + 1, String(id), '6'));
    }
    assert.equal(blotter.orders.size, MAX_ORDERS);
    assert.equal(blotter.executions.length, MAX_EXECUTIONS);
    assert.equal(blotter.executions[0]?.sequence, 2 * (MAX_ORDERS + 100) + 1);
    assert.ok(blotter.beyond);
  });

  it('keeps a trail until a replace brings one of the other kind', () => {
    const blotter = new Blotter();
    blotter.load([order('1', { trailingDistance: '0.50' })], false, []);
    const change = {
      ...COMMON,
      event: 'replaced',
      sequence: 2,
      orderId: '1',
      quantity: '10',
      remainingQuantity: '10',
    } as const;
    const trail = (): unknown[] => [blotter.orders.get('1')?.trailingDistance, blotter.orders.get('1')?.trailingBps];
    blotter.apply(change);
    assert.deepEqual(trail(), ['0.50', undefined]);
    blotter.apply({ ...change, trailingBps: 100 });
    assert.deepEqual(trail(), [undefined, 100]);
  });
});

describe('an amended trade', () => {
  const before = { price: '25.00', quantity: '4', value: '100.00', fee: '0.10' };
  const amendment = {
    ...COMMON,
    sequence: 9,
    orderId: '7',
    executionId: '3',
    match: '1',
    tradeTime: 1,
    reason: 'a mistake',
    before,
  };
  const corrected: AccountEvent = { ...amendment, event: 'trade-corrected', revision: 1, ...before, price: '24.00' };
  const cancelled: AccountEvent = { ...amendment, event: 'trade-cancelled', revision: 2 };

  it('changes its execution once, and leaves the order alone', () => {
    const blotter = new Blotter();
    blotter.load([order('7')], false, [execution(3, '7')]);
    blotter.apply(corrected);
    assert.equal(blotter.executions[0]?.price, '24.00');
    blotter.apply(cancelled);
    blotter.apply(corrected);
    assert.equal(blotter.executions[0]?.quantity, '0');
    assert.equal(blotter.executions[0]?.amendment?.status, 'cancelled');
    assert.deepEqual([...blotter.orders.values()], [order('7')]);
  });

  it('is told to the trader', () => {
    assert.equal(
      describeAmendment(corrected),
      'The exchange corrected your purchase of 4 AERO01 at 25.00 to 4 at 24.00: a mistake',
    );
    assert.equal(describeAmendment(cancelled), 'The exchange busted your purchase of 4 AERO01 at 25.00: a mistake');
  });
});
