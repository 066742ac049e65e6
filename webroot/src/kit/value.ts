/** A value that changes. */
export interface Readable<T> {
  readonly value: T;
  /** Calls the listener now and after each change, until the signal aborts. */
  watch(listener: (value: T) => void, until?: AbortSignal): void;
}

/** Delivers events to listeners. */
export class Emitter<T> {
  private readonly listeners = new Set<(event: T) => void>();

  /** Calls the listener for each event, until the signal aborts. */
  on(listener: (event: T) => void, until?: AbortSignal): void {
    if (until?.aborted !== true) {
      const entry = (event: T): void => listener(event);
      this.listeners.add(entry);
      until?.addEventListener('abort', () => this.listeners.delete(entry));
    }
  }

  emit(event: T): void {
    for (const listener of [...this.listeners]) {
      // An earlier listener may have removed this one.
      if (this.listeners.has(listener)) {
        listener(event);
      }
    }
  }
}

/** A value that notifies its listeners when it is set to another one. */
export class Value<T> implements Readable<T> {
  private readonly changes = new Emitter<void>();

  constructor(private current: T) {}

  get value(): T {
    return this.current;
  }

  set(value: T): void {
    if (!Object.is(value, this.current)) {
      this.current = value;
      this.changes.emit();
    }
  }

  watch(listener: (value: T) => void, until?: AbortSignal): void {
    if (until?.aborted !== true) {
      this.changes.on(() => listener(this.current), until);
      listener(this.current);
    }
  }
}

/** Starts work for the current value and for each new one. Its signal aborts when the value is replaced. */
export function during<T>(
  source: Readable<T>,
  work: (value: T, until: AbortSignal) => void,
  until?: AbortSignal,
): void {
  let running: AbortController | undefined;
  until?.addEventListener('abort', () => running?.abort());
  source.watch((value) => {
    running?.abort();
    running = new AbortController();
    work(value, running.signal);
  }, until);
}
