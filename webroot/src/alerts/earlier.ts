/* Release 0.2.0 kept alerts as a preference, and those of a visitor in the browser. */
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { loadActions, applied } from '../actions/applied.ts';
import { inPresentTerms } from '../actions/terms.ts';
import { stored } from '../kit/storage.ts';
import { toast } from '../kit/toast.ts';
import type { Alert } from './alert.ts';

const NAME = 'alerts';
/** Statuses with which the server refuses an alert for good. */
const REFUSALS = [400, 404, 409];

const inBrowser = stored<readonly Alert[]>(NAME, []);

/** Moves those that still wait to the server. They keep their ids, so a second attempt adds none twice. */
export async function importEarlierAlerts(until: AbortSignal): Promise<void> {
  const { preferences } = trading.bourse;
  try {
    const saved = await preferences.get<{ value?: readonly Alert[] }>(NAME);
    const waiting = [...(saved?.value ?? []), ...inBrowser.value].filter(({ firedAt }) => firedAt === undefined);
    if (waiting.length > 0) {
      await loadActions();
      const converted = inPresentTerms(applied.value, waiting, (old, convert) => ({
        ...old,
        price: convert(old.price),
      }));
      await setAll(converted.toReversed(), until);
      inBrowser.set([]);
    }
    if (saved !== undefined && !until.aborted) {
      await preferences.delete(NAME);
    }
  } catch (error) {
    console.debug('earlier alerts wait for the next visit:', error);
  }
}

async function setAll(alerts: readonly Alert[], until: AbortSignal): Promise<void> {
  let kept = 0;
  let refusal: Problem | undefined;
  for (const { id, symbol, price, direction } of alerts) {
    until.throwIfAborted();
    try {
      await trading.bourse.alerts.set(id, { symbol, type: 'price', price, direction });
      kept++;
    } catch (error) {
      if (!(error instanceof Problem && REFUSALS.includes(error.status))) {
        throw error;
      }
      refusal = error;
      if (error.code === 'too-many-alerts') {
        break;
      }
    }
  }
  if (refusal !== undefined) {
    toast(`${alerts.length - kept} of your earlier alerts could not be kept. ${refusal.message}`, 'warning');
  }
}
