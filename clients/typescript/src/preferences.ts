import type { Caller } from './request.ts';

/** The named JSON documents of the signed-in user, such as layouts. The last write of a name wins. */
export class Preferences {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  async names(): Promise<readonly string[]> {
    return (await this.caller.call('GET', '/v1/preferences')).names;
  }

  /** Returns a document, or undefined if there is none. The server does not check its form. */
  async get<T = unknown>(name: string): Promise<T | undefined> {
    const { content } = await this.caller.call('GET', pathOfName(name));
    return content === undefined ? undefined : (JSON.parse(content) as T);
  }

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
