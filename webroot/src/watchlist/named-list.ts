import { presentSymbol, type Action } from '../actions/terms.ts';

/** All lists fit into one preference. */
export const MAX_LISTS = 20;
export const MAX_SYMBOLS = 100;

export interface NamedList {
  readonly id: string;
  readonly name: string;
  readonly symbols: readonly string[];
}

/** Returns the rule that a name breaks among the other lists. */
export function faultOfName(name: string, others: readonly NamedList[]): string | undefined {
  if (name === '') {
    return 'Enter a list name.';
  }
  const isTaken = others.some((list) => list.name.toLowerCase() === name.toLowerCase());
  return isTaken ? `You already have a list named ${name}.` : undefined;
}

/** Moves a symbol up or down by some places, but not beyond an end. */
export function moved(symbols: readonly string[], symbol: string, places: number): readonly string[] {
  const from = symbols.indexOf(symbol);
  return from < 0 ? symbols : symbols.toSpliced(from, 1).toSpliced(Math.max(0, from + places), 0, symbol);
}

/** Gives each instrument its present symbol. Returns the same lists if none has changed. */
export function withPresentSymbols(actions: readonly Action[], lists: readonly NamedList[]): readonly NamedList[] {
  const present = (symbol: string): string => presentSymbol(actions, symbol);
  return lists.some(({ symbols }) => symbols.some((symbol) => present(symbol) !== symbol))
    ? lists.map((list) => ({ ...list, symbols: [...new Set(list.symbols.map(present))] }))
    : lists;
}
