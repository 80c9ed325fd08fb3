import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { chainSteps } from './chain-steps.ts';

const vocabulary = {
  ...plainVocabulary,
  note: String,
  isLoss: (note: unknown) => String(note).startsWith('loses'),
};

/** A step of a node: for each of its parts between saves, whether each note is a loss. */
const step = fc.record({
  node: fc.constantFrom('a', 'b'),
  input: fc.constantFrom('start', 'timer'),
  parts: fc.array(fc.array(fc.boolean(), { maxLength: 6 }), { minLength: 1, maxLength: 3 }),
});

it('names every loss of its events once, and calls a disk intact only at a start without one', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 4 }), (steps) => {
      const losses: string[] = [];
      const events = steps
        .flatMap(({ node, input, parts }) =>
          parts.map((notes, at) => ({
            ...(at === 0 ? { e: input, disk: 'durable', timer: 'x' } : { e: 'durable' }),
            node,
            effects: [
              ...notes.map((isLoss) => ({
                note: isLoss ? losses[losses.push(`loses ${losses.length}`) - 1] : 'logs',
              })),
              ...(at < parts.length - 1 ? [{ save: 1 }] : []),
            ],
          })),
        )
        .map((event, n): TraceEvent => ({ ...event, n, t: n }));

      const text = chainSteps(events, vocabulary)
        .map(({ words }) => words)
        .join('\n');

      expect(text.match(/loses \d+/g) ?? []).toEqual(losses);
      expect(text.split('disk intact').length - 1).toBe(
        steps.filter(({ input, parts }) => input === 'start' && parts[0]?.includes(true) === false).length,
      );
    }),
    { seed: 1, numRuns: 300 },
  );
});
