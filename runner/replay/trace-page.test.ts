import { expect, it } from 'vitest';
import { plainVocabulary } from '../../reports/text/vocabulary.ts';
import { SpecError } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { expectReproducedRun } from './trace-page.ts';

const footer = { hash: 'a', events: 2 };
const SAME = { result: footer, recorded: {}, account: { summary: [] } };

/** Repeats a run that has this outcome, or throws this error. */
function reproduce(outcome: object) {
  const trace = () => (outcome instanceof Error ? Promise.reject(outcome) : Promise.resolve(outcome));
  return expectReproducedRun(
    'a.jsonl',
    { trace: { footer }, prepared: { vocabulary: plainVocabulary, trace } } as never,
    () => Promise.resolve(),
  );
}

it('returns a repeated run that matches its trace', async () => {
  expect(await reproduce(SAME)).toMatchObject({ result: footer, observed: { account: SAME.account } });
});

it.each([
  ['has another hash', { ...SAME, result: { ...footer, hash: 'b' } }],
  ['has more events', { ...SAME, result: { ...footer, events: 3 } }],
  ['records nothing', { result: footer }],
  ['is no longer valid', new SpecError('plan', 'invalid')],
  ['fails in its system', new CommandError('system', 'broken')],
])('reports a divergence if the run %s', async (_, outcome) => {
  await expect(reproduce(outcome)).rejects.toMatchObject({ kind: 'divergence' });
});

it.each([new CommandError('interrupted', 'stopped'), new Error('bug')])('rethrows %s', async (error) => {
  await expect(reproduce(error)).rejects.toBe(error);
});
