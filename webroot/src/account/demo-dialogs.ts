import { html } from 'lit';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { toast } from '../kit/toast.ts';
import { messageOf } from './problem-text.ts';
import { trading } from './trading.ts';

/** Asks for the name and the password with which a demo account can sign in from any browser. */
export function openNaming(): void {
  let errors: { user?: string; password?: string } = {};
  let isSending = false;
  void openDialog('Save this account', (close, update) => {
    const submit = async (event: SubmitEvent): Promise<void> => {
      event.preventDefault();
      const form = event.target as HTMLFormElement;
      const name: string = form['user'].value.trim().toLowerCase();
      [errors, isSending] = [{}, true];
      update();
      try {
        await trading.session.nameDemo(name, form['password'].value);
        close();
        toast(`You can now log in as ${name}.`, 'success');
      } catch (failure) {
        const wrong = failure instanceof Problem && failure.field === 'user' ? 'user' : 'password';
        [errors, isSending] = [{ [wrong]: messageOf(failure) }, false];
        update();
        form[wrong].select();
      }
    };
    return html`<form class="stack" @submit=${submit}>
      <p>
        Your demo account is only accessible from this browser. Add a username and password to log in from anywhere. You
        keep your positions, orders and settings, and continue to trade with virtual funds.
      </p>
      <p class="quiet">
        This username is only for logging in. In chat and to operators, you still appear as ${trading.session.user}.
      </p>
      ${field('Username', html`<input name="user" autocomplete="username" autocapitalize="none" minlength="3" maxlength="32" required autofocus />`, { hint: '3 to 32 letters or digits', error: errors.user })}
      ${field('Password', html`<input name="password" type="password" autocomplete="new-password" required />`, { hint: 'At least 12 characters', error: errors.password })}
      <div class="actions"><button class="button primary" ?disabled=${isSending}>Save account</button></div>
    </form>`;
  });
}

/** Warns that a demo account without a name ends with its session. Returns whether the user signs out all the same. */
export async function confirmSignOut(): Promise<boolean> {
  const choice = await openDialog<'keep' | 'leave'>(
    'Log out and lose this account?',
    (close) =>
      html`<p>
          This demo account has no username or password, so you cannot log back in. Its positions, orders and settings
          will be lost.
        </p>
        <div class="actions">
          <button type="button" class="button danger" @click=${() => close('leave')}>Log out</button>
          <button type="button" class="button primary" autofocus @click=${() => close('keep')}>Save account…</button>
        </div>`,
  );
  if (choice === 'keep') {
    openNaming();
  }
  return choice === 'leave';
}
