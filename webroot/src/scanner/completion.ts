/* The names that the scan editor completes, with their definitions. */
import { isDaily } from '../shell/services.ts';
import { COLUMNS } from './scans.ts';

export type Completion = readonly [text: string, definition: string];

const OTHER_NAMES: Readonly<Record<string, string>> = {
  previous_close: 'close of the previous regular session',
  session_open: 'first price of the regular session',
  session_close: 'latest price of the regular session',
  session_change: '% change from previous close, excluding extended hours',
  session_trades: 'number of trades today',
  premarket_price: 'latest price before the open',
  postmarket_price: 'latest price after the close',
  postmarket_volume: 'after-hours volume',
  breakout_minutes: 'length in minutes of the current high (negative for a low)',
  size: 'size of the latest trade',
  bid: 'best bid',
  ask: 'best ask',
  bid_size: 'size at the best bid',
  ask_size: 'size at the best ask',
  mid: 'midpoint of bid and ask',
  spread: 'ask minus bid',
  last_bid: 'bid at the latest trade',
  last_ask: 'ask at the latest trade',
  last_side: '1 if a buyer initiated the latest trade, -1 if a seller did',
  ...Object.fromEntries([1, 5, 15, 60].map((span) => [`average_${span}m`, `mean trade price over ${span} min`])),
  average_session: 'mean trade price today',
  exponential_short: 'EMA over 12 trades or closes',
  exponential_long: 'EMA over 26 trades or closes',
  ...Object.fromEntries(
    ['minimum', 'mean', 'deviation'].map((name) => [`${name}_20`, `${name} of the previous 20 trades or closes`]),
  ),
  'sector(': "sector(Energy, 'Real Estate')",
  'symbol(': 'symbol(BANK*, JPM)',
  'currency(': 'currency(USD)',
  'class(': "an engine's current class: class(range) = NEW_HIGH",
  'crosses above': 'is above now, but was not one bar earlier',
  'crosses below': 'is below now, but was not one bar earlier',
};

/** Each indicator with its default parameters and the suffixes of its lines. */
const INDICATORS: readonly (readonly [name: string, parameters: string, definition: string, ...lines: string[]])[] = [
  ['rsi', '_14', 'relative strength index'],
  ['sma', '_200', 'simple moving average'],
  ['ema', '_20', 'exponential moving average'],
  ['wma', '_20', 'weighted moving average'],
  ['macd', '_12_26_9', 'MACD', '', '_signal', '_histogram'],
  ['bollinger', '_20_2', 'Bollinger band', '', '_upper', '_lower'],
  ['keltner', '_20_10_2', 'Keltner channel', '', '_upper', '_lower'],
  ['donchian', '_20', 'Donchian channel', '', '_upper', '_lower'],
  ['sar', '_0p02_0p2', 'parabolic SAR'],
  ['atr', '_14', 'average true range'],
  ['stochastic', '_14_3_3', 'slow stochastic', '_k', '_d'],
  ['williams', '_14', 'Williams %R'],
  ['adx', '_14', 'average directional index', '', '_plus', '_minus'],
  ['aroon', '_25', 'Aroon', '_up', '_down'],
  ['cci', '_20', 'commodity channel index'],
  ['roc', '_10', 'rate of change in %'],
  ['mfi', '_14', 'money flow index'],
  ['obv', '', 'on-balance volume'],
];

const BAR_SIZES = {
  '1d': 'daily',
  '1m': '1-minute',
  '5m': '5-minute',
  '15m': '15-minute',
  '1h': 'hourly',
  '1w': 'weekly',
};
const SHOWN = 18;
/** The names that daily bars give no useful value. */
const INTRADAY = /_\d+[mh]$|market_|^(relative_volume|breakout|average_|last_|bid|ask|mid|spread|size)/;

/** The names for a partly typed word, best first. An indicator keeps the parameters that were typed. */
export function completions(typed: string): readonly Completion[] {
  const word = typed.toLowerCase();
  const common = Object.entries(COLUMNS).map(([name, [, meaning]]): Completion => [name, meaning]);
  const all = [...common, ...indicators(word), ...Object.entries(OTHER_NAMES)].filter(
    ([name]) => !isDaily() || !INTRADAY.test(name),
  );
  const exact = all.filter(([name]) => name === word);
  const leading = all.filter(([name]) => name.startsWith(word));
  return [...new Set([...exact, ...leading, ...all.filter(([name]) => name.includes(`_${word}`))])].slice(0, SHOWN);
}

function indicators(word: string): Completion[] {
  const typed = word.match(/_\d[\dp]*(?=_|$)/g) ?? [];
  return Object.entries(BAR_SIZES).flatMap(([size, bars]) =>
    INDICATORS.flatMap(([name, defaults, definition, ...lines]) => {
      const parameters = (defaults.match(/_[^_]+/g) ?? []).map((standard, index) => typed[index] ?? standard).join('');
      return (lines.length > 0 ? lines : ['']).map((line): Completion => [
        `${name}${line}${parameters}_${size}`,
        `${definition}${line.replace('_', ', ')}, on ${bars} bars`,
      ]);
    }),
  );
}
