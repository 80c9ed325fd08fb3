import type { PlannedProbe } from '../../experiments/plan/plan-probes.ts';
import type { Probe, ProbeEnd, Subject } from '../../experiments/probes/probe.ts';
import { isListed, shownId } from '../../experiments/verdict/finding.ts';
import type { CheckFinding } from '../../experiments/verdict/finding.ts';
import type { Accepted } from '../accept-file.ts';
import type { CheckReport, ReportedFinding, UncheckedRoute } from '../check-report.ts';
import { routesOf } from '../shard.ts';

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
  | 'minor'
  | 'accepted'
  | 'probes'
  | 'logTables'
  | 'ignored'
  | 'requiresComplete'
>;

/** Converts a candidate into the form that reports use. */
export function reported({ finding, probe }: Candidate): ReportedFinding {
  return { ...finding, subjects: probe.subjects.filter((each): each is Subject => each !== undefined) };
}

/** Keeps the first of the candidates that reports would show under the same id. */
function oneOfEachAlias(candidates: readonly Candidate[]): readonly Candidate[] {
  const ids = candidates.map(({ finding }) => shownId(finding));
  return candidates.filter(({ finding }, at) => ids.indexOf(shownId(finding)) === at);
}

/**
 * Collects what probes have found, and keeps account of what has been checked and what has not.
 *
 * A finding is *major* if its `harm` is positive. No verdict is stored: each is derived from `found` and
 * `read` when it is requested, because a later `addReads` can make a minor finding major.
 */
export class Results {
  private readonly accepted: Accepted;
  private readonly found: Candidate[] = [];
  private readonly read = new Set<string>();
  /** The probes that have been planned, and have not ended. `record` must get the same object as `plan`. */
  private readonly waiting = new Set<PlannedProbe>();
  /** The routes for which a probe has run to its end. */
  private readonly checked = new Set<string>();
  /**
   * The first reason why something was not checked, by route. A route that is also in `checked` is reported
   * as partly checked.
   */
  private readonly gaps = new Map<string, string>();
  private done = 0;
  private skipped = 0;

  constructor(accepted: Accepted) {
    this.accepted = accepted;
  }

  /** The examples of each major finding that is not accepted. The worst come first, of findings and of examples. */
  get major(): readonly (readonly Candidate[])[] {
    const isAccepted = this.acceptance();
    const groups = [...this.candidates().values()]
      .map((all) => all.filter((each) => each.finding.harm > 0 && !isAccepted(each)))
      .sort(([a], [b]) => (b?.finding.harm ?? 0) - (a?.finding.harm ?? 0));
    const shown = oneOfEachAlias(groups.flatMap((all) => all.slice(0, 1)));
    return groups.filter(([worst]) => worst !== undefined && shown.includes(worst));
  }

  /** The ids that need no further example. Two are enough for a race, and a minor finding may hide a worse one. */
  get known(): readonly string[] {
    return [...this.candidates()]
      .filter(
        ([id, all]) =>
          all.filter(({ finding }) => finding.harm > 0).length > (id.startsWith('race ') ? 1 : 0),
      )
      .map(([id]) => id);
  }

  /** The ids of the accepted findings that have appeared. */
  get acceptedIds(): readonly string[] {
    return [...this.candidates()]
      .flatMap(([id, [worst]]) =>
        worst !== undefined && isListed(worst.finding, this.accepted.accept) ? id : [],
      )
      .sort();
  }

  /** The tables that make a finding minor because nothing is known to read them. */
  get logTables(): readonly string[] {
    const tables = [...this.candidates().values()].flatMap(([worst]) => worst?.finding.ifRead?.tables ?? []);
    return [...new Set(tables)].sort();
  }

  /** Notes that some request of the service reads these tables, which are therefore no mere logs. */
  addReads(tables: readonly string[]): void {
    for (const table of tables) this.read.add(table);
  }

  /** Notes why a route, or some of its requests, cannot be checked. */
  skip(route: string, reason: string): void {
    if (!this.gaps.has(route)) this.gaps.set(route, reason);
  }

  /** Notes a probe that has to run for the check to be complete. */
  plan(planned: PlannedProbe): void {
    this.waiting.add(planned);
  }

  /** Records the result of a probe. `end` is null if the probe was abandoned, and then it remains planned. */
  record(planned: PlannedProbe, end: ProbeEnd | null, findings: readonly CheckFinding[]): void {
    const { probe } = planned;
    this.found.push(...findings.map((finding) => ({ finding, probe, neededTables: end?.neededTables })));
    if (end === null) return;
    this.waiting.delete(planned);
    if (end.isInapplicable === true) return;
    const reason = end.skipped ?? end.gap ?? null;
    const routes = routesOf(probe);
    if (reason === null) this.done += 1;
    else this.skipped += 1;
    for (const route of routes) {
      if (end.skipped === null) this.checked.add(route);
      if (reason !== null) this.skip(route, reason.replace(`${route} `, 'it '));
    }
  }

  /** Returns the results for a report. `whyLeft` is the reason for the probes that have not run, such as `the time ran out`. */
  report(whyLeft: string): ReportedResults {
    const gaps = new Map(this.gaps);
    for (const { probe } of this.waiting)
      for (const route of routesOf(probe)) if (!gaps.has(route)) gaps.set(route, whyLeft);
    const routes: readonly UncheckedRoute[] = [...gaps]
      .map(([route, reason]) => ({ route, reason }))
      .sort((a, b) => (a.route < b.route ? -1 : 1));
    const worst = [...this.candidates().values()]
      .flatMap((all) => all.slice(0, 1))
      .sort((a, b) => (a.finding.id < b.finding.id ? -1 : 1));
    const isAccepted = this.acceptance();
    return {
      checkedRoutes: [...this.checked].sort(),
      unchecked: routes.filter(({ route }) => !this.checked.has(route)),
      partlyChecked: routes.filter(({ route }) => this.checked.has(route)),
      minor: oneOfEachAlias(worst.filter((each) => each.finding.harm === 0 && !isAccepted(each))).map(
        reported,
      ),
      accepted: this.acceptedIds,
      probes: { done: this.done, skipped: this.skipped, left: this.waiting.size },
      logTables: this.logTables,
      ignored: this.accepted.ignore,
      requiresComplete: this.accepted.requiresComplete,
    };
  }

  /** Returns a test for accepted findings. An id also covers the findings with the same alias at the same call. */
  private acceptance(): (candidate: Candidate) => boolean {
    const causeOf = ({ finding }: Candidate): string => {
      const { trigger } = finding;
      return JSON.stringify([
        shownId(finding),
        trigger !== null && 'schedule' in trigger ? trigger.schedule.pauseAfter : trigger,
      ]);
    };
    const listed = [...this.candidates().values()]
      .flat()
      .filter(({ finding }) => isListed(finding, this.accepted.accept));
    const causes = new Set(listed.map(causeOf));
    return (candidate) => causes.has(causeOf(candidate));
  }

  /** The candidates by id, the worst example first. One whose log turns out to be read becomes its worse form. */
  private candidates(): ReadonlyMap<string, readonly Candidate[]> {
    const byId = new Map<string, Candidate[]>();
    for (const found of this.found) {
      const { ifRead } = found.finding;
      const read = ifRead?.tables.filter((table) => this.read.has(table)) ?? [];
      const candidate =
        ifRead === undefined || read.length === 0
          ? found
          : { ...found, finding: ifRead.finding, probe: { ...found.probe, read } };
      byId.set(candidate.finding.id, [...(byId.get(candidate.finding.id) ?? []), candidate]);
    }
    for (const all of byId.values()) all.sort((a, b) => b.finding.harm - a.finding.harm);
    return byId;
  }
}
