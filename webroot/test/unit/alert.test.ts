import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { directionTo, type Firing } from '../../src/alerts/alert.ts';
import { conditionText, deliveryText, firingText } from '../../src/alerts/wording.ts';

const FIRING: Firing = {
  id: 'f',
  number: 1,
  alert: { id: 'a', symbol: 'ACME', type: 'price', direction: 'falls', price: '1050.00' },
  time: 0,
  price: '1049.98',
  delivery: { status: 'pending', attempts: 1, result: 'Status 500' },
  seen: false,
};

describe('an alert', () => {
  it('waits in the direction from the last price to its own', () => {
    assert.deepEqual([directionTo('101', '100.00'), directionTo('99.995', '100.00')], ['rises', 'falls']);
  });

  it('tells its level, and then the price that has fired it and what became of its webhook', () => {
    assert.deepEqual(
      [conditionText(FIRING.alert), firingText(FIRING), deliveryText(FIRING)],
      ['Falls to 1,050.00', 'ACME has fallen to 1,049.98', 'Webhook retrying: Status 500'],
    );
  });
});
