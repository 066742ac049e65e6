import { html, render } from 'lit';
import { field, iconButton, segments } from '../kit/controls.ts';
import { confirm, openDialog } from '../kit/dialog.ts';
import { openMenu, type MenuItem } from '../kit/menu.ts';
import { DENSITIES, density, theme, THEMES } from '../kit/theme.ts';
import type { Value } from '../kit/value.ts';
import type { Layouts } from '../workspace/layouts.ts';
import { layoutLabel, PRESETS } from '../workspace/presets.ts';
import type { Workspace } from '../workspace/workspace.ts';

/** The choice of a layout. */
export function mountLayouts(root: HTMLElement, layouts: Layouts): void {
  const presets = Object.keys(PRESETS);
  layouts.current.watch((current) => {
    const change = (name: string): void => layouts.choose(name);
    const action = presets.includes(current) ? 'Reset' : 'Delete';
    const discard = async (): Promise<void> => {
      const body = 'Your panel arrangement and panel settings will be lost.';
      if (await confirm({ title: `${action} ${layoutLabel(current)}?`, body, action, danger: true })) {
        layouts.discard();
      }
    };
    const showMenu = (event: Event): void =>
      openMenu(event, {
        Layouts: [...presets, ...layouts.ownNames].map((name) => ({
          label: layoutLabel(name),
          checked: name === current,
          run: () => change(name),
        })),
        'This layout': [
          { label: 'Save as…', run: () => void askName().then((name) => name && layouts.saveAs(name)) },
          { label: `${action}…`, run: () => void discard() },
        ],
      });
    const options = [...new Set([...presets, current])].map((value) => ({ value, label: layoutLabel(value) }));
    render(
      [segments({ label: 'Layout', options, value: current, change }), iconButton('layout', 'Layouts', showMenu)],
      root,
    );
  });
}

/** The buttons for panels, appearance and help. */
export function mountTools(root: HTMLElement, workspace: Workspace, showHelp: () => void): void {
  const panels: Record<string, MenuItem[]> = {};
  for (const { id, title, group } of workspace.types) {
    (panels[group] ??= []).push({ label: title, run: () => workspace.add({ type: id }) });
  }
  const showAppearance = (event: Event): void =>
    openMenu(event, {
      Theme: choices(theme, { system: 'System', ...THEMES }),
      Density: choices(density, DENSITIES),
    });
  render(
    [
      iconButton('plus', 'Add panel', (event) => openMenu(event, panels)),
      iconButton('settings', 'Appearance', showAppearance),
      iconButton('help', 'Shortcuts and notices', showHelp),
    ],
    root,
  );
}

function choices<V extends string>(setting: Value<V>, labels: Record<V, string>): readonly MenuItem[] {
  return (Object.keys(labels) as V[]).map((value) => ({
    label: labels[value],
    checked: value === setting.value,
    run: () => setting.set(value),
  }));
}

function askName(): Promise<string | undefined> {
  return openDialog<string>('Save layout', (close) => {
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      close(String(new FormData(event.target as HTMLFormElement).get('name')).trim());
    };
    return html`<form class="stack" @submit=${submit}>
      ${field('Name', html`<input name="name" required maxlength="20" autocomplete="off" />`, { hint: 'Overwrites any layout with the same name.' })}
      <div class="actions"><button class="button primary">Save</button></div>
    </form>`;
  });
}
