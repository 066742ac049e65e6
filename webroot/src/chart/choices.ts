import type { Period } from '../frame/wire.ts';

export const PERIODS = ['1s', '1m', '5m', '15m', '1h', '1d', '1w', '1mo'];
/** The limit of the server. */
export const MAX_STUDIES = 8;
export const MAX_COMPARED = 3;

/** The indicators of the analysis with their usual parameters, by their place on the chart. */
export const STUDIES = {
  Overlays: {
    'sma:20': 'SMA',
    'ema:20': 'EMA',
    'wma:20': 'WMA',
    'bollinger:20:2': 'Bollinger',
    'keltner:20:10:2': 'Keltner',
    'donchian:20': 'Donchian',
    'sar:0.02:0.2': 'SAR',
  },
  Oscillators: {
    'rsi:14': 'RSI',
    'macd:12:26:9': 'MACD',
    'atr:14': 'ATR',
    'stochastic:14:3:3': 'Stochastic',
    'williams:14': 'Williams %R',
    'adx:14': 'ADX',
    'aroon:25': 'Aroon',
    'cci:20': 'CCI',
    'roc:10': 'ROC',
    'mfi:14': 'MFI',
    obv: 'OBV',
  },
};

/** What the user has chosen for the bars of a chart. */
export interface Choices {
  readonly period: Period;
  /** Such as `rsi:14`. */
  readonly studies: readonly string[];
  /** Symbols of other instruments. */
  readonly compared: readonly string[];
  readonly vwap?: boolean;
}

/** How the bars are drawn. */
export interface Style {
  /** Undefined selects a line if the bars have a single price each, and candles otherwise. */
  readonly isLine?: boolean | undefined;
  readonly isLogarithmic: boolean;
}

export type Choose = (change: Partial<Choices>) => void;

/** The name of a study, such as `RSI` for `rsi`. */
export function titleOf(kind: string): string {
  return (
    Object.values(STUDIES)
      .flatMap((group) => Object.entries(group))
      .find(([name]) => name.split(':')[0] === kind)?.[1] ?? kind
  );
}

export function toggled(list: readonly string[], item: string): readonly string[] {
  return list.includes(item) ? list.filter((each) => each !== item) : [...list, item];
}
