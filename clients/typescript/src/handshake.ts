import type { Handshake } from './channel.ts';
import { Problem, request, UNTRUSTED } from './request.ts';

/**
 * The WebSocket API hides why a handshake failed, so this repeats it as a plain request to find out.
 *
 * @param rejected discards the token in these headers, and returns whether a new one can be obtained
 */
export function handshakeAt(
  url: URL,
  headers: Handshake['headers'],
  rejected: (sent: Readonly<Record<string, string>>) => boolean,
): Handshake {
  const probe = async (): Promise<unknown> => {
    const sent = await headers();
    return request(url, 'GET', undefined, sent).catch(async (error: Problem) =>
      error.status === 401 && rejected(sent) ? request(url, 'GET', undefined, await headers()) : error,
    );
  };
  return {
    headers,
    refusal: async (known) => {
      const error = known ?? (await probe().catch((thrown: unknown) => thrown));
      if (error instanceof Problem) {
        return [401, 403].includes(error.status) || error.code === UNTRUSTED ? error : undefined;
      }
      return known === undefined
        ? undefined
        : new Problem(0, 'not-authenticated', `Invalid credentials: ${String(known)}`);
    },
  };
}
