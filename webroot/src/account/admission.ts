import { invitation } from '../invitation.ts';
import { toast } from '../kit/toast.ts';
import { offered } from '../offered.ts';
import { reader } from '../rest.ts';
import { SESSION_ENDED, UNCONFIRMED_LOGOUT } from './problem-text.ts';
import { trading } from './trading.ts';

/** A public page waits this long for a stored session, then starts without it. */
const RESTORE_WAIT = 2_000;

const { bourse, session } = trading;

/** Resolves once the user may see the workspace, and authenticates its reads where the server needs that. */
export async function admit(): Promise<void> {
  const { access } = offered.value;
  if (history.state?.notice !== undefined) {
    toast(history.state.notice, 'warning');
    history.replaceState(null, '');
  }
  if (access !== undefined) {
    await new Promise<void>((resolve) => {
      session.watch(() => session.state === 'restoring' || resolve());
      setTimeout(resolve, RESTORE_WAIT);
    });
  }
  if (invitation !== undefined || (access === 'private' && session.state !== 'in')) {
    await (await import('./login-screen.ts')).showLoginScreen();
  }
  session.watch(() => {
    const isNeeded = access === 'private' || (access === 'public' && session.role === 'operator');
    if (isNeeded && session.state === 'in' && reader.value === undefined) {
      reader.set({ session: bourse.session, paths: access === 'private' ? /\/v1\// : /\/v1\/analysis\// });
      reloadAfterLogout(session.user);
    }
  });
}

/** Only a reload reliably clears all panels and caches. It waits for the logout request, which it would abort. */
function reloadAfterLogout(user: string): void {
  const stop = session.subscribe(async () => {
    if (session.user !== user) {
      stop();
      document.body.hidden = true;
      const ended = session.hasEnded ? SESSION_ENDED : undefined;
      const notice = await session.signingOut.then(
        () => ended,
        () => UNCONFIRMED_LOGOUT,
      );
      history.replaceState({ notice }, '');
      location.reload();
    }
  });
}
