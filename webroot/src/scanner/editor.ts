/* Changes the user's scans and their alerts. */
import { html, nothing } from 'lit';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { messageOf } from '../account/problem-text.ts';
import { trading } from '../account/trading.ts';
import { alertList, changeAlerts, keeper, removeAlert } from '../alerts/service.ts';
import { newClientId } from '../client-id.ts';
import { symbolLabel } from '../companies.ts';
import { formatPlain } from '../format/number.ts';
import { LONGEST_SCAN, type ScanPart } from '../frame/wire.ts';
import { field } from '../kit/controls.ts';
import { confirm, openDialog } from '../kit/dialog.ts';
import { closeOn } from '../kit/schedule.ts';
import { toast } from '../kit/toast.ts';
import { during, Value } from '../kit/value.ts';
import { feed, isDaily } from '../shell/services.ts';
import { openEngine } from '../signals/engines.ts';
import type { Panel } from '../workspace/panel.ts';
import { completions, type Completion } from './completion.ts';
import { alertIdOf, MAX_SCANS, ownScans, type NamedScan } from './scans.ts';

const EXAMPLE = 'change >= 2% and relative_volume >= 300% order by change desc';
const DAILY_EXAMPLE = 'rsi_14_1d < 50 and last > sma_200_1d order by turnover desc';
/** The server gets the text when the user has stopped typing for this long. */
const TYPED_AFTER = 300;
const PREVIEW_ROWS = 5;
const ALERT_RETRY = 2_000;

/** The timers of alerts that wait for their scan's indicators, by scan. */
const alertRetries = new Map<string, ReturnType<typeof setTimeout>>();

/** Opens the editor for a scan of the user, for a copy of a ready-made one, or for a new one. */
export async function editScan(from: NamedScan | undefined, saved: (id: string) => void, panel: Panel): Promise<void> {
  const isOwn = from !== undefined && ownScans.value.includes(from);
  if (!isOwn && ownScans.value.length >= MAX_SCANS) {
    toast(`You have reached the limit of ${MAX_SCANS} scans. Delete one first.`, 'error');
    return;
  }
  const id = isOwn ? from.id : newClientId();
  const name = Object.assign(document.createElement('input'), { required: true, maxLength: 40, pattern: '.*\\S.*' });
  const input = Object.assign(document.createElement('textarea'), {
    rows: 3,
    maxLength: LONGEST_SCAN,
    autofocus: true,
  });
  Object.assign(input, {
    spellcheck: false,
    autocapitalize: 'off',
    value: from?.scan ?? (isDaily() ? DAILY_EXAMPLE : EXAMPLE),
  });
  name.value = isOwn ? from.name : `My ${from?.name.toLowerCase() ?? 'scan'}`;
  const asked = new Value(input.value);
  const closed = new AbortController();
  /** The server's answer, and the text that it is about. */
  let answer: ScanPart & { readonly scan?: string } = {};
  let isSaving = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let dialog = { close: (): void => {}, update: (): void => {} };

  /** Only a scan that the server has accepted is saved. */
  const settle = (): void => {
    const { scan, error, start, end } = answer;
    if (isSaving && scan === input.value) {
      isSaving = false;
      if (error === undefined) {
        save({ id, name: name.value.trim(), scan: scan.trim() });
        saved(id);
        dialog.close();
      } else {
        input.focus();
        input.setSelectionRange(start ?? 0, end ?? 0);
      }
    }
    input.ariaInvalid = String(error !== undefined);
    dialog.update();
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    isSaving = true;
    asked.set(input.value);
    settle();
  };
  const typed = (): void => {
    isSaving = false;
    clearTimeout(timer);
    timer = setTimeout(() => asked.set(input.value), TYPED_AFTER);
    dialog.update();
  };
  const insert = (text: string): void => {
    complete(input, text);
    input.focus();
    typed();
  };
  const deploy = async (): Promise<void> =>
    (await import('./deploy.ts')).deployScan(name.value, input.value, (engine) => {
      input.form?.requestSubmit();
      openEngine(panel, engine);
    });
  ['keyup', 'click'].forEach((caretMove) => input.addEventListener(caretMove, () => dialog.update()));
  input.addEventListener('input', typed);
  input.addEventListener('keydown', (event) => {
    const { word, offers } = wordAtCaret(input);
    const [best = word] = offers[0] ?? [];
    if (event.key === 'Tab' && !event.shiftKey && word !== '' && best !== word) {
      event.preventDefault();
      insert(best);
    } else if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      input.form?.requestSubmit();
    }
  });
  const take = (scan: string, part: ScanPart): void => {
    answer = { ...part, scan };
    settle();
  };
  during(
    asked,
    (scan, until) =>
      closeOn(
        until,
        feed.scan({ scan, limit: PREVIEW_ROWS }, (part) => take(scan, part)),
      ),
    closed.signal,
  );

  await openDialog(isOwn ? 'Edit scan' : 'New scan', (close, update) => {
    dialog = { close, update };
    const remove = html`<button type="button" class="button" @click=${() => from && deleteScan(from, close)}>
      Delete
    </button>`;
    return html`<form class="stack scan-editor" @submit=${submit}>
      ${field('Name', name)} ${field('Scan', input)} ${verdict(answer)}
      <div class="scan-columns" role="group" aria-label="Insert column">
        ${wordAtCaret(input).offers.map(
          ([column, meaning]) =>
            html`<button type="button" @click=${() => insert(column)}>
              <code>${column}</code> <small>${meaning}</small>
            </button>`,
        )}
      </div>
      <small class="quiet">
        <kbd>Tab</kbd> completes a name. Compare with <code>&lt; &lt;= &gt; &gt;= = !=</code>, and combine conditions
        with <code>and or not</code>. You can also use <code>+ - * /</code>, <code>2%</code>, <code>5M</code>,
        <code>abs(gap)</code>, <code>crosses above</code>, <code>sector(Energy)</code>,
        <code>class(range) = NEW_HIGH</code> and <code>symbol(BANK*)</code>.
      </small>
      <div class="actions">
        ${isOwn ? remove : nothing}
        ${trading.session.role === 'operator' ? html`<button type="button" class="button" @click=${deploy}>Deploy…</button>` : nothing}
        <button class="button primary">Save</button>
      </div>
    </form>`;
  });
  closed.abort();
}

/** The name under the caret with its completions. Elsewhere, the word is empty and the common names are offered. */
function wordAtCaret({ value, selectionStart }: HTMLTextAreaElement): {
  start: number;
  word: string;
  offers: readonly Completion[];
} {
  const start = value.slice(0, selectionStart).search(/\w*$/);
  const [word = ''] = start < selectionStart ? (/^[a-z]\w*/i.exec(value.slice(start)) ?? []) : [];
  const offers = completions(word);
  return word !== '' && offers.length > 0
    ? { start, word, offers }
    : { start: selectionStart, word: '', offers: completions('') };
}

function complete(input: HTMLTextAreaElement, name: string): void {
  const { start, word } = wordAtCaret(input);
  const gap = /(^|[\s(])$/.test(input.value.slice(0, start)) ? '' : ' ';
  const text = `${gap}${name}${name.endsWith('(') ? '' : ' '}`;
  const room = LONGEST_SCAN - input.value.length + word.length;
  input.setRangeText(text.slice(0, room), start, Math.max(input.selectionEnd, start + word.length), 'end');
}

/** What the scan finds now, or the text with its error marked. */
function verdict({
  scan = '',
  error,
  start,
  end,
  loading,
  warning,
  total,
  rows = [],
}: ScanPart & { readonly scan?: string }): unknown {
  const symbols = rows.map(([symbol]) => symbolLabel(symbol)).join(', ') + ((total ?? 0) > rows.length ? ', …' : '');
  const found = total === 0 ? 'No matches right now.' : `Current matches: ${formatPlain(total, 0)} (${symbols})`;
  const marked = html`<code
    >${scan.slice(0, start)}<mark>${scan.slice(start, end) || ' '}</mark>${scan.slice(end)}</code
  >`;
  return html`<div class="scan-verdict" data-testid="verdict">
    ${start === undefined ? nothing : marked}
    <p class="error" role="alert">${error && (start === undefined ? error : `At character ${start + 1}: ${error}`)}</p>
    ${total === undefined ? nothing : html`<p>${found}</p>`}
    <p class="quiet" role="status">${loading ?? warning}</p>
  </div>`;
}

function save(scan: NamedScan): void {
  const all = ownScans.value;
  const index = all.findIndex(({ id }) => id === scan.id);
  ownScans.set(index < 0 ? [...all, scan] : all.with(index, scan));
  if (hasAlert(scan)) {
    void switchAlert(scan, true);
  }
}

async function deleteScan(scan: NamedScan, close: () => void): Promise<void> {
  const body = `The scan${hasAlert(scan) ? ' and its alert will be' : ' will be'} deleted on all your devices.`;
  if (await confirm({ title: `Delete ${scan.name}?`, body, action: 'Delete', danger: true })) {
    close();
    ownScans.set(ownScans.value.filter(({ id }) => id !== scan.id));
    await switchAlert(scan, false);
  }
}

function hasAlert(scan: NamedScan): boolean {
  return alertList.value?.alerts?.some(({ id }) => id === alertIdOf(scan)) === true;
}

export async function switchAlert(named: NamedScan, isOn: boolean, isRetry = false): Promise<void> {
  const { id, name, scan } = named;
  clearTimeout(alertRetries.get(id));
  if (!isOn) {
    return removeAlert({ id: alertIdOf(named) });
  }
  if (!isRetry) {
    void globalThis.Notification?.requestPermission();
  }
  try {
    await changeAlerts(
      (await keeper()).alerts.set(alertIdOf(named), { type: 'scan', name, scan: scan.replace(/\s/g, ' ') }),
    );
    toast(`Alert set. It triggers when an instrument enters ${name}.`);
  } catch (refusal) {
    if (refusal instanceof Problem && refusal.message.startsWith('Loading ')) {
      alertRetries.set(
        id,
        setTimeout(() => switchAlert(named, true, true), ALERT_RETRY),
      );
      if (!isRetry) {
        toast(`Keep this page open. The alert will be set once ${name} has loaded.`);
      }
    } else {
      toast(`Could not set the alert. ${messageOf(refusal)}`, 'error');
    }
  }
}
