import { notation } from '../format/language.ts';
import type { Value } from '../kit/value.ts';
import { EMPTY, forNewInstrument, KINDS, type Draft } from './draft.ts';

const MAX_DRAFTS = 20;
/** Milliseconds for which the prices of a draft are restored. Older prices are from another trading day. */
const PRICES_LAST = 8 * 3_600_000;

export interface KeptDraft {
  readonly user: string;
  readonly symbol: string;
  readonly time: number;
  /** The decimal point with which the numbers were typed. */
  readonly point: string;
  readonly draft: Draft;
}

/** The drafts of the users of a browser, newest first. A user gets only their own. */
export class KeptDrafts {
  constructor(private readonly kept: Value<readonly KeptDraft[]>) {}

  keep(user: string, symbol: string, draft: Draft, time: number): void {
    const others = this.kept.value.filter((each) => each.user !== user || each.symbol !== symbol);
    this.kept.set([{ user, symbol, time, point: notation.point, draft }, ...others].slice(0, MAX_DRAFTS));
  }

  /** The draft for an instrument, or else size and options of the newest one. */
  find(user: string, symbol: string, now: number): Draft {
    const own = this.kept.value.filter(
      (each) => each.user === user && each.point === notation.point && each.draft.kind in KINDS,
    );
    const exact = own.find((each) => each.symbol === symbol && now - each.time < PRICES_LAST);
    const draft = { ...EMPTY, ...(exact ?? own[0])?.draft };
    return exact === undefined ? forNewInstrument(draft) : draft;
  }
}
