import './login-screen.css';
import { html, render } from 'lit';
import { invitation } from '../invitation.ts';
import { byId, make } from '../kit/dom.ts';
import { signOut } from './account-bar.ts';
import { secondFactorWanted, signInForm } from './sign-in-dialog.ts';
import { trading } from './trading.ts';

const { session } = trading;

/** Takes the place of the workspace until the user has accepted any invitation and is logged in. */
export async function showLoginScreen(): Promise<void> {
  const root = byId('workspace').appendChild(make('div', 'login-screen'));
  const shown = new AbortController();
  let isInvited = invitation !== undefined;
  let form = signInForm(invitation);
  const submitted = (): void => {
    [isInvited, form] = [false, signInForm()];
    draw();
  };
  const content = (): unknown => {
    if (isInvited) {
      return html`<h2>Choose a password</h2>
        ${form(submitted, draw)}
        <a class="button ghost" href="./">I already have a password</a>`;
    }
    return session.state === 'enrolling'
      ? html`<h2>Your role requires 2FA</h2>
          <button class="button primary" @click=${() => secondFactorWanted.emit()}>Set up 2FA</button>
          <button class="button" @click=${signOut}>Log out</button>`
      : html`<h2>Log in to Bourse</h2>
          ${form(submitted, draw)}
          <p class="quiet">This service is private. Ask its operator for an invitation.</p>`;
  };
  const draw = (): unknown => (session.state === 'in' && !isInvited ? shown.abort() : render(content(), root));
  await new Promise((resolve) => {
    shown.signal.addEventListener('abort', resolve);
    session.watch(draw, shown.signal);
    root.querySelector<HTMLElement>('input:not([readonly])')?.focus();
  });
  root.remove();
}
