import type { Breach, HopBursts } from '../../../clients/typescript/src/bourse.ts';
import type { Draw } from '../kit/canvas.ts';
import { formatCount, formatNanos, peaks, placeOf } from './figures.ts';

const [LEFT, MARGIN, BOTTOM] = [52, 8, 20];

/** The area within the axes. Both functions take a share from 0 to 1. */
interface Area {
  x(share: number): number;
  y(share: number): number;
}

/** Draws a bar for each window, or for the highest of several if they do not fit. */
export function drawBursts({ counts, peak, windowMicros }: HopBursts, ...canvas: Parameters<Draw>): void {
  const [context, , , colours] = canvas;
  const top = Math.max(2, peak + (peak % 2));
  const levels = [0, 0.5, 1].map((share) => [share, formatCount(top * share)] as const);
  const { x, y } = drawAxes(canvas, levels, `−${(counts.length * windowMicros) / 1e6} s`, 'now');
  peaks(counts, Math.floor((x(1) - x(0)) / 2)).forEach((count, column, { length }) => {
    context.fillStyle = count === peak ? colours.warn : colours.accent;
    context.fillRect(
      Math.round(x(column / length)),
      y(0),
      Math.max(1, x(1 / length) - x(0) - 1),
      y(count / top) - y(0),
    );
  });
}

/** Draws each message by its time and latency. Those of the late hop stand out. */
export function drawTraffic({ late, traffic, thresholdNanos }: Breach, ...canvas: Parameters<Draw>): void {
  const [context, , , colours] = canvas;
  const [first, last] = [(traffic[0] ?? late).time, (traffic.at(-1) ?? late).time];
  const levels = [1e3, 1e5, 1e7, 1e9].map((nanos) => [placeOf(nanos), formatNanos(nanos)] as const);
  const { x, y } = drawAxes(
    canvas,
    levels,
    `−${formatNanos((late.time - first) * 1e3)}`,
    `+${formatNanos((last - late.time) * 1e3)}`,
  );
  const at = (time: number): number => x((time - first) / Math.max(1, last - first));
  context.fillStyle = colours.warn;
  context.fillRect(x(0), y(placeOf(thresholdNanos)), x(1) - x(0), 1);
  context.fillRect(at(late.time), y(1), 1, y(0) - y(1));
  const dots = (isOfHop: boolean, colour: string, size: number): void => {
    context.fillStyle = colour;
    for (const { time, nanos } of traffic.filter(({ hop }) => (hop === late.hop) === isOfHop)) {
      context.fillRect(at(time) - size / 2, y(placeOf(nanos)) - size / 2, size, size);
    }
  };
  dots(false, colours.signal, 1.5);
  dots(true, colours.accent, 4);
}

function drawAxes(
  [context, width, height, colours]: Parameters<Draw>,
  levels: readonly (readonly [share: number, text: string])[],
  from: string,
  to: string,
): Area {
  const x = (share: number): number => LEFT + share * (width - LEFT - MARGIN);
  const y = (share: number): number => Math.round(MARGIN + (1 - share) * (height - MARGIN - BOTTOM));
  context.fillStyle = colours.border;
  levels.forEach(([share]) => context.fillRect(x(0), y(share), x(1) - x(0), 1));
  context.fillStyle = colours.quiet;
  context.textBaseline = 'middle';
  context.fillText(from, x(0), height - BOTTOM / 2);
  context.textAlign = 'right';
  context.fillText(to, x(1), height - BOTTOM / 2);
  levels.forEach(([share, text]) => context.fillText(text, LEFT - MARGIN, y(share)));
  return { x, y };
}
