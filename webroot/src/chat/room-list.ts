import type { ChatRoom } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { closeOn, poll } from '../kit/schedule.ts';
import { during, Value } from '../kit/value.ts';

const PAUSE = 200;

export interface RoomList {
  /** Empty if nobody is signed in. */
  readonly user: string;
  /** True while it is not known yet who is signed in. */
  readonly isRestoring?: boolean;
  /** Undefined until they are loaded. */
  readonly rooms?: readonly ChatRoom[];
  readonly connection: 'ready' | 'disconnected' | 'reconnected';
}

const list = new Value<RoomList>({ user: '', connection: 'ready' });
const watchers = new Value(0);
const followedUser = new Value('');

/** Follows the rooms of the user. All panels share one waiting call, since a browser has few connections. */
export function watchRooms(listener: (list: RoomList) => void, until: AbortSignal): void {
  watchers.set(watchers.value + 1);
  closeOn(until, () => watchers.set(watchers.value - 1));
  list.watch(listener, until);
}

function chooseUser(): void {
  const user = trading.session.state === 'in' ? trading.session.user : '';
  const isRestoring = trading.session.state === 'restoring';
  if (user !== list.value.user || isRestoring !== Boolean(list.value.isRestoring)) {
    list.set({ user, isRestoring, connection: 'ready' });
  }
  followedUser.set(watchers.value > 0 ? user : '');
}

function follow(user: string, until: AbortSignal): void {
  let version: string | undefined;
  const load = async (): Promise<void> => {
    const answer = await trading.bourse.chat.rooms(version, { signal: until });
    version = answer.version;
    list.set({
      user,
      rooms: answer.rooms,
      connection: list.value.connection === 'disconnected' ? 'reconnected' : 'ready',
    });
  };
  poll(PAUSE, load, until, () => {
    version = undefined;
    list.set({ ...list.value, connection: 'disconnected' });
  });
}

trading.session.watch(chooseUser);
watchers.watch(chooseUser);
during(followedUser, (user, until) => user !== '' && follow(user, until));
