import { Problem } from '../../../clients/typescript/src/bourse.ts';

export const SESSION_ENDED = 'Your session has ended. Log in again.';
export const UNCONFIRMED_LOGOUT = 'The server did not confirm the logout. Close your browser to be safe.';

/** Replacement texts for errors whose original messages refer to the API. */
const OWN_WORDS: Readonly<Record<string, string | undefined>> = {
  'code-required': 'A 2FA code is required.',
  'second-factor-required': 'Set up two-factor authentication first, from the menu under your username.',
};

/** Returns the message of an error. Unexpected errors go to the console. */
export function messageOf(error: unknown): string {
  if (error instanceof Problem) {
    return OWN_WORDS[error.code] ?? error.message;
  }
  console.error('trading:', error);
  return 'An unexpected error occurred. See the browser console for details.';
}
