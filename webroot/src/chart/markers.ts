import type { Execution } from '../../../clients/typescript/src/bourse.ts';
import { formatDecimal } from '../format/number.ts';
import { directionOf, humanise, type Direction } from '../format/word.ts';
import type { BarTuple, SignalPart } from '../frame/wire.ts';
import type { Span } from '../workspace/panel.ts';
import { barAt } from './axes.ts';

/** A mark on the chart for all signals of one direction in one bar, or for a fill. */
export interface Mark {
  readonly start: number;
  readonly direction: Direction;
  readonly text: string;
  /** The position of a fill on the price axis. */
  readonly price?: number;
}

/** With more marks, the texts are left out because they would cover the candles. */
export const MOST_TEXTS = 12;

/** Assigns signals to the bars that contain them. Signals before the first bar have no mark. Bars must be in order. */
export function marksOf(signals: readonly SignalPart[], bars: readonly BarTuple[]): readonly Mark[] {
  const marks = new Map<string, { start: number; direction: Direction; names: string[] }>();

  for (const signal of [...signals].sort((left, right) => left.time - right.time)) {
    const bar = bars[barAt(bars, signal.time)];
    if (bar === undefined) {
      continue;
    }
    const direction = directionOf(signal.class);
    const key = `${bar[0]}|${direction}`;
    const mark = marks.get(key) ?? { start: bar[0], direction, names: [] };
    mark.names.push(signal.class);
    marks.set(key, mark);
  }
  const isRoomy = marks.size <= MOST_TEXTS;
  return Array.from(marks.values(), ({ start, direction, names }) => ({
    start,
    direction,
    text: isRoomy ? textOf(names, direction) : '',
  }));
}

export function marksOfFills(fills: readonly Execution[], bars: readonly BarTuple[]): readonly Mark[] {
  return fills.flatMap(({ time, side, price, quantity }) => {
    const start = bars[barAt(bars, time / 1_000)]?.[0];
    const text = fills.length > MOST_TEXTS ? '' : formatDecimal(quantity);
    return start === undefined ? [] : { start, direction: side === 'buy' ? 'up' : 'down', text, price: Number(price) };
  });
}

export function marksOfSpan(span: Span | undefined, bars: readonly BarTuple[]): readonly Mark[] {
  return (span?.marks ?? []).flatMap(({ time, side, text, quantity = '' }) => {
    const start = bars[barAt(bars, time)]?.[0];
    const direction = side === undefined ? 'flat' : side === 'buy' ? 'up' : 'down';
    return start === undefined ? [] : { start, direction, text: text ?? formatDecimal(quantity) };
  });
}

/** The class if all signals have the same one, otherwise their number and direction. */
function textOf(names: readonly string[], direction: Direction): string {
  const [name = ''] = names;
  if (names.some((other) => other !== name)) {
    return `${names.length} ${direction}`;
  }
  return names.length === 1 ? humanise(name) : `${humanise(name)} ×${names.length}`;
}
