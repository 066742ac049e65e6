import type { Level } from './instrument-market.ts';

/** Returns the levels, each with the sum of its size and all better ones. */
export function cumulative(levels: readonly Level[]): readonly Level[] {
  let sum = 0;
  return levels.map(([price, size, orders]) => [price, (sum += size), orders]);
}

/** Returns the best ask minus the best bid. Undefined if a side is empty, and below zero in an auction. */
export function spreadOf([bid]: readonly Level[], [ask]: readonly Level[]): number | undefined {
  return bid === undefined || ask === undefined ? undefined : ask[0] - bid[0];
}

/** Returns the middle of the spread, or the best price if only one side has orders. */
export function middleOf([bid]: readonly Level[], [ask]: readonly Level[]): number | undefined {
  return bid === undefined || ask === undefined ? (bid ?? ask)?.[0] : (bid[0] + ask[0]) / 2;
}

/** Returns the largest of 1, 2, 5, 10, 20 and so on that is not above a number, and at least 1. */
export function roundStep(max: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, max)));
  return ([5, 2].find((factor) => factor * power <= max) ?? 1) * power;
}
