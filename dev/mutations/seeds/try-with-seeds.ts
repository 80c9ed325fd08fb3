import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { originalOf, replaceExpression } from '../mutation.ts';
import type { Mutation } from '../mutation.ts';
import type { SeedRun, SeedRuns } from './simulation.ts';

/** A mutation with its position in the sample, from 1. */
export interface NumberedMutation {
  readonly number: number;
  readonly mutation: Mutation;
}

/** What the seeds did with a mutation. */
export type SeedOutcome =
  /** `by` is the violated property, or says that the run crashed or never ended. */
  | { readonly kind: 'found'; readonly seed: number; readonly by: string }
  /** No run evaluates the expression. The generator lacks a situation. */
  | { readonly kind: 'not reached' }
  /** Every run has the same events as before. The mutation is equivalent, or the generator lacks a situation. */
  | { readonly kind: 'changed nothing' }
  /** That many runs have other events, and pass. The difference is harmless, or a property is missing. */
  | { readonly kind: 'unnoticed'; readonly runs: number };

interface Runner {
  run(sources: ReadonlyMap<string, string>, seeds: readonly number[]): Promise<SeedRuns>;
}

/** Matches an expression that may have an effect: a call, an assignment or an update. */
const HAS_EFFECT = /[\w$\])>.]\(|\+\+|--|[^=!<>]=[^=]/;

const PROBE_MODULE = JSON.stringify(fileURLToPath(new URL('probe.ts', import.meta.url)));

/**
 * Runs the seeds on the unchanged code, with a probe at each mutation.
 *
 * @throws {Error} if a seed fails
 */
export async function runBaseline(
  simulation: Runner,
  sample: readonly NumberedMutation[],
  seeds: readonly number[],
): Promise<readonly SeedRun[]> {
  const sources = new Map<string, string>();
  for (const { number, mutation } of sample) {
    const { file, replacement } = mutation;
    const original = originalOf(mutation);
    const mutated = HAS_EFFECT.test(`${original}, ${replacement}`) ? '' : `, () => (${replacement})`;
    const source =
      sources.get(file) ?? `import { probe as __probe } from ${PROBE_MODULE};${readFileSync(file, 'utf8')}`;
    sources.set(file, replaceExpression(source, mutation, `__probe(${number}, (${original})${mutated})`));
  }
  const { runs, error } = await simulation.run(sources, seeds);
  const failed = runs.find(({ violated }) => violated !== null);
  if (failed !== undefined)
    throw new Error(`seed ${failed.seed} violates ${failed.violated} without a mutation`);
  if (error !== null)
    throw new Error(`the seeds end in a ${error.kind} without a mutation\n${error.message}`);
  return runs;
}

/** Runs a mutation with the seeds in which it can make a difference, until one finds it. */
export async function tryWithSeeds(
  simulation: Runner,
  { number, mutation }: NumberedMutation,
  baseline: readonly SeedRun[],
): Promise<SeedOutcome> {
  if (!baseline.some(({ reached }) => reached.includes(number))) return { kind: 'not reached' };
  const affected = baseline.filter(({ changed }) => changed.includes(number));
  if (affected.length === 0) return { kind: 'changed nothing' };
  const source = replaceExpression(readFileSync(mutation.file, 'utf8'), mutation, mutation.replacement);
  const seeds = affected.map(({ seed }) => seed);
  const { runs, error } = await simulation.run(new Map([[mutation.file, source]]), seeds);
  const last = runs.at(-1);
  if (last !== undefined && last.violated !== null)
    return { kind: 'found', seed: last.seed, by: last.violated };
  if (error !== null) return { kind: 'found', seed: seeds[runs.length] ?? 0, by: `a ${error.kind}` };
  const different = runs.filter(({ hash }, index) => hash !== affected[index]?.hash).length;
  return different === 0 ? { kind: 'changed nothing' } : { kind: 'unnoticed', runs: different };
}
