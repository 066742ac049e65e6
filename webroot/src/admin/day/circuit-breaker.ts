import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { change } from '../../console/calls.ts';
import type { Form } from '../../console/form.ts';
import { editedLimits, timeText } from '../../console/values.ts';
import { formatScaled } from '../../format/number.ts';

type Breaker = Schema<'CircuitBreaker'>;

const LABELS = {
  level1Bps: 'Level 1 (bps)',
  level2Bps: 'Level 2 (bps)',
  level3Bps: 'Level 3 (bps)',
  haltSeconds: 'Halt duration (s)',
  cutoffSeconds: 'Level 1 and 2 cutoff before close (s)',
};

/** The index, and the halt that it has caused. */
export function breakerText({ members, changeBps, level, halting, resumeTime }: Breaker): string {
  const index = `Index ${changeBps < 0 ? '−' : '+'}${formatScaled(Math.abs(changeBps), 2)} %`;
  if (halting) {
    return `${index}: level ${level} halt until ${resumeTime === undefined ? 'end of day' : timeText(resumeTime)}`;
  }
  return members.length === 0 ? 'No index' : level === 0 ? index : `${index}, level ${level} triggered`;
}

export function breakerForm({ rules, members }: Breaker): Form {
  const index = members.map(({ symbol, weight }) => `${symbol} (${weight})`).join(', ') || 'none';
  return {
    title: 'Circuit breaker',
    text: `Levels 1 and 2 halt the market temporarily. Level 3 halts it for the rest of the day. Index constituents: ${index}. Set weights in the Instruments panel.`,
    inputs: Object.entries(LABELS).map(([name, label]) => ({
      name,
      label,
      value: String(rules[name as keyof typeof LABELS]),
    })),
    action: 'Set circuit breaker',
    submit: async (values) => {
      const edited = editedLimits(rules, values);
      return Object.keys(edited).length > 0 && change('PUT', '/v1/market/circuitBreaker', edited);
    },
  };
}
