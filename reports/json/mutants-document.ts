import type { Miss, MutantsSummary } from '../mutants/mutants-summary.ts';

/** `--json` of `mutants`. */
export interface MutantsDocument {
  readonly schema: 1;
  readonly seeds: { readonly from: number; readonly to: number };
  /** It was stopped before all was done; absent: it was not. */
  readonly interrupted?: true;
  readonly mutants: readonly {
    readonly id: string;
    readonly scenario: string;
    readonly found: boolean;
    /** The property that found it, with the first seed and the number of events. */
    readonly property?: string;
    readonly firstSeed?: number;
    readonly events?: number;
    /** Faults and nodes after shrinking, where that was asked for. */
    readonly shrunkFaults?: number;
    readonly shrunkNodes?: number;
    /** Why it was not found; with `other-property`, also which one it has violated. */
    readonly missedBecause?: Miss['kind'];
    readonly otherProperty?: string;
    /** Of all seeds. */
    readonly share: number;
  }[];
}

/** The results of a search for known bugs. */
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
