import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { change } from '../console/calls.ts';
import { formButton } from '../console/form.ts';

/** An API key, without its secret. */
export type Key = Schema<'Key'>;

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
