import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { preference } from './preferences.ts';
import { trading } from './trading.ts';

/** Keeps the switch for the confirmation before an order among the preferences of the user. */
export function keepAsksFirst(): void {
  const { asksFirst } = trading.orders;
  const saved = preference('confirmations', true);
  saved.watch((asks) => asksFirst.set(asks));
  asksFirst.watch((asks) => asks === saved.value || saved.set(asks));
}

export function asksFirstSwitch(): TemplateResult {
  const { asksFirst } = trading.orders;
  return html`<label
    class=${asksFirst.value ? 'quiet' : 'warn'}
    title="Confirm orders before sending (applies to all panels)"
    ><input
      type="checkbox"
      .checked=${live(asksFirst.value)}
      ?disabled=${trading.session.role !== 'trader'}
      @change=${() => asksFirst.set(!asksFirst.value)}
    />Confirm</label
  >`;
}
