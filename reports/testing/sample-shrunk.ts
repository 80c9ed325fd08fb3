import type { ShrunkReport } from '../run/shrunk-report.ts';
import { sampleViolation } from './sample.ts';

/** A sample result of shrinking the sample failure. */
export const sampleShrunk: ShrunkReport = {
  seed: 7,
  violation: sampleViolation,
  before: { faults: 27, requests: 100, nodes: 6, clients: 4, virtualMs: 83_456 },
  after: { faults: 1, requests: 2, nodes: 3, clients: 1, virtualMs: 14_000 },
  attempts: 210,
  realMs: 4_200,
  ending: 'nothing-left',
  text: "name: chaos-shrunk\ncluster: { nodes: 3 }\nfaults:\n  - { at: 8s, pause: { node: '@leader', for: 6s } }\n",
  chain: [
    { n: 40, at: 8_000_000, node: null, words: 'pause ctrl1 for 6 s' },
    { n: 90, at: 14_000_000, node: 'ctrl3', words: 'becomes leader of term 7' },
  ],
  rerun: 'npm run sim -- --seed 7 --scenario out/chaos-3/scenario.yaml',
  scenario: 'out/chaos-3/scenario.yaml',
  trace: 'out/chaos-3/shrunk/trace.jsonl',
  report: 'out/chaos-3/shrunk/report.txt',
};
