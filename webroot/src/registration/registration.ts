import { html, nothing, type TemplateResult } from 'lit';
import { Problem, randomId } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { get } from '../console/calls.ts';
import { attempt, openForm, type Form } from '../console/form.ts';
import { badge } from '../console/parts.ts';
import { filled, type Values } from '../console/values.ts';
import { formatPlain } from '../format/number.ts';
import { fieldDate } from '../format/time.ts';
import { facts } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { poll } from '../kit/schedule.ts';
import { configuration } from '../shell/services.ts';
import { countries, readDocument, type Verification } from './documents.ts';
import './registration.css';

const { bourse, session, account } = trading;

const STEPS = ['User', 'Documents', 'Verification'];
const CHECK_EVERY = 1_000;
/** The default of gateway.max-document. It is checked first, because the account is opened before a file is sent. */
const MAX_BYTES = 2_000_000;

const EXPLANATIONS: Record<Verification['verification'], string> = {
  none: 'You have not submitted any documents yet.',
  pending: 'Your documents are under review. You can close this window and come back later.',
  verified: 'Your account is ready. Deposit funds to start trading.',
  rejected: 'Your documents were not accepted. You can submit new ones.',
  suspended: 'Your account is suspended. Contact the exchange operator.',
};

/** Leads from a new user to a verified account. It continues at the first step that is not done. */
export function openRegistration(): void {
  attempt(register());
}

async function register(): Promise<void> {
  if (session.state !== 'in' && !(await openForm(userForm()))) {
    return;
  }
  // Without trading, a user needs no account and no identity check.
  while (configuration.value.trading) {
    const verification = await ownVerification();
    const next = verification === undefined ? 'documents' : await showStatus(verification);
    account.reload();
    if (next === 'deposit') {
      await openForm(await depositForm());
    }
    if (next !== 'documents' || !(await openForm(documentsForm(verification?.legalName)))) {
      return;
    }
  }
}

/** Returns undefined if the user has no account. */
async function ownVerification(): Promise<Verification | undefined> {
  try {
    const own = await get('/v1/account');
    return await get(`/v1/verifications/${own.account}`);
  } catch (error) {
    if (error instanceof Problem && ['no-account', 'unknown-account'].includes(error.code)) {
      return undefined;
    }
    throw error;
  }
}

function steps(current: string): TemplateResult {
  return html`<ol class="registration-steps">
    ${STEPS.map((step) => html`<li aria-current=${step === current ? 'step' : nothing}>${step}</li>`)}
  </ol>`;
}

function userForm(): Form {
  return {
    title: 'Open an account',
    ...(configuration.value.trading && { text: steps('User') }),
    inputs: [
      {
        name: 'user',
        label: 'Username',
        autocomplete: 'username',
        hint: '3 to 32 lowercase letters, digits, dots, dashes or underscores',
      },
      {
        name: 'password',
        label: 'Password',
        type: 'password',
        hint: 'At least 12 characters. Common passwords are not allowed.',
      },
      { name: 'repeated', label: 'Confirm password', type: 'password' },
    ],
    action: 'Continue',
    submit: async ({ user, password, repeated }) => {
      check(password === repeated, 'repeated', 'The passwords do not match.');
      await bourse.call('POST', '/v1/user', { user, password });
      await session.signIn(user, password);
    },
  };
}

function documentsForm(legalName: string | undefined): Form {
  const note = configuration.value.demo
    ? 'This exchange is a simulation and accepts any file. Do not upload real documents.'
    : 'The files are stored encrypted. Only operators, auditors and the identity service can read them.';
  return {
    title: 'Verify your identity',
    text: html`${steps('Documents')}
      <p>${note}</p>`,
    inputs: [
      {
        name: 'legalName',
        label: 'Full name',
        value: legalName,
        autocomplete: 'name',
        hint: 'As shown on your document. Withdrawals are paid to this name.',
      },
      {
        name: 'type',
        label: 'Document type',
        options: ['passport', 'identity-card', 'driving-licence', 'residence-permit'],
      },
      { name: 'country', label: 'Country', options: [['', 'Select…'], ...countries()] },
      { name: 'expires', label: 'Expiry date (optional)', type: 'date', optional: true },
      { name: 'identity', label: 'Document image or PDF', type: 'file', hint: 'Up to 2 MB' },
      { name: 'address', label: 'Proof of address (optional)', type: 'file', optional: true },
    ],
    action: 'Submit documents',
    submit: sendDocuments,
  };
}

async function sendDocuments({ legalName, type, country, expires }: Values, data: FormData): Promise<void> {
  check(expires === '' || expires >= fieldDate(Date.now()), 'expires', 'This document has expired.');
  const described = { identity: filled({ type, country, expires }), address: { type: 'proof-of-address', country } };
  const uploads = [];
  for (const [name, description] of Object.entries(described)) {
    const file = data.get(name) as File;
    if (file.name !== '') {
      check(
        file.size > 0 && file.size <= MAX_BYTES,
        name,
        `The file size must be between 1 byte and 2 MB, but is ${formatPlain(file.size, 0)} bytes.`,
      );
      uploads.push({ ...description, ...(await readDocument(file)) });
    }
  }
  // An identity service may have verified the account after an attempt whose files did not arrive.
  if ((await ownVerification())?.verification !== 'verified') {
    await bourse.call('POST', '/v1/account', {
      legalName,
      documents: uploads.map(({ content, ...description }) => description),
    });
  }
  for (const { sha256, content } of uploads) {
    await bourse.call('PUT', `/v1/account/documents/${sha256}`, { content }, { repeatable: true });
  }
}

/** Follows the verification, and returns what the user wants to do next. */
async function showStatus(first: Verification): Promise<'documents' | 'deposit' | undefined> {
  let latest = first;
  let redraw: () => void;
  const answer = openDialog<'documents' | 'deposit'>('Your account', (close, update) => {
    redraw = update;
    const { verification, reason, documents } = latest;
    const isReady = verification === 'verified';
    return html`<div class="stack console-form">
      ${steps('Verification')}
      <p role="status">${EXPLANATIONS[verification]}</p>
      ${facts({ Account: latest.account, Name: latest.legalName, Status: badge(verification), Reason: reason || undefined, Documents: documents.map(({ fileName }) => fileName).join(', ') })}
      <div class="actions">
        <button type="button" class="button" @click=${() => close()}>Close</button>
        <button
          type="button"
          class="button ${verification === 'pending' ? '' : 'primary'}"
          ?hidden=${verification === 'suspended'}
          @click=${() => close(isReady ? 'deposit' : 'documents')}
        >
          ${isReady ? 'Deposit funds' : 'Submit new documents'}
        </button>
      </div>
    </div>`;
  });
  const closed = new AbortController();
  const follow = async (): Promise<void> => {
    latest = await get(`/v1/verifications/${first.account}`);
    redraw();
  };
  poll(CHECK_EVERY, follow, closed.signal);
  return answer.finally(() => closed.abort());
}

async function depositForm(): Promise<Form> {
  const { instruments } = await get('/v1/instruments');
  const currencies = [...new Set(instruments.flatMap(({ quote }) => quote ?? []))];
  const reference = randomId();
  return {
    title: 'Deposit funds',
    inputs: [
      {
        name: 'amount',
        label: 'Amount',
        value: configuration.value.demo ? '10000' : '',
        hint: 'Large amounts require operator approval.',
      },
      { name: 'asset', label: 'Currency', options: currencies.map((currency) => [currency, currency]) },
    ],
    action: 'Request deposit',
    done: 'Deposit requested. Your balance will update when the payment arrives.',
    submit: (values) => bourse.call('POST', '/v1/deposits/requests', { ...values, reference }, { repeatable: true }),
  };
}

function check(isValid: boolean, field: string, message: string): void {
  if (!isValid) {
    throw new Problem(400, 'invalid-field', message, { field });
  }
}
