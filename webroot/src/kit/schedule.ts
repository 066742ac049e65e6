import { Turns } from './turns.ts';

const turns = new Turns();
const planTurn = onNextFrame(() => {
  // Each runs as a separate task, so that one failure does not stop the others.
  turns.take(performance.now()).forEach((work) => queueMicrotask(work));
  if (!turns.isEmpty) {
    planTurn();
  }
});

/** Like `onNextFrame`, for work that takes milliseconds. It waits for a frame of its own, unless it answers the user. */
export function inTurn(work: () => void): () => void {
  return () => {
    const { event } = globalThis;
    turns.add(work, performance.now(), event?.target instanceof Element && event.type !== 'scroll');
    planTurn();
  };
}

/** Keeps the next frame free for work that does not wait for its turn. */
export function reserveTurn(): void {
  turns.reserve();
  planTurn();
}

/** Returns a function that runs the work in the next animation frame, once for any number of calls. */
export function onNextFrame(work: () => void): () => void {
  let isPlanned = false;
  const run = (): void => {
    isPlanned = false;
    work();
  };
  return () => {
    if (!isPlanned) {
      isPlanned = true;
      requestAnimationFrame(run);
    }
  };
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
