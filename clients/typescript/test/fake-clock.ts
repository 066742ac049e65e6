import type { Clock } from '../src/clock.ts';

/** A clock that the test advances. It runs the due timers in order. */
export class FakeClock implements Clock {
  private time = 0;
  private timers: { readonly at: number; readonly action: () => void }[] = [];

  now(): number {
    return this.time;
  }

  after(delay: number, action: () => void): () => void {
    const timer = { at: this.time + delay, action };
    this.timers.push(timer);
    return () => {
      this.timers = this.timers.filter((other) => other !== timer);
    };
  }

  /** Lets time pass in which the program stands still. The due timers run at its end. */
  stall(millis: number): void {
    this.time += millis;
    this.advance(0);
  }

  advance(millis: number): void {
    const end = this.time + millis;
    for (;;) {
      const due = this.timers.filter(({ at }) => at <= end).sort((left, right) => left.at - right.at)[0];
      if (due === undefined) {
        break;
      }
      this.timers = this.timers.filter((other) => other !== due);
      this.time = Math.max(this.time, due.at);
      due.action();
    }
    this.time = end;
  }
}
