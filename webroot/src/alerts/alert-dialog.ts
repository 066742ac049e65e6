import type { AlertDraft } from './alert.ts';

/** Asks for a new alert, or for the change of the one with the given id. */
export function editAlert(alert: AlertDraft): void {
  void import('./alert-form.ts').then(({ openAlertForm }) => openAlertForm(alert));
}
