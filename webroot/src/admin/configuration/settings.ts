export interface Setting {
  readonly key: string;
  /** The value in the shared configuration, if it has one. */
  readonly value?: string;
  readonly standard: string;
  readonly allowed: string;
  readonly meaning: string;
}

/** Reads the tables of docs/reference/settings.md, which are generated from the code. Returns the shared settings. */
export function documentedSettings(markdown: string): readonly Setting[] {
  return markdown
    .split('\n')
    .filter((line) => line.startsWith('| `'))
    .map((line) =>
      line
        .replaceAll('`', '')
        .split('|')
        .map((cell) => cell.trim()),
    )
    .filter((cells) => cells.at(-2) === 'yes')
    .map(([, key, standard, allowed, meaning]) => ({ key, standard, allowed, meaning }));
}

/** Returns each setting once. Those with a value come first, even if they are not documented. */
export function withValues(
  documented: readonly Setting[],
  values: readonly Pick<Setting, 'key' | 'value'>[],
): readonly Setting[] {
  const unset = new Map(documented.map((setting) => [setting.key, setting]));
  const set = values.map((given) => ({ standard: '', allowed: '', meaning: '', ...unset.get(given.key), ...given }));
  values.forEach(({ key }) => unset.delete(key));
  return [...set, ...unset.values()];
}
