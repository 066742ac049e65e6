import { pathOf, type Caller } from './request.ts';
import type { Schema } from './types.ts';

type AlertList = Schema<'AlertList'>;

/** The alerts of the signed-in user, which wait on the server, and the webhook that gets what fires. */
export class Alerts {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** Alerts, firings and webhook. If they still have the given version, the answer has nothing else. */
  async list(version?: string): Promise<AlertList> {
    return this.caller.call('GET', pathOf('/v1/alerts', { version }));
  }

  /** Creates an alert with an id of your choice, or replaces the one that has it. */
  async set(id: string, alert: Schema<'NewAlert'>): Promise<Schema<'Alert'>> {
    return this.caller.call('PUT', `/v1/alerts/${encodeURIComponent(id)}`, alert, { repeatable: true });
  }

  async delete(id: string): Promise<AlertList> {
    return this.caller.call('DELETE', `/v1/alerts/${encodeURIComponent(id)}`, undefined, { repeatable: true });
  }

  /** Marks the firing with this number and all before it. */
  async markSeen(number: number): Promise<AlertList> {
    return this.caller.call('PUT', '/v1/firings/seen', { number }, { repeatable: true });
  }

  /** Only this answer has the secret that signs the requests. */
  async setWebhook(url: string): Promise<Schema<'AlertWebhook'>> {
    return this.caller.call('PUT', '/v1/webhook', { url });
  }

  async deleteWebhook(): Promise<AlertList> {
    return this.caller.call('DELETE', '/v1/webhook', undefined, { repeatable: true });
  }

  async testWebhook(): Promise<Schema<'WebhookOutcome'>> {
    return this.caller.call('POST', '/v1/webhook/test');
  }
}
