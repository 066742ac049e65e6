import { Turns } from './turns.ts';

const turns = new Turns();

/**
 * Returns a function that runs the work in a coming animation frame, once for any number of calls. In answer to the
 * user, it is the next frame.
 */
export function onNextFrame(work: () => void): () => void {
  return () => {
    if (turns.isEmpty) {
      requestAnimationFrame(drawFrame);
    }
    const { event } = globalThis;
    turns.add(work, performance.now(), event?.target instanceof Element);
  };
}

function drawFrame(): void {
  // As tasks of their own, they do not fail together.
  turns.take(performance.now()).forEach((work) => queueMicrotask(work));
  if (!turns.isEmpty) {
    requestAnimationFrame(drawFrame);
  }
}

/** Runs the work now, and again `pause` milliseconds after each run, until the signal aborts. */
export function poll(
  pause: number,
  work: () => Promise<unknown> | void,
  until: AbortSignal,
  failed: (error: unknown) => void = console.warn,
): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const run = async (): Promise<void> => {
    try {
      await work();
    } catch (error) {
      if (!until.aborted) {
        failed(error);
      }
    }
    if (!until.aborted) {
      timer = setTimeout(run, pause);
    }
  };
  if (!until.aborted) {
    until.addEventListener('abort', () => clearTimeout(timer));
    void run();
  }
}

/** Ends a subscription when the signal aborts. */
export function closeOn(until: AbortSignal, subscription: (() => void) | { close(): void }): void {
  const close = (): void => (typeof subscription === 'function' ? subscription() : subscription.close());
  if (until.aborted) {
    close();
  } else {
    until.addEventListener('abort', close);
  }
}
