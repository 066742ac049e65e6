import { html, nothing } from 'lit';
import { profit } from '../account/profit.ts';
import { stack } from '../chart/layout.ts';
import type { OwnLine } from './own-lines.ts';
import type { Viewport } from './viewport.ts';

/** Pixels, with the gap to the next tag. */
const TAG_HEIGHT = 20;
/** Tags may take this part of the map's height. */
const MAX_COVERED = 0.5;

/**
 * Names the own lines at the left edge, where the map is oldest. The tag of a line outside of the map waits at the top
 * or the bottom, with an arrow.
 */
export function ownTags(lines: readonly OwnLine[], view: Viewport): unknown {
  const shown = lines.slice(0, Math.max(1, Math.floor((view.height * MAX_COVERED) / TAG_HEIGHT)));
  const tops = stack(
    shown.map(({ price }) => ({ y: view.y(price), height: TAG_HEIGHT, weight: 1 })),
    view.height,
  );
  const tags = shown.map((line, index) => {
    const y = view.y(line.price);
    return html`<li data-tone=${line.tone} .style=${`top:${tops[index]}px`}>
      ${y < 0 ? '↑ ' : y > view.height ? '↓ ' : ''}${line.label}
      ${line.profit === undefined ? nothing : html`· ${profit(line.profit)}`}
    </li>`;
  });
  return shown.length === 0
    ? nothing
    : html`<ul class="heatmap-tags number" aria-label="Your position and orders">
        ${tags}
      </ul>`;
}
