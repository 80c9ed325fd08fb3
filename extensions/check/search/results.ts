import type { PlannedProbe } from '../experiments/plan/plan-probes.ts';
import type { Probe, ProbeEnd, Subject } from '../experiments/probes/probe.ts';
import { plainTableName } from '../../programs/api/calls.ts';
import { crashCause, isListed, shownId, signatureOf } from '../experiments/verdict/finding.ts';
import type { CheckFinding } from '../experiments/verdict/finding.ts';
import type { Accepted } from '../accept-file.ts';
import { Causes, causeId, widened } from '../causes/causes.ts';
import type { Cause } from '../causes/causes.ts';
import { entriesOfGap } from '../check-report.ts';
import type { CheckReport, MajorFinding, ReportedFinding, UncheckedRoute } from '../check-report.ts';
import { routesOf } from '../shard.ts';
import { Limits } from './limits.ts';

/** A finding in a running service, which is still to be proven. */
export interface Candidate {
  readonly finding: CheckFinding;
  readonly probe: Probe;
  /** The tables of the probe's state that its requests need, as `node table`, if they are known. */
  readonly neededTables?: readonly string[] | undefined;
}

/** The fields of a report that follow from the results of probes. */
export type ReportedResults = Pick<
  CheckReport,
  | 'checkedRoutes'
  | 'unchecked'
  | 'partlyChecked'
  | 'possibleLimits'
  | 'minor'
  | 'accept'
  | 'usedEntries'
  | 'accepted'
  | 'covered'
  | 'probes'
  | 'logTables'
  | 'ignored'
  | 'requiresComplete'
>;

/** Converts a candidate into the form that reports use. */
export function reported({ finding, probe }: Candidate): ReportedFinding {
  const subjects = probe.subjects.filter((each): each is Subject => each !== undefined);
  return { ...finding, subjects: finding.isIdle === true ? [] : subjects };
}

/** Groups candidates by the id that reports show, the worst first. */
function grouped(candidates: readonly Candidate[]): readonly (readonly [Candidate, ...Candidate[]])[] {
  const groups = new Map<string, [Candidate, ...Candidate[]]>();
  for (const each of candidates.toSorted((a, b) => b.finding.harm - a.finding.harm))
    if (groups.get(shownId(each.finding))?.push(each) === undefined)
      groups.set(shownId(each.finding), [each]);
  return [...groups.values()];
}

/**
 * Collects what probes have found, and keeps account of what has been checked and what has not.
 *
 * A finding is *major* if its `harm` is positive. No verdict is stored: each is derived when it is requested, because a
 * table has one role in the whole check, and a later probe may reveal it.
 */
export class Results {
  readonly limits = new Limits();
  private readonly accepted: Accepted;
  private readonly causes: Causes;
  private found: Candidate[] = [];
  /** The tables that some request reads, or whose rows it modifies. None of them is a log. */
  private readonly read = new Set<string>();
  /** The tables that have behaved like logs in some probe. */
  private readonly logLike = new Set<string>();
  /** The columns and tables that were not compared in some probe, because a middleware writes other values each time. */
  readonly noise = new Set<string>();
  /** The probes that have been planned, and have not ended. `record` must get the same object as `plan`. */
  private readonly waiting = new Set<PlannedProbe>();
  /** The routes for which a probe has run to its end. */
  private readonly checked = new Set<string>();
  /**
   * The reasons why something was not checked, by route. A route that is also in `checked` is reported as partly checked.
   */
  private readonly gaps = new Map<string, Set<string>>();
  private done = 0;
  private skipped = 0;

  /** `directory` is the project's folder. */
  constructor(accepted: Accepted, directory: string) {
    this.accepted = accepted;
    this.causes = new Causes(directory);
  }

  /** The examples of each major finding that is not accepted. The worst come first, of findings and of examples. */
  get major(): readonly (readonly [Candidate, ...Candidate[]])[] {
    return grouped(this.majorCandidates.filter(this.isNew()));
  }

  /** All examples of major findings, including the accepted ones. */
  get majorCandidates(): readonly Candidate[] {
    return this.candidates().filter(({ finding }) => finding.harm > 0);
  }

  /** The signatures that need no further example. Two are enough for a race, but an alias needs the id of each route. */
  get known(): readonly string[] {
    const all = this.majorCandidates.flatMap(({ finding }) =>
      finding.alias === undefined ? signatureOf(finding) : [],
    );
    return [...new Set(all.filter((each, at) => !each.startsWith('race ') || all.indexOf(each) < at))];
  }

  /** The tables that make a finding minor because nothing is known to read them. */
  get logTables(): readonly string[] {
    const tables = grouped(this.candidates()).flatMap(([{ finding }]) =>
      finding.harm > 0
        ? []
        : (finding.ifRead?.tables ?? finding.minorIfLog?.filter((table) => this.isLog(table)) ?? []),
    );
    return [...new Set(tables)].sort();
  }

  /** Notes that some request of the service reads these tables, which are therefore no mere logs. */
  addReads(tables: readonly string[]): void {
    for (const table of tables) this.read.add(table);
  }

  /** Notes what a probe has learned about tables and limits. */
  learn(end: ProbeEnd): void {
    const { roles } = end;
    this.limits.learn(end);
    this.addReads(roles?.used ?? []);
    for (const table of roles?.logLike ?? []) this.logLike.add(table);
    for (const name of roles?.noise ?? []) this.noise.add(name);
  }

  /** Notes why a route, or some of its requests, cannot be checked. */
  skip(route: string, reason: string): void {
    this.gaps.getOrInsert(route, new Set()).add(reason);
  }

  /** Notes a probe that has to run for the check to be complete. */
  plan(planned: PlannedProbe): void {
    this.waiting.add(planned);
  }

  /**
   * Records the result of a probe. `end` is null if the probe was abandoned, and then it remains planned. A confirmed
   * finding replaces the earlier examples of its signature.
   */
  record(planned: PlannedProbe, end: ProbeEnd | null, findings: readonly CheckFinding[]): void {
    const { probe } = planned;
    const confirmed = findings.filter(({ isConfirmed }) => isConfirmed === true).map(signatureOf);
    this.found = this.found.filter(({ finding }) => !confirmed.includes(signatureOf(finding)));
    this.found.push(...findings.map((finding) => ({ finding, probe, neededTables: end?.neededTables })));
    if (end === null) return;
    this.learn(end);
    this.waiting.delete(planned);
    if (end.isInapplicable === true) return;
    const reason = end.skipped ?? end.gap ?? null;
    if (reason === null) this.done += 1;
    else this.skipped += 1;
    for (const route of routesOf(probe)) {
      if (end.skipped === null) this.checked.add(route);
      if (reason !== null) this.skip(route, reason.replace(`${route} `, 'it '));
    }
  }

  /** Gives each major finding its causes. `proofOf` returns the proven form of an example, if it has one. */
  conclude<Proven extends ReportedFinding>(
    proofOf: (example: Candidate) => Proven | undefined,
  ): Pick<CheckReport, 'unproven' | 'unprovenRoutes'> & {
    readonly findings: readonly (Proven & MajorFinding)[];
  } {
    const { major } = this;
    // An example that a second run has not confirmed has no source lines, and so no cause.
    const causesOf = (examples: readonly Candidate[]): readonly Cause[] =>
      examples.flatMap(({ finding }) => (finding.isConfirmed === false ? [] : this.causes.of(finding)));
    const all = causesOf(major.flat());
    const findings = major.flatMap((examples) => {
      const [[example, proof] = []] = examples
        .map((each) => [each, proofOf(each)] as const)
        .filter(([, each]) => each !== undefined);
      if (example === undefined || proof === undefined) return [];
      const origin = widened(this.causes.of(example.finding), all);
      const causeIds = [origin, ...causesOf(examples)].map((cause) => causeId(widened(cause, all)));
      return { ...proof, origin, causeIds: [...new Set(causeIds)] };
    });
    const unproven = major.filter((examples) => examples.every((each) => proofOf(each) === undefined));
    return {
      findings: findings.sort((a, b) => b.harm - a.harm || (a.id < b.id ? -1 : 1)),
      unproven: unproven.map(([{ finding }]) => finding.id),
      unprovenRoutes: [...new Set(unproven.flatMap(([{ probe }]) => routesOf(probe)))],
    };
  }

  /** Returns the results for a report. `whyLeft` is the reason for the probes that have not run, such as `the time ran out`. */
  report(whyLeft: string): ReportedResults {
    const { accept, ignore, requiresComplete } = this.accepted;
    // A route is reported with its first reason, but an accepted one hides no other.
    const gaps = new Map<string, string>();
    const hasOpenGap = (route: string): boolean => {
      const reason = gaps.get(route);
      return reason !== undefined && !entriesOfGap({ route, reason }).some((entry) => accept.includes(entry));
    };
    const addGap = (route: string, reason: string): void =>
      void (hasOpenGap(route) || gaps.set(route, reason));
    for (const [route, reasons] of this.gaps) for (const reason of reasons) addGap(route, reason);
    for (const { probe } of this.waiting) for (const route of routesOf(probe)) addGap(route, whyLeft);
    // A route with another gap may have a pair of requests that would have competed.
    const limits = this.limits.untested.filter(({ route }) => this.checked.has(route) && !hasOpenGap(route));
    for (const { route, reason, isCertain } of limits) if (isCertain) gaps.set(route, reason);
    const routes: readonly UncheckedRoute[] = [...gaps]
      .map(([route, reason]) => ({ route, reason }))
      .sort((a, b) => (a.route < b.route ? -1 : 1));
    const isNew = this.isNew();
    const groups = grouped(this.candidates()).toSorted(([a], [b]) => (a.finding.id < b.finding.id ? -1 : 1));
    const accepted = groups.filter(
      (all) => !isNew(all[0]) && all.every((each) => each.finding.harm === 0 || !isNew(each)),
    );
    const covered = accept.map((entry) => {
      const listed = this.majorCandidates.filter(
        ({ finding }) =>
          isListed(finding, [entry]) && !(finding.kind === 'crash' && crashCause(finding) === entry),
      );
      const causes = listed.map(({ finding }) => this.causes.of(finding));
      return { entry, causeIds: [...new Set(causes.map((cause) => causeId(widened(cause, causes))))] };
    });
    return {
      checkedRoutes: [...this.checked].sort(),
      unchecked: routes.filter(({ route }) => !this.checked.has(route)),
      partlyChecked: routes.filter(({ route }) => this.checked.has(route)),
      possibleLimits: limits.flatMap(({ route, reason }) =>
        hasOpenGap(route) || gaps.get(route) === reason ? [] : { route, reason },
      ),
      minor: groups.flatMap(([worst, ...others]) =>
        worst.finding.harm === 0 && isNew(worst)
          ? reported([worst, ...others].find(({ finding }) => finding.isDoubtful) ?? worst)
          : [],
      ),
      accept,
      usedEntries: accept.filter((entry) => this.isUsed(entry)),
      accepted: [...new Set(accepted.flat().map(({ finding }) => finding.id))].sort(),
      covered: covered.filter(({ causeIds }) => causeIds.length > 0),
      probes: { done: this.done, skipped: this.skipped, left: this.waiting.size },
      logTables: this.logTables,
      ignored: ignore,
      requiresComplete,
    };
  }

  /**
   * Returns a test for findings that `check.yaml` accepts neither by their cause nor by their id. An id also covers the
   * findings with the same alias at the same call.
   */
  private isNew(): (candidate: Candidate) => boolean {
    const { accept } = this.accepted;
    const keyOf = ({ finding: { trigger, ...finding } }: Candidate): string =>
      JSON.stringify([
        shownId(finding),
        trigger !== null && 'schedule' in trigger ? trigger.schedule.pauseAfter : trigger,
      ]);
    const listed = new Set(
      this.candidates()
        .filter(({ finding }) => isListed(finding, accept))
        .map(keyOf),
    );
    return (candidate) => {
      const { finding } = candidate;
      return (
        !listed.has(keyOf(candidate)) && (finding.harm === 0 || !this.causes.isAccepted(finding, accept))
      );
    };
  }

  /** Whether an entry of `check.yaml` matches a finding or a gap, alone or together with others. */
  private isUsed(entry: string): boolean {
    const { accept } = this.accepted;
    const others = accept.filter((each) => each !== entry);
    const covers = (finding: CheckFinding, entries: readonly string[]): boolean =>
      this.causes.isAccepted(finding, entries);
    return (
      this.candidates().some(
        ({ finding }) =>
          isListed(finding, [entry]) ||
          covers(finding, [entry]) ||
          (covers(finding, accept) && !covers(finding, others)),
      ) ||
      [...this.gaps].some(([route, reasons]) =>
        [...reasons].some((reason) => entriesOfGap({ route, reason }).includes(entry)),
      )
    );
  }

  private isLog(table: string): boolean {
    return this.logLike.has(table) && !this.read.has(plainTableName(table));
  }

  /** The candidates, each in the form that the roles of its tables call for. */
  private candidates(): readonly Candidate[] {
    return this.found.map((found) => {
      const { ifRead, minorIfLog = [] } = found.finding;
      const read = ifRead?.tables.filter((table) => this.read.has(table)) ?? [];
      if (ifRead !== undefined && read.length > 0)
        return { ...found, finding: ifRead.finding, probe: { ...found.probe, read } };
      return minorIfLog.some((table) => this.isLog(table))
        ? { ...found, finding: { ...found.finding, harm: 0 } }
        : found;
    });
  }
}
