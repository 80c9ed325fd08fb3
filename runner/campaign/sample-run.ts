import { OUT_OF_MEMORY } from '../../sim/index.ts';
import type { CompletedRun, WorkerPool } from './workers/worker-pool.ts';

/**
 * The result of one seed, by which machines are compared. It shows a difference that no recorded input does, such as a
 * value that a package has read, or another version of a database.
 */
export interface SampleRun {
  readonly seed: number;
  /** The verdict and the hashes, as a text for messages. Equal runs have equal texts. */
  readonly result: string;
}

/** Reduces a run to what machines compare. */
export function sampleOf({ seed, result }: Pick<CompletedRun, 'seed' | 'result'>): SampleRun {
  const { verdict, violation, hash, outcomeHash } = result;
  // The event at which memory runs out depends on the machine.
  if (violation?.cause === OUT_OF_MEMORY) return { seed, result: 'ran out of memory' };
  const hashes = outcomeHash === undefined ? hash : `${hash}/${outcomeHash}`;
  return { seed, result: `${verdict === 'passed' ? 'passed' : 'failed'} with the hash ${hashes}` };
}

/**
 * Runs a seed without showing its output. Returns null if Ctrl-C came first.
 *
 * @throws {CommandError} if the run ends without a verdict
 */
export async function runQuietly(seed: number, pool: Pick<WorkerPool, 'runs'>): Promise<CompletedRun | null> {
  const { runs, fault } = await pool.runs({ from: seed, to: seed, isRerun: true });
  if (fault !== null && fault.kind !== 'interrupted') throw fault;
  return runs[0] ?? null;
}

/** Repeats a sample from `elsewhere`, such as `on a worker`, and describes the difference. Returns null if it finds none. */
export async function differenceFrom(
  sample: SampleRun,
  elsewhere: string,
  pool: Pick<WorkerPool, 'runs'>,
): Promise<string | null> {
  const run = await runQuietly(sample.seed, pool);
  const here = run === null ? sample.result : sampleOf(run).result;
  if (here === sample.result) return null;
  return `seed ${sample.seed} ${sample.result} ${elsewhere}, but ${here} here`;
}

/** The advice for machines whose runs differ although their recorded inputs are equal. */
export const SAME_ENVIRONMENT =
  'Use the same variables and configuration files, and the same versions of Node, packages and servers.';
