import { pathOf, type Caller } from './request.ts';
import type { Breach, HopBursts, Kill, Schema, SystemMap } from './types.ts';

/** The running system, for operators and auditors. Traders can read the latency. */
export class System {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** Processes, partitions, failovers, engines and servers. */
  async map(): Promise<SystemMap> {
    return this.caller.call('GET', '/v1/system');
  }

  /** What waits, and what was lost, dropped or conflated. */
  async queues(): Promise<Schema<'SystemQueues'>> {
    return this.caller.call('GET', '/v1/system/queues');
  }

  /** Each hop of an order and of a tick, in the last 1, 10 or 60 seconds. */
  async latency(seconds = 10): Promise<Schema<'SystemLatency'>> {
    return this.caller.call('GET', pathOf('/v1/system/latency', { seconds }));
  }

  /** The traffic of a hop in windows of 5 ms. */
  async bursts(hop: string, seconds = 10): Promise<HopBursts> {
    return this.caller.call('GET', pathOf('/v1/system/bursts', { hop, seconds }));
  }

  /** Messages that took longer than their threshold, newest first and without their traffic. */
  async breaches(): Promise<readonly Breach[]> {
    return (await this.caller.call('GET', '/v1/system/breaches')).breaches;
  }

  /** A breach of the list with the traffic around it. */
  async traffic({ process, late }: Breach): Promise<Breach> {
    return this.caller.call('GET', `/v1/system/breaches/${encodeURIComponent(process)}/${late.time}`);
  }

  /** Kills a process that was started with `node.killable`. */
  async kill(process: string): Promise<Kill> {
    return this.caller.call('POST', '/v1/system/kills', { process });
  }

  /** The last kills and what they lost, newest first. */
  async kills(): Promise<readonly Kill[]> {
    return (await this.caller.call('GET', '/v1/system/kills')).kills;
  }
}
