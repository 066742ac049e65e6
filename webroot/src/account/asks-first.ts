import { preference } from './preferences.ts';
import { trading } from './trading.ts';

/** Keeps the switch for the question before an order among the preferences of the user. */
export function keepAsksFirst(): void {
  const { asksFirst } = trading.orders;
  const saved = preference('confirmations', true);
  saved.watch((asks) => asksFirst.set(asks));
  asksFirst.watch((asks) => asks === saved.value || saved.set(asks));
}
