import { applied } from '../actions/applied.ts';
import { newClientId } from '../client-id.ts';
import { ask } from '../kit/ask.ts';
import { confirm } from '../kit/dialog.ts';
import type { MenuItem } from '../kit/menu.ts';
import { toast } from '../kit/toast.ts';
import type { Value } from '../kit/value.ts';
import { faultOfName, MAX_LISTS, MAX_SYMBOLS, withPresentSymbols, type NamedList } from './named-list.ts';
import { watchlists } from './watchlists.ts';

for (const source of [applied, watchlists]) {
  source.watch(() => {
    const present = withPresentSymbols(applied.value, watchlists.value);
    if (present !== watchlists.value) {
      watchlists.set(present);
    }
  });
}

/** Changes the symbols of a list as they are now. Another browser may have changed them since they were shown. */
export function changeSymbols(id: string, next: (symbols: readonly string[]) => readonly string[]): void {
  change(id, (list) => ({ ...list, symbols: next(list.symbols) }));
}

export function addSymbol({ id, name, symbols }: NamedList, symbol: string): void {
  if (symbols.length < MAX_SYMBOLS || symbols.includes(symbol)) {
    changeSymbols(id, (present) => [...new Set([...present, symbol])]);
  } else {
    toast(`${name} has reached the limit of ${MAX_SYMBOLS} instruments. Remove one first.`, 'error');
  }
}

export function removeSymbol(id: string, symbol: string): void {
  changeSymbols(id, (symbols) => symbols.filter((each) => each !== symbol));
}

/**
 * The menu of the lists.
 *
 * @param shown id of the list that the panel shows
 * @param symbol the selected instrument
 */
export function listMenu(shown: Value<string>, symbol: string | undefined): Record<string, readonly MenuItem[]> {
  const lists = watchlists.value;
  const current = lists.find(({ id }) => id === shown.value);
  const membership = (list: NamedList, selected: string): MenuItem =>
    list.symbols.includes(selected)
      ? { label: `Remove from ${list.name}`, run: () => removeSymbol(list.id, selected) }
      : { label: `Add to ${list.name}`, run: () => addSymbol(list, selected) };
  return {
    Show: [
      { label: 'All instruments', checked: current === undefined, run: () => shown.set('') },
      ...lists.map(({ id, name }) => ({ label: name, checked: id === shown.value, run: () => shown.set(id) })),
    ],
    Lists: [
      { label: 'New list…', run: () => create(shown) },
      ...(current === undefined
        ? []
        : [
            { label: 'Rename list…', run: () => rename(current) },
            { label: 'Delete list…', run: () => void remove(current) },
          ]),
    ],
    ...(symbol !== undefined && { [symbol]: lists.map((list) => membership(list, symbol)) }),
  };
}

function create(shown: Value<string>): void {
  if (watchlists.value.length >= MAX_LISTS) {
    toast(`You have reached the limit of ${MAX_LISTS} lists. Delete one first.`, 'error');
    return;
  }
  const id = newClientId();
  askName('New list', 'Create', { id, name: '' }, (name) => {
    watchlists.set([...watchlists.value, { id, name, symbols: [] }]);
    shown.set(id);
  });
}

function rename(list: NamedList): void {
  askName('Rename list', 'Rename', list, (name) => change(list.id, (present) => ({ ...present, name })));
}

async function remove({ id, name }: NamedList): Promise<void> {
  const body = 'The list will be deleted on all your devices.';
  if (await confirm({ title: `Delete ${name}?`, body, action: 'Delete', danger: true })) {
    watchlists.set(watchlists.value.filter((list) => list.id !== id));
  }
}

function askName(title: string, action: string, list: Omit<NamedList, 'symbols'>, use: (name: string) => void): void {
  const accept = (name: string): void => {
    const others = watchlists.value.filter(({ id }) => id !== list.id);
    const fault = faultOfName(name, others);
    if (fault !== undefined) {
      throw new Error(fault);
    }
    use(name);
  };
  ask({ title, action, label: 'Name', hint: 'For example: Banks', value: list.name, accept });
}

function change(id: string, next: (list: NamedList) => NamedList): void {
  watchlists.set(watchlists.value.map((list) => (list.id === id ? next(list) : list)));
}
