import { readFileSync } from 'node:fs';
import type Axe from 'axe-core';
import type { Page } from 'playwright-core';
import { expect, LAPTOP, LARGE, NARROW, WIDE } from './browser.ts';
import { IS_SHORT } from './selection.ts';

const AXE = readFileSync('node_modules/axe-core/axe.min.js', 'utf8');

/**
 * Asserts that a part of the page is accessible and cuts no text, on a phone, a laptop and a large screen. A saved layout
 * mounts its panels again on a phone, so open those of the test by `?panels=`.
 */
export async function expectSound(page: Page, selector = 'body'): Promise<void> {
  const before = page.viewportSize() ?? WIDE;
  for (const size of [NARROW, LAPTOP, LARGE]) {
    await page.setViewportSize(size);
    // A panel adapts to a new size in the next frames, so a fault counts only if it stays.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    const faults = async (): Promise<string[]> => [
      ...(await clipped(page, selector)),
      // The costly part. Only a run with the long tests repeats it at each size.
      ...(IS_SHORT && size !== NARROW ? [] : await violations(page, selector)),
    ];
    await expect.poll(faults, { message: `${selector} at ${size.width} pixels` }).toEqual([]);
  }
  await page.setViewportSize(before);
}

/** Returns the violations of the accessibility rules. A part of the page is checked much faster than all of it. */
export async function violations(page: Page, selector = 'html'): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) {
    await page.evaluate(AXE);
  }
  return page.evaluate(async (part) => {
    const { axe } = window as unknown as { axe: typeof Axe };
    const result = await axe.run(part, { resultTypes: ['violations'], preload: false, selectors: false });
    return result.violations.flatMap(({ id, nodes }) =>
      nodes.slice(0, 4).map((node) => `${id}: ${node.html} ${node.failureSummary}`),
    );
  }, selector);
}

/**
 * Returns the texts that are cut off by an element or by the window. Text that the user can reach by scrolling a part of
 * the page does not count. Neither does text for screen readers only.
 */
export async function clipped(page: Page, selector = 'body'): Promise<readonly string[]> {
  return page.locator(selector).evaluateAll((roots) => {
    const AXES = [
      { overflow: 'overflowX', start: 'left', end: 'right', slack: 1 },
      // The box of a font is higher than its letters.
      { overflow: 'overflowY', start: 'top', end: 'bottom', slack: 3 },
    ] as const;

    function isCut(parent: Element, text: DOMRect, { overflow, start, end, slack }: (typeof AXES)[number]): boolean {
      for (let element: Element | null = parent; element !== null; element = element.parentElement) {
        const style = getComputedStyle(element);
        // Text that leaves a cell covers its neighbour.
        const isBounded = style[overflow] !== 'visible' || element.matches('.price-grid [role=row] > *');
        if (isBounded && !['inline', 'contents'].includes(style.display)) {
          const box = element.getBoundingClientRect();
          if (['auto', 'scroll'].includes(style[overflow]) || (box.width <= 1 && box.height <= 1)) {
            return false;
          }
          if (text[start] < box[start] - slack || text[end] > box[end] + slack) {
            return true;
          }
        }
        if (style.position === 'fixed') {
          break;
        }
      }
      return end === 'right' && text.right > innerWidth + slack;
    }

    const found = roots.length === 0 ? ['no element matches the selector'] : [];
    const range = document.createRange();
    for (const root of roots) {
      const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const { parentElement: parent, textContent } = texts.currentNode;
        if (textContent?.trim() && parent?.checkVisibility({ visibilityProperty: true, opacityProperty: true })) {
          range.selectNode(texts.currentNode);
          const box = range.getBoundingClientRect();
          if (box.width > 0 && box.bottom > 0 && box.right > 0 && AXES.some((axis) => isCut(parent, box, axis))) {
            found.push(`${[parent.localName, ...parent.classList].join('.')}: ${textContent.trim()}`);
          }
        }
      }
    }
    return found;
  });
}
