import { sum, text as textOfDecimal } from '../format/decimal.ts';
import { formatDecimal, formatQuantity } from '../format/number.ts';
import { directionOf, humanise, type Direction } from '../format/word.ts';
import type { BarTuple, SignalPart } from '../frame/wire.ts';
import type { SpanMark } from '../workspace/panel.ts';
import { barAt } from './axes.ts';

/** A mark on the chart for all signals of one direction in one bar, or for its fills on one side. */
export interface Mark {
  readonly start: number;
  readonly direction: Direction;
  readonly text: string;
  /** Absent for the mark of a signal. */
  readonly kind?: 'fill' | 'span';
  readonly prices?: readonly string[];
}

/** With more marks, the texts are left out because they would crowd the chart. */
export const MAX_TEXTS = 12;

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
  const isRoomy = marks.size <= MAX_TEXTS;
  return Array.from(marks.values(), ({ start, direction, names }) => ({
    start,
    direction,
    text: isRoomy ? textOf(names, direction) : '',
  }));
}

/** One mark for each bar and side, with the sum of the quantities. Those of a span also name side and price. */
export function marksOfTrades(
  trades: readonly SpanMark[],
  bars: readonly BarTuple[],
  kind: 'fill' | 'span',
): readonly Mark[] {
  const groups = new Map<string, { start: number; members: SpanMark[] }>();
  for (const trade of trades) {
    const start = bars[barAt(bars, trade.time)]?.[0];
    if (start !== undefined) {
      const group = groups.get(`${start}|${trade.side}`) ?? { start, members: [] };
      group.members.push(trade);
      groups.set(`${start}|${trade.side}`, group);
    }
  }
  return Array.from(groups.values(), ({ start, members }) => {
    const [{ side, text }] = members as [SpanMark];
    const prices = [...new Set(members.flatMap(({ price }) => price ?? []))];
    const total = sum(members.map(({ quantity = '0' }) => quantity));
    const size = total.units === 0n ? '' : formatQuantity(textOfDecimal(total));
    const at = prices.length === 1 ? `at ${formatDecimal(prices[0] as string)}` : '';
    const words = text ?? [humanise(side ?? ''), size, at].filter(Boolean).join(' ');
    return {
      start,
      kind,
      prices,
      direction: side === undefined ? 'flat' : side === 'buy' ? 'up' : 'down',
      text: kind === 'span' ? words : groups.size > MAX_TEXTS ? '' : size,
    };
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
