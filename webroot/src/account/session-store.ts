import { Problem, type Bourse, type Clock, type Role, type Schema } from '../../../clients/typescript/src/bourse.ts';
import type { Value } from '../kit/value.ts';
import { Store } from './store.ts';

const RESTORE_AGAIN_AFTER = 2_000;

/** A user who is `enrolling` has shown the password, and can do nothing until a second factor is set up. */
export type SessionState = 'restoring' | 'out' | 'enrolling' | 'in';

/** The user of the page. A cookie keeps the session across reloads, and all windows sign in and out together. */
export class SessionStore extends Store {
  state: SessionState = 'out';
  /** Whether the server has ended the last session. */
  hasEnded = false;
  /** The latest logout request. */
  signingOut = Promise.resolve();

  /** @param shared name of the signed-in user, which all windows share. It is empty if there is none */
  constructor(
    private readonly session: Bourse['session'],
    private readonly shared: Value<string>,
    private readonly clock: Clock,
  ) {
    super();
    shared.watch((user) => this.follow(user));
  }

  get user(): string {
    return this.session.user;
  }

  get displayName(): string {
    return this.session.displayName;
  }

  get isUnnamedDemo(): boolean {
    return this.session.isUnnamedDemo;
  }

  get role(): Role | undefined {
    return this.session.role;
  }

  async signIn(user: string, password: string): Promise<void> {
    await this.session.signIn(user, password);
    this.enter('in');
  }

  async acceptInvitation(user: string, token: string, password: string): Promise<void> {
    await this.session.acceptInvitation(user, token, password);
    this.enter('in');
  }

  /** Returns the recovery codes. */
  async confirmSecondFactor(confirmation: Schema<'EnrolmentConfirmation'>): Promise<readonly string[]> {
    const recoveryCodes = await this.session.confirmSecondFactor(confirmation);
    if (this.state === 'enrolling') {
      this.enter('in');
    }
    return recoveryCodes;
  }

  async signInAsDemo(): Promise<void> {
    await this.session.signInAsDemo();
    this.enter('in');
  }

  async nameDemo(name: string, password: string): Promise<void> {
    await this.session.nameDemo(name, password);
    this.changed();
  }

  /** Resumes a session that another call has stored in the cookie. */
  async signInByCookie(): Promise<void> {
    this.session.forget();
    this.state = 'restoring';
    this.hasEnded = false;
    this.changed();
    await this.restore(this.session.epoch);
  }

  /** Signs out at once. Fails if the server could not end the session. */
  async signOut(): Promise<void> {
    this.signingOut = this.session.signOut();
    this.enter('out');
    await this.signingOut;
  }

  /** Drops all calls in flight and resets the panels, as for a new user. */
  restart(): void {
    this.session.epoch++;
    this.changed();
  }

  /** The server no longer accepts the session. */
  ended(): void {
    this.enter('out', true);
  }

  private follow(user: string): void {
    if (user !== this.user || this.state === 'restoring') {
      this.session.forget();
      // Only the window that has signed out knows the reason.
      this.hasEnded = user === '';
      this.state = user === '' ? 'out' : 'restoring';
      this.changed();
      void this.restore(this.session.epoch);
    }
  }

  private async restore(epoch: number): Promise<void> {
    const isWanted = (): boolean => this.state === 'restoring' && epoch === this.session.epoch;
    try {
      if (isWanted() && (await this.session.resume())) {
        this.enter('in');
      }
    } catch (error) {
      if (isWanted() && error instanceof Problem && error.status === 401) {
        this.ended();
      } else {
        this.clock.after(RESTORE_AGAIN_AFTER, () => void this.restore(epoch));
      }
    }
  }

  private enter(state: 'in' | 'out', hasEnded = false): void {
    this.state = this.session.mustEnrol ? 'enrolling' : state;
    this.hasEnded = hasEnded;
    this.shared.set(this.user);
    this.changed();
  }
}
