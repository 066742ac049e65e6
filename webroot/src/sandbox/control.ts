/* The calls below /v1/sandbox, and their latest results. */
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { PAGE_HEADER, problemOf } from '../../../clients/typescript/src/request.ts';
import { trading } from '../account/trading.ts';
import { stored } from '../kit/storage.ts';
import { Value } from '../kit/value.ts';

export interface SandboxTrader {
  readonly name: string;
  readonly key: string;
  readonly secret: string;
  readonly url: string;
}

export interface SandboxState {
  /** The market's time in microseconds. */
  readonly time: number;
  readonly paused: boolean;
  readonly speed: string;
  readonly seed: number;
  readonly saves: readonly string[];
  readonly fixPort: number;
  readonly traders: readonly SandboxTrader[];
}

/** Empty until the user has shown it. */
export const token = stored('sandbox-token', '');
/** Undefined without a token that the sandbox accepts. */
export const state = new Value<SandboxState | undefined>(undefined);

/** Counts the answered calls that changed the sandbox, so that a state requested before the last one is discarded. */
let changes = 0;

/** Waits without a limit, because a step to the close can take minutes. */
export async function control(method: string, path: string, body?: object, bearer = token.value): Promise<unknown> {
  const headers = {
    authorization: `Bearer ${bearer}`,
    [PAGE_HEADER]: location.origin,
    'content-type': 'application/json',
  };
  const response = await fetch(`v1/sandbox${path}`, {
    method,
    headers,
    body: body ? JSON.stringify(body) : null,
    cache: 'no-store',
  }).catch((cause: unknown) => {
    throw new Problem(0, 'connection-lost', 'The sandbox is not responding.', { cause });
  });
  const answer: unknown = await response.json().catch(() => undefined);
  if (!response.ok) {
    throw problemOf(response.status, answer);
  }
  return answer;
}

/** Makes a call that answers with the state after it. */
export async function drive(call: string, body?: object): Promise<void> {
  const after = (await control('POST', `/${call}`, body)) as SandboxState;
  changes++;
  state.set(after);
}

/** Reads the state, which programs change too. Forgets the token of an earlier sandbox at this address. */
export async function refresh(): Promise<void> {
  const [before, used] = [changes, token.value];
  try {
    const read = used === '' ? undefined : ((await control('GET', '')) as SandboxState);
    if (before === changes) {
      state.set(read);
    }
  } catch (error) {
    if (!isRefusal(error)) {
      throw error;
    }
    if (token.value === used) {
      token.set('');
    }
  }
}

/** Keeps a token if it is right, and signs in as the first trader, whose key most programs use. */
export async function unlock(given: string): Promise<void> {
  const read = (await control('GET', '', undefined, given).catch((error: unknown) => {
    throw isRefusal(error) ? new Problem(401, 'wrong-token', 'Invalid sandbox token.', { field: 'token' }) : error;
  })) as SandboxState;
  changes++;
  token.set(given);
  state.set(read);
  await signInAs(read.traders[0]?.name ?? 'operator');
}

export async function signInAs(trader: string): Promise<void> {
  await control('POST', '/session', { trader });
  await trading.session.signInByCookie();
}

/** A seed as a number. Any other text stays as it is, so that the sandbox says what is wrong with it. */
export function seedOf(text = ''): number | string {
  return text !== '' && Number.isSafeInteger(Number(text)) ? Number(text) : text;
}

/** The trader who is signed in, or else the first one. */
export function watchedTrader({ traders }: SandboxState): string {
  return (traders.find(({ name }) => name === trading.session.user) ?? traders[0])?.name ?? '';
}

function isRefusal(error: unknown): boolean {
  return error instanceof Problem && error.status === 401;
}
