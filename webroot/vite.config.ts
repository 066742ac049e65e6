import { defineConfig } from 'vite';
import { budget } from './build/budget.mjs';

/** Server for the development of the page: that of `./bourse run`, or BOURSE_SERVER. */
const server = process.env['BOURSE_SERVER'] ?? 'http://127.0.0.1:8080';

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
  },
  plugins: [budget(600_000)],
  server: {
    fs: { allow: ['.', '../clients/typescript', '../docs/settings.md'] },
    proxy: {
      '/eventbus': { target: server, ws: true },
      '/v1': { target: server, ws: true },
      '/config.json': { target: server },
      '/docs': { target: server },
    },
  },
});
