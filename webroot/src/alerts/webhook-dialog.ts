import { html, nothing, type TemplateResult } from 'lit';
import type { Schema } from '../../../clients/typescript/src/bourse.ts';
import { messageOf } from '../account/problem-text.ts';
import { trading } from '../account/trading.ts';
import { formatMinute } from '../format/time.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { alertList, changeAlerts } from './service.ts';

const { alerts } = trading.bourse;

/** Sets, tests and removes the webhook. */
export async function openWebhookDialog(): Promise<void> {
  const input = Object.assign(document.createElement('input'), {
    inputMode: 'url',
    placeholder: 'https://',
    required: true,
    autofocus: true,
    spellcheck: false,
    maxLength: 1_000,
  });
  let secret: string | undefined;
  let error: string | undefined;
  let busyWith: string | undefined;
  let redraw = (): void => {};
  let form: HTMLElement | null = null;

  /** The button that was pressed can vanish, so the focus goes to the first control. */
  const run = async (doing: string, work: () => Promise<unknown>, movesFocus = true): Promise<void> => {
    if (busyWith === undefined) {
      form = (document.activeElement as HTMLElement).closest('dialog');
      [busyWith, error] = [doing, undefined];
      redraw();
      await changeAlerts(work()).catch((refusal: unknown) => (error = messageOf(refusal)));
      busyWith = undefined;
      redraw();
      if (movesFocus) {
        form?.querySelector<HTMLElement>('input, .primary')?.focus();
      }
    }
  };
  const save = (event: Event): void => {
    event.preventDefault();
    void run('Saving…', async () => {
      ({ secret } = await alerts.setWebhook(input.value.trim()));
      input.value = '';
    });
  };
  const withoutWebhook = (): TemplateResult =>
    html`<form class="stack alert-form" @submit=${save}>
      <p>Triggered alerts are also sent to your server as signed requests.</p>
      ${field('URL', input, { error, hint: 'A public URL starting with https://' })}
      <div class="actions"><button class="button primary">Save</button></div>
    </form>`;
  const withWebhook = ({ origin, last }: Schema<'AlertWebhook'>): TemplateResult => {
    const select = (event: Event): void => (event.target as HTMLInputElement).select();
    const hint = 'Used to sign each request. Copy it now, because it will not be shown again.';
    const outcome =
      last && `${last.delivered ? 'Delivered' : 'Failed'}, ${formatMinute(last.time / 1_000)}: ${last.result}`;
    return html`<div class="stack alert-form">
      <p>Triggered alerts are also sent to <strong>${origin}</strong></p>
      ${secret ? field('Secret', html`<input readonly .value=${secret} @focus=${select} />`, { hint }) : nothing}
      <p role="status" class=${busyWith || last?.delivered !== false ? 'quiet' : 'error'}>
        ${busyWith ?? outcome ?? 'No deliveries yet.'}
      </p>
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
      <div class="actions">
        <button type="button" class="button" @click=${() => run('Removing…', () => alerts.deleteWebhook())}>
          Remove
        </button>
        <button
          type="button"
          class="button primary"
          autofocus
          @click=${() => run('Sending…', () => alerts.testWebhook(), false)}
        >
          Send test
        </button>
      </div>
    </div>`;
  };

  const open = new AbortController();
  const closed = openDialog('Webhook', (_close, update) => {
    redraw = update;
    const webhook = alertList.value?.webhook;
    return webhook === undefined ? withoutWebhook() : withWebhook(webhook);
  });
  alertList.watch(() => redraw(), open.signal);
  await closed;
  open.abort();
}
