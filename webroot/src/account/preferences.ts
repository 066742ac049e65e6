import { Problem, systemClock } from '../../../clients/typescript/src/bourse.ts';
import { trading } from './trading.ts';
import { stored } from '../kit/storage.ts';
import { toast } from '../kit/toast.ts';
import { Preference, type PreferenceServer, type UserCopy } from './preference.ts';

/** Statuses with which the server refuses the value itself, for example as too large. */
const REFUSALS = [400, 409, 413, 422];

const opened = new Map<string, unknown>();

/** Returns a JSON value of the user. The browser keeps it while nobody is signed in. */
export function preference<T>(name: string, initial: T): Preference<T> {
  if (!opened.has(name)) {
    const { session } = trading;
    const copy = stored<UserCopy<T> | null>(`user.${name}`, null);
    const value = new Preference(stored(name, initial), copy, serverOf<T>(name), systemClock);
    const follow = (): unknown => ['restoring', 'enrolling'].includes(session.state) || value.follow(session.user);
    session.subscribe(follow);
    follow();
    opened.set(name, value);
  }
  return opened.get(name) as Preference<T>;
}

function serverOf<T>(name: string): PreferenceServer<T> {
  const { preferences } = trading.bourse;
  return {
    get: async () => (await preferences.get<{ value: T }>(name))?.value,
    put: (value) => preferences.put(name, { value }),
    failed: (error) => {
      const isRefused = error instanceof Problem && REFUSALS.includes(error.status);
      if (isRefused) {
        toast(`Your ${name} are saved in this browser only. ${error.message}`, 'warning');
      }
      return !isRefused;
    },
  };
}
