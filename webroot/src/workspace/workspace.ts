import {
  createDockview,
  type DockviewApi,
  type DockviewGroupPanel,
  type IDockviewPanel,
  type IHeaderActionsRenderer,
  type ITabRenderer,
  type IWatermarkRenderer,
  type SerializedDockview,
} from 'dockview';
import { make } from '../kit/dom.ts';
import { Emitter, Value } from '../kit/value.ts';
import { fromGrid, prune, toGrid, type Layout, type LinkColour, type SavedPanel } from './layout.ts';
import { OpenPanel, type PanelHost } from './open-panel.ts';
import type { PanelType } from './panel.ts';

export type DockSide = 'left' | 'right' | 'up' | 'down';

const SIDES = { left: 'left', right: 'right', up: 'top', down: 'bottom' } as const;
const MIN_SIZE = { minimumWidth: 240, minimumHeight: 120 };
const RESIZE_STEP = 40;

/** The open panels and their places. Commands apply to the active panel. */
export class Workspace implements PanelHost {
  readonly changes = new Emitter<void>();
  /** A narrow screen shows one panel at a time. */
  readonly isNarrow = new Value(false);

  private readonly dock: DockviewApi;
  private readonly byId = new Map<string, OpenPanel>();
  private opened = 0;

  constructor(
    private readonly element: HTMLElement,
    readonly types: readonly PanelType[],
    groupActions: (workspace: Workspace, group: DockviewGroupPanel) => IHeaderActionsRenderer,
  ) {
    this.dock = createDockview(element, {
      theme: { name: 'bourse', className: 'dock', gap: 3 },
      disableFloatingGroups: true,
      disableTabsOverflowList: true,
      scrollbars: 'native',
      defaultTabComponent: 'tab',
      createTabComponent: ({ id }) => panelTab(this.panel(id)),
      createRightHeaderActionComponent: (group) => groupActions(this, group),
      createWatermarkComponent: emptyWorkspace,
      createComponent: ({ id }) => ({
        element: this.panel(id).element,
        init: () => undefined,
        dispose: () => {
          this.byId.get(id)?.close();
          this.byId.delete(id);
        },
      }),
    });
    this.dock.onDidLayoutChange(() => this.rearranged());
    this.dock.onDidMaximizedGroupChange(() => queueMicrotask(() => this.rearranged()));
    document.addEventListener('visibilitychange', () => this.rearranged());
    const narrow = matchMedia('(max-width: 1099px), (max-height: 499px)');
    narrow.addEventListener('change', () => this.isNarrow.set(narrow.matches));
    this.isNarrow.set(narrow.matches);
    this.isNarrow.watch((disableDnd) => this.dock.updateOptions({ disableDnd }));
  }

  get panels(): readonly OpenPanel[] {
    return [...this.byId.values()];
  }

  get active(): OpenPanel | undefined {
    return this.byId.get(this.dock.activePanel?.id ?? '');
  }

  get layout(): Layout {
    return fromGrid(this.dock.toJSON().grid, (id) => this.panel(id).saved);
  }

  panel(id: string): OpenPanel {
    return this.byId.get(id) as OpenPanel;
  }

  /** Replaces all panels. */
  show(layout: Layout): void {
    const { clientWidth, clientHeight } = this.element;
    const panels: SerializedDockview['panels'] = {};
    const offered = prune(layout, (type) => this.typeOf(type) !== undefined);
    const grid = toGrid(offered, clientWidth, clientHeight, (saved) => {
      const panel = this.create(saved, Object.values(panels));
      panels[panel.id] = { ...panel, contentComponent: 'panel' };
      return panel.id;
    });
    this.dock.layout(clientWidth, clientHeight);
    this.dock.fromJSON({ grid, panels });
    this.dock.groups[0]?.api.setActive();
    this.rearranged();
  }

  /** Adds a panel to the active group. */
  add(saved: SavedPanel): void {
    if (this.typeOf(saved.type) !== undefined) {
      this.focus(this.dock.addPanel({ ...this.create(saved, this.dock.panels), component: 'panel' }));
    }
  }

  open(type: string, link: LinkColour = this.active?.link.value ?? 'blue', beside?: OpenPanel): void {
    const found = this.find(type, link);
    if (found === undefined) {
      if (beside !== undefined) {
        this.dock.groups.find((group) => group !== this.dock.getPanel(beside.id)?.group)?.api.setActive();
      }
      this.add({ type, link });
    } else {
      this.focus(found);
    }
  }

  /** Shows a panel of the main instrument if the layout has one. The focus stays. */
  bringForward(type: string): void {
    this.find(type, 'blue')?.api.setActive();
    this.rearranged();
  }

  changed(): void {
    this.changes.emit();
  }

  selected({ type, link }: OpenPanel): void {
    if (this.isNarrow.value && type.group === 'Market') {
      this.focus(this.find('chart', link.value));
    }
  }

  picked({ link }: OpenPanel): void {
    const ticket = this.find('ticket', link.value);
    if (ticket?.api.isVisible === false) {
      this.focus(ticket);
    }
  }

  close(): void {
    this.dock.activePanel?.api.close();
    this.focus(this.dock.activePanel);
  }

  toggleMaximised(): void {
    if (this.dock.hasMaximizedGroup()) {
      this.dock.exitMaximizedGroup();
    } else {
      this.dock.activePanel?.api.maximize();
    }
  }

  /** Activates the next or the previous panel. */
  step(by: 1 | -1): void {
    const { panels, activePanel } = this.dock;
    this.focus(panels.at((panels.indexOf(activePanel as IDockviewPanel) + by) % panels.length));
  }

  /** A panel that shares its group gets a place beside it. A panel that is alone joins its neighbour. */
  move(direction: DockSide): void {
    const panel = this.dock.activePanel;
    if (panel === undefined || this.isNarrow.value) {
      return;
    }
    this.dock.exitMaximizedGroup();
    const { group } = panel;
    const neighbour = this.dock.adjacentGroupInDirection(group, direction)?.activePanel?.group;
    if (group.size > 1) {
      panel.api.moveTo({ group, position: SIDES[direction] });
    } else if (neighbour !== undefined) {
      panel.api.moveTo({ group: neighbour });
    } else {
      group.api.moveTo({ position: SIDES[direction] });
    }
    this.focus(panel);
  }

  /** Right and down enlarge the panel. */
  resize(direction: DockSide): void {
    const group = this.dock.activeGroup;
    const by = direction === 'right' || direction === 'down' ? RESIZE_STEP : -RESIZE_STEP;
    const isWidth = direction === 'left' || direction === 'right';
    group?.api.setSize(isWidth ? { width: group.width + by } : { height: group.height + by });
    this.changed();
  }

  private typeOf(id: string): PanelType | undefined {
    return this.types.find((type) => type.id === id);
  }

  private find(type: string, link: LinkColour): IDockviewPanel | undefined {
    const found = this.panels.filter(
      (panel) => panel.type.id === type && (!panel.type.linked || panel.link.value === link),
    );
    return this.dock.getPanel((found.find(({ visible }) => visible.value) ?? found[0])?.id ?? '');
  }

  /** A screen reader tells panels of one type apart by their titles, so those get numbers. */
  private create(saved: SavedPanel, others: readonly { title?: string | undefined }[]): { id: string; title: string } {
    const type = this.typeOf(saved.type) as PanelType;
    const id = `${type.id}-${++this.opened}`;
    this.byId.set(id, new OpenPanel(id, type, saved, this));
    let title = type.title;
    for (let number = 2; others.some((other) => other.title === title); number++) {
      title = `${type.title} ${number}`;
    }
    return { id, title, ...MIN_SIZE };
  }

  private focus(panel: IDockviewPanel | undefined): void {
    if (panel !== undefined) {
      panel.api.setActive();
      this.rearranged();
      void this.panel(panel.id).focus();
    }
  }

  private rearranged(): void {
    for (const group of this.dock.groups) {
      // The groups behind a maximised one stay in the document.
      group.element.inert = !group.api.isVisible;
      for (const panel of group.panels) {
        this.panel(panel.id).visible.set(!document.hidden && group.api.isVisible && group.activePanel === panel);
      }
    }
    this.changed();
  }
}

function panelTab(panel: OpenPanel): ITabRenderer {
  const element = make('span', 'dock-tab', panel.type.title);
  return {
    element,
    init: ({ api }) => element.addEventListener('auxclick', ({ button }) => button === 1 && api.close()),
  };
}

function emptyWorkspace(): IWatermarkRenderer {
  return {
    element: make('p', 'nothing', 'This layout is empty. Add a panel with + at the top.'),
    init: () => undefined,
  };
}
