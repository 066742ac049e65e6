import { readNumber } from '../account/entered-number.ts';
import { newClientId } from '../client-id.ts';
import { text } from '../format/decimal.ts';
import { formatDecimal } from '../format/number.ts';
import { toast } from '../kit/toast.ts';
import { ask } from '../kit/ask.ts';
import { fetchState } from '../rest.ts';
import { directionTo, MOST_ALERTS, type Alert } from './alert.ts';
import { alerts, saveAlert } from './service.ts';

const TIMEOUT = 10_000;

/** Asks for the price of a new alert, or sets an existing one again. */
export function editAlert({ symbol, id, price: value = '' }: Pick<Alert, 'symbol'> & Partial<Alert>): void {
  ask({
    title: `Alert for ${symbol}`,
    label: 'Price',
    hint: 'The alert fires once, when the last price reaches it while this page is open.',
    action: 'Set alert',
    value,
    async accept(typed) {
      const number = readNumber(typed);
      if (number === undefined) {
        throw new Error('Enter a price such as 101.25.');
      }
      if (id === undefined && alerts.value.length >= MOST_ALERTS) {
        throw new Error(`You have ${MOST_ALERTS} alerts. Remove one first.`);
      }
      void globalThis.Notification?.requestPermission();
      const { session } = await fetchState(symbol, AbortSignal.timeout(TIMEOUT));
      const price = text(number);
      const direction = directionTo(price, session?.last ?? price);
      saveAlert({ id: id ?? newClientId(), symbol, price, direction });
      toast(`You get an alert when ${symbol} ${direction} to ${formatDecimal(price)}`);
    },
  });
}
