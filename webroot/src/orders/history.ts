/* Filters and pages of the reports of orders and trades. */
import type { Query } from '../../../clients/typescript/src/bourse.ts';
import { readTime } from '../format/time.ts';

const PAGE = 10_000;
const GATEWAY_PAGE = 1_000;

export interface HistoryRow {
  readonly symbol: string;
  readonly time: number;
}

export interface HistoryPage<Row> {
  readonly rows: readonly Row[];
  /** Absent if there are no older rows. */
  readonly next?: string;
  readonly sequence: number;
}

/** Both dates are included, and in the user's zone. An empty text allows all. */
export type HistoryFilter = Readonly<Record<'symbol' | 'from' | 'to', string>>;

export const NO_FILTER: HistoryFilter = { symbol: '', from: '', to: '' };

export function queryOf({ symbol, from, to }: HistoryFilter): {
  symbol?: string;
  startTime?: number;
  endTime?: number;
} {
  const micros = (date: string, days = 0): number => Math.max(0, readTime(date, days) * 1_000);
  return {
    ...(symbol && { symbol }),
    ...(from && { startTime: micros(from) }),
    ...(to && { endTime: micros(to, 1) }),
  };
}

export function matches(row: HistoryRow, filter: HistoryFilter): boolean {
  const { symbol = row.symbol, startTime = 0, endTime = Infinity } = queryOf(filter);
  return row.symbol === symbol && row.time >= startTime && row.time < endTime;
}

/** Reads the newest rows of a list of the gateway, whose pages begin with the oldest. */
export async function readRemembered<Row extends HistoryRow>(
  read: (query: Query) => Promise<HistoryPage<Row>>,
  filter: HistoryFilter,
  count: number,
): Promise<HistoryPage<Row>> {
  const rows: Row[] = [];
  let page: HistoryPage<Row> | undefined;
  do {
    page = await read({ after: page?.next, limit: GATEWAY_PAGE });
    rows.push(...page.rows.filter((row) => matches(row, filter)));
  } while (page.next !== undefined);
  return { rows: rows.slice(-count).reverse(), sequence: page.sequence, ...(rows.length > count && { next: 'older' }) };
}

/** Reads the newest rows, up to `count`. */
export async function readHistory<Row>(
  read: (query: Query) => Promise<HistoryPage<Row>>,
  query: Query,
  count: number,
): Promise<HistoryPage<Row>> {
  const page = await read({ ...query, limit: Math.min(count, PAGE) });
  if (page.next === undefined || page.rows.length >= count) {
    return page;
  }
  const older = await readHistory(read, { ...query, after: page.next }, count - page.rows.length);
  return { ...older, rows: page.rows.concat(older.rows), sequence: page.sequence };
}
