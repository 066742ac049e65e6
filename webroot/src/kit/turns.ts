/** Milliseconds after which work does not wait for its turn any longer. */
const LONGEST_WAIT = 120;

/**
 * Spreads the drawing of panels over animation frames. One update of the market changes most panels, and together they
 * would take longer than a frame.
 */
export class Turns {
  private readonly deadlines = new Map<() => void, number>();
  private isReserved = false;

  get isEmpty(): boolean {
    return this.deadlines.size === 0 && !this.isReserved;
  }

  /** Queues work. Work that is already queued keeps its place. Urgent work is due in the next frame. */
  add(work: () => void, now: number, isUrgent: boolean): void {
    this.deadlines.set(work, isUrgent ? now : (this.deadlines.get(work) ?? now + LONGEST_WAIT));
  }

  /** Gives the next turn to work that is not in the queue. */
  reserve(): void {
    this.isReserved = true;
  }

  /** Removes the work of one frame: all that is due, or else the oldest. */
  take(now: number): (() => void)[] {
    const due = [...this.deadlines].filter(([, deadline]) => deadline <= now).map(([work]) => work);
    const taken = due.length > 0 || this.isReserved ? due : [...this.deadlines.keys()].slice(0, 1);
    taken.forEach((work) => this.deadlines.delete(work));
    this.isReserved = false;
    return taken;
  }
}
