import type { NewsItem } from '../rest.ts';
import type { Span } from '../workspace/panel.ts';

/** The moment of a news item on the chart of one of its instruments. */
export function newsSpan(symbol: string, { time }: NewsItem): Span {
  return { symbol, from: time, to: time, marks: [{ time, text: 'News' }] };
}
