import { Value } from '../kit/value.ts';
import { flatten, split, type Layout } from './layout.ts';
import { NARROW_PRESETS, PRESETS } from './presets.ts';
import type { Workspace } from './workspace.ts';

/** A user's layouts by name, with changed presets. A narrow screen has its own arrangement of each. */
export interface SavedLayouts {
  readonly current?: string;
  readonly wide?: Readonly<Record<string, Layout>>;
  readonly narrow?: Readonly<Record<string, Layout>>;
}

const SAVE_AFTER = 300;

/** Shows one named layout in the workspace, and saves its changes. */
export class Layouts {
  readonly current = new Value('');
  /** The panel that a narrow screen shows first, whichever was in front when the layout was saved. */
  first: string | undefined;

  /** The layout that the address or the user has chosen since the page was loaded. */
  private chosen: string | undefined;
  private screen: 'wide' | 'narrow' = 'wide';
  /** JSON of the workspace when it was last shown or saved. */
  private unchanged = '';
  /** JSON of the saved layout that the workspace shows. Undefined for an unchanged preset. */
  private source: string | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly workspace: Workspace,
    private readonly saved: Value<SavedLayouts>,
    private readonly standard: string,
  ) {}

  get ownNames(): readonly string[] {
    return Object.keys(this.saved.value.wide ?? {}).filter((name) => !Object.hasOwn(PRESETS, name));
  }

  start(name: string | undefined): void {
    this.chosen = name;
    this.workspace.isNarrow.watch(() => {
      this.save();
      this.show(this.current.value || (name ?? this.saved.value.current ?? this.standard));
    });
    this.workspace.changes.on(() => {
      clearTimeout(this.timer);
      this.timer = setTimeout(() => this.save(), SAVE_AFTER);
    });
    addEventListener('beforeunload', () => this.save());
  }

  /** Shows the layout of the user who has signed in or out, unless the workspace has it already. */
  reload(): void {
    const name = this.chosen ?? this.saved.value.current ?? this.current.value;
    if (name !== this.current.value || JSON.stringify(this.saved.value[this.screen]?.[name]) !== this.source) {
      this.show(name);
    }
  }

  /** Shows the layout of a role after a sign-in, or else if the user has never chosen one. */
  suggest(name: string, isSignIn: boolean): void {
    if (isSignIn) {
      this.chosen = name;
    }
    if ((this.chosen ?? this.saved.value.current ?? name) === name && this.current.value !== name) {
      this.save();
      this.show(name);
    }
  }

  choose(name: string): void {
    this.chosen = name;
    this.save();
    this.show(name);
    this.saved.set({ ...this.saved.value, current: name });
  }

  saveAs(name: string): void {
    this.chosen = name;
    const { wide, narrow } = this.without(name);
    this.saved.set({ current: name, wide: { ...wide, [name]: this.workspace.layout }, narrow });
    this.current.set(name);
  }

  /** Restores a preset, or deletes a layout of the user. */
  discard(): void {
    this.saved.set({ ...this.saved.value, ...this.without(this.current.value) });
    this.show(this.current.value);
  }

  private without(name: string): Record<'wide' | 'narrow', Record<string, Layout>> {
    const { [name]: _wide, ...wide } = this.saved.value.wide ?? {};
    const { [name]: _narrow, ...narrow } = this.saved.value.narrow ?? {};
    return { wide, narrow };
  }

  private show(wanted: string): void {
    const name = Object.hasOwn(PRESETS, wanted) || this.ownNames.includes(wanted) ? wanted : this.standard;
    const saved = this.saved.value;
    const preset = PRESETS[name] ?? split(1);
    this.screen = this.workspace.isNarrow.value ? 'narrow' : 'wide';
    const fitted = (layout: Layout): Layout =>
      this.screen === 'narrow' ? (NARROW_PRESETS[name] ?? flatten(layout)) : layout;
    try {
      this.workspace.show(saved[this.screen]?.[name] ?? fitted(saved.wide?.[name] ?? preset));
    } catch (error) {
      console.warn(`the saved layout ${name} cannot be read:`, error);
      this.workspace.show(fitted(preset));
    }
    if (this.screen === 'narrow' && this.first !== undefined) {
      this.workspace.bringForward(this.first);
    }
    this.source = JSON.stringify(saved[this.screen]?.[name]);
    this.unchanged = JSON.stringify(this.workspace.layout);
    this.current.set(name);
  }

  private save(): void {
    const { layout } = this.workspace;
    const text = JSON.stringify(layout);
    // Another browser may have deleted the layout.
    const exists = Object.hasOwn(PRESETS, this.current.value) || this.ownNames.includes(this.current.value);
    if (exists && text !== this.unchanged) {
      this.source = this.unchanged = text;
      const saved = this.saved.value;
      this.saved.set({ ...saved, [this.screen]: { ...saved[this.screen], [this.current.value]: layout } });
    }
  }
}
