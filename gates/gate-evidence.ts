import {
  PropertyTallies,
  campaignEvidence,
  formatCount,
  formatUndecided,
  nothingTested,
  resultOf,
  verdictOf,
} from '../reports/index.ts';
import type { Claim, Evidence, Seed } from '../reports/index.ts';
import type { PropertyInfo, RunResult } from '../sim/index.ts';

/** What a gate demands of its runs, and what else it knows about them. */
interface GateTerms {
  /** The ids of the properties that must be exercised. */
  readonly required: readonly string[];
  /** The descriptions of properties, as far as they are known. */
  readonly infos?: readonly PropertyInfo[];
  readonly requiresComplete?: boolean | undefined;
  /** What the programs of the runs have attempted. */
  readonly evidence?: Evidence;
  /** Whether the gate is one run or one shard, which may test nothing by chance. Default: false. */
  readonly isSample?: boolean;
  /** Reasons why the runs as a whole are incomplete. */
  readonly gaps?: readonly string[];
}

/** The verdict of a gate without a violation. */
export interface GateVerdict {
  readonly fails: boolean;
  /** What evidence is missing; empty if none is. */
  readonly lines: readonly string[];
}

/** Collects the passing runs of a gate, and gives them the verdict that a campaign would get. */
export class GateEvidence {
  private readonly tallies = new PropertyTallies();
  private readonly seen = new Map<string, Pick<PropertyInfo, 'id' | 'kind' | 'requirements'>>();
  private runs = 0;

  add({ properties }: RunResult, seed?: Seed): void {
    this.runs += 1;
    this.tallies.add(properties, seed);
    for (const property of properties) this.seen.set(property.id, property);
  }

  verdict(terms: GateTerms): GateVerdict {
    const {
      required,
      infos = [],
      evidence = { attempts: [], programs: [] },
      isSample = false,
      gaps = [],
    } = terms;
    const untested = nothingTested(evidence);
    const checked = new Map([
      ...required.map((id) => [id, { id, kind: 'always', requirements: [] }] as const),
      ...this.seen,
      ...infos.map((info) => [info.id, info] as const),
    ]);
    const properties = this.tallies.results({
      properties: [...checked.values()],
      required,
      isPart: isSample,
    });
    const { claims } = campaignEvidence({
      properties,
      evidence,
      kinds: [],
      vacuous: [],
      end: 'ended',
      seeds: { done: this.runs },
    });
    const open = gaps.map((reason): Claim => ({
      id: 'the gate',
      held: 0,
      violated: 0,
      undecided: 1,
      isRequired: false,
      example: { reason },
    }));
    const verdict = verdictOf({
      claims: [...claims, ...open],
      untested,
      isCutShort: false,
      isSample: isSample && required.length === 0,
    });
    const sentenceOf = ({ id }: Claim): string => {
      const info = infos.find((each) => each.id === id);
      return info === undefined ? id : `${id}: ${info.sentence}`;
    };
    const idle = untested.length > 0 ? [] : verdict.unproven.filter(({ undecided }) => undecided === 0);
    const section = (title: string, lines: readonly string[]): readonly string[] =>
      lines.length === 0
        ? []
        : [
            `Nothing was violated in ${formatCount(this.runs, 'run')}, ${title}:`,
            ...lines.map((line) => `  ${line}`),
          ];
    return {
      fails: resultOf(verdict, terms.requiresComplete) !== 'passed',
      lines: [
        ...section('and nothing was tested', untested),
        ...section('but these properties were never exercised', idle.map(sentenceOf)),
        ...section(
          `but the result is ${verdict.outcome.toUpperCase()}, because of undecided checks`,
          formatUndecided(verdict),
        ),
      ],
    };
  }
}
