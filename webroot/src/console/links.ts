/* Leads from one panel of the console to another one, with a filter for it. */

import { Value } from '../kit/value.ts';
import type { Panel } from '../workspace/panel.ts';
import type { ConsoleView } from './access.ts';
import type { Values } from './values.ts';

/** The filter of the last link, kept until the code of the target panel has loaded. */
const wanted = new Value<{ readonly type: string; readonly filter: Values } | undefined>(undefined);

export function goTo(from: Panel, type: string, filter?: Values): void {
  wanted.set(filter && { type, filter });
  from.open(type, 'beside');
}

/** Passes on the filter of each link that leads to a panel. */
export function onArrival({ until }: ConsoleView, type: string, apply: (filter: Values) => void): void {
  wanted.watch((link) => {
    if (link?.type === type) {
      wanted.set(undefined);
      apply(link.filter);
    }
  }, until);
}
