import type { PropertyInfo } from './property.ts';

/**
 * A main line of a run's or campaign's summary. It shows the verdict of one property under a short title,
 * with a statistic (`figure`) beside it.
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
  /** The headline's title in summaries: a few words, such as `single leader`. */
  readonly title: string;
  /**
   * The id of the headline's main property. A summary shows the headline only if this property is checked,
   * and reports it as held only if the property was exercised, which means that it could have failed.
   */
  readonly property: string;
  /**
   * Text beside the title. `{checks}` is how often the property was exercised, `{limit}` its bound on {@link Headline.measure},
   * and `{NAME.n}`, `{NAME.min}`, `{NAME.p50}`, `{NAME.p99}`, `{NAME.max}`, `{NAME.mean}` and `{NAME.range}` summarize a measure.
   * `(s)` is the plural ending for the number before it. Default: `{checks} check(s)`.
   */
  readonly figure?: string;
  /**
   * The name of a measure that must have at least one observation, or else the headline is reported as not
   * exercised. The HTML report of a campaign charts this measure.
   */
  readonly measure?: string;
  /**
   * The measure to show beside the limit if the settings exempt the property (see {@link Reporter.exempt}). A
   * campaign's chart shows it too. Default: {@link Headline.measure}.
   */
  readonly measureIfExempt?: string;
  /** The measures that `--vary` compares for this headline, including its costs. Default: {@link Headline.measure}. */
  readonly compared?: readonly string[];
  /** The id of a `sometimes` property that must have been seen, or else the headline is reported as not exercised. */
  readonly situation?: string;
  /**
   * The ids of supporting properties. If one is violated, it gets its own line, which names the headline. An entry can
   * have a `figure`, whose text is added to the headline if that property was exercised.
   */
  readonly related?: readonly (string | { readonly property: string; readonly figure: string })[];
}

/**
 * A property's part in a {@link Headline}, as plain data: the headline's title, and whether the property is
 * its main one or a supporting one.
 */
export interface HeadlineRole {
  readonly title: string;
  /** Index of the headline among those of its system. */
  readonly position: number;
  readonly kind: 'main' | 'related';
  readonly figure?: string;
  readonly measure?: string;
  readonly measureIfExempt?: string;
  readonly compared?: readonly string[];
  readonly situation?: string;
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
 * Returns the properties with the given ids. Each also gets the headline titles of the unselected properties,
 * so that a report can name the right headline if a violation's `protects` field refers to one of those.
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
