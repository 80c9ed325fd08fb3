import type { PackageExport, ExperimentOutcome, PackageProbe } from './probe.ts';
import type { Persistence, PackageKind } from './package-kinds.ts';
import { subjectsOf } from './subjects.ts';
import type { Usage } from './usage.ts';

/**
 * The code for using a package (its setup and calls) that `try` has chosen by experiment, with that
 * experiment's result.
 */
export interface FoundUsage {
  readonly kind: PackageKind;
  readonly usage: Usage;
  /**
   * The result of the experiment. An error means that the usage is only a guess, with which the package did
   * not work.
   */
  readonly outcome: ExperimentOutcome<Persistence>;
}

/** The inputs of the search for a package's usage. */
export interface UsageSearch {
  readonly probe: PackageProbe;
  readonly exported: readonly PackageExport[];
  readonly pathOptions: readonly string[];
  readonly kinds: readonly PackageKind[];
  /** The method names from `--call`, or null for the usual ones. */
  readonly calls: readonly string[] | null;
}

/**
 * Searches for a way to use a package. It prefers the first usage that works and stores files, then one that
 * merely works, then one that only has the methods. Returns null if no export has the methods.
 */
export async function findUsage({
  probe,
  exported,
  pathOptions,
  kinds,
  calls,
}: UsageSearch): Promise<FoundUsage | null> {
  let best: FoundUsage | null = null;
  for (const kind of kinds) {
    const callsOf = (methods: readonly string[]): readonly string[] | undefined =>
      (calls === null ? kind.usualCalls : [calls]).find((names) =>
        names.every((name) => methods.includes(name)),
      );
    for await (const subject of subjectsOf(
      probe,
      exported,
      pathOptions,
      (methods) => callsOf(methods) !== undefined,
    )) {
      for (const { setup, functions } of kind.usages(callsOf(subject.methods) ?? [])) {
        const usage = { setup: [subject.creation, ...setup, ...subject.starts], functions };
        const outcome = await probe.runExperiment(usage, (harness) => kind.experiment(harness));
        const found = { kind, usage, outcome };
        best ??= found;
        if ('error' in outcome) continue;
        if (outcome.result !== 'memory') return found;
        if ('error' in best.outcome) best = found;
        break;
      }
    }
  }
  return best;
}
