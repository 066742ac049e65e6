import { byId } from './dom.ts';

/** A row of buttons with one selection. Arrow keys change it, and the row has one tab stop. */
export class Segments<V extends string> {
  private readonly buttons: HTMLButtonElement[];
  private value: V;

  constructor(
    id: string,
    start: V,
    private readonly changed: (value: V) => void,
  ) {
    const root = byId(id);
    this.buttons = [...root.querySelectorAll<HTMLButtonElement>('button')];
    this.value = start;
    for (const button of this.buttons) {
      button.addEventListener('click', () => this.set(button.value as V));
    }
    root.addEventListener('keydown', (event) => this.pressed(event));
    this.show();
  }

  get current(): V {
    return this.value;
  }

  set(value: V): void {
    if (value !== this.value) {
      this.value = value;
      this.show();
      this.changed(value);
    }
  }

  /** Selects the next visible neighbour. After the last one comes the first. */
  step(by: 1 | -1): void {
    const visible = this.buttons.filter((button) => !button.hidden);
    const index = visible.findIndex((button) => button.value === this.value) + by;
    this.set(visible.at(index % visible.length)?.value as V);
  }

  private show(): void {
    const tabStop = this.buttons.find((button) => button.value === this.value) ?? this.buttons[0];
    for (const button of this.buttons) {
      const isChecked = button.value === this.value;
      button.setAttribute('aria-checked', String(isChecked));
      button.tabIndex = button === tabStop ? 0 : -1;
    }
  }

  private pressed(event: KeyboardEvent): void {
    const by = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (by !== 0) {
      event.preventDefault();
      this.step(by);
      this.buttons.find((button) => button.value === this.value)?.focus();
    }
  }
}
