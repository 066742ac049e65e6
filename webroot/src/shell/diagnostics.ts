import type { Phase } from '../connection/health.ts';
import type { LinkCounters } from '../connection/link.ts';
import type { View } from '../frame/wire.ts';
import type { PanelType } from '../workspace/panel.ts';

/** The properties of `window.bourse`, for tests and for users. README.md explains them. */
export interface Diagnostics extends Readonly<LinkCounters> {
  readonly connection: Phase;
  readonly view: View;
  /** All panels that the page offers. */
  readonly panels: readonly Pick<PanelType, 'id' | 'title' | 'group'>[];
}

declare global {
  interface Window {
    bourse: Diagnostics;
  }
}

/** Publishes a getter, so that the values are always current. */
export function publish(read: () => Diagnostics): void {
  Object.defineProperty(window, 'bourse', { get: read });
}
