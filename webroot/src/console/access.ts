import { html, nothing, render } from 'lit';
import type { Role } from '../../../clients/typescript/src/bourse.ts';
import { openSignIn } from '../account/sign-in-dialog.ts';
import { trading } from '../account/trading.ts';
import { make } from '../kit/dom.ts';
import { during, Value } from '../kit/value.ts';
import { configuration } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import './console.css';

const { session } = trading;

export const STAFF: readonly Role[] = ['operator', 'auditor'];
export const USERS: readonly Role[] = ['trader', ...STAFF];

/** A panel for the time of one session. */
export interface ConsoleView {
  readonly panel: Panel;
  /** Aborts when the user signs out or closes the panel. */
  readonly until: AbortSignal;
}

/** Builds the content of a panel for each user with one of the roles. Nothing of it stays for the next user. */
export function showTo(panel: Panel, roles: readonly Role[], build: (view: ConsoleView) => Node | void): void {
  const visitor = new Value('');
  session.watch(
    () => visitor.set(`${session.state} ${session.user} ${session.role} ${trading.bourse.firm.account}`),
    panel.closed,
  );
  const show = (_: string, until: AbortSignal): void => {
    const isAllowed = session.state === 'in' && roles.some((role) => role === session.role);
    panel.root.replaceChildren();
    panel.status(session.state === 'restoring' ? 'loading' : 'ready');
    panel.root.append((isAllowed ? build({ panel, until }) : invitation(roles)) ?? '');
  };
  during(visitor, show, panel.closed);
}

export function whileVisible({ panel, until }: ConsoleView, work: (until: AbortSignal) => void): void {
  during(panel.visible, (isVisible, hidden) => isVisible && work(hidden), until);
}

/** Auditors read everything and change nothing. */
export function ifOperator(content: unknown): unknown {
  return session.role === 'operator' ? content : nothing;
}

function invitation(roles: readonly Role[]): HTMLElement {
  const isForStaff = !roles.includes('trader');
  const hint = html`<p class="quiet">
    The initial user is <b>operator</b>. The password is in <code>.bourse/gateway/operator-password</code>.
  </p>`;
  const element = make('div', 'scroll console-invitation');
  render(
    html`<p>${isForStaff ? 'This panel is for operators and auditors.' : 'Log in to use this panel.'}</p>
      ${isForStaff && configuration.value.demo ? hint : nothing}
      <button type="button" class="button" @click=${() => openSignIn()}>
        ${isForStaff ? 'Log in as operator' : 'Log in'}
      </button>`,
    element,
  );
  return element;
}
