import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { timeText, wordText } from '../../console/values.ts';
import { formatDay } from '../../format/time.ts';

type Day = Schema<'CalendarDay'>;

export type Calendar = Pick<Schema<'TradingCalendar'>, 'calendar' | 'phase' | 'days'>;

export interface ScheduledDay extends Day {
  readonly schedule: string;
}

/** Describes each day. A day without changes stays in the last phase of the day before. */
export function scheduleOf(calendar: Calendar): readonly ScheduledDay[] {
  let lasting = calendar.phase;
  return calendar.days.map((day) => {
    const changes = day.phases.map(
      ({ phase, time }) =>
        `${timeText(time)
          .replace(`${formatDay(day.date)} `, '')
          .replace(/:00$/, '')} ${wordText(phase)}`,
    );
    lasting = day.phases.at(-1)?.phase ?? lasting;
    return { ...day, schedule: changes.join(' · ') || wordText(lasting) };
  });
}

/** A market that trades around the clock has no close to move, and no opening to leave out. */
export function possibleOverrides({ phase, days }: Calendar): readonly ('open' | 'close' | 'extend' | 'holiday')[] {
  const hasHours = days.some(({ phases }) => phases.length > 0);
  const isPossible = {
    open: phase !== 'continuous',
    close: phase !== 'closed',
    extend: hasHours && phase !== 'closed',
    holiday: hasHours,
  };
  return (['open', 'close', 'extend', 'holiday'] as const).filter((action) => isPossible[action]);
}
