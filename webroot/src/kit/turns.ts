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

  /** Work that waits already keeps its place. Urgent work is due in the next frame. */
  add(work: () => void, now: number, isUrgent: boolean): void {
    this.deadlines.set(work, isUrgent ? now : (this.deadlines.get(work) ?? now + LONGEST_WAIT));
  }

  /** Gives the next turn to work that is not in the queue. */
  reserve(): void {
    this.isReserved = true;
  }

  /** Removes the work of one frame: the oldest, and all that is due. */
  take(now: number): (() => void)[] {
    const taken = [...this.deadlines]
      .filter(([, due], place) => (place === 0 && !this.isReserved) || due <= now)
      .map(([work]) => work);
    taken.forEach((work) => this.deadlines.delete(work));
    this.isReserved = false;
    return taken;
  }
}
