import { html, type TemplateResult } from 'lit';
import { trading } from '../account/trading.ts';
import type { ConsoleView } from '../console/access.ts';
import { keepLoaded } from '../console/loading.ts';
import type { Column } from '../kit/table.ts';
import { formatCount, formatNanos } from './figures.ts';
import './system.css';

const EVERY = 1_000;
/** Longer than the gateway waits for a silent process. */
const STALE_AFTER = 5_000;

export const { system } = trading.bourse;

/** Reads a value each second while the panel is visible. Returns a function that reads at once. */
export function keepLive<T>(view: ConsoleView, read: () => Promise<T>, show: (value: T) => void): () => void {
  let isShown = false;
  const load = async (): Promise<T> => {
    const timer = setTimeout(() => isShown && !view.until.aborted && view.panel.status('stale'), STALE_AFTER);
    const value = await read().finally(() => clearTimeout(timer));
    isShown = true;
    return value;
  };
  view.panel.status('loading');
  return keepLoaded(view, { load, show, every: EVERY });
}

/** A count that has a colour unless it is 0. */
export function count(value: number, tone = ''): TemplateResult {
  return html`<span class=${value === 0 ? 'quiet' : tone}>${formatCount(value)}</span>`;
}

export function countColumn<Row>(title: string, value: (row: Row) => number, tone = ''): Column<Row> {
  return { title, numeric: true, text: (row) => String(value(row)), cell: (row) => count(value(row), tone) };
}

/** Shows a latency with its unit, and sorts and exports it in nanoseconds. */
export function nanosColumn<Row>(title: string, nanos: (row: Row) => number): Column<Row> {
  return {
    title,
    numeric: true,
    text: (row) => String(nanos(row)),
    cell: (row) => (nanos(row) === 0 ? '–' : formatNanos(nanos(row))),
  };
}
