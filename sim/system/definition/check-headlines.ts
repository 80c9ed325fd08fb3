import { parseFigure } from '../../checks/property/figure.ts';
import { propertiesUnder } from '../../checks/property/headline.ts';
import type { Headline } from '../../checks/property/headline.ts';

const KEYS: readonly string[] = [
  'title',
  'property',
  'figure',
  'measure',
  'measureIfExempt',
  'compared',
  'situation',
  'related',
] satisfies (keyof Headline)[];

const EXAMPLE = "{ title: 'one owner', property: 'at-most-one-holder' }";

/**
 * Validates the structure of a system's headlines, which may come from untyped JavaScript. Returns the first
 * error, or null.
 */
export function headlineFormError(headlines: unknown): string | null {
  if (!Array.isArray(headlines)) return `headlines must be a list, such as [${EXAMPLE}]`;
  for (const [at, headline] of (headlines as readonly unknown[]).entries()) {
    const error = formError(headline);
    if (error !== null) return `headlines[${at}] ${error}`;
  }
  return null;
}

/**
 * Checks that headlines have distinct titles, and that each property they name is in `ids` and named once.
 * Returns the first error, or null.
 */
export function headlineReferenceError(
  headlines: readonly Headline[],
  ids: readonly string[],
): string | null {
  const named = headlines.flatMap(propertiesUnder);
  const situations = headlines.flatMap(({ situation }) => situation ?? []);
  const unknown = [...named, ...situations].find((id) => !ids.includes(id));
  if (unknown !== undefined)
    return `a headline names the property '${unknown}', which does not exist; available: ${ids.join(', ')}`;
  const title = headlines.map((each) => each.title).find((each, at, all) => all.indexOf(each) !== at);
  if (title !== undefined) return `headlines have the title '${title}' twice`;
  const repeated = named.find((id, at) => named.indexOf(id) !== at);
  return repeated === undefined ? null : `headlines name the property '${repeated}' twice`;
}

function formError(headline: unknown): string | null {
  if (!hasTexts(headline, 'title', 'property')) return `must have a title and a property, such as ${EXAMPLE}`;
  const unknown = Object.keys(headline)
    .sort()
    .find((key) => !KEYS.includes(key));
  if (unknown !== undefined) return `has no key '${unknown}'; available: ${KEYS.join(', ')}`;
  const {
    figure = '',
    measure = '',
    measureIfExempt = '',
    related = [],
  } = headline as Partial<Record<keyof Headline, unknown>>;
  if (typeof figure !== 'string' || typeof measure !== 'string' || typeof measureIfExempt !== 'string')
    return 'must have strings as figure and measure';
  const { compared = [] } = headline as { readonly compared?: unknown };
  if (!Array.isArray(compared) || compared.some((each) => typeof each !== 'string'))
    return 'must have a list of names of measures as compared';
  const isRelated = (each: unknown): boolean =>
    typeof each === 'string' || hasTexts(each, 'property', 'figure');
  if (!Array.isArray(related) || !related.every(isRelated))
    return 'must have a list of property ids, or of { property, figure }, as related';
  const figures = (related as NonNullable<Headline['related']>).flatMap((each) =>
    typeof each === 'string' ? [] : [each.figure],
  );
  const invalid = [figure, ...figures].flatMap(parseFigure).find((part) => part.kind === 'invalid');
  return invalid === undefined
    ? null
    : `has the placeholder ${invalid.text}; there are {checks}, {limit} and {MEASURE.n}, .min, .p50, .p99, .max, .mean, .range`;
}

function hasTexts(value: unknown, ...keys: readonly string[]): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return keys.every((key) => {
    const text = (value as Readonly<Record<string, unknown>>)[key];
    return typeof text === 'string' && text !== '';
  });
}
