import { LINE_COLOURS } from './lines.ts';

/** Colours of the chart. It draws on a canvas, which cannot use the style sheet. */
export interface ChartColours {
  readonly background: string;
  readonly text: string;
  readonly grid: string;
  readonly line: string;
  readonly up: string;
  readonly down: string;
  readonly flat: string;
  readonly upVolume: string;
  readonly downVolume: string;
  readonly label: string;
  readonly price: string;
  readonly lines: readonly string[];
}

/** Reads the colours of the current theme from the style sheet. */
export function readColours(host: HTMLElement): ChartColours {
  const probe = document.createElement('i');
  probe.hidden = true;
  host.append(probe);
  const read = (name: string): string => {
    probe.style.color = `var(--${name})`;
    return getComputedStyle(probe).color;
  };
  const colours = {
    background: read('panel'),
    text: read('quiet'),
    grid: read('grid'),
    line: read('border'),
    up: read('up'),
    down: read('down'),
    flat: read('signal'),
    upVolume: read('up-volume'),
    downVolume: read('down-volume'),
    label: read('label'),
    price: read('accent-fill'),
    lines: Array.from({ length: LINE_COLOURS }, (_, index) => read(`line-${index}`)),
  };
  probe.remove();
  return colours;
}
