import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BalancedCluster } from '../../../../extensions/live/testing/balanced-cluster.ts';
import { MODES } from '../../../../extensions/live/testing/haproxy-files.ts';
import { summaryOf } from '../wait-summary.ts';
import { EXPERIMENTS, TIMEOUTS } from './experiments.ts';
import { realGaps } from './real-gaps.ts';
import { simulatedGaps } from './simulated-gaps.ts';

const REAL_FAULTS = 15;
const SIMULATED_FAULTS = 45;

describe('real controllers behind the real HAProxy, and the simulation with the same file (S3.3, S3.4)', () => {
  const measured = new Map<
    string,
    { cluster: BalancedCluster; gaps: Awaited<ReturnType<typeof realGaps>> }
  >();
  const clusters: BalancedCluster[] = [];

  // The experiments mostly wait, so they run together. No simulation may run meanwhile, because it would stall their clients.
  beforeAll(async () => {
    while (clusters.length < EXPERIMENTS.length)
      clusters.push(await BalancedCluster.start({ settings: TIMEOUTS, lines: [] }));
    await Promise.all(
      EXPERIMENTS.map(async (experiment, at) => {
        const cluster = clusters[at] as BalancedCluster;
        measured.set(experiment.fault, { cluster, gaps: await realGaps(cluster, experiment, REAL_FAULTS) });
      }),
    );
  }, 900_000);
  afterAll(() => Promise.all(clusters.map((cluster) => cluster.stop())));

  it.each(EXPERIMENTS.flatMap((experiment) => MODES.map((mode) => ({ ...experiment, mode }))))(
    'agree on the median gap of a $fault in $mode mode, within a fifth or 0.3 s',
    ({ mode, ...experiment }) => {
      const { cluster, gaps } = measured.get(experiment.fault) ?? expect.unreachable();
      const file = readFileSync(join(cluster.folder, `${mode}.cfg`), 'utf8');
      const [real, simulated] = [
        summaryOf(gaps[mode]),
        summaryOf(simulatedGaps(file, experiment, SIMULATED_FAULTS)),
      ];
      // Vitest can hide the console of a test that passes.
      process.stdout.write(`${experiment.fault}, ${mode}, in ms: ${JSON.stringify({ real, simulated })}\n`);
      expect(Math.abs(simulated.median - real.median)).toBeLessThanOrEqual(Math.max(300, 0.2 * real.median));
      expect(real.median).toBeLessThan(Infinity);
    },
  );
});
