import { readFileSync } from 'node:fs';
import { defineConfig, type Plugin } from 'vite';
import { budget } from './build/budget.mjs';

/** Server for the development of the page: that of `./bourse run`, or BOURSE_SERVER. */
const server = process.env['BOURSE_SERVER'] ?? 'http://127.0.0.1:8080';

/** The page, and the panels that are in front in each layout with which a first visit can begin. */
const FIRST_SCREENS = [
  ['watchlist', 'details', 'chart', 'book', 'orders', 'ticket', 'tape'],
  ['scanner', 'chart', 'sectors', 'signals', 'news'],
].map((panels) => ['src/main.ts', 'alerts/service.ts', ...panels.map((name) => `src/${name}/${name}-panel.ts`)]);

/** Drops the themes that come with dockview, which are most of its styles. */
const withoutDockThemes = {
  postcssPlugin: 'without-dock-themes',
  Rule(rule: { selectors: string[]; remove(): unknown }): void {
    if (rule.selectors.every((selector) => /\.dockview-(theme|spaced)/.test(selector))) {
      rule.remove();
    }
  },
};

/** Vite collects the licenses of scripts only. */
const fontLicense: Plugin = {
  name: 'font-license',
  generateBundle() {
    const source = readFileSync('node_modules/@fontsource-variable/inter/LICENSE');
    this.emitFile({ type: 'asset', fileName: 'font-license.txt', source });
  },
};

export default defineConfig({
  base: './',
  define: { global: 'globalThis' },
  build: {
    outDir: process.env['BOURSE_PAGE_OUT'] ?? 'target/classes/webroot',
    emptyOutDir: true,
    target: 'es2023',
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    license: { fileName: 'licenses.txt' },
    reportCompressedSize: false,
    chunkSizeWarningLimit: 1_000,
    rolldownOptions: {
      checks: { pluginTimings: false },
      // One file loads faster and compresses better than many small ones that the panels share.
      output: { codeSplitting: { groups: [{ name: 'page', tags: ['$initial'] }] } },
    },
  },
  css: { postcss: { plugins: [withoutDockThemes] } },
  plugins: [...FIRST_SCREENS.map((modules) => budget(300_000, modules)), fontLicense],
  server: {
    fs: { allow: ['.', '../clients/typescript', '../docs/reference/settings.md'] },
    proxy: {
      '/eventbus': { target: server, ws: true },
      '/v1': { target: server, ws: true },
      '/config.json': { target: server },
      '/docs': { target: server },
    },
  },
});
