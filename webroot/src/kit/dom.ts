/** Returns the element with this id. A missing element is a programming error. */
export function byId<E extends HTMLElement = HTMLElement>(id: string): E {
  const element = document.getElementById(id);
  if (element === null) {
    throw new Error(`index.html has no element with the id ${id}`);
  }
  return element as E;
}

/** Creates an element with classes and content. */
export function make(tag: string, classes: string, ...content: (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.className = classes;
  element.append(...content);
  return element;
}

/** A text that is written only if it changes, to avoid layouts. */
export class TextCell {
  private readonly node = document.createTextNode('');
  private shown = '';

  constructor(readonly element: HTMLElement) {
    element.append(this.node);
  }

  set(text: string): void {
    if (text !== this.shown) {
      this.shown = text;
      this.node.data = text;
    }
  }
}

/** Sets the text of an element if it differs. */
export function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}
