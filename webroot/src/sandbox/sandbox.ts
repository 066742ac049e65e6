import { messageOf } from '../account/problem-text.ts';
import { trading } from '../account/trading.ts';
import { attempt } from '../console/form.ts';
import { byId } from '../kit/dom.ts';
import { poll } from '../kit/schedule.ts';
import { toast } from '../kit/toast.ts';
import { takeMarketTimeFrom } from '../market-time.ts';
import { fetchConfiguration, type Configuration } from '../rest.ts';
import { feed } from '../shell/services.ts';
import { offerProgramPreset } from '../workspace/presets.ts';
import { mountBar } from './bar.ts';
import { refresh, state, token, unlock } from './control.ts';
import { refreshFaults } from './faults.ts';

const REFRESH_EVERY = 500;
/** Has the id of the focused element while the page loads again. */
const RELOADED = 'bourse.sandbox-reloaded';

let newestRun = '';

/** Lets the page follow and drive a sandbox. Call it before anything else reads the address. */
export async function mountSandbox({ run, time }: NonNullable<Configuration['sandbox']>): Promise<void> {
  takeMarketTimeFrom(() => Math.max(time, feed.time, Math.floor((state.value?.time ?? 0) / 1_000)));
  // The account may already have loaded the fills by the browser's date instead of the market's.
  trading.account.reload();
  const bar = document.createElement('aside');
  byId('workspace').before(bar);
  mountBar(bar);
  // Otherwise the page would first complain that the session of an earlier sandbox has ended.
  await takeToken();
  if (token.value !== '') {
    offerProgramPreset();
  }
  addEventListener('hashchange', takeToken);
  poll(REFRESH_EVERY, () => (document.hidden ? undefined : follow(run)), new AbortController().signal);
  attempt(refresh().then(resumeAfterReload));
}

/** A fragment reaches no server and no log. It leaves the address at once, so that nobody copies it by mistake. */
async function takeToken(): Promise<void> {
  const given = /^#token=(.+)/.exec(location.hash)?.[1];
  if (given !== undefined) {
    history.replaceState(null, '', location.pathname + location.search);
    await unlock(given).catch((error: unknown) => toast(messageOf(error), 'error'));
  }
}

/**
 * After a reset, every price, order and sequence number that the page knows is void, so it loads again. It waits until
 * it has seen the new run twice, because a suite of tests can reset faster than a page loads.
 */
async function follow(run: string): Promise<void> {
  const before = newestRun;
  newestRun = (await fetchConfiguration()).sandbox?.run ?? 'no sandbox';
  if (newestRun === run) {
    await refresh();
    await refreshFaults();
  } else if (newestRun === before) {
    sessionStorage.setItem(RELOADED, document.activeElement?.id ?? '');
    location.reload();
    // Another reload would cancel this one.
    await new Promise(() => {});
  }
}

function resumeAfterReload(): void {
  const focused = sessionStorage.getItem(RELOADED);
  if (focused !== null) {
    sessionStorage.removeItem(RELOADED);
    document.getElementById(focused)?.focus();
    toast('The sandbox was reset or restored.');
  }
}
