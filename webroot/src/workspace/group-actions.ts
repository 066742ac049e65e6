import type { DockviewGroupPanel, IHeaderActionsRenderer } from 'dockview';
import { html, nothing, render } from 'lit';
import { iconButton } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { openMenu, type MenuItem } from '../kit/menu.ts';
import { onNextFrame } from '../kit/schedule.ts';
import { moveCommands, panelCommands } from './commands.ts';
import { LINKS, type LinkColour } from './layout.ts';
import { isOwnWindow } from './links.ts';
import type { OpenPanel } from './open-panel.ts';
import type { Workspace } from './workspace.ts';

const LINK_NAMES: Record<LinkColour, string> = {
  blue: '1 Blue',
  yellow: '2 Yellow',
  purple: '3 Purple',
  pink: '4 Pink',
  none: 'Not linked',
};
const SHARE = 'Link group';

/** The buttons beside the tabs. They apply to the panel in front. */
export function groupActions(workspace: Workspace, group: DockviewGroupPanel): IHeaderActionsRenderer {
  const element = make('div', 'dock-actions');
  const life = new AbortController();
  const update = onNextFrame(() => {
    if (!life.signal.aborted && group.activePanel !== undefined) {
      render(actions(workspace, group, workspace.panel(group.activePanel.id)), element);
    }
  });
  element.addEventListener('click', () => group.api.setActive(), { capture: true });
  workspace.changes.on(update, life.signal);
  return { element, init: update, dispose: () => life.abort() };
}

function actions(workspace: Workspace, group: DockviewGroupPanel, panel: OpenPanel): unknown {
  const showMenu = (event: Event): void =>
    openMenu(event, {
      [panel.type.title]: panelCommands(workspace),
      [SHARE]: panel.type.linked ? linkItems(panel) : [],
      Dock: workspace.isNarrow.value ? [] : moveCommands(workspace),
      Tabs: group.panels
        .filter((other) => other.id !== panel.id)
        .map(({ title = '', api }) => ({ label: title, run: () => api.setActive() })),
    });
  const showsLink = isOwnWindow || workspace.panels.some(({ type, link }) => type.linked && link.value !== 'blue');
  return [
    panel.type.linked && showsLink ? linkButton(panel) : nothing,
    group.api.isMaximized() ? iconButton('restore', 'Restore', () => workspace.toggleMaximised()) : nothing,
    iconButton('more', `${panel.type.title} menu`, showMenu),
  ];
}

function linkItems({ link }: OpenPanel): readonly MenuItem[] {
  return [...LINKS, 'none' as const].map((name) => ({
    label: LINK_NAMES[name],
    checked: name === link.value,
    run: () => link.set(name),
  }));
}

/** It names the instrument unless the header of the page does. */
function linkButton(panel: OpenPanel): unknown {
  const { link, symbol } = panel;
  const showMenu = (event: Event): void => openMenu(event, { [SHARE]: linkItems(panel) });
  const name = LINK_NAMES[link.value];
  return html`<button
    type="button"
    class="button ghost dock-link"
    title="Link: ${name}"
    aria-label="Link: ${name}, ${symbol.value}"
    aria-haspopup="menu"
    data-testid="link"
    @click=${showMenu}
  >
    <span>${link.value === 'blue' && !isOwnWindow ? '' : symbol.value}</span
    ><i data-link=${link.value}>${link.value === 'none' ? '–' : name[0]}</i>
  </button>`;
}
