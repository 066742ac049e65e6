import { randomId, type Clock, type PreferenceChange, type Versioned } from '../../../clients/typescript/src/bourse.ts';
import type { Stored } from '../kit/storage.ts';
import { Emitter, Value } from '../kit/value.ts';
import { changesBetween, isSame, withChanges } from './changes.ts';

/** A value as the server keeps it. */
export interface Saved<T> {
  readonly value?: T;
}

/** The browser's copy of the value of a signed-in user. It survives a reload, and all windows share it. */
export interface UserCopy<T> {
  readonly user: string;
  readonly value: T;
  /** The value before the local changes. Those changes wait to be sent while the browser is offline. */
  readonly base?: Saved<T>;
  /** The version of the base. It is empty if the server has no value, and undefined until it has answered. */
  readonly version?: string;
  /** Changes without an answer. They are repeated with their id, by any window, and the server applies them once. */
  readonly sent?: { readonly id: string; readonly changes: readonly PreferenceChange[] } | undefined;
  /** Release 0.2.0 had this in place of a base. */
  readonly isSaved?: boolean;
}

export interface PreferenceServer<T> {
  get(): Promise<Versioned<Saved<T>>>;
  merge(changes: readonly PreferenceChange[], id: string): Promise<Versioned<Saved<T>>>;
  /** Reports a failure, and returns whether another attempt can succeed. */
  failed(error: unknown): boolean;
}

const SAVE_AFTER = 500;
const RETRY_AFTER = 5_000;
/** The server takes this number of changes in one call. */
const MAX_CHANGES = 100;

/**
 * A value that the server keeps for a user, and the browser for a visitor. A new user starts with the visitor's. Only
 * the items that `set` changes are written, so that those of other browsers and windows stay.
 */
export class Preference<T> extends Value<T> {
  /** The value was replaced because a user signed in or out. */
  readonly replaced = new Emitter<void>();

  private user = '';
  private isLoaded = false;
  private isOutdated = false;
  private cancel = (): void => undefined;
  private calls = Promise.resolve();

  constructor(
    private readonly initial: T,
    private readonly ofVisitor: Stored<T>,
    private readonly copy: Stored<UserCopy<T> | null>,
    private readonly server: PreferenceServer<T>,
    private readonly clock: Clock,
  ) {
    super(ofVisitor.value);
    const show = (): void => {
      const { value } = copy.value ?? ofVisitor;
      if (!isSame(value, this.value)) {
        super.set(value);
      }
    };
    ofVisitor.watch(show);
    copy.watch(show);
  }

  override set(value: T): void {
    const before = this.value;
    // Another window may have written a moment ago.
    const copy = this.copy.read();
    if (copy === null) {
      this.ofVisitor.set(rebased({ value: before }, value, this.ofVisitor.read()));
    } else {
      this.copy.set({ ...copy, base: baseOf(copy), value: rebased({ value: before }, value, copy.value) });
      this.syncAfter(SAVE_AFTER);
    }
  }

  /** Follows a user, or the visitor if the name is empty. */
  follow(user: string): void {
    this.user = user;
    this.isLoaded = false;
    this.isOutdated = true;
    if ((this.copy.read()?.user ?? '') !== user) {
      const { value } = this.ofVisitor;
      this.copy.set(user === '' ? null : { user, value, base: { value } });
    }
    this.replaced.emit();
    this.syncAfter(0);
  }

  /** Loads the value if the server has another version, which is empty if it has none. */
  expect(version: string): void {
    if (version !== this.copy.value?.version) {
      this.isOutdated = true;
      this.syncAfter(0);
    }
  }

  /** Calls run one after the other, so an older value never overwrites a newer one. */
  private syncAfter(pause: number): void {
    this.cancel();
    this.cancel = this.clock.after(pause, () => {
      this.calls = this.calls
        .then(() => this.sync())
        .catch((error: unknown) => {
          const copy = this.copy.read();
          if (this.server.failed(error)) {
            this.syncAfter(RETRY_AFTER);
          } else if (copy !== null) {
            this.copy.set({ ...copy, sent: undefined });
          }
        });
    });
  }

  private async sync(): Promise<void> {
    for (let copy = this.copy.read(); copy?.user === this.user; copy = this.copy.read()) {
      const changes = changesBetween(baseOf(copy), { value: copy.value }).slice(0, MAX_CHANGES);
      if (copy.sent !== undefined) {
        this.take(copy, await this.server.merge(copy.sent.changes, copy.sent.id));
      } else if (this.isOutdated) {
        this.isOutdated = !this.take(copy, await this.server.get());
        if (!this.isOutdated && !this.isLoaded) {
          this.isLoaded = true;
          this.replaced.emit();
        }
      } else if (changes.length > 0) {
        this.copy.set({ ...copy, sent: { id: randomId(), changes } });
      } else {
        return;
      }
    }
  }

  /** Puts the changes that are not sent yet on top of an answer. Returns false if another window was faster. */
  private take(asked: UserCopy<T>, { document, version = '' }: Versioned<Saved<T>>): boolean {
    const copy = this.copy.read();
    if (copy?.user !== asked.user || copy.version !== asked.version || copy.sent?.id !== asked.sent?.id) {
      return false;
    }
    const { user, value, sent } = copy;
    const saved = document?.value;
    if (saved === undefined) {
      // If the server had a value before and has none now, the value was deleted there.
      const isDeleted = Boolean(copy.version) && copy.base?.value !== undefined;
      this.copy.set({ user, value: isDeleted ? this.initial : value, base: {}, version });
    } else {
      const base = withChanges(baseOf(copy), sent?.changes ?? []);
      this.copy.set({ user, value: rebased(base, value, saved), base: { value: saved }, version });
    }
    return true;
  }
}

function baseOf<T>({ base, value, isSaved }: UserCopy<T>): Saved<T> {
  return base ?? (isSaved ? { value } : {});
}

/** Applies the changes from `base` to `value` to another value. */
function rebased<T>(base: Saved<T>, value: T, other: T): T {
  return isSame(base.value, other) ? value : withChanges({ value: other }, changesBetween(base, { value })).value;
}
