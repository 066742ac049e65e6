/* Alerts and firings in words. */
import { formatDecimal } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import { reasonText } from '../signals/reason.ts';
import type { AnyAlert, Firing } from './alert.ts';

/** Such as `Rises to 105.00` or `Signal: New high, each time`. */
export function conditionText({ direction, price, class: name, engine, repeat }: AnyAlert): string {
  if (direction !== undefined && price !== undefined) {
    return `${humanise(direction)} to ${formatDecimal(price)}`;
  }
  const signal = name === undefined ? 'Any signal' : `Signal: ${humanise(name)}`;
  return `${signal}${engine === undefined ? '' : ` of ${engine}`}${repeat ? ', each time' : ''}`;
}

/** Why an alert cannot fire. */
export function missingText({ missing, symbol, engine }: AnyAlert): string | undefined {
  return (
    missing &&
    {
      symbol: `${symbol} is not traded now`,
      engine: `The engine ${engine} is not running`,
      class: 'No engine gives this signal now',
    }[missing]
  );
}

/** Why the signal of a firing was given. */
export function reasonOf({ signal }: Firing): string | undefined {
  return signal && reasonText(signal.reason);
}

/** Such as `ACME has risen to 105.02`. */
export function firingText(firing: Firing): string {
  const { symbol, direction } = firing.alert;
  const price = firing.price && formatDecimal(firing.price);
  return direction === undefined
    ? `${symbol}${price ? ` at ${price}` : ''}: ${reasonOf(firing)}`
    : `${symbol} has ${direction === 'rises' ? 'risen' : 'fallen'} to ${price}`;
}

/** How far the webhook has got. Undefined if the user had none. */
export function deliveryText({ delivery: { status, result } }: Firing): string | undefined {
  return {
    none: undefined,
    delivered: 'Webhook sent',
    pending: result === undefined ? 'Webhook waits' : `Webhook tries again: ${result}`,
    failed: `Webhook failed: ${result}`,
  }[status];
}
