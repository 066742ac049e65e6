import { html, nothing, type TemplateResult } from 'lit';
import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { ambiguityOf, readNumber } from '../account/entered-number.ts';
import { messageOf } from '../account/problem-text.ts';
import { trading } from '../account/trading.ts';
import { newClientId } from '../client-id.ts';
import { symbolLabel } from '../companies.ts';
import { text } from '../format/decimal.ts';
import { fieldText, formatDecimal, withoutPadding } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import { field, segments } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { toast } from '../kit/toast.ts';
import { fetchSignals } from '../rest.ts';
import type { AlertDraft } from './alert.ts';
import { changeAlerts, keeper } from './service.ts';
import { conditionText } from './wording.ts';
import './alerts.css';

const TYPES = [
  { value: 'price', label: 'Price' },
  { value: 'signal', label: 'Signal' },
] as const;
/** The classes of the built-in engines. Those of other engines are offered once they have given a signal. */
const CLASSES: Readonly<Record<string, string>> = {
  NEW_HIGH: 'New high',
  NEW_LOW: 'New low',
  ABOVE: 'Fast average crosses above slow average',
  BELOW: 'Fast average crosses below slow average',
  HIGH: 'Far above the average',
  LOW: 'Far below the average',
};
const SEARCHED_SIGNALS = 200;

const { session } = trading;

/** Says when an alert can fire. Only the alerts of a signed-in user are kept on the server. */
function whileWhat(): string {
  return session.state === 'in' ? 'even if this page is closed' : 'while this page is open';
}

export async function openAlertForm(draft: AlertDraft): Promise<void> {
  const { symbol, id = newClientId(), engine } = draft;
  const input = Object.assign(document.createElement('input'), {
    value: fieldText(withoutPadding(draft.price ?? '')),
    autofocus: true,
    maxLength: 40,
  });
  let { type = 'price', class: chosen = '', repeat = false } = draft;
  let classes = [...Object.keys(CLASSES), chosen];
  let error: string | undefined;
  let isBusy = false;
  let redraw = (): void => {};

  const entered = (): Schema<'NewAlert'> | undefined => {
    const number = readNumber(input.value);
    return type === 'signal'
      ? { symbol, type, repeat, ...(chosen && { class: chosen }), ...(engine && { engine }) }
      : number && { symbol, type, price: text(number) };
  };
  const submit = async (event: Event, close: () => void): Promise<void> => {
    event.preventDefault();
    const alert = entered();
    error = alert === undefined ? `Enter a price such as ${formatDecimal('101.25')}.` : undefined;
    error ??= type === 'price' ? ambiguityOf(input.value) : undefined;
    if (alert !== undefined && error === undefined && !isBusy) {
      isBusy = true;
      void globalThis.Notification?.requestPermission();
      try {
        const set = await changeAlerts((await keeper()).alerts.set(id, alert));
        close();
        toast(`Alert set for ${set.symbol}. ${conditionText(set)}.`);
      } catch (refusal) {
        [error, isBusy] = [messageOf(refusal), false];
      }
    }
    redraw();
  };
  const choose = (next: typeof type): void => {
    [type, error] = [next, undefined];
    redraw();
  };
  const onSignal = (): TemplateResult => {
    const options = [...new Set(['', ...classes])].map(
      (name) =>
        html`<option value=${name} ?selected=${name === chosen}>
          ${name === '' ? 'Any signal' : (CLASSES[name] ?? humanise(name))}
        </option>`,
    );
    const select = html`<select @change=${(event: Event) => (chosen = (event.target as HTMLSelectElement).value)}>
      ${options}
    </select>`;
    return html`${field('Signal', select, { error, hint: `Triggers on the next matching signal, ${whileWhat()}.` })}
      <label class="alert-choice">
        <input type="checkbox" .checked=${repeat} @change=${() => (repeat = !repeat)} />Every time (at most once a
        minute)
      </label>`;
  };

  const closed = openDialog(`Alert for ${symbolLabel(symbol)}`, (close, update) => {
    redraw = update;
    const hint = `Triggers once when a trade reaches this price, ${whileWhat()}.`;
    return html`<form class="stack alert-form" @submit=${(event: Event) => submit(event, close)}>
      ${segments({ label: 'Alert on', options: TYPES, value: type, change: choose })}
      ${type === 'price' ? field('Price', input, { hint, error }) : onSignal()}
      <div class="actions">
        <button class="button primary" aria-disabled=${isBusy || nothing}>Set alert</button>
      </div>
    </form>`;
  });
  input.select();
  fetchSignals(SEARCHED_SIGNALS).then(
    (signals) => {
      classes = [...classes, ...signals.map((signal) => signal.class)];
      redraw();
    },
    () => {},
  );
  await closed;
}
