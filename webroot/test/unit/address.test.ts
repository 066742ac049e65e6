import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { formatAddress, parseAddress } from '../../src/shell/address.ts';

describe("the page's address", () => {
  it('names an instrument and a period', () => {
    assert.deepEqual(parseAddress('#AAPL/5m'), { symbol: 'AAPL', period: '5m' });
    assert.deepEqual(parseAddress('#AAPL'), { symbol: 'AAPL', period: undefined });
    assert.deepEqual(parseAddress(''), { symbol: undefined, period: undefined });
    assert.deepEqual(parseAddress('#AAPL/7x'), { symbol: 'AAPL', period: undefined });
  });

  it('can have any symbol', () => {
    for (const symbol of ['AAPL', 'BRK/B', '^INDEX', 'A B', '100%', 'Ü#']) {
      assert.deepEqual(parseAddress(formatAddress(symbol, '1mo')), { symbol, period: '1mo' });
    }
  });

  it('stays as it is if it is not encoded', () => {
    assert.deepEqual(parseAddress('#100%/1m'), { symbol: '100%', period: '1m' });
  });
});
