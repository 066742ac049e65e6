type Pressed = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>;

const ARROWS: Readonly<Record<string, string>> = { Left: '←', Right: '→', Up: '↑', Down: '↓' };

/** Returns whether an event is the key with this name, such as `?`, `Space` or `Alt+Shift+ArrowUp`. */
export function isKey(event: Pressed, name: string): boolean {
  const isSign = /^[^\p{L} ]$/u.test(event.key);
  // Many keyboards need Shift or AltGr for a sign. Windows reports AltGr as Ctrl and Alt.
  if (isSign && name === event.key && event.ctrlKey === event.altKey && !event.metaKey) {
    return true;
  }
  // With Alt, macOS reports another character than the one on the key.
  const isReplaced = event.altKey && !/^[a-z]$/i.test(event.key) && /^(Key|Digit)/.test(event.code);
  const key = isReplaced ? event.code.slice(-1) : event.key.replace(' ', 'Space');
  const parts = [
    event.metaKey && 'Meta',
    event.ctrlKey && 'Ctrl',
    event.altKey && 'Alt',
    event.shiftKey && 'Shift',
    key,
  ];
  return parts.filter(Boolean).join('+').toLowerCase() === name.toLowerCase();
}

/** Returns the name of a key as menus show it. */
export function keyLabel(name: string): string {
  return name.replace(/Arrow(\w+)/, (_, way: string) => ARROWS[way] as string);
}
