import type { Exported, Outcome, Probe } from './probe.ts';
import type { Keeps, PackageKind } from './package-kinds.ts';
import { subjectsOf } from './subjects.ts';
import type { Usage } from './usage.ts';

/** How a package is used. */
export interface FoundUsage {
  readonly kind: PackageKind;
  readonly usage: Usage;
  /** An error: it is a guess, with which the package did not work. */
  readonly outcome: Outcome<Keeps>;
}

/** What is known before the search. */
export interface Search {
  readonly probe: Probe;
  readonly exported: readonly Exported[];
  readonly pathOptions: readonly string[];
  readonly kinds: readonly PackageKind[];
  /** Null: the usual ones. */
  readonly calls: readonly string[] | null;
}

/** The first usage with which the package works and keeps files, or else works, or else has the methods. Null: nothing has them. */
export async function findUsage({
  probe,
  exported,
  pathOptions,
  kinds,
  calls,
}: Search): Promise<FoundUsage | null> {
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
        const usage = { setup: [subject.made, ...setup, ...subject.starts], functions };
        const outcome = await probe.tried(usage, (bench) => kind.experiment(bench));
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
