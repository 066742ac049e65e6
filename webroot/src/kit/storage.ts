import { Value } from './value.ts';

/** Returns a JSON value that the browser stores. All windows of the page share it. */
export function stored<T>(name: string, initial: T): Value<T> {
  const key = `bourse.${name}`;
  let known = read(key, initial);
  const value = new Value(known);
  value.watch((next) => {
    if (next !== known) {
      known = next;
      write(key, next);
    }
  });
  addEventListener('storage', (event) => {
    if (event.key === key) {
      known = read(key, initial);
      value.set(known);
    }
  });
  return value;
}

function read<T>(key: string, initial: T): T {
  try {
    return (JSON.parse(localStorage.getItem(key) ?? 'null') as T | null) ?? initial;
  } catch (error) {
    console.warn(`${key} cannot be read:`, error);
    return initial;
  }
}

function write(key: string, value: unknown): void {
  try {
    localStorage.setItem(key, JSON.stringify(value));
  } catch (error) {
    console.warn(`${key} lasts only until the page is closed:`, error);
  }
}
