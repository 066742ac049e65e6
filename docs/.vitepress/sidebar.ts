/* Builds the sidebar from the folders, so that a new page needs nothing but its title. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { DOCS } from './links';

export const SECTIONS = ['Start', 'Concepts', 'Guides', 'Operate', 'Reference', 'Internals'];

const CONTENTS = readFileSync(join(DOCS, 'README.md'), 'utf8');

/** Returns a group for each section. Pages have their order in docs/README.md, and others follow by name. */
export function sidebar(): DefaultTheme.SidebarItem[] {
  return SECTIONS.map((text) => ({ text, collapsed: text !== 'Start', items: itemsOf(text.toLowerCase()) }));
}

function itemsOf(folder: string): DefaultTheme.SidebarItem[] {
  return readdirSync(join(DOCS, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() || (entry.name.endsWith('.md') && entry.name !== 'README.md'))
    .map(({ name }) => `${folder}/${name}`)
    .sort((one, other) => rank(one) - rank(other) || one.localeCompare(other))
    .map((path) =>
      path.endsWith('.md')
        ? { text: titleOf(path), link: `/docs/${path}` }
        : { text: titleOf(`${path}/README.md`), link: `/docs/${path}/`, collapsed: true, items: itemsOf(path) },
    );
}

function rank(path: string): number {
  const place = CONTENTS.indexOf(`](${path}`);
  return place < 0 ? CONTENTS.length : place;
}

function titleOf(page: string): string {
  const title = /^# (.+)/m.exec(readFileSync(join(DOCS, page), 'utf8'));
  if (!title) {
    throw new Error(`docs/${page} has no title: begin it with a line such as "# Title"`);
  }
  return title[1].replaceAll('`', '');
}
