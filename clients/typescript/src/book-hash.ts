import type { LevelText } from './types.ts';

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** Hashes price levels the same way as the exchange. See docs/reference/protocol/marketdata-ws.md. */
export function bookHash(sides: readonly (readonly LevelText[])[], tickSize: string, lotSize: string): string {
  const numbers = sides.flatMap((levels) => [
    BigInt(levels.length),
    ...levels.flatMap(([price, quantity, orders]) => [
      steps(price, tickSize),
      steps(quantity, lotSize),
      BigInt(orders),
    ]),
  ]);
  const bytes = new DataView(new ArrayBuffer(8 * numbers.length));
  numbers.forEach((number, index) => bytes.setBigInt64(8 * index, number, true));
  const hash = new Uint8Array(bytes.buffer).reduce((sum, byte) => Math.imul(sum ^ byte, FNV_PRIME), FNV_OFFSET);
  return (hash >>> 0).toString(16).padStart(8, '0');
}

/** Converts a value to a number of steps, or to -1 if it is not a multiple. Both must have the same decimals. */
function steps(value: string, step: string): bigint {
  const [units, unit] = [BigInt(value.replace('.', '')), BigInt(step.replace('.', ''))];
  return units % unit === 0n ? units / unit : -1n;
}
