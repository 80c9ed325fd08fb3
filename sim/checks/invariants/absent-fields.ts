import { met, missed, missedByChance, warning } from '../property/claim.ts';
import type { Claim } from '../property/claim.ts';
import { AbsentValues } from './absent-values.ts';
import { FieldReads } from './field-reads.ts';
import type { FieldRead } from './field-reads.ts';

/** The number of reads after which a run no longer probes each check of a suspect condition. */
const MAX_COST = 50_000;

/** Matches a condition that plainly is no check, such as the placeholder in a system that only `check` uses. */
const CONSTANT = /^\(\)\s*=>\s*(?:true|!0)\s*$/;

/** What a node has done since its start: taken a step, or also changed its state. */
export type NodeActivity = 'stepped' | 'changed';

/**
 * Finds the fields that a condition reads although they never exist, such as misspelt ones, and a condition that sees
 * nothing happen. It probes a sample of the checks, and every check while a field is suspect, so that a field which is
 * only rare is not reported.
 */
export class AbsentFields {
  private readonly property: string;
  private readonly isConstant: boolean;
  private readonly values: AbsentValues;
  private readonly reads = new FieldReads((field, value) => this.values.record(field, value));
  private checks = 0;
  private nextProbe = 1;
  private hasSuspect = false;

  /** `source` is the text of the condition's functions. */
  constructor(property: string, source: string) {
    this.property = property;
    this.isConstant = CONSTANT.test(source);
    this.values = new AbsentValues(property, source);
  }

  /** Counts a check, and returns whether to probe it. The sample thins out, so its size is logarithmic. */
  isDue(): boolean {
    this.checks += 1;
    if (this.checks < this.nextProbe) return this.hasSuspect && this.reads.cost < MAX_COST;
    this.nextProbe = 2 * this.checks;
    return true;
  }

  /** See {@link FieldReads.probe}. */
  probe<W extends { readonly nodes: readonly string[] }>(world: W, condition: (world: W) => unknown): void {
    this.reads.probe(world, condition);
    this.hasSuspect = this.suspects().length > 0;
  }

  /** Claims for each field that was read that it exists in no check of the campaign, or refutes that. */
  claims(): readonly Claim[] {
    const { fields, hasSeenData } = this.reads;
    const present = [...fields.values()]
      .filter(({ isPresent, origin }) => isPresent && origin !== 'world' && origin !== 'entry')
      .map((read) => this.subjectOf(read));
    return [
      ...[...present, ...(hasSeenData ? [this.blindness] : [])].map(met),
      ...this.suspects().map((read) => this.unmet(read)),
      ...this.values.claims(),
      ...this.conversions(),
    ];
  }

  /** A condition may convert every body, if those that matter are texts or numbers. */
  private conversions(): readonly Claim[] {
    const { hasConvertedBody, hasScalarBody } = this.reads;
    const subject = `each response.body that ${this.property} reads`;
    if (hasScalarBody) return [met(subject)];
    const reason = 'which is an object, but it converts that to [object Object] or NaN';
    const remedy = 'A body of JSON is already parsed: read its fields, or use JSON.stringify.';
    return hasConvertedBody ? [missed(subject, reason, remedy)] : [];
  }

  /**
   * The condition must see something happen in some run. Without that, its checks repeat the first one. `activityOf` says
   * what a node has done in this run.
   */
  activity(activityOf: (node: string) => NodeActivity | undefined): readonly Claim[] {
    const { fields, statesRead, hasSeenData, searchedLists } = this.reads;
    const subject = `the check of ${this.property}`;
    if (this.checks === 0 || this.isConstant) return [];
    if (fields.size === 0) {
      const remedy =
        'Take the states and responses from that argument, because variables outside it never change.';
      return [missed(subject, 'because it reads nothing from its argument', remedy)];
    }
    const activities = [...statesRead].map(activityOf);
    const readsMore = ['responses', 'now', 'clock'].some((field) => fields.has(`world ${field}`));
    if (readsMore || activities.includes('changed')) return [met(subject)];
    if (!hasSeenData) return [];
    const reads = `reads only the state of ${[...statesRead].join(', ')}`;
    const remedy = 'See whether the requests, messages and timers reach it.';
    if (searchedLists === 'empty')
      return [missedByChance(subject, `because it searches only empty lists, and ${reads}`, remedy)];
    if (!activities.includes('stepped'))
      return [missedByChance(subject, `because it ${reads}, which has taken no step`, remedy)];
    // A state such as a count of errors is meant to stay as it is.
    return [warning(subject, `${reads}, which no step has changed`, remedy)];
  }

  /** A field is suspect if it cannot exist, if a similar one is never read, or if the condition has seen no data at all. */
  private suspects(): readonly FieldRead[] {
    const { fields, hasSeenData } = this.reads;
    return [...fields.values()].filter(
      (read) =>
        !read.isPresent &&
        (isFixed(read) || !hasSeenData || (read.similar !== null && !this.readsSimilar(read))),
    );
  }

  /** The subject of the claim that the condition sees no data. */
  private get blindness(): string {
    return `each field that ${this.property} reads`;
  }

  private readsSimilar({ origin, similar }: FieldRead): boolean {
    return this.reads.fields.has(`${origin} ${similar ?? ''}`);
  }

  private subjectOf({ origin, field }: FieldRead): string {
    return `the field '${field}' that ${this.property} reads in ${PLACES[origin]}`;
  }

  private unmet(read: FieldRead): Claim {
    const { path, field, similar } = read;
    const subject = this.subjectOf(read);
    const hint =
      similar === null ? undefined : `Did you mean ${path}.${similar} instead of ${path}.${field}?`;
    // A condition that also reads the right field may only tolerate another shape.
    if (isFixed(read) && !this.readsSimilar(read)) {
      const reason = `because it reads ${path}.${field}, which cannot exist`;
      return { ...missed(subject, reason, hint), property: this.property };
    }
    if (isFixed(read)) return warning(subject, 'is always absent', hint);
    if (similar !== null) return missedByChance(subject, 'which is always absent', hint);
    return missedByChance(this.blindness, `which is always absent, such as ${path}.${field}`);
  }
}

const PLACES: Readonly<Record<FieldRead['origin'], string>> = {
  world: 'its argument',
  entry: 'world.responses',
  outcome: 'a response',
  state: 'a state',
  data: 'the data of a request or response',
};

/** Whether Lockstep defines the object's fields. */
function isFixed({ origin }: FieldRead): boolean {
  return origin !== 'state' && origin !== 'data';
}
