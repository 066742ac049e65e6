import type { Answer, Method } from './types.ts';

const TIMEOUT = 15_000;
/** Reports and queries may take longer. The server ends them itself after 30 s at most, with an error that says why. */
const QUERY_TIMEOUT = 35_000;
const QUERY = /\/v1\/(reports|history)\//;

/** The error code for a server certificate that cannot be verified. */
export const UNTRUSTED = 'untrusted-certificate';

/** The header that asks the gateway to keep the session in a cookie. */
export const PAGE_HEADER = 'bourse-page';

/**
 * An API error. `code` is a stable identifier to match on, `message` is human-readable, and `field` is the invalid
 * request field, if any. `status` is the HTTP status, or 0 if there was no response.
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

/** Creates an error from the problem details in an HTTP response or WebSocket message. */
export function problemOf(status: number, details: unknown, retryAfter = 0): Problem {
  const { code, detail, title, field } = (details ?? {}) as Partial<Record<string, string>>;
  const message = detail ?? title ?? `The server returned HTTP ${status}.`;
  return new Problem(status, code ?? 'http-error', message, { field, retryAfter });
}

/** Query parameters. Undefined values are omitted. */
export type Query = Readonly<Record<string, string | number | undefined>>;

/** Adds parameters to a path. */
export function pathOf<Path extends string>(path: Path, query: Query): `${Path}?${string}` {
  const parameters = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  );
  return `${path}?${new URLSearchParams(parameters)}`;
}

/** Sends one request and returns the response. Throws a `Problem` on failure. */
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
    const { code = '', message } = (error as { cause?: Partial<Record<string, string>> }).cause ?? {};
    if (/CERT|UNABLE_TO_VERIFY/.test(code)) {
      throw new Problem(0, UNTRUSTED, `${message}. To trust a private CA, set NODE_EXTRA_CA_CERTS.`, { cause: error });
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
  /** Marks the request as idempotent, so that it is retried if the outcome is unknown. This is the default for GET. */
  readonly repeatable?: boolean;
  readonly signal?: AbortSignal;
  /** A 2FA code, for endpoints that require one. */
  readonly code?: string;
}

/** Sends REST API requests. */
export interface Caller {
  call<M extends Method, Path extends string>(
    method: M,
    path: Path,
    body?: unknown,
    options?: CallOptions,
  ): Promise<Answer<M, Path>>;
}
