import type { Miss, MutantsSummary } from '../mutants/mutants-summary.ts';

/** The `--json` output of the `mutants` command. */
export interface MutantsDocument {
  readonly schema: 1;
  readonly seeds: { readonly from: number; readonly to: number };
  /** Set if the search was interrupted before it finished. */
  readonly interrupted?: true;
  readonly mutants: readonly {
    readonly id: string;
    readonly scenario: string;
    readonly found: boolean;
    /** The property that detected the bug. `firstSeed` and `events` describe the first run that did. */
    readonly property?: string;
    readonly firstSeed?: number;
    readonly events?: number;
    /** The number of faults after shrinking, if shrinking was requested. */
    readonly shrunkFaults?: number;
    readonly shrunkNodes?: number;
    /**
     * The reason why the bug was not found. For `other-property`, `otherProperty` names the violated
     * property.
     */
    readonly missedBecause?: Miss['kind'];
    readonly otherProperty?: string;
    /** The fraction of the seeds that find the bug, from 0 to 1. */
    readonly share: number;
  }[];
}

/** Converts the results of a search for known bugs to the `--json` output. */
export function mutantsDocument({ seeds, findings, interrupted }: MutantsSummary): MutantsDocument {
  return {
    schema: 1,
    seeds,
    ...(interrupted === true ? { interrupted } : {}),
    mutants: findings.map(({ id, scenario, share, first, miss }) => {
      const caught =
        first === null
          ? {
              ...(miss !== undefined && { missedBecause: miss.kind }),
              ...(miss?.kind === 'other-property' && { otherProperty: miss.property }),
            }
          : {
              property: first.property,
              firstSeed: first.seed,
              events: first.events,
              ...(first.shrunk === undefined
                ? {}
                : { shrunkFaults: first.shrunk.faults, shrunkNodes: first.shrunk.nodes }),
            };
      return { id, scenario, found: first !== null, ...caught, share };
    }),
  };
}
