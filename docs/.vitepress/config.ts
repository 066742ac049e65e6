/*
 * The site has all Markdown files of the repository, at the paths that they have there. So one relative link works in
 * both places. package.json overrides VitePress's Vite 5, which no longer gets security fixes, with Vite 6.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitepress';
import { DOCS, pageOf, repositoryLinks, ROOT, writeSources } from './links';
import { SIDEBAR } from './sidebar';

const ICON = `data:image/svg+xml;base64,${readFileSync(join(ROOT, 'webroot/public/favicon.svg'), 'base64')}`;

export default defineConfig({
  title: 'Bourse',
  description: 'An open-source stock exchange and a platform for real-time market analysis',
  head: [
    ['link', { rel: 'icon', href: ICON }],
    // Room for the tables, and for examples of 100 columns.
    ['style', {}, ':root:root { --vp-layout-max-width: 1600px } #app .VPDoc .content-container { max-width: 900px }'],
  ],
  srcDir: '..',
  srcExclude: ['**/target/**', 'data/**', 'logs/**'],
  outDir: 'target/site',
  cacheDir: 'target/cache',
  rewrites: pageOf,
  ignoreDeadLinks: 'localhostLinks',
  buildEnd: ({ outDir }) => writeSources(outDir),
  markdown: {
    attrs: { disable: true },
    // The anchors of GitHub, so that a link to a heading works in both places.
    anchor: {
      slugify: (heading) =>
        heading
          .toLowerCase()
          .replace(/[^\p{L}\p{N} _-]/gu, '')
          .replaceAll(' ', '-'),
    },
    config(markdown) {
      markdown.use(repositoryLinks);
      // The theme has a style for fenced code only.
      markdown.core.ruler.push('indented-code', ({ tokens }) => {
        for (const token of tokens.filter(({ type }) => type === 'code_block')) {
          token.type = 'fence';
        }
      });
    },
  },
  themeConfig: {
    logo: ICON,
    nav: SIDEBAR.map(({ text }) => ({ text, link: `/docs/#${text.toLowerCase().replaceAll(' ', '-')}` })),
    sidebar: SIDEBAR,
    outline: [2, 3],
    search: { provider: 'local', options: { detailedView: true } },
  },
  vite: {
    plugins: [
      {
        // Pages outside of this folder would not find its packages.
        name: 'vue-of-docs',
        resolveId(id) {
          return /^vue($|\/)/.test(id) ? this.resolve(id, join(DOCS, 'package.json')) : null;
        },
      },
    ],
    build: { chunkSizeWarningLimit: 2000 },
  },
});
