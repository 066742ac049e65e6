import type { Caller } from './request.ts';
import { randomId } from './signature.ts';
import type { Schema } from './types.ts';

/** A change to one item in a document. The path consists of property names and array element IDs. */
export interface PreferenceChange {
  readonly operation: Schema<'PreferenceChange'>['operation'];
  readonly path: readonly string[];
  readonly content?: unknown;
}

/** A document with its version. Both are undefined if the user has none. */
export interface Versioned<T> {
  readonly document: T | undefined;
  readonly version: string | undefined;
}

/** Stores named JSON documents, such as layouts, for the current user. */
export class Preferences {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  async names(): Promise<readonly string[]> {
    return (await this.caller.call('GET', '/v1/preferences')).names;
  }

  /** Returns each document's version by name, so that one request detects changes made elsewhere. */
  async versions(): Promise<Readonly<Record<string, string>>> {
    return (await this.caller.call('GET', '/v1/preferences')).versions;
  }

  /** Returns a document, or undefined if there is none. The server does not validate its structure. */
  async get<T = unknown>(name: string): Promise<T | undefined> {
    return (await this.getVersioned<T>(name)).document;
  }

  async getVersioned<T = unknown>(name: string): Promise<Versioned<T>> {
    return versioned(await this.caller.call('GET', pathOfName(name)));
  }

  /** Updates up to 100 items and leaves the rest unchanged. `id` is an idempotency key. */
  async merge<T = unknown>(name: string, changes: readonly PreferenceChange[], id = randomId()): Promise<Versioned<T>> {
    const body = { id, changes: changes.map((change) => ({ ...change, content: JSON.stringify(change.content) })) };
    return versioned(await this.caller.call('POST', pathOfName(name), body, { repeatable: true }));
  }

  /** Replaces the whole document, overwriting changes made elsewhere. */
  async put(name: string, document: unknown): Promise<void> {
    await this.caller.call('PUT', pathOfName(name), { content: JSON.stringify(document) }, { repeatable: true });
  }

  async delete(name: string): Promise<void> {
    await this.caller.call('DELETE', pathOfName(name), undefined, { repeatable: true });
  }
}

function pathOfName(name: string): `/v1/preferences/${string}` {
  return `/v1/preferences/${encodeURIComponent(name)}`;
}

function versioned<T>({ content, version }: Schema<'Preference'>): Versioned<T> {
  return { document: content === undefined ? undefined : (JSON.parse(content) as T), version };
}
