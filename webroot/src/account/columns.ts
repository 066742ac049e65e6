/* Columns that the tables of the account and of the console share. Their texts are exact, for CSV. */
import { html } from 'lit';
import type { NewOrder } from '../../../clients/typescript/src/bourse.ts';
import { symbolLabel } from '../companies.ts';
import { formatAmount, formatDecimal, formatQuantity } from '../format/number.ts';
import { formatClock, formatDate } from '../format/time.ts';
import type { Column } from '../kit/table.ts';
import { marketTime } from '../market-time.ts';
import { sideOf } from './order-text.ts';

export const SYMBOL: Column<{ readonly symbol: string }> = {
  title: 'Symbol',
  text: (row) => row.symbol,
  cell: (row) => symbolLabel(row.symbol),
};

export const SIDE: Column<Pick<NewOrder, 'side' | 'sellShort'>> = {
  title: 'Side',
  text: (row) => (row.sellShort ? 'sell short' : row.side),
  cell: (row) => html`<span class=${row.side === 'buy' ? 'up' : 'down'}>${sideOf(row)}</span>`,
};

export function numberColumn<Row>(
  title: string,
  valueOf: (row: Row) => string | number | undefined,
  format: (value: string) => unknown = formatDecimal,
): Column<Row> {
  const text = (row: Row): string => String(valueOf(row) ?? '');
  return { title, numeric: true, text, cell: (row) => (text(row) === '' ? '–' : format(text(row))) };
}

/** A column of amounts, each in the asset of its row. The tooltip has all digits. */
export function amountColumn<Row>(
  title: string,
  valueOf: (row: Row) => string | undefined,
  assetOf: (row: Row) => string | undefined,
  format: (value: string, asset?: string) => unknown = formatAmount,
): Column<Row> {
  const cell = (row: Row): unknown => {
    const value = valueOf(row);
    return value ? html`<span title=${formatQuantity(value)}>${format(value, assetOf(row))}</span>` : '–';
  };
  return { ...numberColumn(title, valueOf), cell };
}

/** The cell has the date unless it is today. */
export function timeColumn<Row>(microsOf: (row: Row) => number): Column<Row> {
  const cell = (row: Row): unknown => {
    const time = microsOf(row) / 1_000;
    const date = formatDate(time) === formatDate(marketTime()) ? '' : `${formatDate(time)} `;
    return html`<span class="number quiet">${date}${formatClock(time)}</span>`;
  };
  return { title: 'Time', text: (row) => new Date(microsOf(row) / 1_000).toISOString(), cell };
}
