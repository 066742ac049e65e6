/*
 * Changes of the items of a JSON document, by the rules of the gateway's `PreferenceChange`. Items are the members of
 * objects, and the elements of arrays that have unique ids: their member `id`, or themselves if they are texts.
 */
import type { PreferenceChange } from '../../../clients/typescript/src/bourse.ts';

type Items = Map<string, unknown>;

/* The server's limits for a path. Anything deeper is treated as one item. */
const MAX_DEPTH = 16;
const MAX_KEY_LENGTH = 64;

export function isSame(one: unknown, other: unknown): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

/** The changes that turn `before` into `after`, and touch no other item. */
export function changesBetween(before: unknown, after: unknown, path: readonly string[] = []): PreferenceChange[] {
  const [old, now] = itemsOfBoth(before, after) ?? [];
  if (isSame(before, after)) {
    return [];
  }
  const keys = [...new Set([...(old?.keys() ?? []), ...(now?.keys() ?? [])])];
  if (!old || !now || path.length === MAX_DEPTH || keys.some((key) => key.length > MAX_KEY_LENGTH)) {
    return [{ operation: 'replace', path, content: after }];
  }
  const changes = keys.flatMap((key): PreferenceChange[] => {
    if (!now.has(key)) {
      return [{ operation: 'remove', path: [...path, key] }];
    }
    return old.has(key)
      ? changesBetween(old.get(key), now.get(key), [...path, key])
      : [{ operation: 'add', path: [...path, key], content: now.get(key) }];
  });
  const [ids, appended] = [[...now.keys()], keys.filter((key) => now.has(key))];
  const isMoved = Array.isArray(after) && !isSame(ids, appended);
  return isMoved ? [...changes, { operation: 'order', path, content: ids }] : changes;
}

/** Returns a changed copy. A change does nothing if its path leads through an item that does not exist. */
export function withChanges<T>(document: T, changes: readonly PreferenceChange[]): T {
  return changes.reduce((changed, change) => withChange(changed, change, 0) as T, document);
}

function withChange(parent: unknown, change: PreferenceChange, depth: number): unknown {
  const { operation, path, content } = change;
  const items = itemsOf(parent);
  const key = path[depth] as string;
  const isLast = depth === path.length - 1;
  if (items === undefined || !(items.has(key) || (isLast && operation === 'add'))) {
    return parent;
  }
  const item = items.get(key);
  if (!isLast) {
    items.set(key, withChange(item, change, depth + 1));
  } else if (operation === 'remove') {
    items.delete(key);
  } else if (operation === 'order') {
    items.set(key, ordered(item, content as string[]));
  } else {
    items.set(key, operation === 'add' ? union(item, content) : content);
  }
  return like(parent, items);
}

function union(present: unknown, added: unknown): unknown {
  const [items, more] = itemsOfBoth(present, added) ?? [];
  more?.forEach((item, key) => items?.set(key, union(items.get(key), item)));
  return items === undefined ? added : like(present, items);
}

function ordered(array: unknown, ids: readonly string[]): unknown {
  const [items, named] = itemsOfBoth(array, ids) ?? [];
  const next = ids.filter((id) => items?.has(id));
  return items ? [...items.keys()].map((id) => items.get(named?.has(id) ? (next.shift() as string) : id)) : array;
}

function itemsOfBoth(one: unknown, other: unknown): readonly [Items, Items] | undefined {
  const [first, second] = [itemsOf(one), itemsOf(other)];
  return first && second && Array.isArray(one) === Array.isArray(other) ? [first, second] : undefined;
}

/** A copy of the items by name or id. Undefined for a value that can only be replaced as a whole. */
function itemsOf(value: unknown): Items | undefined {
  if (Array.isArray(value)) {
    const items: Items = new Map(value.map((item) => [item?.id ?? item, item]));
    return items.size === value.length && [...items.keys()].every((id) => typeof id === 'string') ? items : undefined;
  }
  return typeof value === 'object' && value !== null
    ? new Map(Object.entries(value).filter(([, item]) => item !== undefined))
    : undefined;
}

function like(container: unknown, items: Items): unknown {
  return Array.isArray(container) ? [...items.values()] : Object.fromEntries(items);
}
