// The documents of the calls below /v1/system. Times are microseconds since 1970.

export interface SystemMap {
  readonly time: number;
  readonly processes: readonly SystemProcess[];
  readonly exchange: readonly ExchangeNode[];
  readonly servers: readonly Check[];
  readonly engines: readonly RunningEngine[];
  /** Whether all data of the analysis has its copies. */
  readonly safe: boolean;
  readonly partitions: readonly PartitionOwner[];
  readonly failovers: readonly Failover[];
}

export interface SystemProcess {
  readonly name: string;
  readonly state: 'ready' | 'not-ready' | 'silent';
  readonly groups: readonly string[];
  readonly version: string;
  readonly pid: number;
  readonly started: number;
  readonly killable: boolean;
  readonly checks: readonly Check[];
}

export interface Check {
  readonly name: string;
  readonly up: boolean;
  readonly reason: string;
}

export interface ExchangeNode {
  readonly process: string;
  readonly leader: boolean;
  /** Number of its last output. */
  readonly sequence: number;
}

export interface RunningEngine {
  readonly engine: string;
  readonly version: string;
  readonly process: string;
}

export interface PartitionOwner {
  readonly group: 'data' | 'state' | 'classification';
  readonly partition: number;
  /** Name of the process. Empty if there is none. */
  readonly owner: string;
  readonly epoch: number;
  /** Last batch that the group has processed. */
  readonly applied: number;
  /** Batches in the log after it. */
  readonly lag: number;
}

export interface Failover {
  readonly group: string;
  readonly from: string;
  readonly to: string;
  readonly partitions: number;
  /** Time at which the death was detected. */
  readonly time: number;
  /** Duration until the last partition was active again. */
  readonly durationMicros: number;
}

export interface SystemQueues {
  readonly time: number;
  readonly meters: readonly MeterTotal[];
}

export interface MeterTotal {
  readonly meter: string;
  readonly kind: 'queued' | 'lost' | 'dropped' | 'conflated';
  readonly meaning: string;
  readonly value: number;
  /** The value in each process by its name. */
  readonly processes: Readonly<Record<string, number>>;
}

export interface SystemLatency {
  readonly time: number;
  readonly seconds: number;
  readonly hops: readonly HopLatency[];
}

export interface HopLatency {
  readonly hop: string;
  readonly flow: 'order' | 'tick';
  readonly kind: 'application' | 'transit' | 'total';
  readonly meaning: string;
  /** Messages in the requested seconds. Without any the quantiles are 0. */
  readonly messages: number;
  readonly nanos: HopNanos;
  /** Messages above the threshold since the start of the processes. */
  readonly late: number;
  /** Losses since the start of the processes. */
  readonly lost: number;
}

export interface HopNanos {
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
  readonly threshold: number;
}

export interface HopBursts {
  readonly hop: string;
  /** Beginning of the first window. */
  readonly start: number;
  readonly windowMicros: number;
  /** Highest count. */
  readonly peak: number;
  readonly counts: readonly number[];
}

export interface Breach {
  readonly process: string;
  readonly late: Passage;
  readonly thresholdNanos: number;
  readonly traffic: readonly Passage[];
}

export interface Passage {
  /** End of the hop. */
  readonly time: number;
  readonly hop: string;
  readonly nanos: number;
  /** Size of the batch. */
  readonly items: number;
  /** Is -1 if the message has none. */
  readonly partition: number;
  /** Number of the batch or of the last output of the exchange. 0 if there is none. */
  readonly sequence: number;
}

export interface Kill {
  readonly number: number;
  readonly time: number;
  readonly process: string;
  readonly user: string;
  readonly outcome: KillOutcome;
}

export interface KillOutcome {
  readonly state: 'recovering' | 'nothing-lost' | 'lost' | 'not-recovered';
  /** Time until the process was seen ready again. 0 if it was not. */
  readonly restartMicros: number;
  readonly streams: readonly StreamCount[];
  readonly increases: readonly MeterIncrease[];
  readonly failovers: readonly Failover[];
}

export interface StreamCount {
  readonly stream: string;
  readonly sent: number;
  readonly received: number;
  /** Sequences that a reader had to skip. */
  readonly lost: number;
}

export interface MeterIncrease {
  readonly process: string;
  readonly meter: string;
  readonly kind: 'lost' | 'dropped';
  readonly meaning: string;
  readonly count: number;
}
