/* The scans that a user can choose from, and what their columns are called. */
import { preference } from '../account/preferences.ts';
import { currencies, isDaily } from '../shell/services.ts';

export interface NamedScan {
  readonly id: string;
  readonly name: string;
  readonly scan: string;
}

/** All scans fit into one preference. */
export const MAX_SCANS = 20;

/** The user's own scans. */
export const ownScans = preference<readonly NamedScan[]>('scans', []);

const READY_MADE: readonly NamedScan[] = [
  ['movers', 'Movers', 'change != 0 order by abs(change) desc'],
  ['gainers', 'Gainers', 'change > 0 order by change desc'],
  ['losers', 'Losers', 'change < 0 order by change'],
  ['now', 'Moving now', 'change_5m != 0 and age <= 120 order by abs(change_5m) desc'],
  ['volume', 'Unusual volume', 'relative_volume >= 200 and age <= 120 order by relative_volume desc'],
  ['up-on-volume', 'Up on volume', 'change >= 2 and relative_volume >= 300 and age <= 120 order by change desc'],
  ['heavy', 'Heavy day', 'session_relative_volume >= 150 order by session_relative_volume desc'],
  ['gaps', 'Gaps', 'abs(gap) >= 1 order by abs(gap) desc'],
  ['premarket', 'Pre-market movers', 'premarket_change != 0 order by abs(premarket_change) desc'],
  ['postmarket', 'After-hours movers', 'postmarket_change != 0 order by abs(postmarket_change) desc'],
  ['highs', 'At the high', 'last >= 0.999 * session_high and change > 0 order by change desc'],
  ['lows', 'At the low', 'last <= 1.001 * session_low and change < 0 order by change'],
].map(([id = '', name = '', scan = '']) => ({ id, name, scan }));

/** What replaces the intraday scans on daily bars, under the same IDs, which layouts refer to. Null drops a scan. */
const ON_DAILY_BARS: Readonly<Record<string, Partial<NamedScan> | null>> = {
  now: { name: '20-day highs', scan: 'last > maximum_20 and change > 0 order by change desc' },
  volume: { scan: 'session_relative_volume >= 150 order by session_relative_volume desc' },
  'up-on-volume': { scan: 'change >= 2 and session_relative_volume >= 150 order by change desc' },
  heavy: null,
  premarket: null,
  postmarket: null,
};

/** Turnovers in different currencies are not comparable, so each currency has its own ranking. */
export function readyMade(): readonly NamedScan[] {
  const scan = 'turnover > 0 order by turnover desc';
  const active = currencies().map((code, index) => ({
    id: index === 0 ? 'active' : `active-${code}`,
    name: `Most active in ${code}`,
    scan: `currency(${code}) and ${scan}`,
  }));
  const changes = isDaily() ? ON_DAILY_BARS : {};
  const fitting = READY_MADE.filter(({ id }) => changes[id] !== null).map((each) => ({ ...each, ...changes[each.id] }));
  return [...fitting, ...(active.length > 0 ? active : [{ id: 'active', name: 'Most active', scan }])];
}

/** The columns that the editor offers, with their titles and meanings. A scan can name any other one of the state. */
export const COLUMNS: Readonly<Record<string, readonly [title: string, meaning: string]>> = {
  last: ['Last', 'last price'],
  change: ['Change', '% change from previous close'],
  change_5m: ['5 min', '% change in the last 5 minutes, or in one longer bar'],
  gap: ['Gap', '% change from previous close to open'],
  premarket_change: ['Pre-market', 'pre-market % change from previous close'],
  premarket_volume: ['Pre. vol.', 'pre-market volume'],
  postmarket_change: ['After hours', 'after-hours % change from close'],
  relative_volume: ['Pace', '5-minute volume as % of normal for this time of day'],
  session_relative_volume: ['Rel. volume', 'today’s volume as % of normal for this time of day'],
  session_volume: ['Volume', 'volume today'],
  turnover: ['Turnover', 'value traded today, in its own currency'],
  session_high: ['High', 'high of the day'],
  session_low: ['Low', 'low of the day'],
  session_vwap: ['VWAP', 'today’s volume-weighted average price'],
  maximum_20: ['Prior high', 'highest of the previous 20 trades or closes'],
  age: ['Age', 'seconds since the last tick'],
};

/** A scan has one alert at most. */
export function alertIdOf({ id }: NamedScan): string {
  return `scan.${id}`;
}

export function withoutOrder(scan: string): string {
  return scan.replace(/\s+order\s+by\b.*/is, '');
}
