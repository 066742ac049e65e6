import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { checkBudget } from '../../build/budget.mjs';

describe("the bundle's budget", () => {
  const viteMetadata = { importedCss: new Set(['page.css']), importedAssets: new Set(['font']) };
  const bundle = {
    'page.js': { code: 'a', moduleIds: ['/src/main.ts'], imports: ['kit.js'], viteMetadata },
    'kit.js': { code: 'b', imports: ['page.js'] },
    'later.js': { code: 'c' },
    'page.css': { source: 'd' },
    font: { source: 'e' },
  };
  const total = 4 * gzipSync('a').byteLength;

  it('counts imports, styles and fonts once, and nothing that is loaded later', () => {
    assert.match(checkBudget(bundle, total, ['main.ts']), new RegExp(`has ${total} of`));
  });

  it('fails above the limit, and for a module that does not exist', () => {
    assert.throws(() => checkBudget(bundle, total - 1, ['main.ts']), /kit\.js/);
    assert.throws(() => checkBudget(bundle, total, ['gone.ts']), /no part of the page/);
  });
});
