/* ./bourse bench page: first paint, work of the main thread, and memory, with 5,000 instruments and 10,000 ticks/s. */

import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { untilLoaded, withBourse } from './bourse-process.ts';
import { frameWork, mainThreadTasks } from './frame-work.ts';

const MARKET = [
  '--data.feed=exchange,generator',
  '--data.instruments=5000',
  '--data.generator.period=500ms',
  '--data.generator.history=0ms',
  // The page does not read the cache, and Redis would take a third of a core from the browser.
  '--cache.flush-interval=1m',
  '--cache.states=0',
];
const LAYOUTS = ['Watch', 'Order flow', 'Trade'];
const SETTLE_FOR = 3_000;
const PIXELS_PER_SECOND = 60 * 24;

const { values } = parseArgs({
  options: { seconds: { type: 'string', default: '20' }, minutes: { type: 'string', default: '1' } },
});
const [seconds, minutes] = [Number(values.seconds), Number(values.minutes)];
if (!(seconds > 0 && minutes >= 0)) {
  throw new Error(
    `--seconds is ${values.seconds} and must be above 0; --minutes is ${values.minutes} and must be 0 or more`,
  );
}

await withBourse(MARKET, async ({ browser, url }) => {
  // The server compiles its code in this time.
  await sleep(seconds * 1_000);
  const page = await browser.newPage({ viewport: { width: 1920, height: 1080 }, colorScheme: 'dark' });
  await page.goto(url);
  await untilLoaded(page);
  console.log(await page.evaluate(firstVisit));
  await sleep(SETTLE_FOR);
  const summary = (await page.getByTestId('summary').innerText()).replace(/\s+/g, ' ');
  console.log(`${await page.getByTestId('matches').first().innerText()} movers; ${summary}\n`);

  console.log('Main thread in ms by the clock, and on the processor in brackets:\n');
  console.log(
    '| layout | frame p50 | frame p99 | longest task | busy | updates/s | trades/s |\n|---|---|---|---|---|---|---|',
  );
  for (const name of LAYOUTS) {
    await page.getByRole('radio', { name, exact: true }).click();
    await measure(browser, page, name);
  }
  await Promise.all([turnWheel(page), measure(browser, page, 'Trade, scrolling 60 rows/s')]);
  await watchMemory(page);
});

/** Runs in the page. */
function firstVisit(): string {
  const files = (performance.getEntries() as PerformanceResourceTiming[]).filter(
    ({ name, entryType }) => entryType === 'navigation' || name.includes('/assets/'),
  );
  const kilobytes = files.reduce((sum, file) => sum + file.encodedBodySize, 0) / 1_000;
  const [paint] = performance.getEntriesByName('first-contentful-paint');
  return `First paint after ${paint?.startTime.toFixed(0)} ms, all panels after ${performance.now().toFixed(0)} ms, ${kilobytes.toFixed(0)} kB in ${files.length} files`;
}

/** Scrolls the watchlist with the mouse wheel, for longer than a measurement. */
async function turnWheel(page: Page): Promise<void> {
  const { x = 0, y = 0 } = (await page.getByRole('grid', { name: 'Watchlist' }).boundingBox()) ?? {};
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Input.synthesizeScrollGesture', {
    x: x + 100,
    y: y + 100,
    yDistance: -PIXELS_PER_SECOND * (SETTLE_FOR / 1_000 + seconds + 1),
    speed: PIXELS_PER_SECOND,
    gestureSourceType: 'mouse',
  });
}

async function measure(browser: Browser, page: Page, name: string): Promise<void> {
  await untilLoaded(page);
  await sleep(SETTLE_FOR);
  await browser.startTracing(page, { categories: ['-*', 'toplevel'] });
  const before = await page.evaluate<number>('bourse.frames');
  await sleep(seconds * 1_000);
  const updates = ((await page.evaluate<number>('bourse.frames')) - before) / seconds;
  const tasks = mainThreadTasks(JSON.parse(String(await browser.stopTracing())).traceEvents);
  const [clock, processor] = [frameWork(tasks, 'dur'), frameWork(tasks, 'tdur')];
  const times = (['p50', 'p99', 'longestTask'] as const).map(
    (key) => `${clock[key].toFixed(1)} (${processor[key].toFixed(1)})`,
  );
  console.log(
    `| ${name} | ${times.join(' | ')} | ${(100 * processor.busy).toFixed(0)} % | ${updates.toFixed(1)} | ${await trades(page)} |`,
  );
}

/** The trades of the last second, as the header shows them. */
async function trades(page: Page): Promise<string | undefined> {
  return /Trades\/s\s*([\d,.]+K?)/.exec(await page.getByTestId('summary').innerText())?.[1];
}

/** Prints the memory after a full collection, and the long tasks between two collections. */
async function watchMemory(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  console.log('\n| minute | heap, MB | nodes | listeners | tasks over 50 ms | trades/s |\n|---|---|---|---|---|---|');
  for (let minute = 0; minute <= minutes; minute++) {
    const longTasks = minute === 0 ? '' : await page.evaluate(countLongTasks, 60_000);
    await devtools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await devtools.send('Runtime.getHeapUsage');
    const { nodes, jsEventListeners } = await devtools.send('Memory.getDOMCounters');
    console.log(
      `| ${minute} | ${(usedSize / 1e6).toFixed(1)} | ${nodes} | ${jsEventListeners} | ${longTasks} | ${await trades(page)} |`,
    );
  }
}

/** Runs in the page. */
async function countLongTasks(millis: number): Promise<number> {
  let count = 0;
  const observer = new PerformanceObserver((tasks) => (count += tasks.getEntries().length));
  observer.observe({ type: 'longtask' });
  await new Promise((done) => setTimeout(done, millis));
  observer.disconnect();
  return count;
}
