import { html, nothing, type TemplateResult } from 'lit';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { toast } from '../kit/toast.ts';
import { Emitter } from '../kit/value.ts';
import { configuration } from '../shell/services.ts';
import { messageOf } from './problem-text.ts';
import { trading } from './trading.ts';

const { session } = trading;

/** A user asks for the registration. `main.ts` opens it, because it is built on the account and the console. */
export const registrationWanted = new Emitter<void>();

/** A user wants or needs to set up the second factor. `main.ts` opens it, for the same reason. */
export const secondFactorWanted = new Emitter<void>();

export function openSignIn(): void {
  const form = signInForm();
  const canRegister = configuration.value.access !== 'private';
  void openDialog(
    'Log in',
    (close, update) =>
      html`<div class="stack">
        ${form(close, update)}
        ${canRegister ? html`<p class="quiet">New here? ${registrationButton('Open an account', close)}</p>` : nothing}
      </div>`,
  );
}

/** Asks for user and password, or for an invited user's new password. The page does not store the password. */
export function signInForm(invitation?: URLSearchParams): (done: () => void, update: () => void) => TemplateResult {
  const token = invitation?.get('invitation');
  const hint = token ? 'At least 12 characters. Common passwords are not allowed.' : undefined;
  let error: string | undefined;
  let isSending = false;
  return (done, update) => {
    const submit = async (event: SubmitEvent): Promise<void> => {
      event.preventDefault();
      const { user, password } = event.target as HTMLFormElement;
      const name = user.value.trim();
      [error, isSending] = [undefined, true];
      update();
      try {
        await (token ? session.acceptInvitation(name, token, password.value) : session.signIn(name, password.value));
        done();
      } catch (failure) {
        [error, isSending] = [messageOf(failure), false];
        update();
        password.select();
      }
    };
    return html`<form class="stack" @submit=${submit}>
      ${field('Username', html`<input name="user" data-testid="user" value=${invitation?.get('user') ?? ''} ?readonly=${invitation?.has('user')} autocomplete="username" autocapitalize="none" required autofocus />`)}
      ${field('Password', html`<input name="password" data-testid="password" type="password" autocomplete=${token ? 'new-password' : 'current-password'} required />`, { error, hint })}
      <div class="actions">
        <button class="button primary" ?disabled=${isSending}>${token ? 'Accept invitation' : 'Log in'}</button>
      </div>
    </form>`;
  };
}

/** Opens the registration at the user's next step. */
export function registrationButton(label: string, before?: () => void): TemplateResult {
  const open = (): void => {
    before?.();
    registrationWanted.emit();
  };
  return html`<button type="button" class="button" @click=${open}>${label}</button>`;
}

/** The buttons "Log in" and "Try it". Only those of the header have test ids. */
export function signInButtons(isHeader = false): TemplateResult {
  const demo = html`<button
    type="button"
    class="button primary"
    data-testid=${isHeader ? 'try-out' : nothing}
    title="Try a demo with 100,000 in virtual funds"
    @click=${signInAsDemo}
  >
    Try it
  </button>`;
  return html`<button
      type="button"
      class="button"
      data-testid=${isHeader ? 'sign-in' : nothing}
      @click=${() => openSignIn()}
    >
      Log in</button
    >${configuration.value.demo ? demo : nothing}`;
}

async function signInAsDemo(event: Event): Promise<void> {
  const button = event.currentTarget as HTMLButtonElement;
  button.disabled = true;
  try {
    await session.signInAsDemo();
    toast(
      'Your demo account is ready, with virtual funds. It is tied to this browser until you save it from the account menu.',
      'success',
    );
  } catch (error) {
    toast(messageOf(error), 'error');
  } finally {
    button.disabled = false;
  }
}
