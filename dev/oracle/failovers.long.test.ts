import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import type { Failover } from './testing/leadership.ts';
import { libraryFailovers } from './testing/library-cluster.ts';
import { simulatedFailovers } from './testing/simulated-cluster.ts';

/** The p90 lies at the edge of the failovers with a second election, so a few hundred would not determine it. */
const FAILOVERS = 1_000;
/** The number of isolations in one run. Members keep their connections from one to the next. */
const ROUNDS = 20;
/** The largest difference between the model and the library, as a share of the library's time. */
const TOLERANCE = 0.1;

const MEASURES = ['failover', 'stepDown', 'leaderless'] as const;

/** Collects failovers from consecutive seeds. A round is skipped if it finds no leader to isolate. */
async function collect(
  run: (seed: number) => readonly Failover[] | Promise<readonly Failover[]>,
): Promise<readonly Failover[]> {
  const all: Failover[] = [];
  for (let seed = 1; all.length < FAILOVERS; seed += 1) {
    const failovers = await run(seed);
    expect(failovers.length, `failovers of seed ${seed}`).toBeGreaterThan(0);
    all.push(...failovers);
  }
  return all.slice(0, FAILOVERS);
}

/** Returns a quantile of one measure in seconds, by the nearest rank. */
function quantile(failovers: readonly Failover[], measure: keyof Failover, share: number): number {
  const sorted = Float64Array.from(failovers, (each) => each[measure]).sort();
  return (sorted[Math.ceil(share * sorted.length) - 1] ?? NaN) / SECOND;
}

function summaryOf(failovers: readonly Failover[]): string {
  return MEASURES.map((measure) => {
    const [median, p90] = [0.5, 0.9].map((share) => quantile(failovers, measure, share).toFixed(2));
    const long = failovers.filter((each) => each[measure] > 10 * SECOND).length;
    return `${measure} p50 ${median} s, p90 ${p90} s, ${long} above 10 s`;
  }).join('; ');
}

describe.each([3, 5])('%i members whose leader is isolated', (nodes) => {
  it('fail over as fast in the simulated controllers as in hashicorp/raft', async () => {
    const library = await collect((seed) => libraryFailovers(nodes, seed, ROUNDS));
    const model = await collect((seed) => simulatedFailovers(nodes, seed, ROUNDS));
    const faster = await collect((seed) => simulatedFailovers(nodes, seed, ROUNDS, 'voteGuard: timeout'));
    const sides = { 'hashicorp/raft': library, 'known-leader': model, timeout: faster };
    for (const [name, failovers] of Object.entries(sides))
      process.stdout.write(`${nodes} members, ${name}: ${summaryOf(failovers)}\n`);

    const error = (side: readonly Failover[], measure: keyof Failover, share: number): number =>
      Math.abs(quantile(side, measure, share) / quantile(library, measure, share) - 1);
    for (const measure of ['failover', 'stepDown'] as const) {
      expect.soft(error(model, measure, 0.5), `median of ${measure}`).toBeLessThan(TOLERANCE);
      expect.soft(error(model, measure, 0.9), `p90 of ${measure}`).toBeLessThan(TOLERANCE);
    }
    // The comparison must be able to tell the two rules apart.
    expect(error(faster, 'failover', 0.5)).toBeGreaterThan(TOLERANCE);
  }, 3_600_000);
});
