/** An event in a trace of Chromium. Times are microseconds: `dur` by the clock, `tdur` on the processor. */
export interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Milliseconds of work, and the share of the time that was work. */
export interface FrameWork {
  readonly p50: number;
  readonly p99: number;
  readonly longestTask: number;
  readonly busy: number;
}

const FRAME = 1_000_000 / 60;

/** Returns the outermost tasks of the page's main thread: scripts, style, layout, paint and garbage collection. */
export function mainThreadTasks(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const [tasks = []] = events
    .filter(({ args }) => args?.name === 'CrRendererMain')
    .map((main) =>
      events.filter(({ name, pid, tid }) => pid === main.pid && tid === main.tid && name.endsWith('RunTask')),
    )
    .sort((a, b) => b.length - a.length);
  let end = 0;
  return tasks
    .sort((a, b) => a.ts - b.ts)
    .filter(({ ts, dur = 0 }) => {
      const isOutermost = ts >= end;
      end = Math.max(end, ts + dur);
      return isOutermost;
    });
}

/** Divides the time into frames of a 60 Hz screen. A task counts in full for the frame in which it starts. */
export function frameWork(tasks: readonly TraceEvent[], clock: 'dur' | 'tdur'): FrameWork {
  const frameOf = (task: TraceEvent): number => Math.floor((task.ts - tasks[0].ts) / FRAME);
  const frames = new Float64Array(frameOf(tasks[tasks.length - 1]) + 1);
  let longestTask = 0;
  for (const task of tasks) {
    const millis = (task[clock] ?? 0) / 1_000;
    frames[frameOf(task)] += millis;
    longestTask = Math.max(longestTask, millis);
  }
  frames.sort();
  const percentile = (share: number): number => frames[Math.ceil(share * frames.length) - 1];
  const busy = (1_000 * frames.reduce((sum, work) => sum + work)) / (frames.length * FRAME);
  return { p50: percentile(0.5), p99: percentile(0.99), longestTask, busy };
}
