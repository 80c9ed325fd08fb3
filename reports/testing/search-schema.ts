import { z } from 'zod';
import { runDocumentSchema } from './document-schemas.ts';

const count = z.int().nonnegative();
const bound = z.union([count, z.literal('any')]);
const ids = z.array(z.string());
const coverage = z.strictObject({ labels: ids, messages: ids, timers: ids });

/** The schema of the `--json` output of a search. */
export const searchDocumentSchema = z.strictObject({
  schema: z.literal(1),
  verdict: z.enum(['violated', 'complete', 'incomplete']),
  outcome: z.enum(['passed', 'violated', 'incomplete', 'vacuous', 'interrupted']),
  complete: z.boolean(),
  scenario: z.string(),
  seed: z.union([count, z.string()]),
  ending: z.enum(['violated', 'complete', 'depth', 'time', 'interrupted']),
  bounds: z.strictObject({
    requests: bound,
    crashes: bound,
    timers: z.union([bound, z.record(z.string(), bound)]),
    duplicates: bound,
  }),
  states: count,
  transitions: count,
  depth: count,
  walks: count,
  memoryFull: z.boolean(),
  alike: z.array(ids),
  properties: z.strictObject({ checked: ids, neverExercised: ids, unchecked: ids }),
  boundsReached: ids,
  reached: coverage,
  neverReached: coverage.nullable(),
  readsClocks: z.boolean(),
  failedSeed: z.strictObject({ seed: count, property: z.string(), rerun: z.string() }).optional(),
  realMs: count,
  threads: count,
  counterexample: z
    .strictObject({
      steps: z.array(z.looseObject({ kind: z.string(), node: z.string() })),
      foundBy: z.enum(['breadth', 'walk']),
      shortest: z.boolean(),
      scenario: z.string(),
    })
    .optional(),
  run: runDocumentSchema.optional(),
});
