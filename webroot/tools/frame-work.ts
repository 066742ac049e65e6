/** An event in a trace of Chromium. Times are microseconds: `dur` by the clock, `tdur` on the processor. */
export interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly tdur?: number;
  readonly args?: { readonly name?: string; readonly src_func?: string };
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

/**
 * Divides the time into frames of a 60 Hz screen. A task counts in full for the frame in which it starts. If the page
 * renders twice in that time, because the first rendering was late, the second one begins a frame of its own.
 */
export function frameWork(tasks: readonly TraceEvent[], clock: 'dur' | 'tdur'): FrameWork {
  const frameOf = (task: TraceEvent): number => Math.floor((task.ts - tasks[0].ts) / FRAME);
  const periods = frameOf(tasks[tasks.length - 1]) + 1;
  const frames = new Array<number>(periods).fill(0);
  let longestTask = 0;
  let rendered = -1;
  for (const task of tasks) {
    const millis = (task[clock] ?? 0) / 1_000;
    const frame = frameOf(task);
    const renders = task.args?.src_func?.endsWith('SendBeginMainFrame') === true;
    if (renders && rendered === frame) {
      frames.push(frames[frame]);
      frames[frame] = 0;
    }
    rendered = renders ? frame : rendered;
    frames[frame] += millis;
    longestTask = Math.max(longestTask, millis);
  }
  frames.sort((a, b) => a - b);
  const percentile = (share: number): number => frames[Math.ceil(share * frames.length) - 1];
  const busy = (1_000 * frames.reduce((sum, work) => sum + work)) / (periods * FRAME);
  return { p50: percentile(0.5), p99: percentile(0.99), longestTask, busy };
}
