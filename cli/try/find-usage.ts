import type { Exported, Probe } from './probe.ts';
import type { Keeps, Recipe } from './recipes.ts';
import { subjectsOf } from './subjects.ts';
import type { Usage } from './usage.ts';

/** How a package is used. */
export interface FoundUsage {
  readonly recipe: Recipe;
  readonly usage: Usage;
  /** Null: it is a guess, with which the package did not work. */
  readonly keeps: Keeps | null;
}

/** What is known before the search. */
export interface Search {
  readonly probe: Probe;
  readonly exported: readonly Exported[];
  readonly pathOptions: readonly string[];
  readonly recipes: readonly Recipe[];
  /** Null: the usual ones. */
  readonly calls: readonly string[] | null;
}

/** The first usage with which the package works and keeps files, or else works, or else has the methods. Null: nothing has them. */
export async function findUsage({
  probe,
  exported,
  pathOptions,
  recipes,
  calls,
}: Search): Promise<FoundUsage | null> {
  let best: FoundUsage | null = null;
  for (const recipe of recipes) {
    const callsOf = (methods: readonly string[]): readonly string[] | undefined =>
      (calls === null ? recipe.usualCalls : [calls]).find((names) =>
        names.every((name) => methods.includes(name)),
      );
    for await (const subject of subjectsOf(
      probe,
      exported,
      pathOptions,
      (methods) => callsOf(methods) !== undefined,
    )) {
      for (const { setup, functions } of recipe.usages(callsOf(subject.methods) ?? [])) {
        const usage = { setup: [subject.made, ...setup, ...subject.starts], functions };
        const keeps = await probe.tried(usage, (bench) => recipe.experiment(bench));
        if (keeps === 'files') return { recipe, usage, keeps };
        if (best === null || (best.keeps === null && keeps !== null)) best = { recipe, usage, keeps };
        if (keeps !== null) break;
      }
    }
  }
  return best;
}
