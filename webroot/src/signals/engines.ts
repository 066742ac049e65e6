import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { poll } from '../kit/schedule.ts';
import { Value } from '../kit/value.ts';
import { server } from '../rest.ts';
import type { Panel } from '../workspace/panel.ts';

const LIST_PAUSE = 10_000;

/** The engine that a dashboard should show next, initially from a URL such as `?panels=engine&engine=range`. */
export const requestedEngine = new Value(new URLSearchParams(location.search).get('engine'));

/** Opens an engine's dashboard beside a panel. */
export function openEngine(panel: Panel, engine: string): void {
  requestedEngine.set(engine);
  panel.open('engine', 'beside');
}

/** The IDs of all engines, updated while the panel is visible. */
export function engineIds(panel: Panel): Value<readonly string[]> {
  const ids = new Value<readonly string[]>([]);
  const load = async (): Promise<void> => ids.set((await server.call('GET', 'v1/analysis/engines')).engines);
  panel.whileVisible((visible) => poll(LIST_PAUSE, load, visible));
  return ids;
}

/** A drop-down of engines. The empty ID stands for all of them. */
export function engineSelect(ids: readonly string[], chosen: Value<string>): unknown {
  const option = (id: string): unknown =>
    html`<option value=${id} .selected=${live(id === chosen.value)}>${id || 'All engines'}</option>`;
  return html`<select
    aria-label="Engine"
    @change=${(event: Event) => chosen.set((event.target as HTMLSelectElement).value)}
  >
    ${[...new Set([...ids, chosen.value])].map(option)}
  </select>`;
}
