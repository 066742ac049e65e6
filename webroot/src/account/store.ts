import { Emitter } from '../kit/value.ts';

/** State that notifies its subscribers after each change. */
export abstract class Store {
  private readonly changes = new Emitter<void>();

  /** Returns a function that ends the subscription. */
  subscribe(listener: () => void): () => void {
    const subscription = new AbortController();
    this.changes.on(listener, subscription.signal);
    return () => subscription.abort();
  }

  /** Calls the listener now and after each change, until the signal aborts. */
  watch(listener: () => void, until?: AbortSignal): void {
    this.changes.on(listener, until);
    listener();
  }

  protected changed(): void {
    this.changes.emit();
  }
}
