/* Alerts that are not on the server yet: those of a visitor who has signed in, and the preference of release 0.2.0. */
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import type { UserCopy } from '../account/preference.ts';
import { trading } from '../account/trading.ts';
import { stored } from '../kit/storage.ts';
import { toast } from '../kit/toast.ts';
import { convertedAlerts, documentOf, keptAlerts, termsOf, type KeptAlert } from './in-browser.ts';
import { conditionText } from './wording.ts';

const NAME = 'alerts';
/** Statuses with which the server refuses an alert for good. */
const REFUSALS = [400, 404, 422];

const { bourse, session } = trading;
/** The browser's copy of the old preference, with any changes that release 0.2.0 did not get to send. */
const copy = stored<UserCopy<readonly KeptAlert[]> | null>(`user.${NAME}`, null);

/** Moves the alerts that have not fired to the server. Any that cannot be moved yet are kept for the next visit. */
export async function importEarlierAlerts(until: AbortSignal): Promise<void> {
  try {
    const saved = await bourse.preferences.get<{ value?: readonly KeptAlert[] }>(NAME);
    const own = copy.read()?.user === session.user ? copy.value : null;
    const ofUser = (own?.isSaved === false ? own.value : saved?.value) ?? [];
    const ofVisitor = keptAlerts.read().filter(({ id }) => !ofUser.some((each) => each.id === id));
    const left = await moveAll([...ofVisitor, ...ofUser], until);
    keptAlerts.set(ofVisitor.filter(({ id }) => left.has(id)));
    const rest = ofUser.filter(({ id }) => left.has(id));
    until.throwIfAborted();
    if (rest.length > 0) {
      await bourse.preferences.put(NAME, { value: rest });
    } else if (saved !== undefined) {
      await bourse.preferences.delete(NAME);
    }
    if (own !== null) {
      copy.set(null);
    }
  } catch (error) {
    console.debug('alert migration postponed until the next visit:', error);
  }
}

/** Returns the ids of the alerts that were not moved. Alerts keep their ids, so a second attempt adds no duplicates. */
async function moveAll(all: readonly KeptAlert[], until: AbortSignal): Promise<ReadonlySet<string>> {
  const waiting = all.filter(({ firedAt }) => firedAt === undefined);
  const left = new Set(waiting.map(({ id }) => id));
  for (const alert of waiting.length === 0 ? [] : (await convertedAlerts(waiting)).toReversed()) {
    if (until.aborted) {
      break;
    }
    try {
      await bourse.alerts.set(alert.id, termsOf(alert));
    } catch (error) {
      if (!(error instanceof Problem)) {
        throw error;
      }
      if (!REFUSALS.includes(error.status)) {
        toast(`Older alerts that will stay inactive until your next visit: ${left.size}. ${error.message}`, 'warning');
        break;
      }
      const name = `${alert.symbol ?? 'All'}: ${conditionText(documentOf(alert))}`;
      toast(`An older alert was removed (${name}). ${error.message}`, 'warning');
    }
    left.delete(alert.id);
  }
  if (waiting.length < all.length) {
    toast('Your alerts have moved to the server. Previously triggered alerts are no longer listed.');
  }
  return left;
}
