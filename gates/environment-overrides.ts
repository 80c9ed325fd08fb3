import { parseShardNumber } from '../runner/backend/shard.ts';
import type { Shard } from '../runner/backend/shard.ts';
import { parseSeed } from '../reports/index.ts';
import { digestOfText } from '../sim/index.ts';

/** The environment variables that override the options of gates. */
export interface EnvironmentOverrides {
  /** `LOCKSTEP_REPLAY`: the path of a trace to replay instead of generating runs. */
  readonly replay: string | null;
  /** `LOCKSTEP_GATE_SEED`: the seed of the generated values, a number or any other text; `random` for a random one. */
  readonly seed: string | null;
  /** `LOCKSTEP_GATE_RUNS`: how many values each gate tries. */
  readonly runs: number | null;
  /** `LOCKSTEP_SHARD`: the shard of its runs that each gate executes, such as 3/16. */
  readonly shard: Pick<Shard, 'number' | 'of'> | null;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** It is drawn once, so that a test runner's retry of a gate repeats the runs that have failed. */
const RANDOM_SEED = Math.floor(Math.random() * 2 ** 31);

/** Reads the overrides from the environment. An empty variable counts as unset. */
export function readOverrides(
  environment: Environment,
  chance = (): number => RANDOM_SEED,
): EnvironmentOverrides {
  const text = (name: string): string | null => {
    const value = (environment[name] ?? '').trim();
    return value === '' ? null : value;
  };
  const seed = text('LOCKSTEP_GATE_SEED');
  const runs = text('LOCKSTEP_GATE_RUNS');
  if (runs !== null && !/^[1-9]\d{0,8}$/.test(runs)) {
    throw new Error(`LOCKSTEP_GATE_RUNS must be a whole number of at least 1, found '${runs}'`);
  }
  const shard = text('LOCKSTEP_SHARD');
  if (shard !== null && seed === 'random')
    throw new Error(
      'LOCKSTEP_GATE_SEED=random gives each shard of LOCKSTEP_SHARD other seeds: name one seed for all shards',
    );
  return {
    replay: text('LOCKSTEP_REPLAY'),
    seed: seed === 'random' ? String(chance()) : seed,
    runs: runs === null ? null : Number(runs),
    shard: shard === null ? null : parseShardNumber('LOCKSTEP_SHARD', shard),
  };
}

/** Derives a gate's 32-bit fast-check seed from the given seed and the gate's name. */
export function drawingSeed(name: string, seed: string): number {
  return digestOfText(`${name}\n${seed}`) | 0;
}

/** Returns the first seed of a gate over a system: a number itself, or the hash of any other text. */
export function firstSeed(seed: number | string): number {
  const given = parseSeed(String(seed));
  return typeof given === 'number' ? given : digestOfText(given) >>> 0;
}
