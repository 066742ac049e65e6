import type { AnyAlert } from './alert.ts';

/** Asks for a new alert, or for the change of the one with the given id. */
export function editAlert(alert: Pick<AnyAlert, 'symbol'> & Partial<AnyAlert>): void {
  void import('./alert-form.ts').then(({ openAlertForm }) => openAlertForm(alert));
}
