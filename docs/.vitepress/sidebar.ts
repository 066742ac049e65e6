/* Builds the navigation from docs/README.md, so that the site and the repository have one table of contents. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { DOCS } from './links';

/** One group per second-level heading, with a subgroup for each line of the form `- **Topic:** links`. */
export const SIDEBAR = readFileSync(join(DOCS, 'README.md'), 'utf8')
  .split(/^## /m)
  .slice(1)
  .map((section) => ({ text: section.split('\n')[0], collapsed: true, items: topicsOf(section) }));

function topicsOf(section: string): DefaultTheme.SidebarItem[] {
  return [...section.matchAll(/^- \*\*(.+?):\*\* (.+)/gm)].map(([, text, links]) => ({ text, items: pagesOf(links) }));
}

function pagesOf(links: string): DefaultTheme.SidebarItem[] {
  return [...links.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, text, path]) => ({
    text: text[0].toUpperCase() + text.slice(1),
    link: posix.join('/docs', path).replace(/README\.md$/, ''),
  }));
}
