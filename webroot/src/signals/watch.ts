import { SignalLog } from '../frame/signals.ts';
import { closeOn, poll } from '../kit/schedule.ts';
import { fetchSignals } from '../rest.ts';
import { feed } from '../shell/services.ts';

const EARLIER_SIGNALS = 300;
/** Milliseconds between two reports. Nobody can read a list that moves more often. */
const PAUSE = 500;
const RELOAD_PAUSE = 5_000;

/**
 * Reports the recent and the new signals of one instrument or of all. It loads missed ones after a reconnection.
 * Returns to an engine's normal class are left out unless `neutral` is true. An empty `engine` selects all engines.
 */
export function watchSignals(
  symbol: string | undefined,
  until: AbortSignal,
  changed: (log: SignalLog) => void,
  neutral = false,
  engine = '',
): void {
  const log = new SignalLog();
  let reported = 0;
  let connection: number | undefined;
  const report = (): void => {
    reported = log.taken;
    if (!until.aborted) {
      changed(log);
    }
  };
  const load = (): Promise<void> =>
    fetchSignals(EARLIER_SIGNALS, symbol, neutral, engine)
      .then(
        (signals) => log.add(signals),
        (error: unknown) => console.warn('earlier signals:', error),
      )
      .then(report);
  closeOn(
    until,
    feed.signals(
      (signals, skipped) =>
        log.add(
          signals.filter(
            (signal) =>
              (symbol === undefined || signal.symbol === symbol) && (engine === '' || signal.engine === engine),
          ),
          skipped,
        ),
      neutral,
    ),
  );
  closeOn(
    until,
    feed.status(({ phase, connections }) => {
      if ((phase === 'live' || phase === 'recovered' || phase === 'stale') && connections !== connection) {
        connection = connections;
        void load();
      }
    }),
  );
  poll(PAUSE, () => (log.taken === reported ? undefined : report()), until);
  // Frames drop signals in a burst, so a busy engine could crowd out the selected one.
  let skipped = 0;
  const reloadSkipped = async (): Promise<void> => {
    if (engine !== '' && log.skipped > skipped) {
      skipped = log.skipped;
      await load();
    }
  };
  poll(RELOAD_PAUSE, reloadSkipped, until);
}
