import type { Schema } from '../../../clients/typescript/src/bourse.ts';

/* The documents with which a trader proves an identity. */

/** Codes that name a group of countries, or none. */
const NO_COUNTRIES = ['EU', 'EZ', 'QO', 'UN', 'XA', 'XB', 'ZZ'];
const LETTERS = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
/** Bytes that are passed as the arguments of one call. */
const CHUNK = 8_192;

export type KycDocument = Verification['documents'][number];

export type Verification = Schema<'Verification'>;

/** Returns the description of a file, and its content as the API takes it. */
export async function readDocument(
  file: File,
): Promise<Pick<KycDocument, 'fileName' | 'bytes' | 'sha256'> & { content: string }> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  const sha256 = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
  let binary = '';
  for (let start = 0; start < bytes.length; start += CHUNK) {
    binary += String.fromCharCode(...bytes.subarray(start, start + CHUNK));
  }
  return { fileName: file.name, bytes: bytes.length, sha256, content: btoa(binary) };
}

export function fromBase64(content: string): Uint8Array<ArrayBuffer> {
  const binary = atob(content);
  return new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
}

/** Codes and names of today's countries, ordered by name. */
export function countries(): readonly (readonly [code: string, name: string])[] {
  const names = new Intl.DisplayNames('en', { type: 'region' });
  return LETTERS.flatMap((first) => LETTERS.map((second) => first + second))
    .map((code) => [code, names.of(code) ?? code] as const)
    .filter(
      ([code, name]) => name !== code && !NO_COUNTRIES.includes(code) && new Intl.Locale(`und-${code}`).region === code,
    )
    .sort(([, left], [, right]) => left.localeCompare(right, 'en'));
}
