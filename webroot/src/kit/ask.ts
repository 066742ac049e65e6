import { html } from 'lit';
import { field } from './controls.ts';
import { openDialog } from './dialog.ts';

export interface TextQuestion {
  readonly title: string;
  readonly label: string;
  readonly hint: string;
  /** Text of the button that confirms. */
  readonly action: string;
  readonly value?: string;
  /** Uses the answer. If it throws, the dialog stays open and shows the message. */
  accept(text: string): Promise<void> | void;
}

/** Asks for one line of text. */
export function ask({ title, label, hint, action, value = '', accept }: TextQuestion): void {
  const input = Object.assign(document.createElement('input'), {
    value,
    required: true,
    autofocus: true,
    maxLength: 40,
  });
  let error: string | undefined;
  let isBusy = false;
  void openDialog(title, (close, update) => {
    const submit = async (event: Event): Promise<void> => {
      event.preventDefault();
      isBusy = true;
      update();
      try {
        await accept(input.value.trim());
        close();
      } catch (refusal) {
        [error, isBusy] = [(refusal as Error).message, false];
        update();
      }
    };
    return html`<form class="stack" @submit=${submit}>
      ${field(label, input, { hint, error })}
      <div class="actions"><button class="button primary" ?disabled=${isBusy}>${action}</button></div>
    </form>`;
  });
  input.select();
}
