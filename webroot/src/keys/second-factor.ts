import { html, type TemplateResult } from 'lit';
import { encode } from 'uqr';
import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { change, get, outdated } from '../console/calls.ts';
import { attempt, openForm, type Form, type Input } from '../console/form.ts';
import { openDialog } from '../kit/dialog.ts';
import { saveFile } from '../kit/download.ts';
import './second-factor.css';

const { session } = trading;
const PATH = '/v1/user/secondFactor';
/** The empty modules around a QR code that its standard asks for. */
const QUIET_ZONE = 4;

const PASSWORD: Input = { name: 'password', label: 'Password', type: 'password', autocomplete: 'current-password' };
const KEYS: Input = {
  name: 'keys',
  label: 'Your API keys',
  options: [
    ['revoke', 'Revoke them'],
    ['keep', 'Keep them'],
  ],
  hint: 'Keep them only if you have created them all. Your other sessions end.',
};

const RENEW: Form = {
  title: 'New recovery codes',
  text: 'Your present recovery codes stop working.',
  inputs: [PASSWORD],
  action: 'New recovery codes',
  submit: (values) => change('POST', '/v1/user/recoveryCodes', values),
  next: ({ recoveryCodes }: Schema<'RecoveryCodes'>) => showRecoveryCodes(recoveryCodes),
};

const REMOVE: Form = {
  title: 'Remove your second factor',
  text: 'Your password alone will sign you in. A real market allows no withdrawals without a second factor.',
  action: 'Remove',
  danger: true,
  done: 'Your second factor is removed.',
  submit: () => change('DELETE', PATH),
};

/** Lets the user set up a second factor, or shows what can be done with the present one. */
export function openSecondFactor(): void {
  attempt(get(PATH).then((state) => (state.enrolled ? showState(state) : openForm(enrolment(state)))));
}

async function showState(state: Schema<'SecondFactor'>): Promise<unknown> {
  const forms = [RENEW, enrolment(state), ...(state.required ? [] : [REMOVE])];
  const chosen = await openDialog<Form>(
    'Second factor',
    (close) =>
      html`<div class="stack console-form">
        <p>Your authenticator app is set up. Recovery codes left: <b>${state.recoveryCodesLeft}</b>.</p>
        <div class="console-buttons">
          ${forms.map((form) => html`<button type="button" class="button" @click=${() => close(form)}>${form === RENEW || form === REMOVE ? form.action : 'Replace the app'}</button>`)}
        </div>
      </div>`,
  );
  return chosen && openForm(chosen);
}

function enrolment({ enrolled, required }: Schema<'SecondFactor'>): Form {
  const why = `${required ? 'Your role needs a second factor. ' : ''}An authenticator app on your phone shows a code for each sign-in and withdrawal, so that a stolen password is not enough.`;
  return {
    title: enrolled ? 'Replace your authenticator app' : 'Set up a second factor',
    text: enrolled ? 'The present app and its recovery codes work until you have confirmed the new one.' : why,
    inputs: [PASSWORD],
    action: 'Continue',
    submit: (values) => trading.bourse.call('POST', PATH, values),
    next: (begun: Schema<'Enrolment'>) => openForm(confirmation(begun)),
  };
}

function confirmation({ secret, uri, enrolmentToken }: Schema<'Enrolment'>): Form {
  return {
    title: 'Scan the QR code',
    text: html`<p>Scan it with your authenticator app, or type the key below it into the app.</p>
      ${qrCode(uri)}
      <code class="factor-secret" data-testid="factor-secret">${secret.match(/.{4}/g)?.join(' ')}</code>`,
    inputs: [
      { name: 'code', label: 'Code', hint: 'The six digits that the app shows now', autocomplete: 'one-time-code' },
      ...(session.state === 'enrolling' ? [] : [KEYS]),
    ],
    action: 'Confirm',
    submit: ({ code, keys }) =>
      session.confirmSecondFactor({ enrolmentToken, code, keepKeys: keys === 'keep' }).finally(() => outdated.emit()),
    next: showRecoveryCodes,
  };
}

function qrCode(text: string): TemplateResult {
  const { data, size } = encode(text, { ecc: 'M', border: QUIET_ZONE });
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  return html`<svg
    class="factor-qr"
    role="img"
    aria-label="QR code"
    viewBox="0 0 ${size} ${size}"
    shape-rendering="crispEdges"
  >
    <path d=${squares.join('')} />
  </svg>`;
}

function showRecoveryCodes(codes: readonly string[]): Promise<void> {
  const save = (): void => saveFile(new Blob([`${codes.join('\n')}\n`]), `bourse-recovery-codes-${session.user}.txt`);
  return openDialog(
    'Your recovery codes',
    (close) =>
      html`<div class="stack console-form">
        <p>
          If you lose your phone, each of these works once in place of a code. Keep them in a safe place. They cannot be
          shown again.
        </p>
        <ul class="factor-codes">
          ${codes.map((code) => html`<li><code>${code}</code></li>`)}
        </ul>
        <div class="actions">
          <button type="button" class="button" autofocus @click=${save}>Download</button>
          <button type="button" class="button primary" @click=${() => close()}>Done</button>
        </div>
      </div>`,
  );
}
