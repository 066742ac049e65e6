import { filled, periodOf } from '../console/values.ts';
import { formatAmount, formatDecimal, formatQuantity } from '../format/number.ts';
import { formatMinute } from '../format/time.ts';

const MICROS = 1_000;

/** A row of a report. Columns without a value are absent. */
export type Row = Readonly<Record<string, string | number>>;

/** An input above the table. */
export type ReportFilter = 'account' | 'symbol' | 'period' | 'date' | 'check' | 'days' | 'balances';

/** How a value is shown. */
type Kind = 'time' | 'side' | 'flag' | 'word' | 'number' | 'quantity' | 'amount';

/** Column of a table: the name in the response, the title, and how values are shown. */
export type ReportColumn = readonly [name: string, title: string, kind: Kind];

export interface Report {
  readonly title: string;
  readonly readFrom: `/v1/reports/${string}`;
  readonly fields: readonly ReportFilter[];
  readonly columns: readonly ReportColumn[];
  /** Whether the request can limit the number of rows. */
  readonly hasLimit: boolean;
  /** The report is one ranking of instruments, of which the server makes no file. */
  readonly isLive?: boolean;
  /** Message if there are no rows. */
  readonly none: string;
}

const ACCOUNT: ReportColumn = ['account', 'Account', 'word'];
const SYMBOL: ReportColumn = ['symbol', 'Symbol', 'word'];
const SIDE: ReportColumn = ['side', 'Side', 'side'];
const TIME: ReportColumn = ['time', 'Time', 'time'];
const QUANTITY: ReportColumn = ['quantity', 'Quantity', 'quantity'];

/** The reports for everyone, by their names in the API. */
const OWN: Readonly<Record<string, Report>> = {
  trades: {
    title: 'Trade history',
    readFrom: '/v1/reports/trades',
    fields: ['account', 'symbol', 'period'],
    columns: [
      TIME,
      ACCOUNT,
      SYMBOL,
      SIDE,
      ['sellShort', 'Short', 'flag'],
      ['liquidation', 'Liquidation', 'flag'],
      QUANTITY,
      ['price', 'Price', 'number'],
      ['value', 'Value', 'amount'],
      ['fee', 'Fee', 'amount'],
      ['baseFee', 'Fee in base asset', 'quantity'],
      ['liquidity', 'Liquidity', 'word'],
      ['amendment', 'Amended', 'word'],
      ['reason', 'Reason', 'word'],
    ],
    hasLimit: true,
    none: 'No trades.',
  },
  tax: {
    title: 'Tax',
    readFrom: '/v1/reports/tax',
    fields: ['account', 'symbol', 'period'],
    columns: [
      ['sold', 'Sold', 'time'],
      ['acquired', 'Acquired', 'time'],
      ['kind', 'Type', 'word'],
      SYMBOL,
      QUANTITY,
      ['cost', 'Cost', 'amount'],
      ['proceeds', 'Proceeds', 'amount'],
      ['gain', 'Gain', 'amount'],
      ['asset', 'Asset', 'word'],
    ],
    hasLimit: false,
    none: 'No sales.',
  },
  execution: {
    title: 'Best execution',
    readFrom: '/v1/reports/execution',
    fields: ['account', 'symbol', 'period'],
    columns: [
      TIME,
      ACCOUNT,
      SYMBOL,
      SIDE,
      QUANTITY,
      ['averagePrice', 'Average price', 'number'],
      ['touch', 'Arrival price', 'number'],
      ['costBps', 'Slippage (bps)', 'number'],
    ],
    hasLimit: true,
    none: 'No executed orders.',
  },
  settlement: {
    title: 'Settlement',
    readFrom: '/v1/reports/settlement',
    fields: ['account', 'date'],
    columns: [
      ['date', 'Traded', 'word'],
      ['settlementDate', 'Settled', 'word'],
      ACCOUNT,
      ['asset', 'Asset', 'word'],
      ['amount', 'Amount', 'amount'],
    ],
    hasLimit: false,
    none: 'No trades on this day.',
  },
};

/** The reports for members of firms. */
export const OF_FIRMS: Readonly<Record<string, Report>> = {
  ...OWN,
  customers: {
    title: 'Customers',
    readFrom: '/v1/reports/customers',
    fields: ['account', 'symbol', 'period'],
    columns: [
      ['firm', 'Firm', 'word'],
      ACCOUNT,
      ['name', 'Name', 'word'],
      ['bought', 'Bought', 'amount'],
      ['sold', 'Sold', 'amount'],
      ['fees', 'Fees', 'amount'],
      ['asset', 'Asset', 'word'],
    ],
    hasLimit: false,
    none: 'No customer trades.',
  },
};

/** The reports for operators and auditors. */
const ALL: Readonly<Record<string, Report>> = {
  ...OF_FIRMS,
  orders: {
    title: 'Order history',
    readFrom: '/v1/reports/orders',
    fields: ['account', 'symbol', 'period'],
    columns: [
      TIME,
      ['orderId', 'Order', 'word'],
      ACCOUNT,
      SYMBOL,
      SIDE,
      ['orderType', 'Type', 'word'],
      QUANTITY,
      ['price', 'Price', 'number'],
      ['filledQuantity', 'Filled', 'quantity'],
      ['status', 'Status', 'word'],
      ['cancelReason', 'Reason', 'word'],
    ],
    hasLimit: true,
    none: 'No orders.',
  },
  journal: {
    title: 'Round trips',
    readFrom: '/v1/reports/journal',
    fields: ['account', 'period'],
    columns: [
      ['opened', 'Opened', 'time'],
      ['closed', 'Closed', 'time'],
      SYMBOL,
      ['side', 'Side', 'word'],
      QUANTITY,
      ['entryPrice', 'Entry', 'number'],
      ['exitPrice', 'Exit', 'number'],
      ['profit', 'P&L', 'amount'],
      ['asset', 'Asset', 'word'],
    ],
    hasLimit: false,
    none: 'No round trips.',
  },
  turnover: {
    title: 'Turnover',
    readFrom: '/v1/reports/live/turnover',
    fields: ['days'],
    columns: [
      SYMBOL,
      ['turnover', 'Turnover', 'amount'],
      ['asset', 'Asset', 'word'],
      ['volume', 'Volume', 'quantity'],
      ['trades', 'Trades', 'number'],
    ],
    hasLimit: true,
    isLive: true,
    none: 'No trades.',
  },
  compliance: {
    title: 'Compliance',
    readFrom: '/v1/reports/compliance',
    fields: ['check', 'period'],
    columns: [
      TIME,
      ['check', 'Check', 'word'],
      ACCOUNT,
      ['counterparty', 'Counterparty', 'word'],
      SYMBOL,
      ['orders', 'Orders', 'number'],
      QUANTITY,
      ['ratio', 'Ratio', 'number'],
    ],
    hasLimit: true,
    none: 'No findings.',
  },
  reconciliation: {
    title: 'Reconciliation',
    readFrom: '/v1/reports/reconciliation',
    fields: ['balances'],
    columns: [
      ACCOUNT,
      ['asset', 'Asset', 'word'],
      ['exchange', 'Exchange', 'quantity'],
      ['ledger', 'Ledger', 'quantity'],
      ['reports', 'Reports', 'quantity'],
      ['difference', 'Difference', 'quantity'],
    ],
    hasLimit: false,
    none: 'All balances reconcile.',
  },
};

/** Returns the reports for a role. Traders see no column with their own account. */
export function reportsFor(isTrader: boolean): ReadonlyMap<string, Report> {
  const reports = Object.entries(isTrader ? OWN : ALL);
  return new Map(
    isTrader
      ? reports.map(([name, report]) => [
          name,
          {
            ...report,
            fields: report.fields.filter((field) => field !== 'account'),
            columns: report.columns.filter((column) => column !== ACCOUNT),
          },
        ])
      : reports,
  );
}

/** What the user has entered. Dates are days in the user's zone, and the last day is included. */
export interface Filter {
  readonly account: string;
  readonly symbol: string;
  readonly from: string;
  readonly to: string;
  readonly date: string;
  readonly check?: string;
  readonly days?: string;
  readonly balances?: string;
}

/** Returns the parameters of a report with these fields. Empty inputs have none. */
export function queryOf(fields: readonly ReportFilter[], filter: Filter): Record<string, string | number> {
  const parameters = {
    account: { account: filter.account.trim() },
    symbol: { symbol: filter.symbol.trim().toUpperCase() },
    period: periodOf(filter.from, filter.to),
    date: { date: filter.date },
    check: { check: filter.check ?? '' },
    days: { period: filter.days ?? '' },
    balances: { all: filter.balances === 'all' ? 'true' : '' },
  };
  return filled(Object.assign({}, ...fields.map((field) => parameters[field])));
}

/** Returns the text of a value in a table. */
export function textOf(value: string | number | undefined, kind: Kind, asset?: string): string {
  if (value === undefined) {
    return '';
  }
  switch (kind) {
    case 'time':
      return formatMinute(Number(value) / MICROS);
    case 'side':
      return value === 'buy' ? '▲ Buy' : '▼ Sell';
    case 'flag':
      return 'Yes';
    case 'number':
      return formatDecimal(String(value));
    case 'quantity':
      return formatQuantity(String(value));
    case 'amount':
      return formatAmount(String(value), asset);
    case 'word':
      return String(value);
  }
}
