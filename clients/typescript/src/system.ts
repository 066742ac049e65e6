import { pathOf, type Caller } from './request.ts';
import type { Breach, HopBursts, Kill, Schema, SystemMap } from './types.ts';

/** System monitoring for operators and auditors. Traders can read latency statistics. */
export class System {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** Processes, partitions, failovers, engines and servers. */
  async map(): Promise<SystemMap> {
    return this.caller.call('GET', '/v1/system');
  }

  /** Returns queue depths and the counts of lost, dropped and conflated messages. */
  async queues(): Promise<Schema<'SystemQueues'>> {
    return this.caller.call('GET', '/v1/system/queues');
  }

  /** Returns per-hop order and tick latency over the last 1, 10 or 60 seconds. */
  async latency(seconds = 10): Promise<Schema<'SystemLatency'>> {
    return this.caller.call('GET', pathOf('/v1/system/latency', { seconds }));
  }

  /** Returns a hop's traffic in 5 ms windows. */
  async bursts(hop: string, seconds = 10): Promise<HopBursts> {
    return this.caller.call('GET', pathOf('/v1/system/bursts', { hop, seconds }));
  }

  /** Returns latency threshold breaches, latest first, without the surrounding traffic. */
  async breaches(): Promise<readonly Breach[]> {
    return (await this.caller.call('GET', '/v1/system/breaches')).breaches;
  }

  /** Returns a breach together with the surrounding traffic. */
  async traffic({ process, late }: Breach): Promise<Breach> {
    return this.caller.call('GET', `/v1/system/breaches/${encodeURIComponent(process)}/${late.time}`);
  }

  /** Kills a process that was started with `node.killable`. */
  async kill(process: string): Promise<Kill> {
    return this.caller.call('POST', '/v1/system/kills', { process });
  }

  /** Returns recent kills and any resulting message loss, latest first. */
  async kills(): Promise<readonly Kill[]> {
    return (await this.caller.call('GET', '/v1/system/kills')).kills;
  }
}
