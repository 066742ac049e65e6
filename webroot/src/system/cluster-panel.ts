import { html, nothing, render, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type {
  Check,
  Kill,
  PartitionOwner,
  Schema,
  SystemMap,
  SystemProcess,
} from '../../../clients/typescript/src/bourse.ts';
import { ifOperator, showTo, STAFF } from '../console/access.ts';
import { section } from '../console/parts.ts';
import { timeText } from '../console/values.ts';
import { facts } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { make } from '../kit/dom.ts';
import { offered } from '../offered.ts';
import type { Panel } from '../workspace/panel.ts';
import { askToKill, failoverLine, killBadge, killReport } from './kill.ts';
import { keepLive, system } from './live.ts';
import { stagesOf, type Member, type Stage } from './stages.ts';

const COLOURS = 5;
/** A partition with this many batches to process is marked. */
const BEHIND = 10;
const ENGINE_STATES: Record<Schema<'RunningEngine'>['state'], readonly [label: string, style: string]> = {
  running: ['Running', 'up'],
  'warming-up': ['Warming up', 'warn'],
  failing: ['Failing', 'down'],
  suspended: ['Suspended', 'down'],
};

export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    const toolbar = make('div', 'toolbar');
    const body = Object.assign(make('div', 'scroll'), { role: 'group', ariaLabel: 'System map', tabIndex: 0 });
    panel.root.append(toolbar, body);
    keepLive(view, read, ([map, kills]) => {
      render([summary(map), kills.slice(0, 1).map(killBadge)], toolbar);
      render(content(map, kills), body);
    });
  });
}

/** The kills are in Redis, and the map must also work without it. */
async function read(): Promise<[SystemMap, readonly Kill[]]> {
  const map = await system.map();
  const hasRedis = map.servers.some(({ name, up }) => name === 'Redis' && up);
  return [map, hasRedis && map.processes.some((process) => process.killable) ? await system.kills() : []];
}

function summary({ processes, exchange, servers, engines, safe }: SystemMap): unknown {
  const ready = processes.filter((process) => process.state === 'ready').length;
  const leader = exchange.find((node) => node.leader);
  const faulty = engines.filter(({ state }) => state === 'failing' || state === 'suspended');
  const badge = (isGood: boolean, text: string): unknown =>
    html`<span class="badge ${isGood ? 'up' : 'down'}">${text}</span>`;
  return [
    badge(ready === processes.length, `${ready} of ${processes.length} ready`),
    offered.value.trading
      ? badge(leader !== undefined, leader === undefined ? 'Leader not responding' : `Leader: ${leader.process}`)
      : '',
    servers.map(({ name, up }) => badge(up, `${name} ${up ? 'up' : 'down'}`)),
    [...new Set(faulty.map(({ engine, state }) => `Engine ${engine} ${state}`))].map((text) => badge(false, text)),
    processes.length > 1 ? badge(safe, safe ? 'Fully replicated' : 'Under-replicated') : nothing,
  ];
}

function content(map: SystemMap, kills: readonly Kill[]): TemplateResult {
  const stages = stagesOf(map, offered.value.trading);
  const hint = map.processes.some((process) => process.killable)
    ? 'Kill a process to test failover and check for message loss.'
    : html`Killing processes is disabled here. To try a failover, run <code>./bourse start demo</code>.`;
  return html`<div class="system-map">${stages.map((stage) => column(stage, map))}</div>
    ${section('Engines', map.engines.length > 0 ? map.engines.map(engineStatus) : note('No engines running.'))}
    ${section('Partitions by owner', map.partitions.length > 0 ? stages.map((stage) => strip(stage, map)) : note('The signal pipeline is not responding.'))}
    ${section('Kills', kills.length > 0 ? repeat(kills, (kill) => kill.number, killReport) : note(hint))}
    ${section('Recent failovers', map.failovers.length > 0 ? map.failovers.map(failoverLine) : note('None.'))}
    ${section('Servers', checks(map.servers))}`;
}

function note(text: unknown): TemplateResult {
  return html`<p class="quiet">${text}</p>`;
}

function column({ group, members }: Stage, map: SystemMap): TemplateResult {
  const hasPartitions = map.partitions.some((partition) => partition.group === group);
  const card = ({ process, work }: Member, index: number): TemplateResult => {
    const { name, state, killable } = process;
    const kill = html`<button
      type="button"
      class="button ghost down"
      aria-label="Kill ${name}"
      ?disabled=${state === 'silent'}
      @click=${() => askToKill(name, map.safe)}
    >
      Kill
    </button>`;
    return html`<div class="system-process" data-state=${state} .style=${hasPartitions ? colour(index) : ''}>
      <button type="button" class="system-name" title="Show details" @click=${() => showDetails(process)}>
        ${name}
      </button>
      <div>${work.map((line) => html`<p>${line}</p>`)}</div>
      ${killable ? ifOperator(kill) : nothing}
    </div>`;
  };
  return html`<div class="system-stage" role="group" aria-label=${group}>
    <p class="caption">${group}</p>
    ${repeat(members, (member) => member.process.name, card)}
  </div>`;
}

/** One cell for each partition, in the colour of its owner. */
function strip({ group, members }: Stage, map: SystemMap): unknown {
  const partitions = map.partitions.filter((partition) => partition.group === group);
  const ownerOf = ({ owner }: PartitionOwner): number =>
    members.findIndex(({ process }) => process.name === owner && process.state !== 'silent');
  const cell = (each: PartitionOwner): TemplateResult =>
    html`<i
      class=${ownerOf(each) < 0 ? 'orphan' : each.lag >= BEHIND ? 'behind' : ''}
      .style=${colour(ownerOf(each))}
      title="Partition ${each.partition}: ${each.owner || 'no owner'}, batch ${each.applied}, lag ${each.lag}"
    ></i>`;
  const owned = partitions.filter((each) => ownerOf(each) >= 0).length;
  return partitions.length === 0
    ? nothing
    : html`<div class="system-strip">
        <span>${group}</span>
        <div role="img" aria-label="${group}: ${owned} of ${partitions.length} partitions assigned">
          ${partitions.map(cell)}
        </div>
      </div>`;
}

function colour(index: number): string {
  return `--owner: var(--line-${index % COLOURS})`;
}

function engineStatus({ engine, version, process, state, details }: Schema<'RunningEngine'>): TemplateResult {
  const [label, style] = ENGINE_STATES[state];
  return html`<div class="system-engine">
    <span class="badge ${style}">${label}</span>
    <div>
      <p>${engine} <span class="quiet">version ${version} in ${process}</span></p>
      ${details.map(note)}
      ${state === 'suspended' ? note(html`to restart it, run <code>./bourse engine resume ${engine}</code>`) : nothing}
    </div>
  </div>`;
}

function checks(all: readonly Check[]): TemplateResult {
  return facts(
    Object.fromEntries(
      all.map(({ name, up, reason }) => [name, up ? reason : html`<span class="down">Down: ${reason}</span>`]),
    ),
  );
}

function showDetails(process: SystemProcess): void {
  const { name, groups, version, pid, started } = process;
  void openDialog(name, () => [
    facts({ Groups: groups.join(', '), Version: version, 'Process ID': pid, Started: timeText(started) }),
    checks(process.checks),
  ]);
}
