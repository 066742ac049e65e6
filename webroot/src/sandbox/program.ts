/* What the sandbox tells about the program of a trader. */

/** As many as the sandbox keeps. */
const ROWS_PER_TOPIC = 500;

export interface ProgramRow {
  readonly id: number;
  readonly topic: 'order' | 'problem' | 'fault' | 'routine';
  /** On the wall clock, in microseconds. */
  readonly time: number;
  readonly text: string;
  readonly symbol: string;
  readonly call: string;
  readonly outcome: string;
  readonly message: string;
  readonly times: number;
}

export interface Program {
  readonly changes: number;
  readonly requests: number;
  readonly profit: Readonly<Record<string, string>>;
  readonly rows: readonly ProgramRow[];
}

export const NO_PROGRAM: Program = { changes: 0, requests: 0, profit: {}, rows: [] };

/** Adds the rows that have changed to the known ones. The newest come first, and each topic keeps its own newest. */
export function updated(known: Program, update: Program): Program {
  const byId = new Map([...known.rows, ...update.rows].map((row) => [row.id, row]));
  const counts = { order: 0, problem: 0, fault: 0, routine: 0 };
  const rows = [...byId.values()].sort((one, other) => other.time - one.time || other.id - one.id);
  return { ...update, rows: rows.filter(({ topic }) => ++counts[topic] <= ROWS_PER_TOPIC) };
}
