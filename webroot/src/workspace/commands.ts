import { mainGroup } from './links.ts';
import { openInWindow } from './own-window.ts';
import type { Hotkey } from './panel.ts';
import type { Workspace } from './workspace.ts';

/* The commands of the workspace. Menus, keys and the help show the same lists. */

const ARROWS = [
  ['left', 'ArrowLeft', 'Narrower'],
  ['right', 'ArrowRight', 'Wider'],
  ['up', 'ArrowUp', 'Shorter'],
  ['down', 'ArrowDown', 'Taller'],
] as const;

export function panelCommands(workspace: Workspace): readonly Hotkey[] {
  const { active } = workspace;
  if (active === undefined) {
    return [];
  }
  const popOut = (): void => openInWindow(active.saved, mainGroup.symbol.value, active.element.getBoundingClientRect());
  return [
    { key: 'Alt+M', label: 'Maximize or restore', run: () => workspace.toggleMaximised() },
    { key: 'Alt+O', label: 'Open in new window', run: popOut },
    { key: 'Alt+C', label: 'Duplicate', run: () => workspace.add(active.saved) },
    { key: 'Alt+W', label: 'Hide', run: () => workspace.close() },
  ];
}

export function moveCommands(workspace: Workspace): readonly Hotkey[] {
  return ARROWS.map(([way, key]) => ({
    key: `Alt+Shift+${key}`,
    label: `Move ${way}`,
    run: () => workspace.move(way),
  }));
}

export function workspaceCommands(workspace: Workspace): readonly Hotkey[] {
  return [
    ...workspace.types.flatMap(({ id, key, title }) =>
      key ? [{ key, label: title, run: () => workspace.open(id) }] : [],
    ),
    { key: 'Alt+J', label: 'Next panel', run: () => workspace.step(1) },
    { key: 'Alt+K', label: 'Previous panel', run: () => workspace.step(-1) },
    ...panelCommands(workspace),
    ...moveCommands(workspace),
    ...ARROWS.map(([way, key, label]) => ({ key: `Ctrl+Shift+${key}`, label, run: () => workspace.resize(way) })),
  ];
}
