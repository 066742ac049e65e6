import { html, render } from 'lit';
import { onNextFrame } from '../kit/schedule.ts';
import type { Panel, PanelStatus } from '../workspace/panel.ts';
import { registrationButton, signInButtons } from './sign-in-dialog.ts';
import { trading } from './trading.ts';

const { session, account } = trading;

export interface AccountView {
  /** Completes the sentence "Sign in to". */
  readonly purpose: string;
  content(): unknown;
  /** The state of the panel while the account is live. */
  status?(): PanelStatus;
}

/** Shows a view of the trader's account, or the way to get an account. Returns a function that renders it again. */
export function showAccount(panel: Panel, view: AccountView): () => void {
  let shown: PanelStatus | undefined;
  let wasLost = false;
  const draw = (): void => {
    const status = statusOf(view);
    if (status !== shown) {
      panel.status(wasLost && status === 'ready' && account.state === 'live' ? 'reconnected' : status);
      // After a reconnection, the panel can still be stale or loading until its own data has arrived.
      wasLost = status === 'disconnected' || (wasLost && (status === 'stale' || status === 'loading'));
      shown = status;
    }
    const hasAccount = account.state === 'live' || account.state === 'lost';
    render(hasAccount ? view.content() : html`<div class="account-notice">${notice(view)}</div>`, panel.root);
  };
  panel.whileVisible((until) => {
    account.watch(onNextFrame(draw), until);
    draw();
  });
  return draw;
}

function statusOf(view: AccountView): PanelStatus {
  switch (account.state) {
    case 'loading':
      return 'loading';
    case 'lost':
      return 'disconnected';
    case 'live':
      return account.isStale ? 'stale' : (view.status?.() ?? 'ready');
    case 'out':
    case 'no-account':
      return 'ready';
  }
}

function notice({ purpose }: AccountView): unknown {
  if (session.state === 'out') {
    return html`<p>Log in to ${purpose}.</p>
      <div class="actions">${signInButtons()}</div>`;
  }
  if (account.state === 'no-account' && account.firm !== undefined) {
    return html`<p>Ask your firm for an account to ${purpose}.</p>`;
  }
  if (account.state === 'no-account') {
    return html`<p>Open an account to ${purpose}.</p>
      ${registrationButton('Open an account')}`;
  }
  return account.state === 'out'
    ? html`<p>The ${session.role} role has no trading account. Log in as a trader to ${purpose}.</p>`
    : '';
}
