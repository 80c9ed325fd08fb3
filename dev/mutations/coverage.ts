import { readFileSync, writeFileSync } from 'node:fs';
import type { Mutation } from './mutation.ts';
import { filesThatReach, withProbe } from './probes.ts';
import type { FileResult, Workspace } from './workspace.ts';

const TIMEOUT_SECONDS = 4 * 3600;

/** What one run of the gate's tests on the unchanged code shows. */
export interface Coverage {
  readonly tests: readonly FileResult[];
  /** For each mutation of the sample, the test files that evaluate its expression. */
  readonly reachedBy: readonly (readonly string[])[];
}

/** Runs the gate's tests once, with a probe at each mutation. Each workspace runs one shard. */
export async function measureCoverage(
  sample: readonly Mutation[],
  workspaces: readonly Workspace[],
): Promise<Coverage> {
  const shards = await Promise.all(
    workspaces.map(async (workspace, index) => {
      const log = workspace.pathOf('../probes.log');
      writeFileSync(log, '');
      for (const [number, mutation] of sample.entries())
        workspace.write(mutation.file, withProbe(workspace.read(mutation.file), mutation, number, log));
      const shard = `--shard=${index + 1}/${workspaces.length}`;
      const { kind, files } = await workspace.runTests([shard], { MUTATION_LOG: log }, TIMEOUT_SECONDS);
      workspace.restore();
      if (files.length === 0) throw new Error(`the tests gave no report (${kind}) for ${shard}`);
      return { files, log: readFileSync(log, 'utf8') };
    }),
  );
  return {
    tests: shards.flatMap(({ files }) => files),
    reachedBy: sample.map((_, number) => shards.flatMap(({ log }) => filesThatReach(log, number))),
  };
}
