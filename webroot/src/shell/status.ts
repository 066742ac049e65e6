import { html, nothing, render } from 'lit';
import { systemClock } from '../../../clients/typescript/src/bourse.ts';
import type { FeedStatus } from '../connection/feed.ts';
import type { Cause, Phase } from '../connection/health.ts';
import { formatPlain } from '../format/number.ts';
import { formatClock, formatRecent, formatZone } from '../format/time.ts';
import { facts } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { configuration, feed, isDaily, summary } from './services.ts';

const PHASES = {
  connecting: ['Connecting', 'quiet'],
  live: ['Live', 'up'],
  stale: ['Delayed', 'warn'],
  lost: ['Disconnected', 'down'],
  recovered: ['Reconnected', 'up'],
} as const;

const SESSIONS = { 'pre-market': 'Pre-market', 'after-hours': 'After hours', closed: 'Market closed' };

const CAUSES: Record<Exclude<Cause, 'no-ticks'>, string> = {
  none: '',
  'no-frames': 'No data from the server. Prices may be stale.',
  closed: 'The connection was closed.',
  gap: 'An update was lost.',
  silence: 'The server is not responding.',
};

/** The line at the bottom: the connection, notices, a place for the summary, and the time of the server. */
export function mountStatus(root: HTMLElement): void {
  let status: FeedStatus;
  feed.status((next) => render(line((status = next)), root));
  configuration.watch(() => render(line(status), root));
  setInterval(() => render(line(status), root), 1_000);
}

function line({ phase, cause, refusal }: FeedStatus): unknown {
  if (configuration.value.starting !== undefined && phase !== 'lost') {
    return html`<span class="status-phase quiet" role="status" data-testid="connection">Starting</span>`;
  }
  const [label, tone] = labelOf(phase, cause);
  const lastTick = summary.value?.lastTick;
  const delay = lastTick === undefined ? '' : `Feed delayed. Last update ${formatRecent(lastTick, feed.time)}.`;
  const warning = cause === 'no-ticks' ? delay : CAUSES[cause];
  return html`<button type="button" class="button ghost" title="Connection details" @click=${showDetails}>
      <span class="status-phase ${tone}" role="status" data-testid="connection">${label}</span>
    </button>
    <span class="warn" role="alert" data-testid="banner">${warning || (refusal ?? nothing)}</span>
    ${phase === 'lost' ? retry() : nothing}
    <b class="warn" data-testid="notice">${configuration.value.notice ?? nothing}</b>
    <div id="summary" data-testid="summary"></div>
    <span class="number" data-testid="clock"
      >${feed.time > 0 ? `${formatClock(feed.time)} ${formatZone(feed.time)}` : ''}</span
    >
    <a class="button ghost" href="./docs/" data-testid="docs">API</a>`;
}

function labelOf(phase: Phase, cause: Cause): readonly [label: string, tone: string] {
  const { session = 'regular', lastTick } = summary.value ?? {};
  if (cause === 'no-ticks' && lastTick === undefined) {
    return ['No data yet', 'quiet'];
  }
  if (phase === 'live' && isDaily()) {
    return ['End of day', 'quiet'];
  }
  return phase === 'live' && session !== 'regular' ? [SESSIONS[session], 'quiet'] : PHASES[phase];
}

/** Figures for those who look for a fault, as averages since the page was opened. */
function showDetails(): void {
  const { frames, bytes, connections, skipped, gaps } = feed.link.counters;
  const seconds = performance.now() / 1_000;
  const figures = {
    Updates: `${formatPlain(frames / seconds, 1)} per second`,
    Data: `${formatPlain(bytes / seconds / 1_000, 1)} kB/s`,
    'Updates skipped (slow browser)': formatPlain(skipped, 0),
    'Updates lost': formatPlain(gaps, 0),
    Connections: formatPlain(connections, 0),
  };
  void openDialog('Connection statistics since page load', () => facts(figures));
}

function retry(): unknown {
  const seconds = Math.ceil(((feed.link.retryAt ?? 0) - systemClock.now()) / 1_000);
  return html`<button type="button" class="button" data-testid="retry" @click=${() => feed.link.retryNow()}>
      Retry now
    </button>
    <span>${seconds > 0 ? `Retrying in ${seconds} s.` : 'Reconnecting…'}</span>`;
}
