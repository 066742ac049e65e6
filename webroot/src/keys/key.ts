import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { change } from '../console/calls.ts';
import { formButton, type Form, type Input } from '../console/form.ts';
import { filled, type Values } from '../console/values.ts';

/** An API key, without its secret. */
export type Key = Schema<'Key'>;

/** The choice whether the keys of a user outlive a new password. */
export const KEEP_KEYS: Input = {
  name: 'keepKeys',
  label: 'API keys',
  options: [
    ['revoke', 'Revoke them, in case an attacker created one'],
    ['keep', 'Keep them'],
  ],
};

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
    maxOrderValue && `${maxOrderValue} ${asset} per order`,
    maxDayValue && `${maxDayValue} ${asset} per day`,
    collarBps && `within ${collarBps / 100} %`,
  ];
  return parts.filter(Boolean).join('; ') || 'None';
}

export function revokeButton(
  keys: '/v1/keys' | `/v1/users/${string}/keys`,
  { key, label }: Pick<Key, 'key' | 'label'>,
  text = 'Revoke',
): unknown {
  const form: Form = {
    title: `Revoke key ${label || key}`,
    text: 'Clients using this key are disconnected immediately. Revoking does not cancel their orders.',
    action: 'Revoke',
    danger: true,
    submit: () => change('DELETE', `${keys}/${key}`),
  };
  return formButton(form, text);
}
