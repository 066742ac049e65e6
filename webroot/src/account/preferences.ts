import { Problem, systemClock } from '../../../clients/typescript/src/bourse.ts';
import { trading } from './trading.ts';
import { poll } from '../kit/schedule.ts';
import { stored } from '../kit/storage.ts';
import { toast } from '../kit/toast.ts';
import { Preference, type PreferenceServer, type UserCopy } from './preference.ts';

/** Statuses with which the server refuses the value itself, for example as too large. */
const REFUSALS = [400, 409, 413, 422];
const COMPARE_EVERY = 10_000;

const { session } = trading;
const { preferences } = trading.bourse;
const opened = new Map<string, Pick<Preference<unknown>, 'expect'>>();

/**
 * Returns a JSON value of the user. The browser keeps it while nobody is signed in. Changes of several browsers are
 * merged by item, so give the objects of an array an `id`.
 */
export function preference<T>(name: string, initial: T): Preference<T> {
  if (!opened.has(name)) {
    const copy = stored<UserCopy<T> | null>(`user.${name}`, null);
    const value = new Preference(initial, stored(name, initial), copy, serverOf<T>(name), systemClock);
    const follow = (): unknown => ['restoring', 'enrolling'].includes(session.state) || value.follow(session.user);
    session.subscribe(follow);
    follow();
    opened.set(name, value);
  }
  return opened.get(name) as Preference<T>;
}

function serverOf<T>(name: string): PreferenceServer<T> {
  return {
    get: () => preferences.getVersioned(name),
    merge: (changes, id) => preferences.merge(name, changes, id),
    failed: (error) => {
      const isRefused = error instanceof Problem && REFUSALS.includes(error.status);
      if (isRefused) {
        toast(`Your ${name} are saved in this browser only. ${error.message}`, 'warning');
      }
      return !isRefused;
    },
  };
}

/** One small call tells which values other browsers have changed. If it fails, the next one does. */
async function compareVersions(): Promise<void> {
  const versions = session.state === 'in' && !document.hidden && (await preferences.versions().catch(() => {}));
  if (versions) {
    opened.forEach((value, name) => value.expect(versions[name] ?? ''));
  }
}

poll(COMPARE_EVERY, compareVersions, new AbortController().signal);
addEventListener('focus', compareVersions);
addEventListener('online', compareVersions);
