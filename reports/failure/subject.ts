import type { Violation } from '../../sim/index.ts';
import type { NodeStep, RunSteps } from './run-steps.ts';
import { isSameResource } from './same-resource.ts';
import { groupsOf, usesOf } from './trace-fields.ts';
import type { ResourceUse } from './trace-fields.ts';

/** The maximum number of changes of resources that are candidates for a chain. */
const MAX_HISTORY = 12;

/** Matches a name in a sentence: a short quoted text, a word with a digit, a path, or a noun with its number. */
const NAME =
  /(?<!\w)(["'])([\p{L}\d_./:@ -]{3,40})\1|\b[a-z][\w:-]*\d[\w:-]*|(?<!\S)\/[\w./-]*\w|\b[a-z]{3,} \d+\b(?![.,:]\d)/giu;

/** The nodes and the other things that a violation is about. */
export interface Subject {
  readonly nodes: readonly string[];
  /** A pattern for each thing, such as `job-7` or `letter 99`. The latter also matches `letter:99` and `{"letter":99}`. */
  readonly things: readonly RegExp[];
}

/** Returns the subject that a violation states. If it states none, the things are whatever its texts seem to name. */
export function subjectOf(violation: Violation, allNodes: readonly string[]): Subject {
  const { node, others, subject } = violation;
  const stated = (subject ?? []).filter((name) => allNodes.includes(name));
  const things = [...new Set(subject ?? namesIn(violation))].filter(
    (name) => name !== '' && !allNodes.includes(name),
  );
  return { nodes: [...new Set([node ?? [], others, stated].flat())], things: things.map(patternOf) };
}

function namesIn({ message, expected, seen }: Violation): readonly string[] {
  return Array.from(`${seen}; ${expected}; ${message}`.matchAll(NAME), ([name, , quoted]) =>
    (quoted ?? name).replace(/[^\p{L}\w]+$/u, ''),
  );
}

function patternOf(name: string): RegExp {
  const parts = name.split(/ (?=\d+$)/).map((part) => RegExp.escape(part));
  return new RegExp(`(?<!\\w)${parts.join('s?\\W+')}(?!\\w)`, 'i');
}

/**
 * Returns the steps that changed the files, rows or keys which the `cited` steps and their paths have used. Those that
 * are nearest to a cited step in that history come first. Each is followed by the reads that it relied on.
 */
export function resourceHistory(run: RunSteps, cited: readonly NodeStep[]): readonly NodeStep[] {
  const subject = resourcesOf(cited.flatMap((step) => [step, ...run.pathTo(step)]));
  if (subject.length === 0) return [];
  const history = run.all.filter((step) => cited.includes(step) || overlap(usesIn(step, 'changes'), subject));
  const positions = cited.map((step) => history.indexOf(step));
  const nearestFirst = history
    .map((step, at) => ({ step, distance: Math.min(...positions.map((each) => distanceOf(at, each))) }))
    .reverse()
    .sort((a, b) => a.distance - b.distance)
    .slice(0, cited.length + MAX_HISTORY)
    .map(({ step }) => step);
  const changed = nearestFirst.flatMap((step) => usesIn(step, 'changes'));
  return nearestFirst.flatMap((step) => {
    const own = usesIn(step, 'changes');
    const reads = (earlier: NodeStep): boolean =>
      overlap(usesIn(earlier, 'reads'), own.length > 0 ? own : changed);
    // A statement that has waited for a lock runs in the step of another client, so its path is not its own.
    const groups = groupsIn(step);
    const ofGroup = (groups.length === 0 ? [] : run.all).filter(
      (each) => each.end.n < step.end.n && groupsIn(each).some((group) => groups.includes(group)),
    );
    return [
      ...(own.length > 0 ? [step] : []),
      ...ofGroup.filter(reads),
      ...run.pathTo(step).filter(reads).slice(0, 1),
    ];
  });
}

/** If the `things` name rows by their keys, returns the steps that use only other data, as do their transactions. */
export function onOtherRows({ all }: RunSteps, things: readonly RegExp[]): ReadonlySet<NodeStep> {
  const rows = resourcesOf(all).filter(
    ({ what }) => what.includes(' where ') && things.some((name) => name.test(what)),
  );
  const users = new Set(rows.length === 0 ? [] : all.filter((step) => resourcesOf([step]).length > 0));
  const related = new Set([...users].filter((step) => overlap(resourcesOf([step]), rows)));
  const groups = new Set([...related].flatMap(groupsIn));
  return new Set(
    [...users].filter((step) => !related.has(step) && !groupsIn(step).some((group) => groups.has(group))),
  );
}

function resourcesOf(steps: readonly NodeStep[]): readonly ResourceUse[] {
  const uses = steps.flatMap((step) => [...usesIn(step, 'reads'), ...usesIn(step, 'changes')]);
  return [...new Map(uses.map((use) => [`${use.owner} ${use.what}`, use])).values()];
}

/** Returns the resources that a step has read or changed. */
export function usesIn({ events }: NodeStep, how: 'reads' | 'changes'): readonly ResourceUse[] {
  return events.flatMap((event) => usesOf(event, how));
}

/** A change before a cited step is nearer than the one after it, because only the former can be its cause. */
function distanceOf(change: number, cited: number): number {
  return change > cited ? change - cited + 0.5 : cited - change;
}

function groupsIn({ node, events }: NodeStep): readonly string[] {
  return events.flatMap(groupsOf).map((group) => `${node} ${group}`);
}

function overlap(uses: readonly ResourceUse[], others: readonly ResourceUse[]): boolean {
  return uses.some((use) => others.some((other) => isSameResource(use, other)));
}
