import type { Summary } from './measure.ts';

/**
 * One part of the template for the text beside a headline, such as `{checks} check(s)`: literal text, or a
 * placeholder.
 */
export type FigurePart =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'checks' | 'limit' | 'plural' }
  | {
      readonly kind: 'statistic';
      readonly measure: string;
      readonly statistic: keyof Summary;
      /** Set for `{NAME.range}`, which starts at the statistic `min`. */
      readonly upTo?: 'max';
    }
  | { readonly kind: 'invalid'; readonly text: string };

const STATISTICS: readonly (keyof Summary)[] = ['n', 'min', 'p50', 'p99', 'max', 'mean'];

/**
 * Splits the template for the text beside a headline, such as `{checks} check(s)`, into literal text and
 * placeholders. It never throws: an unknown placeholder becomes a part of the kind `invalid`.
 */
export function parseFigure(figure: string): readonly FigurePart[] {
  return figure
    .split(/(\{[^{}]*\}|\(s\))/)
    .map((text, at) => (at % 2 === 0 ? ({ kind: 'text', text } as const) : placeholder(text)))
    .filter((part) => part.kind !== 'text' || part.text !== '');
}

function placeholder(text: string): FigurePart {
  if (text === '(s)') return { kind: 'plural' };
  const name = text.slice(1, -1);
  if (name === 'checks' || name === 'limit') return { kind: name };
  const dot = name.lastIndexOf('.');
  if (dot > 0 && name.slice(dot + 1) === 'range')
    return { kind: 'statistic', measure: name.slice(0, dot), statistic: 'min', upTo: 'max' };
  const statistic = STATISTICS.find((each) => each === name.slice(dot + 1));
  return dot < 1 || statistic === undefined
    ? { kind: 'invalid', text }
    : { kind: 'statistic', measure: name.slice(0, dot), statistic };
}
