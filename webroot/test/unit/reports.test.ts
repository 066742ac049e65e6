import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { queryOf, reportsFor, textOf, type Filter } from '../../src/reports/report-list.ts';

const NOTHING: Filter = { account: '', symbol: ' ', from: '', to: '', date: '' };

describe('the filter of a report', () => {
  it('has no parameters if nothing is entered', () => {
    assert.deepEqual(queryOf(['account', 'symbol', 'period', 'date'], NOTHING), {});
  });

  it('includes the last day, and sends times in microseconds', () => {
    const filter = { ...NOTHING, symbol: 'aero01 ', from: '2026-01-05', to: '2026-01-05' };
    assert.deepEqual(queryOf(['symbol', 'period'], filter), {
      symbol: 'AERO01',
      startTime: 1_767_571_200_000_000,
      endTime: 1_767_657_600_000_000,
    });
  });

  it('leaves out inputs that the report does not have', () => {
    const filter = { account: '17', symbol: 'AERO01', from: '', to: '', date: '2026-01-05' };
    assert.deepEqual(queryOf(['account', 'date'], filter), { account: '17', date: '2026-01-05' });
  });
});

describe('the reports', () => {
  it('of traders have no account column, and none about other accounts', () => {
    const reports = reportsFor(true);
    assert.deepEqual([...reports.keys()], ['trades', 'tax', 'execution', 'settlement']);
    for (const { columns, fields } of reports.values()) {
      assert.equal(
        columns.some(([name]) => name === 'account'),
        false,
      );
      assert.equal(fields.includes('account'), false);
    }
  });

  it('of operators include compliance and reconciliation', () => {
    assert.deepEqual([...reportsFor(false).keys()].slice(-2), ['compliance', 'reconciliation']);
  });

  it('show times, sides, amounts and missing values', () => {
    assert.equal(textOf(1_767_643_200_001_000, 'time'), '01/05/2026 20:00');
    assert.equal(textOf('sell', 'side'), '▼ Sell');
    assert.equal(textOf('-1234.50', 'number'), '−1,234.50');
    assert.equal(textOf(undefined, 'number'), '');
  });
});
