import { MAX_ROWS } from '../frame/wire.ts';

/* Calculates which rows are visible, which ones to request, and where to scroll. */

/** `count` rows from `first` on. */
export interface Span {
  readonly first: number;
  readonly count: number;
}

/** Rows around the visible ones that are requested and rendered. Fast scrolling therefore shows no gaps. */
export const MARGIN = 6;

/** Rows that are rendered ahead of a user who scrolls. The list can then wait for a frame of its own. */
const AHEAD = 18;

/** Up, none or down. */
export type ScrollDirection = -1 | 0 | 1;

/** Returns the rows that are at least partly visible. */
export function visibleSpan(scrollTop: number, height: number, rowHeight: number, total: number): Span {
  if (height <= 0 || total <= 0) {
    return { first: 0, count: 0 };
  }
  const first = clamp(Math.floor(scrollTop / rowHeight), 0, total - 1);
  const end = clamp(Math.ceil((scrollTop + height) / rowHeight), first, total);
  return { first, count: end - first };
}

/** Extends a span on both sides, within 0 to `total`. */
export function widen(span: Span, before: number, after: number, total: number): Span {
  const first = clamp(span.first - before, 0, total);
  return { first, count: Math.max(0, Math.min(total, span.first + span.count + after) - first) };
}

/** Returns the rows to render, or with a share below 1 those that must be rendered before long. */
export function renderedFor(visible: Span, total: number, direction: ScrollDirection, share = 1): Span {
  const rows = (way: ScrollDirection): number => Math.ceil(share * (direction === way ? AHEAD : MARGIN));
  return widen(visible, rows(-1), rows(1), total);
}

/**
 * Returns the rows to request: the visible ones with a small margin. While the user scrolls (`direction` -1 or 1), it
 * adds two screens ahead. The result has at most 200 rows.
 */
export function windowFor(visible: Span, total: number, direction: ScrollDirection): Span {
  const ahead = direction === 0 ? MARGIN : Math.max(2 * AHEAD, visible.count * 2);
  const wide = widen(visible, direction < 0 ? ahead : MARGIN, direction > 0 ? ahead : MARGIN, total);
  if (wide.count <= MAX_ROWS) {
    return wide;
  }
  // The limit is reached. Visible rows come first, then those ahead.
  return direction < 0
    ? { first: visible.first + visible.count - MAX_ROWS, count: MAX_ROWS }
    : { first: visible.first, count: MAX_ROWS };
}

/** Returns whether `outer` contains all of `inner`. */
export function covers(outer: Span, inner: Span): boolean {
  return inner.first >= outer.first && inner.first + inner.count <= outer.first + outer.count;
}

/** Returns the nearest scroll position at which the whole row is visible. */
export function scrollToShow(index: number, scrollTop: number, height: number, rowHeight: number): number {
  const top = index * rowHeight;
  if (top < scrollTop) {
    return top;
  }
  return Math.max(scrollTop, top + rowHeight - height);
}

/** Returns the new position of the cursor, or undefined if the key does not move it. -1 is no position. */
export function moveCursor(key: string, cursor: number, total: number, page: number): number | undefined {
  const target = targetOf(key, cursor, total, Math.max(1, page - 1));
  return target === undefined || total === 0 ? undefined : clamp(target, 0, total - 1);
}

function targetOf(key: string, cursor: number, total: number, page: number): number | undefined {
  switch (key) {
    case 'ArrowDown':
      return cursor + 1;
    case 'ArrowUp':
      return cursor - 1;
    case 'PageDown':
      return cursor + page;
    case 'PageUp':
      return cursor - page;
    case 'Home':
      return 0;
    case 'End':
      return total - 1;
    default:
      return undefined;
  }
}

function clamp(value: number, min: number, max: number): number {
  return value < min ? min : value > max ? max : value;
}
