/* Makes the relative links of the repository work on the site. */
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { MarkdownRenderer } from 'vitepress';

export const DOCS = fileURLToPath(new URL('..', import.meta.url));
export const ROOT = resolve(DOCS, '..');

/** The files and folders that pages link to, and that are no pages themselves. */
const sources = new Set<string>();

/** Returns the name of a Markdown file on the site, where a README is the index of its folder. */
export function pageOf(file: string): string {
  return file.replace(/(^|\/)README\.md$/, '$1index.md');
}

/** Points each relative link at a page, or at a copy of the source. A link to nothing fails the build. */
export function repositoryLinks(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('repository-links', ({ tokens, env }) => {
    const page = env.realPath ?? env.path;
    for (const link of tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === 'link_open')) {
      const [, path, anchor] = /^([^:#]+)(#.*|)$/.exec(link.attrGet('href') ?? '') ?? [];
      if (!path) {
        continue;
      }
      const target = resolve(dirname(page), decodeURI(path));
      if (!existsSync(target)) {
        throw new Error(`${relative(ROOT, page)} links to ${path}, which does not exist`);
      }
      const readme = join(target, 'README.md');
      const file = relative(ROOT, existsSync(readme) ? readme : target);
      if (file.endsWith('.md')) {
        link.attrSet('href', `/${pageOf(file)}${anchor}`);
      } else {
        sources.add(file);
        link.attrSet('href', `/source/${file}.html`);
        link.attrSet('target', '_self');
      }
    }
  });
}

/** Writes a plain page for each linked source: the text of a file, or the names in a folder. */
export function writeSources(site: string): void {
  for (const file of sources) {
    const source = join(ROOT, file);
    const text = statSync(source).isDirectory() ? readdirSync(source).join('\n') : readFileSync(source, 'utf8');
    const copy = join(site, 'source', `${file}.html`);
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(
      copy,
      `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="color-scheme" content="light dark">
<title>${file}</title><h3>${file}</h3><pre>${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</pre>`,
    );
  }
}
