import type { Clock } from './clock.ts';
import { Problem } from './request.ts';
import type { Role, Schema } from './types.ts';

/** Part of the lifetime of the tokens after which they are renewed. */
const RENEW_AT = 0.75;
const RENEW_AGAIN_AFTER = 3_000;

type Tokens = Schema<'Tokens'>;

export interface Credentials {
  readonly user: string;
  readonly password: string;
}

/** Sends one request to the server, with an access token or without. */
export type Send = (method: string, path: string, body?: unknown, token?: string, code?: string) => Promise<unknown>;

/**
 * Holds a user's tokens and refreshes them on demand. A session with stored credentials logs in automatically.
 * Otherwise, call `signIn`; `ended` is then called if the session cannot be refreshed.
 */
export class Session {
  /** Changes on every login and logout. Requests from an earlier session are not retried and return no result. */
  epoch = 0;

  private readonly send: Send;
  private readonly clock: Clock;
  private readonly credentials: Credentials | undefined;
  private readonly ended: () => void;
  private tokens: Tokens | undefined;
  private renewing: Promise<void> | undefined;
  private renewAt = -Infinity;
  private expiresAt = -Infinity;

  constructor(send: Send, clock: Clock, credentials: Credentials | undefined, ended: () => void) {
    this.send = send;
    this.clock = clock;
    this.credentials = credentials;
    this.ended = ended;
  }

  /** The user, or an empty string when logged out. */
  get user(): string {
    return this.tokens?.user ?? '';
  }

  /** The login name. It differs from `user` for a demo account that was saved under a username. */
  get displayName(): string {
    return this.tokens?.signInName ?? this.user;
  }

  /** Whether this is a demo account without a password, which is lost with its session. */
  get isUnnamedDemo(): boolean {
    return this.tokens?.demo === true && this.tokens.signInName === undefined;
  }

  get role(): Role | undefined {
    return this.tokens?.role;
  }

  get isOpen(): boolean {
    return this.tokens !== undefined;
  }

  /** Whether the user's role requires 2FA enrolment before the session can be used for anything else. */
  get mustEnrol(): boolean {
    return this.tokens?.mustEnrol === true;
  }

  /** Logs in, with a code if the user has 2FA enabled. The password is not stored. */
  async signIn(user: string, password: string, code?: string): Promise<void> {
    this.begin((await this.send('POST', '/v1/session', { user, password }, undefined, code)) as Tokens);
  }

  /** Sets an invited user's password and logs in. */
  async acceptInvitation(user: string, token: string, password: string): Promise<void> {
    this.begin((await this.send('POST', '/v1/invitations/accept', { user, token, password })) as Tokens);
  }

  /** Completes 2FA enrolment and returns the recovery codes. The server issues a new session. */
  async confirmSecondFactor(confirmation: Schema<'EnrolmentConfirmation'>): Promise<readonly string[]> {
    const { epoch } = this;
    const sent = this.send('PUT', '/v1/user/secondFactor', confirmation, await this.token());
    const confirmed = (sent as Promise<Schema<'Enrolled'>>).then(({ recoveryCodes, ...tokens }) => {
      if (epoch === this.epoch) {
        this.take(tokens);
      }
      return recoveryCodes;
    });
    // A call that finds the old session ended waits for the new one.
    const done = (): void => (this.renewing = undefined);
    this.renewing = confirmed.then(done, done);
    return confirmed;
  }

  /** Creates a demo account with virtual funds and logs in. */
  async signInAsDemo(): Promise<void> {
    this.begin((await this.send('POST', '/v1/demo')) as Tokens);
  }

  /** Sets a username and password for the demo account. The session stays valid. */
  async nameDemo(user: string, password: string): Promise<void> {
    const { epoch } = this;
    await this.send('PUT', '/v1/demo', { user, password }, await this.token());
    // Wait for a renewal in progress, whose new tokens must be stored first because the old ones are spent.
    await this.renewing?.catch(() => undefined);
    if (epoch === this.epoch && this.tokens !== undefined) {
      this.tokens = { ...this.tokens, signInName: user };
    }
  }

  /** Resumes the session stored in the cookie. Returns false if the user logged in or out in the meantime. */
  async resume(): Promise<boolean> {
    const { epoch } = this;
    const tokens = (await this.send('PUT', '/v1/session', {})) as Tokens;
    if (epoch !== this.epoch) {
      return false;
    }
    this.begin(tokens);
    return true;
  }

  /** Discards the local tokens. The session stays valid on the server. */
  forget(): void {
    this.epoch++;
    this.tokens = undefined;
  }

  /** Discards the local tokens, then ends the session on the server. */
  async signOut(): Promise<void> {
    const token = this.tokens?.accessToken;
    this.forget();
    if (token !== undefined) {
      await this.send('DELETE', '/v1/session', undefined, token);
    }
  }

  /** Returns a valid access token, or undefined when logged out. */
  async token(): Promise<string | undefined> {
    const hasUser = this.tokens !== undefined || this.credentials !== undefined;
    if (hasUser && this.clock.now() >= this.renewAt) {
      // A refresh token works once, so parallel calls share one renewal.
      this.renewing ??= this.renew().finally(() => (this.renewing = undefined));
      await this.renewing;
    }
    return this.tokens?.accessToken;
  }

  /** The server rejected a token, so the next call renews it. Returns false if no new token can be obtained. */
  rejected(token: string | undefined): boolean {
    if (token === undefined || this.tokens === undefined) {
      return false;
    }
    if (token === this.tokens.accessToken) {
      this.renewAt = this.expiresAt = -Infinity;
    }
    return true;
  }

  private async renew(): Promise<void> {
    const before = this.tokens;
    try {
      const tokens = await this.exchange(before);
      if (before !== undefined && tokens.user !== before.user) {
        throw new Problem(401, 'signed-out', 'Another user has logged in from this browser.');
      }
      if (this.tokens === before) {
        this.take(tokens);
      }
    } catch (error) {
      if (this.tokens !== before) {
        return; // The user has signed in or out in the meantime.
      }
      const isOver = isUnauthorised(error);
      if (!isOver && this.clock.now() < this.expiresAt) {
        this.renewAt = this.clock.now() + RENEW_AGAIN_AFTER;
        return; // The present token still works.
      }
      if (isOver && before !== undefined) {
        this.forget();
        this.ended();
      }
      throw error;
    }
  }

  private async exchange(before: Tokens | undefined): Promise<Tokens> {
    if (before !== undefined) {
      try {
        return (await this.send('PUT', '/v1/session', { refreshToken: before.refreshToken })) as Tokens;
      } catch (error) {
        if (this.credentials === undefined || !isUnauthorised(error)) {
          throw error;
        }
        // The session has ended, for example because the server was restarted.
      }
    }
    return (await this.send('POST', '/v1/session', this.credentials)) as Tokens;
  }

  private begin(tokens: Tokens): void {
    this.epoch++;
    this.take(tokens);
  }

  private take(tokens: Tokens): void {
    const lifetime = tokens.expiresInSeconds * 1_000;
    this.tokens = tokens;
    this.renewAt = this.clock.now() + RENEW_AT * lifetime;
    this.expiresAt = this.clock.now() + lifetime;
  }
}

function isUnauthorised(error: unknown): boolean {
  return error instanceof Problem && error.status === 401;
}
