import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Problem } from '../../../sim/format/yaml/problem.ts';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import { parseConfiguration } from './parse-configuration.ts';
import { IGNORED } from './testing/ignored.ts';
import { DOCUMENT_MISTAKES, SETTING_MISTAKES } from './testing/mistakes.ts';

function problemsOf(text: string): readonly Problem[] {
  const parsed = parseConfiguration('ctrl.yaml', text);
  return parsed.ok ? parsed.faults : parsed.problems;
}

describe('an invalid controller file (S0.1, S4.1)', () => {
  it('is covered by many test cases', () => {
    expect(SETTING_MISTAKES.length + DOCUMENT_MISTAKES.length).toBeGreaterThanOrEqual(70);
  });

  it.each([...SETTING_MISTAKES, ...DOCUMENT_MISTAKES])(
    'with $what is reported at its line and column, with what was expected',
    ({ text, at, found, nearest, expected }) => {
      const problems = problemsOf(text);
      const [problem] = problems;
      const [line, column] = at;
      expect(problem).toMatchObject({ line, column });
      expect(problem?.found).toContain(found);
      expect(problem?.nearest ?? undefined).toBe(nearest);
      expect(problem?.expected).toContain(expected ?? '');
      expect(problem?.expected).not.toBe('');
    },
  );

  it.each(IGNORED)(
    'with $what is accepted, with a warning at its line and column',
    ({ text, at, message }) => {
      const parsed = parseConfiguration('ctrl.yaml', text);
      if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
      expect(parsed.ignored).toEqual([{ message, line: at[0], column: at[1] }]);
    },
  );

  it.each(SETTING_MISTAKES)('is reported with exactly one problem for $what', ({ text }) => {
    expect(problemsOf(text)).toHaveLength(1);
  });

  it('is reported with all its problems, in file order', () => {
    const text = [
      'raft:',
      '  initialMembers: [tls:a:1]',
      '  electionTimeout: 5',
      'discovery: { seeds: [nowhere] }',
    ].join('\n');
    expect(problemsOf(text).map(describeProblem)).toEqual([
      'ctrl.yaml:2:3: raft: found initialMembers, which no longer exists, expected no list of members: who belongs to the cluster is agreed on at run time. Write where this controller is and where to look for the others, as in ctrl: { options: { advertiseAddress: tls:ctrl1.example:1280 } } and discovery: { seeds: [tls:ctrl2.example:1280], bootstrapExpect: 3 }',
      'ctrl.yaml:3:20: raft.electionTimeout: found 5, expected a duration with its unit, not negative, such as 200ms, 1.5s or 1m30s (from 1ms to 1h); did you mean 5s?',
      expect.stringMatching(/^ctrl\.yaml:4:22: discovery\.seeds\[0\]: found nowhere, /),
    ]);
  });

  it('never makes the parser throw, whatever it contains', async () => {
    const keys = fc.constantFrom(
      'raft',
      'cluster',
      'controller',
      'heartbeat',
      'discovery',
      'initialMembers',
      'x',
      'edge',
      'api',
      'ctrl',
      'options',
      'web',
      'network',
      'db',
    );
    const { tree } = fc.letrec((tie) => ({
      leaf: fc.oneof(fc.string(), fc.double(), fc.boolean(), fc.constant(null)),
      tree: fc.oneof(
        { maxDepth: 4 },
        tie('leaf'),
        fc.array(tie('tree'), { maxLength: 3 }),
        fc.dictionary(keys, tie('tree'), { maxKeys: 4 }),
      ),
    }));
    await fc.assert(
      fc.property(
        fc.oneof(
          tree.map((value) => JSON.stringify(value)),
          fc.string(),
        ),
        (text) => {
          const parsed = parseConfiguration('any.yaml', text);
          if (parsed.ok) return;
          expect(parsed.problems.length).toBeGreaterThan(0);
          for (const { line, column } of parsed.problems) expect(Math.min(line, column)).toBeGreaterThan(0);
        },
      ),
      { numRuns: 500, seed: 1 },
    );
  });
});
