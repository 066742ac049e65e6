import './kit/kit.css';
import './shell/shell.css';
import './workspace/workspace.css';
// First, so that no module mistakes an invitation in the URL for a symbol.
import './invitation.ts';
import { mountAccountBar } from './account/account-bar.ts';
import { admit } from './account/admission.ts';
import { keepAsksFirst } from './account/asks-first.ts';
import { preference } from './account/preferences.ts';
import { registrationWanted, secondFactorWanted } from './account/sign-in-dialog.ts';
import { trading } from './account/trading.ts';
import { watchAlerts } from './alerts/service.ts';
import { byId } from './kit/dom.ts';
import { toast } from './kit/toast.ts';
import { during, Value } from './kit/value.ts';
import { PANELS } from './panels.ts';
import { parseAddress } from './shell/address.ts';
import { publish } from './shell/diagnostics.ts';
import { mountLayouts, mountTools } from './shell/header.ts';
import { mountInstrument } from './shell/instrument.ts';
import { Keyboard } from './shell/keyboard.ts';
import { followAddress } from './shell/main-symbol.ts';
import { configuration, feed, loadServices } from './shell/services.ts';
import { mountStatus } from './shell/status.ts';
import { mountSummary } from './shell/summary.ts';
import { mountTips } from './shell/tips.ts';
import { groupActions } from './workspace/group-actions.ts';
import { flatten, split, tabs } from './workspace/layout.ts';
import { Layouts, type SavedLayouts } from './workspace/layouts.ts';
import { isOwnWindow } from './workspace/links.ts';
import { saveWindowPanel, windowPanel } from './workspace/own-window.ts';
import type { PanelType } from './workspace/panel.ts';
import { limitPresets, presetNamed } from './workspace/presets.ts';
import { Workspace } from './workspace/workspace.ts';

const query = new URLSearchParams(location.search);
/** Read before the page writes its own symbol into the address. */
const hasSymbol = parseAddress(location.hash).symbol !== undefined;

document.body.classList.toggle('own-window', isOwnWindow);
// Dialogs are loaded when they are needed. An upgrade of the server renames their files.
addEventListener('vite:preloadError', () =>
  toast('Part of the page failed to load. Reload the page.', 'error', 'load'),
);
addEventListener('online', () => feed.link.retryNow());
document.addEventListener('visibilitychange', () => document.hidden || feed.link.retryNow());
publish(() => ({
  ...feed.link.counters,
  connection: feed.link.health.phase,
  view: feed.view,
  panels: offeredPanels().map(({ id, title, group }) => ({ id, title, group })),
}));
mountStatus(byId('status'));
secondFactorWanted.on(async () => (await import('./keys/second-factor.ts')).openSecondFactor());
void loadServices(admit).then(start);

async function start(): Promise<void> {
  const { sandbox } = configuration.value;
  if (sandbox !== undefined) {
    const { mountSandbox } = await import('./sandbox/sandbox.ts');
    await mountSandbox(sandbox);
  }
  limitPresets(configuration.value);
  followAddress();
  watchAlerts();
  mountSummary(byId('summary'));
  mountAccountBar(byId('account'));
  keepAsksFirst();
  registrationWanted.on(async () => (await import('./registration/registration.ts')).openRegistration());

  const workspace = new Workspace(byId('workspace'), offeredPanels(), groupActions);
  const named = query.get('panels') ?? query.get('panel');
  const layouts = named === null ? showLayouts(workspace) : showPanels(workspace, named);
  const keyboard = new Keyboard(workspace, layouts);
  mountTools(byId('tools'), workspace, () => keyboard.showHelp());
  if (!isOwnWindow) {
    mountInstrument(byId('instrument'), () => workspace.open('watchlist', 'blue'));
  }
}

function offeredPanels(): readonly PanelType[] {
  const offered = configuration.value;
  return PANELS.filter(
    ({ needs, needsServers }) => (needs === undefined || offered[needs]) && !(needsServers && offered.sandbox),
  );
}

function showLayouts(workspace: Workspace): Layouts {
  const saved = preference<SavedLayouts>('layouts', {});
  const ofVisitors = presetNamed('program') ?? 'Watch';
  const ofUsers = presetNamed('program') ?? (configuration.value.trading ? 'Trade' : 'Watch');
  const layouts = new Layouts(workspace, saved, trading.session.state === 'out' ? ofVisitors : ofUsers);
  const isSignedIn = new Value(false);
  trading.session.watch(() => isSignedIn.set(trading.session.state === 'in'));
  mountTips(byId('tips'), configuration.value, isSignedIn);
  leadLinksToChart(layouts);
  layouts.start(presetNamed(query.get('layout')));
  saved.replaced.on(() => layouts.reload());
  leadUsersToTheirWork(layouts, ofUsers);
  mountLayouts(byId('layouts'), layouts);
  during(workspace.isNarrow, async (isNarrow, until) => {
    if (isNarrow && configuration.value.trading) {
      (await import('./phone/trade-bar.ts')).showTradeBar(byId('trade-bar'), workspace, until);
    }
  });
  return layouts;
}

/** On a narrow screen, a link to an instrument opens on its chart. A reload keeps the panel that was in front. */
function leadLinksToChart(layouts: Layouts): void {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  layouts.first = hasSymbol && visit?.type === 'navigate' ? 'chart' : undefined;
  for (const type of ['pointerdown', 'keydown']) {
    addEventListener(type, () => (layouts.first = undefined), { capture: true, once: true });
  }
}

/** A sign-in leads staff to the console, and others to the layout of users unless they have chosen one. */
function leadUsersToTheirWork(layouts: Layouts, ofUsers: string): void {
  const { session } = trading;
  let before: { state: string; user: string | undefined } | undefined;
  session.watch(() => {
    const { state, user, role } = session;
    const isStaff = state === 'in' && (role === 'operator' || role === 'auditor');
    if (state === 'in' && (before?.state !== state || before.user !== user)) {
      layouts.suggest(isStaff ? 'Operate' : ofUsers, isStaff && before !== undefined && before.state !== 'restoring');
    }
    document.body.classList.toggle('staff', isStaff);
    before = { state, user };
  });
}

/** Shows the panels that the address names side by side. They are no part of a saved layout. */
function showPanels(workspace: Workspace, named: string): undefined {
  const own = windowPanel();
  if (own === null) {
    const layout = split(1, ...named.split(',').map((type) => tabs(1, type)));
    workspace.show(workspace.isNarrow.value ? flatten(layout) : layout);
  } else {
    workspace.add(own);
    workspace.changes.on(() => saveWindowPanel(workspace.panels[0]?.saved ?? own));
  }
}
