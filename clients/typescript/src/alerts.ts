import { pathOf, type Caller } from './request.ts';
import type { Schema } from './types.ts';

type AlertList = Schema<'AlertList'>;

/** Manages the current user's server-side alerts and their webhook. */
export class Alerts {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** Returns alerts, firings and the webhook. If `version` is still current, only the version is returned. */
  async list(version?: string): Promise<AlertList> {
    return this.caller.call('GET', pathOf('/v1/alerts', { version }));
  }

  /** Creates or replaces the alert with the given client-chosen ID. */
  async set(id: string, alert: Schema<'NewAlert'>): Promise<Schema<'Alert'>> {
    return this.caller.call('PUT', `/v1/alerts/${encodeURIComponent(id)}`, alert, { repeatable: true });
  }

  async delete(id: string): Promise<AlertList> {
    return this.caller.call('DELETE', `/v1/alerts/${encodeURIComponent(id)}`, undefined, { repeatable: true });
  }

  /** Marks all firings up to and including this number as seen. */
  async markSeen(number: number): Promise<AlertList> {
    return this.caller.call('PUT', '/v1/firings/seen', { number }, { repeatable: true });
  }

  /** Sets the webhook URL. The signing secret is returned only in this response. */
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
