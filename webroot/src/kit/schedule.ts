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
