import { html, nothing, render, type TemplateResult } from 'lit';
import { trading } from '../account/trading.ts';
import { attempt, formButton, openForm } from '../console/form.ts';
import { timeText } from '../console/values.ts';
import { icon } from '../kit/controls.ts';
import { openMenu, type MenuItem } from '../kit/menu.ts';
import { Value } from '../kit/value.ts';
import { drive, signInAs, state, token, watchedTrader, type SandboxState } from './control.ts';
import { faultsMenu, fired } from './faults.ts';
import * as forms from './forms.ts';
import './sandbox.css';

type Menu = Record<string, readonly MenuItem[]>;

const STEPS = ['1s', '10s', '1m'];
const SPEEDS = ['0.1', '1', '10', '60', '600'];

/** The market takes one step at a time, so further clicks wait for their turn. */
let lastStep: Promise<unknown> = Promise.resolve();
const stepsUnderWay = new Value(0);

/** The line below the header with the market's clock, and all that drives a sandbox. */
export function mountBar(root: HTMLElement): void {
  root.className = 'sandbox-bar';
  root.ariaLabel = 'Sandbox';
  const draw = (): unknown =>
    render(html`<b class="caption">Sandbox</b>${state.value ? controls(state.value) : locked()}`, root);
  [state, token, fired, stepsUnderWay].forEach((source) => source.watch(draw));
}

function locked(): unknown {
  return token.value === ''
    ? html`<span>To control the market, open the link that the sandbox printed at startup.</span
        >${formButton(forms.unlocking, 'Enter token')}`
    : nothing;
}

function controls(now: SandboxState): TemplateResult {
  const count = fired.value.length;
  const pace = stepsUnderWay.value > 0 ? 'Stepping' : now.paused ? 'Paused' : 'Running';
  return html`<span class="number sandbox-clock" role="timer" aria-label="Market time">${timeText(now.time)}</span>
    <span class="sandbox-pace ${now.paused ? 'warn' : 'up'}" role="status">${pace}</span>
    <div role="group" aria-label="Clock">
      <button
        type="button"
        class="button primary sandbox-pause"
        @click=${() => attempt(drive(now.paused ? 'resume' : 'pause'))}
      >
        ${icon(now.paused ? 'play' : 'pause')}${now.paused ? 'Resume' : 'Pause'}
      </button>
      ${STEPS.map((duration) => html`<button type="button" class="button" aria-label="Step +${duration}" @click=${() => step('step', { duration })}>+${duration}</button>`)}
      ${menuButton('skip', 'Skip', skipMenu)} ${menuButton('speed', `Speed ${now.speed}×`, () => speedMenu(now))}
    </div>
    <div role="group" aria-label="Events">
      ${menuButton('market', 'Market', marketMenu)}
      ${menuButton('faults', count > 0 ? html`Faults <span class="warn">${count} fired</span>` : 'Faults', () => faultsMenu(watchedTrader(now)))}
      ${menuButton('traders', 'Traders', () => tradersMenu(now))}
    </div>
    <div role="group" aria-label="State">
      <span class="quiet">Seed ${now.seed}</span>
      ${menuButton('saves', 'Saved states', () => savesMenu(now))}
      <button
        type="button"
        class="button"
        id="sandbox-reset"
        aria-haspopup="dialog"
        @click=${() => openForm(forms.reset(now))}
      >
        ${icon('refresh')}Reset
      </button>
    </div>`;
}

function menuButton(id: string, label: unknown, menu: () => Menu): TemplateResult {
  return html`<button
    type="button"
    class="button"
    id="sandbox-${id}"
    aria-haspopup="menu"
    @click=${(event: Event) => openMenu(event, menu())}
  >
    ${label}${icon('down')}
  </button>`;
}

function step(call: string, body?: object): void {
  stepsUnderWay.set(stepsUnderWay.value + 1);
  const taken = lastStep.then(() => drive(call, body)).finally(() => stepsUnderWay.set(stepsUnderWay.value - 1));
  lastStep = Promise.allSettled([taken]);
  attempt(taken);
}

function skipMenu(): Menu {
  return {
    'As fast as possible': [
      { label: '10 minutes', run: () => step('step', { duration: '10m' }) },
      { label: '1 hour', run: () => step('step', { duration: '1h' }) },
      { label: 'To the open', run: () => step('open') },
      { label: 'To the close', run: () => step('close') },
    ],
  };
}

function speedMenu(now: SandboxState): Menu {
  return {
    Speed: SPEEDS.map((speed) => ({
      label: `${speed}×`,
      checked: speed === now.speed,
      run: () => attempt(drive('speed', { speed })),
    })),
  };
}

function marketMenu(): Menu {
  return {
    Market: [forms.news(), forms.jump(), forms.halt(), forms.unhalt()].map((form) => ({
      label: `${form.title}…`,
      run: () => openForm(form),
    })),
  };
}

function tradersMenu(now: SandboxState): Menu {
  return {
    'Log in as': [...now.traders.map(({ name }) => name), 'operator'].map((name) => ({
      label: name,
      checked: name === trading.session.user,
      run: () => attempt(signInAs(name)),
    })),
    Accounts: [
      { label: 'Set balance…', run: () => openForm(forms.balance(now)) },
      ...now.traders.map((trader) => ({ label: `API key for ${trader.name}…`, run: () => forms.showKey(now, trader) })),
    ],
  };
}

function savesMenu(now: SandboxState): Menu {
  return {
    Save: [{ label: 'Save state…', run: () => openForm(forms.save(now)) }],
    Restore: now.saves.map((name) => ({ label: name, run: () => openForm(forms.restore(name)) })),
  };
}
