import { make } from './dom.ts';

/** Lets the browser save a file. */
export function saveFile(file: Blob, name: string): void {
  const link = make('a', '') as HTMLAnchorElement;
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
