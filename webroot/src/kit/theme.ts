import { stored } from './storage.ts';
import { Value, type Readable } from './value.ts';

export const THEMES = { dark: 'Dark', light: 'Light', contrast: 'High contrast', 'blue-orange': 'Blue and orange' };
export const DENSITIES = { compact: 'Compact', normal: 'Normal', comfortable: 'Comfortable' };
export type Theme = keyof typeof THEMES;
export type Density = keyof typeof DENSITIES;

const COLOURS = [
  'bg',
  'panel',
  'raised',
  'hover',
  'chosen',
  'border',
  'grid',
  'text',
  'quiet',
  'label',
  'accent',
  'up',
  'down',
  'warn',
  'signal',
] as const;

/** The tokens of `tokens.css` for a canvas. Colours are `#rrggbb`. */
export interface Palette extends Readonly<Record<(typeof COLOURS)[number], string>> {
  /** Five colours for series. */
  readonly lines: readonly string[];
  readonly isDark: boolean;
  readonly fontFamily: string;
  /** The font of labels, for `context.font`. */
  readonly font: string;
}

const root = document.documentElement;
const prefersLight = matchMedia('(prefers-color-scheme: light)');
const prefersContrast = matchMedia('(prefers-contrast: more)');
const themeOfAddress = new URLSearchParams(location.search).get('theme') as Theme | null;

export const theme: Value<Theme | 'system'> =
  themeOfAddress === null ? stored<Theme | 'system'>('theme', 'system') : new Value<Theme | 'system'>(themeOfAddress);
export const density = stored<Density>('density', matchMedia('(pointer: coarse)').matches ? 'comfortable' : 'normal');

const colours = new Value(applyTheme());
const height = new Value(0);
export const palette: Readable<Palette> = colours;
/** The token `--row` in pixels. */
export const rowHeight: Readable<number> = height;

const recolour = (): void => colours.set(applyTheme());
theme.watch(recolour);
prefersLight.addEventListener('change', recolour);
prefersContrast.addEventListener('change', recolour);
document.fonts.addEventListener('loadingdone', recolour);
density.watch((name) => {
  root.dataset['density'] = name;
  height.set(Number.parseFloat(token('row')));
});

/** Returns a colour of the palette with an opacity from 0 to 1. */
export function translucent(colour: string, opacity: number): string {
  return (
    colour +
    Math.round(opacity * 255)
      .toString(16)
      .padStart(2, '0')
  );
}

export function nextTheme(): void {
  const names = Object.keys(THEMES) as Theme[];
  theme.set(names[(names.indexOf(root.dataset['theme'] as Theme) + 1) % names.length] as Theme);
}

function applyTheme(): Palette {
  const ofSystem = prefersContrast.matches ? 'contrast' : prefersLight.matches ? 'light' : 'dark';
  root.dataset['theme'] = theme.value in THEMES ? theme.value : ofSystem;
  return {
    ...(Object.fromEntries(COLOURS.map((name) => [name, colourOf(name)])) as Record<(typeof COLOURS)[number], string>),
    lines: [0, 1, 2, 3, 4].map((index) => colourOf(`line-${index}`)),
    isDark: root.dataset['theme'] !== 'light',
    fontFamily: token('font'),
    font: `11px ${token('font')}`,
  };
}

/** A colour token of the current theme. The build shortens `#ffffff` to `#fff`. */
export function colourOf(name: string): string {
  return token(name).replace(/^#(.)(.)(.)$/, '#$1$1$2$2$3$3');
}

function token(name: string): string {
  return getComputedStyle(root).getPropertyValue(`--${name}`).trim();
}
