import assert from 'node:assert/strict';
import { afterEach, describe, it } from 'node:test';
import { ambiguityOf, faultOf, readNumber, typedNumber } from '../../src/account/entered-number.ts';
import { text } from '../../src/format/decimal.ts';
import { useLanguage } from '../../src/format/language.ts';
import {
  fieldText,
  formatBrief,
  formatCompact,
  formatDecimal,
  formatPercent,
  formatScaled,
} from '../../src/format/number.ts';
import { fieldTime, formatDate, formatMinute, formatZone, plainDate, readTime } from '../../src/format/time.ts';
import { Value } from '../../src/kit/value.ts';
import { decimalText, sizeText } from '../../src/market/scaled.ts';
import { reasonText } from '../../src/signals/reason.ts';

const LANGUAGES = ['en-US', 'de-DE', 'de-CH', 'fr-FR', 'en-IN', 'pt-BR', 'ja-JP', 'ko-KR', 'ar-EG', 'th-TH', 'hu-HU'];

function read(typed: string): string | undefined {
  const number = readNumber(typed);
  return number && text(number);
}

describe("the user's language", () => {
  afterEach(() => useLanguage('en-US'));

  it('does not change a number that a browser in another language has saved', () => {
    const saved = new Value('');
    typedNumber(saved).set('1,500.5');

    useLanguage('de-DE');

    assert.deepEqual([typedNumber(saved).value, saved.value], ['1500,5', '1500.5']);
  });

  it('separates numbers as Intl does', () => {
    for (const language of LANGUAGES) {
      useLanguage(language);
      const expected = (12_345_678.25).toLocaleString(language, { numberingSystem: 'latn' });
      assert.deepEqual([formatScaled(1_234_567_825, 2), formatDecimal('12345678.25')], [expected, expected], language);
    }
  });

  it('applies to short forms too', () => {
    useLanguage('de-DE');
    assert.deepEqual(
      [formatPercent(0.0123), formatCompact(12_400, 0), formatBrief(150_000_000, 8), sizeText(10_000, 0)],
      ['+1,23%', '12,4K', '1,50', '10.000'],
    );
  });

  it('applies to the numbers in the reason of a signal, but not to its names, dates and versions', () => {
    useLanguage('de-DE');
    const reasons = [
      ['Above 1234.50, on 2.5 times the usual volume', 'Above 1.234,50, on 2,5 times the usual volume'],
      ['It saw rsi_14_5m 30.25, volume 12000', 'It saw rsi_14_5m 30,25, volume 12.000'],
      ['RSI=71.5: range 9.50-10.25, 1.5x, $3.20, size=5000!', 'RSI=71,5: range 9,50-10,25, 1,5x, $3,20, size=5.000!'],
      ['Fell by -0.75%.', 'Fell by −0,75%.'],
      ['Model 1.2.3 of 2026-12-29 09:30 saw band_20_2.5', 'Model 1.2.3 of 2026-12-29 09:30 saw band_20_2.5'],
    ];
    for (const [reason, shown] of reasons) {
      assert.equal(reasonText(reason), shown);
    }
  });

  it('never reaches the API, and what the page shows can be typed', () => {
    for (const language of LANGUAGES) {
      useLanguage(language);
      assert.equal(decimalText(-1_234_567, 3), '-1234.567', language);
      for (const number of ['0.125', '1.250', '100.125', '1000', '1234567.50']) {
        assert.deepEqual([read(fieldText(number)), read(formatDecimal(number))], [number, number], language);
      }
    }
  });

  it('takes a comma or a point for decimals, unless it separates thousands there', () => {
    const typed = ['99,50', '99.50', '0,500', '1,000', '1.000', '1.234,5', '1,234.5', '1 000', '1,2,3'];
    assert.deepEqual(typed.map(read), [
      '99.50',
      '99.50',
      '0.500',
      '1000',
      '1.000',
      undefined,
      '1234.5',
      undefined,
      undefined,
    ]);
    useLanguage('de-DE');
    assert.deepEqual(typed.map(read), [
      '99.50',
      '99.50',
      '0.500',
      '1.000',
      '1000',
      '1234.5',
      undefined,
      undefined,
      undefined,
    ]);
    useLanguage('fr-FR');
    assert.deepEqual(typed.map(read), [
      '99.50',
      '99.50',
      '0.500',
      '1.000',
      '1.000',
      undefined,
      undefined,
      '1000',
      undefined,
    ]);
  });

  it('rejects a separator that could mark thousands or decimals, unless the field has no decimals', () => {
    assert.equal(faultOf('1,300', '0.001'), 'Ambiguous: enter 1300 or 1.300');
    useLanguage('de-DE');
    assert.equal(faultOf('1.300'), 'Ambiguous: enter 1300 or 1,300');
    assert.equal(faultOf('1.300', '100'), undefined);
    for (const clear of ['1,300', '1300', '1.30', '0.300', '1.300,00', '1.300.000', '1234.500']) {
      assert.equal(ambiguityOf(clear), undefined, clear);
    }
  });

  it('orders a date, which still sorts by time', () => {
    const time = Date.UTC(2026, 10, 3, 14, 5);
    for (const language of LANGUAGES) {
      useLanguage(language);
      assert.equal(plainDate(formatMinute(time)), '2026-11-03 14:05', language);
    }
    useLanguage('de-DE');
    assert.equal(formatDate(time), '03.11.2026');
  });

  it('is American English if the browser names none that exists', () => {
    useLanguage('en-US@posix');
    assert.equal(formatDecimal('1234.5'), '1,234.5');
  });
});

describe("the user's zone", () => {
  afterEach(() => (process.env['TZ'] = 'UTC'));

  it('can change the date, and have half an hour', () => {
    process.env['TZ'] = 'Asia/Kolkata';
    const time = Date.UTC(2026, 10, 3, 20, 0);
    assert.deepEqual([formatMinute(time), formatZone(time)], ['11/04/2026 01:30', 'UTC+5:30']);
    assert.equal(readTime(fieldTime(time)), time);
  });

  it('has a day of 25 hours when daylight saving ends', () => {
    process.env['TZ'] = 'America/New_York';
    const [start, end] = [readTime('2026-11-01'), readTime('2026-11-01', 1)];
    assert.deepEqual([start, end], [Date.UTC(2026, 10, 1, 4), Date.UTC(2026, 10, 2, 5)]);
    assert.deepEqual([formatZone(start), formatZone(end)], ['UTC\u22124', 'UTC\u22125']);
  });
});
