import { preference } from '../account/preferences.ts';
import { directionOf } from '../format/word.ts';
import { toast } from '../kit/toast.ts';
import type { Readable } from '../kit/value.ts';
import type { AlertCalls, AlertList, Firing } from './alert.ts';
import { firingText } from './wording.ts';

export const alertSound = preference('alert-sound', true);

/** Frequencies of the chime in hertz. */
const NOTES = [660, 990];
/** If more alerts fire at once, only their number is announced. */
const MAX_ANNOUNCED = 3;
let audio: AudioContext | undefined;

/**
 * Announces alerts that fire. Those that fire while the page is closed or hidden are announced when the user returns.
 */
export function announce(list: Readable<AlertList | undefined>, alerts: AlertCalls, until: AbortSignal): void {
  let known: number | undefined;
  let shown = 0;
  const tell = (): void => {
    const firings = list.value?.firings;
    if (firings === undefined || until.aborted) {
      return;
    }
    const newest = firings[0]?.number ?? 0;
    const fresh = firings.filter(({ number }) => number > (known ?? newest));
    const missed = firings.filter((each) => !each.seen && each.number > shown && !fresh.includes(each));
    known = newest;
    signal(fresh);
    if (!document.hidden && fresh.length + missed.length > 0) {
      shown = newest;
      show(missed, 'While you were away: ');
      show(fresh, '');
      // If this fails, the user is told once more on the next visit.
      alerts.markSeen(newest).catch(() => {});
    }
  };
  list.watch(tell, until);
  document.addEventListener('visibilitychange', tell, { signal: until });
}

/** Of an alert that has fired several times, only the newest firing is shown. */
function show(all: readonly Firing[], prefix: string): void {
  const firings = all.filter((each) => each === all.find(({ alert }) => alert.id === each.alert.id));
  const texts =
    firings.length > MAX_ANNOUNCED
      ? [`${firings.length} alerts triggered. See the Alerts panel for details.`]
      : firings.toReversed().map(firingText);
  texts.forEach((text) => toast(prefix + text, 'warning'));
}

function signal(firings: readonly Firing[]): void {
  const [newest] = firings;
  try {
    if (newest !== undefined && alertSound.value) {
      chime(newest.alert.direction === 'falls' || directionOf(newest.signal?.class ?? '') === 'down');
    }
    for (const firing of globalThis.Notification?.permission === 'granted' ? firings.slice(0, MAX_ANNOUNCED) : []) {
      // With a tag, several windows cause one notification.
      new Notification('Alert', { body: firingText(firing), tag: firing.id }).onclick = () => focus();
    }
  } catch (error) {
    console.warn('the browser blocked a sound or notification:', error);
  }
}

export function chime(falls = false): void {
  const context = (audio ??= new AudioContext());
  void context.resume();
  (falls ? NOTES.toReversed() : NOTES).forEach((frequency, index) => {
    const start = context.currentTime + index * 0.14;
    const [note, volume] = [new OscillatorNode(context, { frequency }), new GainNode(context)];
    volume.gain.setValueAtTime(0.2, start).exponentialRampToValueAtTime(0.001, start + 0.5);
    note.connect(volume).connect(context.destination);
    note.start(start);
    note.stop(start + 0.5);
  });
}
