import type { SystemMap, SystemProcess } from '../../../clients/typescript/src/bourse.ts';
import { formatCount } from './figures.ts';

/** The groups in the order of the flow from an order to the page. Other groups follow them. */
const FLOW = ['gateway', 'exchange', 'data', 'state', 'classification', 'web', 'admin'];

/** A process in one of its groups. */
export interface Member {
  readonly process: SystemProcess;
  /** What it does there, in short lines. */
  readonly work: readonly string[];
}

export interface Stage {
  readonly group: string;
  readonly members: readonly Member[];
}

/** Arranges the processes by group. A process with several groups appears in each. */
export function stagesOf(map: SystemMap, hasExchange = true): Stage[] {
  const groups = new Set([...FLOW, ...map.processes.flatMap((process) => groupsOf(process, map, hasExchange))]);
  const members = (group: string): Member[] =>
    map.processes
      .filter((process) => groupsOf(process, map, hasExchange).includes(group))
      .map((process) => ({ process, work: workOf(process, group, map) }));
  return [...groups].map((group) => ({ group, members: members(group) })).filter((stage) => stage.members.length > 0);
}

/** The group `trading` is the gateway or admin with its services, and may include the exchange. */
function groupsOf({ name, groups }: SystemProcess, { exchange }: SystemMap, hasExchange: boolean): string[] {
  const gateway = hasExchange ? 'gateway' : 'admin';
  const named = groups.filter((group) => group !== 'servers').map((group) => (group === 'trading' ? gateway : group));
  return exchange.some((node) => node.process === name) ? [...named, 'exchange'] : named;
}

function workOf({ name, state }: SystemProcess, group: string, map: SystemMap): string[] {
  const node = map.exchange.find((each) => each.process === name);
  const partitions = map.partitions.filter((partition) => partition.group === group);
  const owned = partitions.filter((partition) => partition.owner === name);
  const sum = (field: 'lag' | 'applied'): string => formatCount(owned.reduce((total, each) => total + each[field], 0));
  if (state !== 'ready') {
    return [state === 'silent' ? 'No response' : 'Not ready'];
  }
  if (group === 'exchange' && node !== undefined) {
    return [node.leader ? 'Leader' : 'Follower', `#${formatCount(node.sequence)}`];
  }
  return partitions.length === 0
    ? ['Ready']
    : [`${owned.length} partitions`, group === 'data' ? `${sum('applied')} batches` : `lag ${sum('lag')}`];
}
