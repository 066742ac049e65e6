/* Runs the selected tests in this process and in one Chromium. */

import assert from 'node:assert/strict';
import { after, afterEach, it } from 'node:test';
import { closeBrowser, closePages, pictureAll } from './browser.ts';
import { CHROMIUM, NO_CHROMIUM } from './chromium.ts';
import { FILES } from './selection.ts';
import { SERVER } from './system.ts';

afterEach(async (test) => {
  const hasFailed = 'passed' in test && !test.passed;
  if (hasFailed) {
    await pictureAll(test.name);
  }
  const faults = await closePages(hasFailed);
  if (hasFailed) {
    faults.forEach((fault) => console.error(`error in the page: ${fault}`));
  }
  assert.deepEqual(faults, [], `errors in the page:\n${faults.join('\n')}`);
});

after(closeBrowser);

if (CHROMIUM === undefined) {
  it('the page in Chromium', { skip: NO_CHROMIUM });
} else {
  await fetch(SERVER).catch(() => assert.fail(`no Bourse answers at ${SERVER}: see test/browser/README.md`));
  // One module imports all files, so that no test begins before the last one is known.
  const imports = FILES.map((name) => `import ${JSON.stringify(new URL(`../${name}.test.js`, import.meta.url))};`);
  await import(`data:text/javascript,${encodeURIComponent(imports.join(''))}`).catch((error) => {
    // Otherwise the files before the broken one would run and pass.
    console.error(error);
    process.exit(1);
  });
}
