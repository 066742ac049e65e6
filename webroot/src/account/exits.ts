/* Exits are orders that follow a position. Other sales may use their shares. */
import type { Balance, OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { compare, decimal, minus, plus, text, ZERO, type Decimal } from '../format/decimal.ts';

export function isExit({ parentId, reduceOnly }: Pick<OpenOrder, 'parentId' | 'reduceOnly'>): boolean {
  return parentId !== undefined || reduceOnly === true;
}

/** The shares that a sale can use: the available ones, and those that exits hold. A suspended exit holds none. */
export function sellable(balance: Balance | undefined, orders: readonly OpenOrder[]): string {
  const offered = (ofExits: boolean): Decimal =>
    orders
      .filter((order) => order.side === 'sell' && isExit(order) === ofExits)
      .reduce((sum, order) => plus(sum, decimal(order.remainingQuantity)), ZERO);
  const available = decimal(balance?.available ?? '0');
  const [exits, rest] = [offered(true), minus(decimal(balance?.held ?? '0'), offered(false))];
  const all = plus(available, compare(exits, rest) < 0 ? exits : rest);
  return text(all.units < 0n ? ZERO : all);
}
