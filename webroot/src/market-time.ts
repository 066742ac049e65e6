let source = (): number => Date.now();

/** The time of orders and trades in milliseconds. Only in a sandbox is it not that of the browser. */
export function marketTime(): number {
  return source();
}

export function takeMarketTimeFrom(clock: () => number): void {
  source = clock;
}
