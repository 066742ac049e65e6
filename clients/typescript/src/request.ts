import type { Answer, Method } from './types.ts';

const TIMEOUT = 15_000;
/** Reports and queries may take longer. The server ends them itself after 30 s at most, with an error that says why. */
const QUERY_TIMEOUT = 35_000;
const QUERY = /\/v1\/(reports|history)\//;

/** The header that asks the gateway to keep the session in a cookie. */
export const PAGE_HEADER = 'bourse-page';

/**
 * An error of the API. `code` is stable, `message` is a sentence for people, and `field` names the wrong field if there
 * is one. The status is 0 if there was no answer.
 */
export class Problem extends Error {
  override readonly name = 'Problem';
  readonly status: number;
  readonly code: string;
  readonly field: string | undefined;
  /** Seconds to wait before the next attempt. */
  readonly retryAfter: number;

  constructor(
    status: number,
    code: string,
    message: string,
    more: { readonly field?: string | undefined; readonly retryAfter?: number; readonly cause?: unknown } = {},
  ) {
    super(message, { cause: more.cause });
    this.status = status;
    this.code = code;
    this.field = more.field;
    this.retryAfter = more.retryAfter ?? 0;
  }
}

/** Makes an error from problem details, in an answer or in a message of a WebSocket. */
export function problemOf(status: number, details: unknown, retryAfter = 0): Problem {
  const { code, detail, title, field } = (details ?? {}) as Partial<Record<string, string>>;
  const message = detail ?? title ?? `The server returned HTTP ${status}.`;
  return new Problem(status, code ?? 'http-error', message, { field, retryAfter });
}

/** Parameters of a call. Undefined ones are left out. */
export type Query = Readonly<Record<string, string | number | undefined>>;

/** Adds parameters to a path. */
export function pathOf<Path extends string>(path: Path, query: Query): `${Path}?${string}` {
  const parameters = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  );
  return `${path}?${new URLSearchParams(parameters)}`;
}

/** Sends one request and returns its answer. Throws a Problem if it fails. */
export async function request(
  url: URL,
  method: string,
  body: string | undefined,
  headers: Readonly<Record<string, string>>,
  signal?: AbortSignal,
): Promise<unknown> {
  const timeout = AbortSignal.timeout(QUERY.test(url.pathname) ? QUERY_TIMEOUT : TIMEOUT);
  let response: Response;
  let text: string;
  try {
    response = await fetch(url, {
      method,
      headers: {
        accept: 'application/json',
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...headers,
      },
      ...(body === undefined ? {} : { body }),
      cache: 'no-store',
      credentials: PAGE_HEADER in headers ? 'same-origin' : 'omit',
      signal: signal === undefined ? timeout : AbortSignal.any([signal, timeout]),
    });
    text = await response.text();
  } catch (error) {
    if (signal?.aborted === true) {
      throw error;
    }
    throw new Problem(0, 'connection-lost', 'The server is not responding.', { cause: error });
  }
  if (response.ok) {
    return text === '' ? undefined : JSON.parse(text);
  }
  throw problemOf(response.status, objectOf(text), Number(response.headers.get('retry-after') ?? 0));
}

/** Returns undefined if the text is not JSON, for example the answer of a proxy. */
function objectOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export interface CallOptions {
  /** Whether the call can be sent again if its outcome is unknown. GET calls can. */
  readonly repeatable?: boolean;
  readonly signal?: AbortSignal;
  /** A code of the second factor, for a call that asks for one. */
  readonly code?: string;
}

/** Makes the calls of the API. */
export interface Caller {
  call<M extends Method, Path extends string>(
    method: M,
    path: Path,
    body?: unknown,
    options?: CallOptions,
  ): Promise<Answer<M, Path>>;
}
