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
  hint: 'Keep them only if you created all of them. Your other sessions will be logged out.',
};

const RENEW: Form = {
  title: 'New recovery codes',
  text: 'Your current recovery codes will stop working.',
  inputs: [PASSWORD],
  action: 'New recovery codes',
  submit: (values) => change('POST', '/v1/user/recoveryCodes', values),
  next: ({ recoveryCodes }: Schema<'RecoveryCodes'>) => showRecoveryCodes(recoveryCodes),
};

const REMOVE: Form = {
  title: 'Remove two-factor authentication',
  text: 'You will log in with only your password. A real market requires 2FA for withdrawals.',
  action: 'Remove',
  danger: true,
  done: 'Two-factor authentication removed.',
  submit: () => change('DELETE', PATH),
};

/** Lets the user set up a second factor, or shows what can be done with the present one. */
export function openSecondFactor(): void {
  attempt(get(PATH).then((state) => (state.enrolled ? showState(state) : openForm(enrolment(state)))));
}

async function showState(state: Schema<'SecondFactor'>): Promise<unknown> {
  const forms = [RENEW, enrolment(state), ...(state.required ? [] : [REMOVE])];
  const chosen = await openDialog<Form>(
    'Two-factor authentication',
    (close) =>
      html`<div class="stack console-form">
        <p>Your authenticator app is set up. Recovery codes left: <b>${state.recoveryCodesLeft}</b>.</p>
        <div class="console-buttons">
          ${forms.map((form) => html`<button type="button" class="button" @click=${() => close(form)}>${form === RENEW || form === REMOVE ? form.action : 'Replace app'}</button>`)}
        </div>
      </div>`,
  );
  return chosen && openForm(chosen);
}

function enrolment({ enrolled, required }: Schema<'SecondFactor'>): Form {
  const why = `${required ? 'Your role requires 2FA. ' : ''}Protect your account against password theft by requiring a code from an authenticator app for every login and withdrawal.`;
  return {
    title: enrolled ? 'Replace your authenticator app' : 'Set up two-factor authentication',
    text: enrolled ? 'Your current app and recovery codes keep working until you confirm the new app.' : why,
    inputs: [PASSWORD],
    action: 'Continue',
    submit: (values) => trading.bourse.call('POST', PATH, values),
    next: (begun: Schema<'Enrolment'>) => openForm(confirmation(begun)),
  };
}

function confirmation({ secret, uri, enrolmentToken }: Schema<'Enrolment'>): Form {
  return {
    title: 'Scan the QR code',
    text: html`<p>Scan the code with your authenticator app, or enter the key below manually.</p>
      ${qrCode(uri)}
      <code class="factor-secret" data-testid="factor-secret">${secret.match(/.{4}/g)?.join(' ')}</code>`,
    inputs: [
      { name: 'code', label: 'Code', hint: 'The 6-digit code from your app', autocomplete: 'one-time-code' },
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
          If you lose your phone, you can use each recovery code once instead of a 2FA code. Store them somewhere safe.
          They will not be shown again.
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
