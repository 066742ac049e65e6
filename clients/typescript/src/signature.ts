const encoder = new TextEncoder();

/** A signature with an API key, as in docs/reference/protocol/exchange-rest.md. */
export interface Signature {
  readonly key: string;
  readonly timestamp: string;
  readonly nonce: string;
  readonly signature: string;
}

/** Signs a request. `target` is its path and query. Browsers can only do this on pages with TLS. */
export async function sign(
  key: string,
  secret: string,
  method: string,
  target: string,
  body: string,
): Promise<Signature> {
  const timestamp = String(Date.now() * 1_000);
  const nonce = randomId();
  const digest = hexOf(new Uint8Array(await crypto.subtle.digest('SHA-256', encoder.encode(body))));
  const text = [method, target, timestamp, nonce, digest].join('\n');
  const bytes = Uint8Array.from(atob(secret.replaceAll('-', '+').replaceAll('_', '/')), (one) => one.charCodeAt(0));
  const signer = await crypto.subtle.importKey('raw', bytes, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);
  const signature = new Uint8Array(await crypto.subtle.sign('HMAC', signer, encoder.encode(text)));
  return { key, timestamp, nonce, signature: base64UrlOf(signature) };
}

/** Returns 32 random hexadecimal digits. Pages without TLS have no `crypto.randomUUID`. */
export function randomId(): string {
  return hexOf(crypto.getRandomValues(new Uint8Array(16)));
}

function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function base64UrlOf(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}
