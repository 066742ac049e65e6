import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { change } from '../console/calls.ts';
import { formButton } from '../console/form.ts';
import { filled, type Values } from '../console/values.ts';

/** An API key, without its secret. */
export type Key = Schema<'Key'>;

/** The limits in the fields of a form, or the empty text if there is none. The server checks them. */
export function limitsOf({ symbols = '', collarBps = '', ...values }: Values): object | '' {
  const limits = filled({
    ...values,
    symbols: symbols.match(/[^\s,]+/g) ?? '',
    collarBps: /^\d+$/.test(collarBps) ? Number(collarBps) : collarBps,
  });
  return Object.keys(limits).length === 0 ? '' : limits;
}

/** Such as `ACME; 1000.00 USD an order; within 2 %`. */
export function limitsText({ symbols, asset, maxOrderValue, maxDayValue, collarBps }: Key['limits'] = {}): string {
  const parts = [
    symbols?.join(', '),
    maxOrderValue && `${maxOrderValue} ${asset} an order`,
    maxDayValue && `${maxDayValue} ${asset} a day`,
    collarBps && `within ${collarBps / 100} %`,
  ];
  return parts.filter(Boolean).join('; ') || 'None';
}

/** @param keys path of the keys of a user */
export function revokeButton(keys: string, { key, label }: Key): unknown {
  return formButton({
    title: `Revoke the key ${label || key}`,
    text: 'Programs that use it are disconnected at once. Their orders stay.',
    action: 'Revoke',
    danger: true,
    submit: () => change('DELETE', `${keys}/${key}`),
  });
}
