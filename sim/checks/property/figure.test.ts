import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseFigure } from './figure.ts';
import type { FigurePart } from './figure.ts';

function print(part: FigurePart): string {
  if (part.kind === 'text' || part.kind === 'invalid') return part.text;
  if (part.kind === 'statistic') return `{${part.measure}.${part.statistic}}`;
  return part.kind === 'plural' ? '(s)' : `{${part.kind}}`;
}

describe('parseFigure', () => {
  it('splits text and placeholders', () => {
    expect(parseFigure('{checks} lock(s), slowest {wait.for.Ms.max} (limit {limit})')).toEqual([
      { kind: 'checks' },
      { kind: 'text', text: ' lock' },
      { kind: 'plural' },
      { kind: 'text', text: ', slowest ' },
      { kind: 'statistic', measure: 'wait.for.Ms', statistic: 'max' },
      { kind: 'text', text: ' (limit ' },
      { kind: 'limit' },
      { kind: 'text', text: ')' },
    ]);
  });

  it.each(['{}', '{max}', '{.max}', '{waitMs.p95}', '{Checks}'])(
    'marks the unknown placeholder %s as invalid',
    (text) => {
      expect(parseFigure(text)).toEqual([{ kind: 'invalid', text }]);
    },
  );

  it('preserves every character of any text', async () => {
    const piece = fc.oneof(
      fc.string(),
      fc.constantFrom('{', '}', '(s)', '.', 'checks', 'limit', '.p99}', '\n'),
    );
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const figure = pieces.join('');
        expect(parseFigure(figure).map(print).join('')).toBe(figure);
      }),
      { seed: 1, numRuns: 500 },
    );
  });
});
