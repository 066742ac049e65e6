import { Problem } from '../../../clients/typescript/src/bourse.ts';

/** Replacement texts for errors whose original messages refer to the API. */
const OWN_WORDS: Readonly<Record<string, string | undefined>> = {
  'code-required': 'This needs a code of your second factor.',
  'second-factor-required': 'Set up a second factor first. You find it in the menu under your name.',
};

/** Returns the message of an error. Unexpected errors go to the console. */
export function messageOf(error: unknown): string {
  if (error instanceof Problem) {
    return OWN_WORDS[error.code] ?? error.message;
  }
  console.error('trading:', error);
  return 'An unexpected error occurred. The console of the browser has the details.';
}
