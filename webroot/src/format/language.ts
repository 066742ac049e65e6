/* How the user's language writes numbers and dates. The words of the page are English, and its digits are 0 to 9. */

export interface Notation {
  /** The language as a tag for `Intl`. */
  readonly language: string;
  readonly point: string;
  readonly group: string;
  /** Digits of each group before the last three: 2 in India, and else 3. */
  readonly groupSize: number;
  /** A date with the letters Y, M and D in place of its numbers, such as `D.M.Y`. */
  readonly date: string;
}

const LETTERS: Readonly<Record<string, string>> = { year: 'Y', month: 'M', day: 'D' };

/** Outside a browser, it is American English. */
export let notation = notationOf(typeof document === 'undefined' ? 'en-US' : navigator.language);

export function useLanguage(tag: string): void {
  notation = notationOf(tag);
}

function notationOf(tag: string): Notation {
  try {
    const language = new Intl.Locale(tag, { numberingSystem: 'latn', calendar: 'gregory' }).toString();
    const number = new Intl.NumberFormat(language).formatToParts(123_456_789.5);
    const texts = (wanted: string): string[] => number.filter(({ type }) => type === wanted).map(({ value }) => value);
    const date = new Intl.DateTimeFormat(language, { year: 'numeric', month: '2-digit', day: '2-digit' })
      .formatToParts(0)
      .map(({ type, value }) => LETTERS[type] ?? value.replace(/[^ ./-]/g, ''));
    return {
      language,
      point: texts('decimal')[0] ?? '.',
      group: texts('group')[0] ?? '',
      groupSize: texts('integer').at(-2)?.length ?? 3,
      date: date.join('').trim(),
    };
  } catch {
    // Browsers on Linux can report a name that is no tag, such as `en-US@posix`.
    return notationOf('en-US');
  }
}
