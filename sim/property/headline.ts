import type { PropertyInfo } from './property.ts';

/**
 * A property that summaries lead with, under a title of its own and with a figure.
 *
 * ```ts
 * const headline: Headline = {
 *   title: 'one owner',
 *   property: 'at-most-one-holder',
 *   measure: 'lockWaitMs',
 *   figure: '{lockWaitMs.n} lock(s) taken, slowest {lockWaitMs.max}',
 * };
 * ```
 */
export interface Headline {
  /** A few words, such as `single leader`. */
  readonly title: string;
  /** Id of the property. The headline is shown where that is checked, and as held only where it was exercised. */
  readonly property: string;
  /**
   * Text beside the title. `{checks}` is how often the property was exercised, `{limit}` its bound on {@link Headline.measure},
   * and `{NAME.n}`, `{NAME.min}`, `{NAME.p50}`, `{NAME.p99}`, `{NAME.max}` and `{NAME.mean}` summarize a measure. `(s)` is the
   * plural ending for the number before it. Default: `{checks} check(s)`.
   */
  readonly figure?: string;
  /** A measure without whose observations the headline counts as not exercised. The HTML report of a campaign charts it. */
  readonly measure?: string;
  /** Supporting properties: a violation of one fails the headline. One with a figure adds it when it was exercised. */
  readonly related?: readonly (string | { readonly property: string; readonly figure: string })[];
}

/** The role of a property in a {@link Headline}, as plain data. */
export interface HeadlineRole {
  readonly title: string;
  /** Index of the headline among those of its system. */
  readonly position: number;
  readonly kind: 'main' | 'related';
  readonly figure?: string;
  readonly measure?: string;
}

/** Returns the properties, each annotated with its role in a headline if it has one. */
export function withHeadlines(
  properties: readonly PropertyInfo[],
  headlines: readonly Headline[],
): readonly PropertyInfo[] {
  const roles = new Map(headlines.flatMap(rolesIn));
  return properties.map((info) => {
    const headline = roles.get(info.id);
    return headline === undefined ? info : { ...info, headline };
  });
}

/**
 * Returns the properties with the given ids. Each also gets the headline titles of the unselected ones,
 * because its violation may refer to one through `protects`.
 */
export function selectProperties(
  all: readonly PropertyInfo[],
  ids: readonly string[],
): readonly PropertyInfo[] {
  const titles = all.flatMap(({ id, headline }) =>
    headline === undefined || ids.includes(id) ? [] : [[id, headline.title] as const],
  );
  const selected = all.filter(({ id }) => ids.includes(id));
  if (titles.length === 0) return selected;
  const uncheckedHeadlines = Object.fromEntries(titles);
  return selected.map((info) => ({ ...info, uncheckedHeadlines }));
}

/** Returns the ids of a headline's main property and of its related properties. */
export function propertiesUnder(headline: Headline): readonly string[] {
  return rolesIn(headline, 0).map(([id]) => id);
}

function rolesIn(
  { property, related = [], ...main }: Headline,
  position: number,
): readonly (readonly [id: string, role: HeadlineRole])[] {
  const supporting = { title: main.title, position, kind: 'related' } as const;
  return [
    [property, { ...main, position, kind: 'main' }],
    ...related.map((each) =>
      typeof each === 'string'
        ? ([each, supporting] as const)
        : ([each.property, { ...supporting, figure: each.figure }] as const),
    ),
  ];
}
