import type { Clock } from '../../../clients/typescript/src/bourse.ts';
import { Emitter, Value } from '../kit/value.ts';

/** The browser's copy of the value of a signed-in user. It survives a reload, and all windows share it. */
export interface UserCopy<T> {
  readonly user: string;
  readonly value: T;
  readonly isSaved: boolean;
}

export interface PreferenceServer<T> {
  get(): Promise<T | undefined>;
  put(value: T): Promise<unknown>;
  /** Reports a failure, and returns whether another attempt can succeed. */
  failed(error: unknown): boolean;
}

const SAVE_AFTER = 500;
const RETRY_AFTER = 5_000;

/** A value that the server keeps for a user, and the browser for a visitor. A new user starts with the visitor's. */
export class Preference<T> extends Value<T> {
  /** The value was replaced because a user signed in or out. */
  readonly replaced = new Emitter<void>();

  private user = '';
  private cancel = (): void => undefined;
  private calls = Promise.resolve();

  constructor(
    private readonly ofVisitor: Value<T>,
    private readonly copy: Value<UserCopy<T> | null>,
    private readonly server: PreferenceServer<T>,
    private readonly clock: Clock,
  ) {
    super(ofVisitor.value);
    const show = (): void => super.set((copy.value ?? ofVisitor).value);
    ofVisitor.watch(show);
    copy.watch(show);
  }

  override set(value: T): void {
    if (this.copy.value === null) {
      this.ofVisitor.set(value);
    } else {
      this.copy.set({ user: this.copy.value.user, value, isSaved: false });
      this.syncAfter(SAVE_AFTER);
    }
  }

  /** Follows a user, or the visitor if the name is empty. */
  follow(user: string): void {
    this.user = user;
    if (this.copy.value?.user !== user) {
      this.copy.set(null);
      this.replaced.emit();
    }
    this.syncAfter(0);
  }

  /** Calls run one after the other, so an older value never overwrites a newer one. */
  private syncAfter(pause: number): void {
    this.cancel();
    this.cancel = this.clock.after(pause, () => {
      this.calls = this.calls
        .then(() => this.sync())
        .catch((error: unknown) => {
          if (this.server.failed(error)) {
            this.syncAfter(RETRY_AFTER);
          }
        });
    });
  }

  private async sync(): Promise<void> {
    const { user } = this;
    const copy = this.copy.value;
    if (copy?.user === user && !copy.isSaved) {
      await this.server.put(copy.value);
      if (copy === this.copy.value) {
        this.copy.set({ ...copy, isSaved: true });
      }
    } else if (user !== '') {
      const saved = await this.server.get();
      if (user === this.user && this.copy.value?.isSaved !== false) {
        this.copy.set({ user, value: saved ?? this.value, isSaved: saved !== undefined });
        this.replaced.emit();
        return saved === undefined ? this.sync() : undefined;
      }
    }
  }
}
