import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  formatAligned,
  formatAmount,
  formatBrief,
  formatCompact,
  formatDecimal,
  formatPercent,
  formatQuantity,
  formatScaled,
  formatSigned,
  parseDecimal,
  roundDecimal,
  wayOf,
} from '../../src/format/number.ts';

describe('an amount', () => {
  it('of a currency has cents', () => {
    const amounts = ['1899591.80060000', '10000.00000000', '0.29100000', '-12.345678', '0.00000000', '0.999', '250'];
    assert.deepEqual(
      amounts.map((amount) => formatAmount(amount, 'USDT')),
      ['1,899,591.80', '10,000.00', '0.29', '\u221212.35', '0.00', '1.00', '250'],
    );
  });

  it('never looks like nothing if it is dust', () => {
    assert.deepEqual(
      [formatAmount('0.00291234', 'EUR'), formatAmount('-0.00000001', 'USDC'), formatAmount('0.00000001', 'BTC')],
      ['0.0029', '\u22120.00000001', '0.00000001'],
    );
  });

  it('of a coin or a stock is exact, and has no padding', () => {
    assert.deepEqual(
      [formatAmount('3.09990000', 'ETH'), formatAmount('1200', 'ACME'), ...['100.0000', '0.000'].map(formatQuantity)],
      ['3.0999', '1,200', '100', '0'],
    );
  });
});

describe('a scaled integer', () => {
  it('becomes its exact decimal text', () => {
    const texts = [
      formatScaled(1_012_300, 4),
      formatScaled(5, 2),
      formatScaled(0, 2),
      formatScaled(42, 0),
      formatScaled(123_456_789, 2),
      formatScaled(-1_234_567, 2),
      formatScaled(-1, 8),
    ];
    assert.deepEqual(texts, ['101.2300', '0.05', '0.00', '42', '1,234,567.89', '\u221212,345.67', '\u22120.00000001']);
  });

  it('keeps its last digit up to 2^53 - 1', () => {
    const texts = [0, 1, 2, 8, 15].map((decimals) => formatScaled(Number.MAX_SAFE_INTEGER, decimals));
    assert.deepEqual(texts, [
      '9,007,199,254,740,991',
      '900,719,925,474,099.1',
      '90,071,992,547,409.91',
      '90,071,992.54740991',
      '9.007199254740991',
    ]);
  });

  it('is equal to the result of big integers for many values', () => {
    let value = 1;
    for (let step = 0; step < 2_000; step++) {
      value = (value * 48_271 + 11) % Number.MAX_SAFE_INTEGER;
      const safe = Math.floor(value);
      const decimals = step % 9;
      const unit = 10n ** BigInt(decimals);
      const whole = (BigInt(safe) / unit).toString();
      const fraction = (BigInt(safe) % unit).toString().padStart(decimals, '0');
      const expected = decimals === 0 ? whole : `${whole}.${fraction}`;
      assert.equal(formatScaled(safe, decimals).replaceAll(',', ''), expected);
    }
  });

  it('is shortened for narrow places', () => {
    assert.deepEqual(
      [formatBrief(12_001_612_345_678, 8), formatBrief(10_000_000_000, 8), formatBrief(259_156_993_297_133, 20)],
      ['120,016.12', '100.00', '0.00000259'],
    );
  });

  it('has up to 24 decimals, and only the digits that a double keeps', () => {
    assert.equal(formatScaled(259_156_993_297_133, 20), '0.00000259156993297133');
    assert.equal(formatScaled(Number('1234567890123456789'), 12), '1,234,567.890123457');
  });

  it('rejects an invalid number of decimals', () => {
    assert.throws(() => formatScaled(1, 64), /decimals: 64 is not an integer from 0 to 63/);
    assert.throws(() => formatScaled(1, 0.5), RangeError);
  });

  it('is padded so that decimal points align in one column', () => {
    const texts = [formatAligned(1_012_300, 4, 4), formatAligned(10_123, 2, 4), formatAligned(101, 0, 4)];
    assert.deepEqual(texts, ['101.2300', '101.23\u2007\u2007', '101\u2008\u2007\u2007\u2007\u2007']);
    assert.equal(formatAligned(10_123, 2, 0), '101.23');
  });

  it('has a plus sign only if it is above zero', () => {
    assert.deepEqual([formatSigned(5, 2), formatSigned(0, 2), formatSigned(-5, 2)], ['+0.05', '0.00', '\u22120.05']);
  });
});

describe('a fraction', () => {
  it('becomes a signed percentage, without a sign where it rounds to zero', () => {
    const texts = [0.0123, -0.0123, 0, 0.000_04, -0.000_04, 1.5].map(formatPercent);
    assert.deepEqual(texts, ['+1.23%', '\u22121.23%', '0.00%', '0.00%', '0.00%', '+150.00%']);
  });
});

describe('the direction of a percentage', () => {
  it('is that of its sign, and flat for zero', () => {
    const ways = [0.01, -0.01, 0, 0.000_01, -0.000_01].map((fraction) => wayOf(formatPercent(fraction)));
    assert.deepEqual(ways, ['up', 'down', 'flat', 'flat', 'flat']);
  });
});

describe('a short size', () => {
  it('has three digits and a unit', () => {
    const texts = [0, 7, 999, 1_000, 12_350, 999_499, 999_500, 3_456_000, 1_200_000_000, 5e15].map((size) =>
      formatCompact(size, 0),
    );
    assert.deepEqual(texts, ['0', '7', '999', '1.00K', '12.3K', '999K', '1.00M', '3.46M', '1.20B', '5,000T']);
  });

  it('includes its decimals', () => {
    assert.deepEqual([formatCompact(1_234_500, 3), formatCompact(1_500, 3)], ['1.23K', '1.50']);
  });
});

describe('decimal text', () => {
  it('has separators and a minus sign, and keeps all digits', () => {
    const texts = ['1234567.10', '-1234.5', '0.00000001', '90071992547409910000.123456789'].map(formatDecimal);
    assert.deepEqual(texts, ['1,234,567.10', '\u22121,234.5', '0.00000001', '90,071,992,547,409,910,000.123456789']);
  });

  it('is rounded half even, exactly', () => {
    const texts = [
      roundDecimal('101.23005000', 4),
      roundDecimal('101.23015000', 4),
      roundDecimal('101.23015001', 4),
      roundDecimal('-0.00004', 4),
      roundDecimal('-0.00006', 4),
      roundDecimal('99.9999', 2),
      roundDecimal('2.5', 0),
      roundDecimal('90071992547409910000.125', 2),
      roundDecimal('7.1', 4),
    ];
    assert.deepEqual(texts, [
      '101.2300',
      '101.2302',
      '101.2302',
      '0.0000',
      '-0.0001',
      '100.00',
      '2',
      '90071992547409910000.12',
      '7.1',
    ]);
  });

  it('becomes a scaled integer, or undefined if it is invalid', () => {
    const values = [
      parseDecimal('101.23', 4),
      parseDecimal('-0.05', 2),
      parseDecimal('7', 0),
      parseDecimal('1.2300', 2),
      parseDecimal('1.234', 2),
      parseDecimal('1e3', 2),
      parseDecimal('', 2),
    ];
    assert.deepEqual(values, [1_012_300, -5, 7, 123, undefined, undefined, undefined]);
  });
});
