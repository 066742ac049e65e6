import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { readFileSync } from 'node:fs';
import { holdRows } from '../../src/kit/hold.ts';
import { isKey } from '../../src/kit/key-name.ts';
import { filterRows, sortRows, toCsv, type Column } from '../../src/kit/table-rows.ts';
import { during, Value } from '../../src/kit/value.ts';

describe('work during a value', () => {
  it('ends before the next one starts, and with its owner', () => {
    const [symbol, owner, events] = [new Value('A'), new AbortController(), [] as string[]];
    const work = (name: string, until: AbortSignal): void => {
      events.push(`start ${name}`);
      until.onabort = () => events.push(`end ${name}`);
    };
    during(symbol, work, owner.signal);
    symbol.set('A');
    symbol.set('B');
    owner.abort();
    symbol.set('C');
    assert.deepEqual(events, ['start A', 'end A', 'start B', 'end B']);
  });
});

describe('the rows of a table', () => {
  const name: Column<string[]> = { title: 'Name', text: (row) => row[0] };
  const amount: Column<string[]> = { title: 'Amount', text: (row) => row[1], numeric: true };
  const rows = [
    ['=SUM(A1)', '1,000.5'],
    ['a "b", c', '−20'],
    ['Cash', '+3'],
  ];

  it('sort by the value of formatted numbers', () => {
    assert.deepEqual(sortRows(rows, { column: amount, descending: false }), [rows[1], rows[2], rows[0]]);
  });

  it('match all words of a filter in any column', () => {
    assert.deepEqual(filterRows(rows, [name, amount], ' 3 CASH'), [rows[2]]);
  });

  it('become CSV with plain numbers and without formulas', () => {
    assert.equal(
      toCsv(rows, [name, amount, { title: '' }]),
      `Name,Amount\r\n'=SUM(A1),1000.5\r\n"a ""b"", c",-20\r\nCash,3\r\n`,
    );
  });

  it('have no formula after blanks or a semicolon, and keep a negative number in a text', () => {
    const texts = [' =1+1', 'a;@b', '-1+1', '-1.5'];
    assert.equal(toCsv(texts, [{ title: 'T', text: (text) => text }]), `T\r\n' =1+1\r\na;'@b\r\n'-1+1\r\n-1.5\r\n`);
  });

  it('keep their places while they are held, and take new values', () => {
    const held = holdRows(['a1', 'b1', 'c1'], ['d1', 'c2', 'a1'], (row) => row[0]);
    assert.deepEqual(held, { rows: ['a1', 'b1', 'c2'], gone: new Set(['b']), waiting: 1 });
  });
});

describe('a key', () => {
  const plain = { code: '', ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };

  it('is recognised on other keyboards', () => {
    assert.ok(isKey({ ...plain, key: '/', shiftKey: true }, '/'));
    assert.ok(isKey({ ...plain, key: '[', ctrlKey: true, altKey: true }, '['));
    assert.ok(isKey({ ...plain, key: 'µ', code: 'KeyM', altKey: true }, 'Alt+M'));
  });

  it('needs exactly its modifiers, and Caps Lock is not Shift', () => {
    assert.ok(!isKey({ ...plain, key: 'B' }, 'Shift+B'));
    assert.ok(!isKey({ ...plain, key: 't', ctrlKey: true }, 't'));
  });
});

describe('the themes', () => {
  const themes = readFileSync('src/kit/tokens.css', 'utf8')
    .split('}')
    .filter((rule) => rule.includes('--bg:'));

  it('give every text a contrast of 4.5 on every background, and 7 in high contrast', () => {
    assert.equal(themes.length, 4);
    for (const theme of themes) {
      for (const text of ['text', 'quiet', 'accent', 'up', 'down', 'warn']) {
        for (const background of ['bg', 'panel', 'raised', 'hover', 'chosen', 'on-colour']) {
          const ratio = (luminance(theme, text) + 0.05) / (luminance(theme, background) + 0.05);
          assert.ok(
            Math.max(ratio, 1 / ratio) >= (theme.includes("'contrast'") ? 7 : 4.5),
            `${text} on ${background} in ${theme}`,
          );
        }
      }
    }
  });
});

/** As WCAG 2 defines it. */
function luminance(theme: string, token: string): number {
  const [red, green, blue] = (new RegExp(`--${token}: #(..)(..)(..)`).exec(theme) ?? [])
    .slice(1)
    .map((hex) => Number.parseInt(hex, 16) / 255)
    .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
