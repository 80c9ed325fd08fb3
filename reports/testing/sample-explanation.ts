import type { ExplainedPart, ExplainedWait, Explanation } from '../run/explanation.ts';

/** A sample fault that makes clients wait. */
export const sampleCrash: ExplainedPart = {
  at: 9_000_000,
  position: 0,
  fault: { kind: 'crash', node: 'ann' },
  roles: { ann: 'primary' },
  words: 'crash ann',
};

/** The outage of two seconds that {@link sampleCrash} causes. */
export const sampleWait: ExplainedWait = {
  kind: 'outage',
  isStart: false,
  clients: [],
  from: 10_000_000,
  until: 12_000_000,
  because: 'parts',
  parts: [sampleCrash],
  since: null,
  again: { times: 7, of: 8 },
  left: 0,
  remedies: [],
};

/** A complete explanation of {@link sampleWait}. */
export const sampleExplanation: Explanation = {
  scenario: 'chaos',
  seed: 7,
  usual: { start: 1_000, outage: 200_000, answer: 30_000 },
  waits: [sampleWait],
  open: [],
  runs: 40,
  realMs: 1_500.4,
  ending: 'complete',
};
