import { html, nothing, type TemplateResult } from 'lit';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { ambiguityOf, readNumber } from '../account/entered-number.ts';
import { messageOf } from '../account/problem-text.ts';
import { rememberUser } from '../account/trading.ts';
import { text as decimalText } from '../format/decimal.ts';
import { fieldText } from '../format/number.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { toast } from '../kit/toast.ts';
import { SecondOperatorNeeded } from './calls.ts';
import { wordText, type Values } from './values.ts';
import './console.css';

export interface Input {
  /** Name of the field in the API, so that an error of the server appears at its field. */
  readonly name: string;
  readonly label: string;
  readonly value?: string | undefined;
  readonly hint?: string | undefined;
  readonly optional?: boolean;
  /** A number is shown and typed in the user's language. Its value is a decimal text. A checked box has the value `on`. */
  readonly type?: 'password' | 'date' | 'file' | 'number' | 'checkbox';
  /** What an empty field means. */
  readonly placeholder?: string;
  readonly readonly?: boolean;
  /** Begins a group of fields. */
  readonly heading?: string;
  readonly autocomplete?: string;
  /** Words of the API, or values with their texts. */
  readonly options?: readonly (string | readonly [value: string, text: string])[];
}

/** The text, the inputs and the action are read again after a failure, so they can be getters. */
export interface Form {
  readonly title: string;
  /** The inputs stand in columns. */
  readonly wide?: boolean;
  /** Says what will happen. */
  readonly text?: unknown;
  readonly inputs?: readonly Input[];
  /** Text of the button that sends the form. */
  readonly action: string;
  /** The action is destructive, so `Enter` alone does not start it. */
  readonly danger?: boolean;
  /** Message after a success. */
  readonly done?: string;
  submit(values: Values, data: FormData): Promise<unknown>;
  /** Gets the result of `submit` when the form is closed. */
  next?(result: unknown): unknown;
}

/** Shows a form until it is sent without an error. Returns false if the user dismisses it. */
export async function openForm(definition: Form): Promise<boolean> {
  const { title, wide, danger = false, done, submit, next } = definition;
  let fault: { readonly message: string; readonly name: string | undefined } | undefined;
  let isSending = false;
  const outdated = rememberUser();
  const content = (close: (isSent?: boolean) => void, update: () => void): unknown => {
    const { text, inputs = [], action } = definition;
    const send = async (form: HTMLFormElement): Promise<void> => {
      [fault, isSending] = [undefined, true];
      update();
      try {
        const data = new FormData(form);
        const result = await submit(valuesOf(inputs, data), data);
        close(true);
        if (done !== undefined) {
          toast(done, 'success');
        }
        next?.(result);
      } catch (error) {
        if (error instanceof SecondOperatorNeeded) {
          close();
          void openForm({
            title,
            text: error.message,
            action: 'Propose',
            done: 'Proposal submitted for four-eyes approval.',
            submit: error.propose,
          });
          return;
        }
        const input = inputs.find(({ name }) => error instanceof Problem && error.field === name);
        [fault, isSending] = [{ message: messageOf(error), name: input?.name }, false];
        update();
        form.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
        if (!form.isConnected) {
          toast(`${title}: ${fault.message}`, 'error');
        }
      }
    };
    const submitted = (event: SubmitEvent): void => {
      event.preventDefault();
      if (!isSending && outdated() === undefined) {
        void send(event.target as HTMLFormElement);
      }
    };
    return html`<form class="stack console-form ${wide ? 'wide' : ''}" @submit=${submitted}>
      ${text && html`<div class="stack">${text}</div>`}
      ${inputs.map((input) => inputField(input, fault?.name === input.name ? fault.message : undefined))}
      ${fault && !fault.name ? html`<p class="error" role="alert">${fault.message}</p>` : nothing}
      <div class="actions">
        <button type="button" class="button" @click=${() => close()}>Back</button>
        <button
          class="button ${danger ? 'danger' : 'primary'}"
          aria-disabled=${isSending}
          ?autofocus=${!danger && inputs.length === 0}
        >
          ${action}
        </button>
      </div>
    </form>`;
  };
  return (await openDialog(title, content, outdated)) === true;
}

/** A button that opens a form, and has the text of its action. */
export function formButton(form: Form, label = form.action): TemplateResult {
  return html`<button type="button" class="button" title=${form.title} @click=${() => openForm(form)}>
    ${label}
  </button>`;
}

/** Shows secrets to copy. Usually the server returns them only once. */
export function showSecrets(
  title: string,
  secrets: Values,
  text = 'Copy this now. It will not be shown again.',
): Promise<void> {
  const select = (event: Event): void => (event.target as HTMLInputElement).select();
  return openDialog(
    title,
    (close) =>
      html`<div class="stack console-form">
        <p>${text}</p>
        ${Object.entries(secrets).map(([label, secret]) => field(label, html`<input readonly .value=${secret} @focus=${select} />`))}
        <div class="actions"><button type="button" class="button primary" @click=${() => close()}>Done</button></div>
      </div>`,
  );
}

/** Runs work that has no form, and shows its failure. */
export function attempt(work: Promise<unknown>): void {
  work.catch((error: unknown) => toast(messageOf(error), 'error'));
}

function valuesOf(inputs: readonly Input[], data: FormData): Values {
  const textOf = ({ name, type }: Input): string => {
    const typed = String(data.get(name) ?? '');
    return type === 'password' ? typed : type === 'number' ? numberOf(name, typed.trim()) : typed.trim();
  };
  return Object.fromEntries(inputs.map((input) => [input.name, textOf(input)]));
}

function numberOf(name: string, typed: string): string {
  const [, sign = '', digits = ''] = /^([-\u2212]?)(.*)$/.exec(typed) ?? [];
  const number = readNumber(digits);
  const fault = number === undefined && typed !== '' ? `'${typed}' is not a number.` : ambiguityOf(digits);
  if (fault !== undefined) {
    throw new Problem(400, 'invalid-field', fault, { field: name });
  }
  return number === undefined ? '' : `${sign && '-'}${decimalText(number)}`;
}

function inputField(input: Input, error: string | undefined): TemplateResult {
  const { name, label, value = '', hint, optional, type = 'text', options, placeholder, readonly, heading } = input;
  if (type === 'checkbox') {
    return html`<label><input type="checkbox" name=${name} />${label}</label>`;
  }
  const { autocomplete = type === 'password' ? 'new-password' : 'off' } = input;
  const choices = options?.map((option) => {
    const [word, text] = typeof option === 'string' ? [option, wordText(option)] : option;
    return html`<option value=${word} ?selected=${word === value} ?hidden=${readonly && word !== value}>
      ${text}
    </option>`;
  });
  const control = choices
    ? html`<select name=${name} ?required=${!optional} aria-invalid=${error !== undefined}>
        ${choices}
      </select>`
    : html`<input
        name=${name}
        type=${type === 'number' ? 'text' : type}
        value=${type === 'number' ? fieldText(value) : value}
        placeholder=${placeholder ?? nothing}
        ?readonly=${readonly}
        ?required=${!optional}
        aria-invalid=${error !== undefined}
        autocomplete=${autocomplete}
        autocapitalize="none"
        spellcheck="false"
      />`;
  return html`${heading && html`<p class="caption">${heading}</p>`}${field(label, control, { hint, error })}`;
}
