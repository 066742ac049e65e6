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
  void openDialog('Keep this account', (close, update) => {
    const submit = async (event: SubmitEvent): Promise<void> => {
      event.preventDefault();
      const form = event.target as HTMLFormElement;
      const name: string = form['user'].value.trim().toLowerCase();
      [errors, isSending] = [{}, true];
      update();
      try {
        await trading.session.nameDemo(name, form['password'].value);
        close();
        toast(`You can now sign in as ${name}.`, 'success');
      } catch (failure) {
        const wrong = failure instanceof Problem && failure.field === 'user' ? 'user' : 'password';
        [errors, isSending] = [{ [wrong]: messageOf(failure) }, false];
        update();
        form[wrong].select();
      }
    };
    return html`<form class="stack" @submit=${submit}>
      <p>
        So far, only this browser can open your demo account. With a name and a password, any browser can. Your
        positions, orders and settings stay, and the money stays play money.
      </p>
      <p class="quiet">The name is for signing in. In the chat and to operators, you stay ${trading.session.user}.</p>
      ${field('Name', html`<input name="user" autocomplete="username" autocapitalize="none" minlength="3" maxlength="32" required autofocus />`, { hint: '3 to 32 letters or digits', error: errors.user })}
      ${field('Password', html`<input name="password" type="password" autocomplete="new-password" required />`, { hint: 'At least 12 characters', error: errors.password })}
      <div class="actions"><button class="button primary" ?disabled=${isSending}>Keep account</button></div>
    </form>`;
  });
}

/** Warns that a demo account without a name ends with its session. Returns whether the user signs out all the same. */
export async function confirmSignOut(): Promise<boolean> {
  const choice = await openDialog<'keep' | 'leave'>(
    'Sign out and lose this account?',
    (close) =>
      html`<p>
          This demo account has no name and password, so you cannot sign in to it again. You lose its positions, orders
          and settings.
        </p>
        <div class="actions">
          <button type="button" class="button danger" @click=${() => close('leave')}>Sign out</button>
          <button type="button" class="button primary" autofocus @click=${() => close('keep')}>Keep account…</button>
        </div>`,
  );
  if (choice === 'keep') {
    openNaming();
  }
  return choice === 'leave';
}
