import { Value, type Readable } from './value.ts';

/**
 * Is true while the pointer or the keyboard's focus is in an element. Its rows must not move in that time. The focus
 * that a click leaves behind does not count.
 */
export function holding(element: HTMLElement): Readable<boolean> {
  const isHeld = new Value(false);
  const state = { pointer: false, focus: false };
  const set = (part: keyof typeof state, isInside: boolean): void => {
    state[part] = isInside;
    isHeld.set(state.pointer || state.focus);
  };
  element.addEventListener('pointerenter', () => set('pointer', true));
  element.addEventListener('pointerleave', () => {
    // A focused button that is removed sends no event.
    state.focus &&= element.matches(':focus-within');
    set('pointer', false);
  });
  element.addEventListener('keydown', () => set('focus', true), { capture: true });
  element.addEventListener('focusin', ({ target }) => set('focus', (target as Element).matches(':focus-visible')));
  element.addEventListener('focusout', ({ relatedTarget }) => set('focus', element.contains(relatedTarget as Node)));
  return isHeld;
}

export interface HeldRows<Row> {
  /** The rows that were shown, in the same order, with their newest values. */
  readonly rows: readonly Row[];
  /** Keys of rows that no longer exist. They keep their place. */
  readonly gone: ReadonlySet<unknown>;
  /** Number of rows that wait to be shown. */
  readonly waiting: number;
}

/** Updates rows without moving any of them. */
export function holdRows<Row>(
  shown: readonly Row[],
  latest: readonly Row[],
  key: (row: Row) => unknown,
): HeldRows<Row> {
  const byKey = new Map(latest.map((row) => [key(row), row]));
  const gone = new Set(shown.map(key).filter((id) => !byKey.has(id)));
  const rows = shown.map((row) => byKey.get(key(row)) ?? row);
  return { rows, gone, waiting: latest.length - (shown.length - gone.size) };
}
