import { html, nothing, type TemplateResult } from 'lit';
import type { Failover, Kill, KillOutcome, StreamCount } from '../../../clients/typescript/src/bourse.ts';
import { messageOf } from '../account/problem-text.ts';
import { outdated } from '../console/calls.ts';
import { timeText } from '../console/values.ts';
import { humanise } from '../format/word.ts';
import { confirm } from '../kit/dialog.ts';
import { toast } from '../kit/toast.ts';
import { formatCount, formatNanos } from './figures.ts';
import { count, system } from './live.ts';

const VERDICTS: Record<KillOutcome['state'], readonly [text: string, tone: string]> = {
  recovering: ['Recovering…', 'warn'],
  'nothing-lost': ['Nothing lost', 'up'],
  lost: ['Messages lost', 'down'],
  'not-recovered': ['Not recovered', 'down'],
};

/** Asks the operator, and kills the process. */
export async function askToKill(process: string, isSafe: boolean): Promise<void> {
  const body = html`<p>
      The process is terminated immediately, simulating a crash. Your name is recorded in the audit log.
    </p>
    ${isSafe ? nothing : html`<p class="warn">Some signal pipeline data is not currently replicated and may be lost.</p>`}`;
  if (await confirm({ title: `Kill ${process}?`, body, action: 'Kill', danger: true })) {
    await system.kill(process).catch((error) => toast(messageOf(error), 'error'));
    outdated.emit();
  }
}

/** The outcome of a kill in a few words. */
export function killBadge({ process, outcome }: Kill): TemplateResult {
  const [verdict, tone] = VERDICTS[outcome.state];
  return html`<span class="badge ${tone}" role="status">Killed ${process}: ${verdict}</span>`;
}

/** A kill with the counts of all streams. The newest one is open. */
export function killReport({ process, user, time, outcome }: Kill, index: number): TemplateResult {
  const [verdict, tone] = VERDICTS[outcome.state];
  const back = outcome.restartMicros > 0 ? `, ready again after ${formatNanos(outcome.restartMicros * 1e3)}` : '';
  return html`<details class="system-kill" ?open=${index === 0}>
    <summary>
      <b class=${tone}>${verdict}</b> ${process}
      <span class="quiet">killed by ${user} at ${timeText(time)}${back}</span>
    </summary>
    <table class="table" aria-label="Messages between killing ${process} and recovery">
      <tbody>
        <tr class="quiet">
          <th scope="col">Since the kill</th>
          ${['Sent', 'Received', 'Lost'].map((title) => html`<th scope="col" class="number">${title}</th>`)}
        </tr>
        ${outcome.streams.map(streamRow)}
      </tbody>
    </table>
    ${outcome.increases.map((each) => html`<p class=${each.kind === 'lost' ? 'down' : 'warn'}>${each.meaning}: ${formatCount(each.count)} in ${each.process}</p>`)}
    ${outcome.failovers.map(failoverLine)}
  </details>`;
}

export function failoverLine({ time, partitions, group, from, to, durationMicros }: Failover): TemplateResult {
  return html`<p>
    <span class="quiet">${timeText(time)}</span> ${partitions} ${group} partitions moved from ${from} to ${to} in
    <b>${formatNanos(durationMicros * 1e3)}</b>
  </p>`;
}

function streamRow({ stream, sent, received, lost }: StreamCount): TemplateResult {
  const counts = [count(sent), count(received, received < sent ? 'warn' : ''), count(lost, 'down')];
  return html`<tr>
    <td class="wrap">${humanise(stream)}</td>
    ${counts.map((each) => html`<td class="number">${each}</td>`)}
  </tr>`;
}
