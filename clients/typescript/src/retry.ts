import { pauseBefore } from './clock.ts';
import { Problem, UNTRUSTED } from './request.ts';

const PAUSES = { minimum: 100, maximum: 5_000 };
/** Statuses that say whether a command was executed, even after an attempt without an answer. */
const DECISIVE = [400, 404, 409, 422];

/** The exchange recognises a repeated order for 15 s. Retries stop earlier, so that the last one arrives in time. */
const REPEAT_MILLIS = 12_000;

/** Decides whether a call is sent again after an error. */
export class Retry {
  private readonly isCommand: boolean;
  private readonly isRepeatable: boolean;
  private end: number;
  private attempts = 0;
  /** Whether an attempt had no clear answer, so that the command may have been executed. */
  private isUncertain = false;

  /** @param end time of the last attempt in milliseconds */
  constructor(method: string, isRepeatable: boolean, end: number) {
    this.isCommand = method !== 'GET';
    this.isRepeatable = isRepeatable;
    this.end = end;
  }

  /**
   * Returns the pause before the next attempt in milliseconds, or throws the error of the call.
   *
   * @param isSent false if the attempt failed before the call was sent
   * @param began time at which the attempt began
   */
  pauseAfter(problem: Problem, isSent: boolean, began: number, now: number): number {
    const { status, retryAfter } = problem;
    const isTransient = (status === 0 && problem.code !== UNTRUSTED) || status === 429 || status >= 500;
    const nothingDone = !isSent || status === 429 || status === 503;
    const canRepeat = isTransient && (nothingDone || this.isRepeatable);
    this.isUncertain ||= this.isCommand && canRepeat && !nothingDone;
    if (this.isUncertain) {
      this.end = Math.min(this.end, began + REPEAT_MILLIS);
    }
    if (DECISIVE.includes(status) || !(canRepeat || this.isUncertain)) {
      throw problem;
    }
    const pause = Math.max(retryAfter * 1_000, pauseBefore(this.attempts++, Math.random, PAUSES));
    if (now + pause <= this.end) {
      return pause;
    }
    throw this.isUncertain
      ? new Problem(504, 'unknown-outcome', 'Outcome unknown: the command may or may not have been executed.', {
          cause: problem,
        })
      : problem;
  }
}
