import { Problem } from './request.ts';

/** After five wrong codes, the server makes the client wait. */
const MAX_QUESTIONS = 5;

/** Errors that have already ended a request. A call that signed in along the way must not prompt for them again. */
const final = new WeakSet<Problem>();

/**
 * Supplies an authenticator code or a recovery code. `refusal` has the code `code-required` on the first attempt, and
 * `wrong-code` after an incorrect entry. Return undefined to fail the request with that error.
 */
export type AskCode = (refusal: Problem) => string | undefined | Promise<string | undefined>;

/** Makes a request with the given code or without one, and again with a new code if the server asks for it. */
export async function withCode<T>(
  ask: AskCode | undefined,
  given: string | undefined,
  send: (headers: Readonly<Record<string, string>>) => Promise<T>,
): Promise<T> {
  for (let [code, questions] = [given, 0]; ; questions++) {
    try {
      return await send(code === undefined ? {} : { 'bourse-code': code });
    } catch (error) {
      if (!concernsCode(error) || error.status !== 403 || final.has(error)) {
        throw error;
      }
      code = questions < MAX_QUESTIONS ? await ask?.(error) : undefined;
      if (code === undefined) {
        final.add(error);
        throw error;
      }
    }
  }
}

export function concernsCode(error: unknown): error is Problem {
  return error instanceof Problem && error.field === 'Bourse-Code';
}
