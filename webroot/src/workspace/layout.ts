import type { Orientation, SerializedDockview } from 'dockview';

/* A layout as it is saved. It has no pixels, so it fits every screen. */

export const LINKS = ['blue', 'yellow', 'purple', 'pink'] as const;
export type LinkColour = (typeof LINKS)[number] | 'none';

export interface SavedPanel {
  readonly type: string;
  readonly link?: LinkColour;
  /** The instrument of a panel that does not follow the address. */
  readonly symbol?: string | undefined;
  readonly settings?: Readonly<Record<string, unknown>>;
}

/** Tabs, or parts side by side. The top level has columns, their parts are rows, and so on. Sizes are weights. */
export type Layout =
  | { readonly size: number; readonly tabs: readonly SavedPanel[]; readonly active: number }
  | { readonly size: number; readonly parts: readonly Layout[] };

type Grid = SerializedDockview['grid'];
type GridNode = Grid['root'];

const WHOLE = 1_000;

export function tabs(size: number, ...types: readonly string[]): Layout {
  return { size, tabs: types.map((type) => ({ type })), active: 0 };
}

export function split(size: number, ...parts: readonly Layout[]): Layout {
  return { size, parts };
}

export function panelsOf(layout: Layout): readonly SavedPanel[] {
  return 'tabs' in layout ? layout.tabs : layout.parts.flatMap(panelsOf);
}

/** Puts all panels into one group, for a narrow screen. Those that were in front come first. */
export function flatten(layout: Layout): Layout {
  const inFront = (part: Layout): readonly SavedPanel[] =>
    'tabs' in part ? part.tabs.slice(part.active, part.active + 1) : part.parts.flatMap(inFront);
  return split(1, { size: 1, tabs: [...new Set([...inFront(layout), ...panelsOf(layout)])], active: 0 });
}

/** Removes the panels that are not offered, and the parts that become empty. */
export function prune(layout: Layout, isOffered: (type: string) => boolean): Layout {
  if ('parts' in layout) {
    const parts = layout.parts.map((part) => prune(part, isOffered));
    return { ...layout, parts: parts.filter((part) => panelsOf(part).length > 0) };
  }
  const kept = layout.tabs.filter(({ type }) => isOffered(type));
  return { ...layout, tabs: kept, active: Math.max(0, kept.indexOf(layout.tabs[layout.active] as SavedPanel)) };
}

/** Converts a layout to the grid of dockview. `register` returns the id for a panel. */
export function toGrid(layout: Layout, width: number, height: number, register: (panel: SavedPanel) => string): Grid {
  const convert = (part: Layout, size: number, across: number): GridNode => {
    if ('tabs' in part) {
      const views = part.tabs.map(register);
      return { type: 'leaf', size, data: { id: `group-${views[0]}`, views, activeView: views[part.active] as string } };
    }
    const total = totalSize(part.parts);
    const data = part.parts.map((child) => convert(child, Math.round((across * child.size) / total), size));
    return { type: 'branch', size, data };
  };
  return { root: convert(layout, height, width), width, height, orientation: 'HORIZONTAL' as Orientation };
}

export function fromGrid(grid: Grid, panelOf: (id: string) => SavedPanel): Layout {
  const convert = ({ data }: GridNode, size: number): Layout => {
    if (Array.isArray(data)) {
      const total = totalSize(data);
      return split(size, ...data.map((child) => convert(child, Math.round((WHOLE * (child.size || 1)) / total))));
    }
    return { size, tabs: data.views.map(panelOf), active: Math.max(0, data.views.indexOf(data.activeView ?? '')) };
  };
  const root = convert(grid.root, WHOLE);
  return grid.orientation === 'HORIZONTAL' ? root : split(WHOLE, root);
}

function totalSize(parts: readonly { readonly size?: number }[]): number {
  return parts.reduce((sum, { size }) => sum + (size || 1), 0);
}
