import { html, nothing, render, type TemplateResult } from 'lit';
import { formatAmount } from '../format/number.ts';
import { icon } from '../kit/controls.ts';
import { openMenu } from '../kit/menu.ts';
import { onNextFrame } from '../kit/schedule.ts';
import { toast } from '../kit/toast.ts';
import { configuration } from '../shell/services.ts';
import { marginAlarm } from './margin.ts';
import { SESSION_ENDED, UNCONFIRMED_LOGOUT } from './problem-text.ts';
import { profit } from './profit.ts';
import { secondFactorWanted, signInButtons } from './sign-in-dialog.ts';
import { trading } from './trading.ts';

const { session, account } = trading;

/** Shows the sign-in, or the user with equity and the day's result. */
export function mountAccountBar(slot: HTMLElement): void {
  const draw = onNextFrame(() =>
    render(
      configuration.value.signIn
        ? html`<div class="account-bar" data-testid="account" data-state=${account.state}>${content()}</div>`
        : nothing,
      slot,
    ),
  );
  configuration.watch(draw);
  account.watch(draw);
  let announced: string | undefined;
  account.watch(() => {
    const now = marginAlarm(account.details?.margin);
    if (now !== undefined && now.title !== announced) {
      toast(`${now.title}. ${now.text}`, 'error', 'margin');
    }
    announced = now?.title;
  });
  session.watch(draw);
  session.watch(() => session.hasEnded && toast(SESSION_ENDED, 'warning'));
  session.watch(() => session.state === 'enrolling' && secondFactorWanted.emit());
}

function content(): TemplateResult {
  switch (session.state) {
    case 'restoring':
      return html`<span class="quiet">Logging in…</span>`;
    case 'out':
      return html`${session.hasEnded ? html`<span class="badge account-ended">Session ended</span>` : nothing}${signInButtons(true)}`;
    case 'enrolling':
      return html`<button type="button" class="button primary" aria-haspopup="menu" @click=${showMenu}>
        2FA required${icon('down')}
      </button>`;
    case 'in':
      return html`${alarm()}${totals()}${chooser()}<button
          type="button"
          class="button ghost account-user"
          data-testid="trade-user"
          aria-haspopup="menu"
          @click=${showMenu}
        >
          ${icon('user')}<span>${session.displayName}</span>${icon('down')}
        </button>`;
  }
}

function chooser(): unknown {
  const open = async (): Promise<void> => (await import('./account-chooser.ts')).openAccountChooser();
  return (
    account.firm &&
    html`<button type="button" class="button" title="Select an account" aria-haspopup="dialog" @click=${open}>
      <span class="account-name">${account.details?.name ?? 'Account'}</span>${icon('down')}
    </button>`
  );
}

/** It stays in sight in each layout, for as long as the account lacks its margin. */
function alarm(): unknown {
  const now = marginAlarm(account.details?.margin);
  return now && html`<b class="badge account-alarm" data-testid="margin-state" title=${now.text}>${now.title}</b>`;
}

/** The header has room for the first currency. The positions show all. */
function totals(): unknown {
  const total = account.totals[0];
  const isOld = account.state === 'lost' || account.isStale;
  return (
    total &&
    html`<dl class="account-totals">
      <div>
        <dt>${isOld ? 'Last equity' : 'Equity'}</dt>
        <dd data-testid="equity">${formatAmount(total.equity, total.asset)} ${total.asset}</dd>
      </div>
      <div>
        <dt>Day P&amp;L</dt>
        <dd data-testid="day-result">${profit(total.dayProfit, total.asset)}</dd>
      </div>
    </dl>`
  );
}

function showMenu(event: Event): void {
  const heading = `${session.displayName}, ${account.details ? `account ${account.details.account}` : session.role}`;
  openMenu(event, {
    [heading]: [
      session.isUnnamedDemo
        ? { label: 'Save this account…', run: async () => (await import('./demo-dialogs.ts')).openNaming() }
        : { label: 'Two-factor authentication', run: () => secondFactorWanted.emit() },
      { label: 'Log out', run: signOut },
    ],
  });
}

export async function signOut(): Promise<void> {
  if (!session.isUnnamedDemo || (await (await import('./demo-dialogs.ts')).confirmSignOut())) {
    await session.signOut().catch(() => toast(UNCONFIRMED_LOGOUT, 'warning'));
  }
}
