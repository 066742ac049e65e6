import { html, nothing, render } from 'lit';
import { systemClock } from '../../../clients/typescript/src/bourse.ts';
import type { FeedStatus } from '../connection/feed.ts';
import type { Cause } from '../connection/health.ts';
import { formatClock, formatZone } from '../format/time.ts';
import { configuration, feed } from './services.ts';

const PHASES = {
  connecting: ['Connecting', 'quiet'],
  live: ['Live', 'up'],
  stale: ['Stale', 'warn'],
  lost: ['Lost', 'down'],
  recovered: ['Recovered', 'up'],
} as const;

const CAUSES: Record<Cause, string> = {
  none: '',
  'no-ticks': 'There are no new prices. The page shows the last ones.',
  'no-frames': 'The server sends no data. Prices can be old.',
  closed: 'The connection was closed.',
  gap: 'An update was lost.',
  silence: 'The server does not answer.',
};

/** The line at the bottom: the connection, notices and the time of the server. */
export function mountStatus(root: HTMLElement): void {
  let status: FeedStatus;
  let sample = { frames: 0, bytes: 0, at: systemClock.now() };
  let rate = '';
  feed.status((next) => render(line((status = next), rate), root));
  setInterval(() => {
    const { frames, bytes } = feed.link.counters;
    const at = systemClock.now();
    const millis = at - sample.at;
    rate = `${Math.round(((frames - sample.frames) * 1_000) / millis)} updates/s · ${((bytes - sample.bytes) / millis).toFixed(1)} kB/s`;
    sample = { frames, bytes, at };
    render(line(status, rate), root);
  }, 1_000);
}

function line({ phase, cause, refusal }: FeedStatus, rate: string): unknown {
  const [label, tone] = PHASES[phase];
  return html`<span class="status-phase ${tone}" role="status" data-testid="connection">${label}</span>
    <span class="warn" role="alert" data-testid="banner">${CAUSES[cause] || refusal}</span>
    ${phase === 'lost' ? retry() : nothing}
    <b class="warn" data-testid="notice">${configuration.value.notice}</b>
    <span class="gap"></span>
    <span class="status-rate number">${rate}</span>
    <span class="number" data-testid="clock"
      >${feed.time > 0 ? `${formatClock(feed.time)} ${formatZone(feed.time)}` : ''}</span
    >
    <a class="button ghost" href="./docs/" data-testid="docs">API</a>`;
}

function retry(): unknown {
  const seconds = Math.ceil(((feed.link.retryAt ?? 0) - systemClock.now()) / 1_000);
  return html`<button type="button" class="button" data-testid="retry" @click=${() => feed.link.retryNow()}>
      Try now
    </button>
    <span>${seconds > 0 ? `Trying again in ${seconds} s.` : 'Connecting again…'}</span>`;
}
