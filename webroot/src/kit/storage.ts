import { Value } from './value.ts';

export interface Stored<T> extends Value<T> {
  /** Returns the value with a change of another window whose event has not arrived yet. */
  read(): T;
}

/** Returns a JSON value that the browser stores. All windows of the page share it. */
export function stored<T>(name: string, initial: T): Stored<T> {
  const key = `bourse.${name}`;
  let text: string | null = null;
  let known = initial;
  const value = new Value(known);
  const read = (): T => {
    try {
      const present = localStorage.getItem(key);
      if (present !== text) {
        text = present;
        known = (JSON.parse(present ?? 'null') as T | null) ?? initial;
      }
    } catch (error) {
      console.warn(`${key} cannot be read:`, error);
    }
    value.set(known);
    return value.value;
  };
  read();
  value.watch((next) => {
    if (next !== known) {
      known = next;
      text = write(key, next) ?? text;
    }
  });
  addEventListener('storage', (event) => event.key === key && read());
  return Object.assign(value, { read });
}

/** Returns the text, if the browser has taken it. */
function write(key: string, value: unknown): string | undefined {
  try {
    const text = JSON.stringify(value);
    localStorage.setItem(key, text);
    return text;
  } catch (error) {
    console.warn(`${key} could not be saved and will be lost when the page closes:`, error);
    return undefined;
  }
}
