import { Problem } from '../../../clients/typescript/src/bourse.ts';

/** Returns the message of an error. Unexpected errors go to the console. */
export function messageOf(error: unknown): string {
  if (error instanceof Problem) {
    return error.message;
  }
  console.error('trading:', error);
  return 'An unexpected error occurred. The console of the browser has the details.';
}
