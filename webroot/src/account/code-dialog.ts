import { html } from 'lit';
import type { Problem } from '../../../clients/typescript/src/bourse.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';

/** Asks for a code of the second factor, for whichever call needs one. The result is undefined if the user declines. */
export function askCode(refusal: Problem): Promise<string | undefined> {
  const error = refusal.code === 'wrong-code' ? refusal.message : undefined;
  return openDialog<string>('Enter your code', (close) => {
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      close((event.target as HTMLFormElement)['code'].value.trim());
    };
    // The code is sent in an HTTP header, so the pattern restricts its characters.
    const input = html`<input
      name="code"
      pattern="[A-Za-z0-9 \\-]+"
      maxlength="32"
      autocomplete="one-time-code"
      autocapitalize="none"
      spellcheck="false"
      aria-invalid=${error !== undefined}
      required
      autofocus
    />`;
    return html`<form class="stack" @submit=${submit}>
      <p>Enter the 6-digit code from your authenticator app, or a recovery code.</p>
      ${field('Code', input, { hint: 'Each code can be used only once.', error })}
      <div class="actions">
        <button type="button" class="button" @click=${() => close()}>Back</button>
        <button class="button primary">Confirm</button>
      </div>
    </form>`;
  });
}
