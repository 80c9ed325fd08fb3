import { BUILT_IN, isObjective, sumOfExcused } from '../../sim/index.ts';
import type {
  DerivedBound,
  ExcusedChecks,
  Measure,
  PropertyInfo,
  PropertyResult,
  Violation,
} from '../../sim/index.ts';
import { propertyIdOf } from '../../sim/checks/invariants/always.ts';
import { formatCount } from '../../sim/format/text/number-format.ts';
import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import type { Seed } from '../seed.ts';
import {
  formatDerivedBound,
  formatExempt,
  formatExemption,
  formatFigure,
  formatLimits,
  formatMedianAndSeed,
} from './format-figure.ts';

/** The properties of a run or a campaign as a test runner lists tests: the important ones by name, the others as a count. */
export interface Checklist {
  readonly rows: readonly ChecklistRow[];
  /**
   * The counts of the properties that the checklist does not list by name, excluding `sometimes` properties.
   */
  readonly others: { readonly held: number; readonly notExercised: number };
}

/** One row of a checklist: either a headline, which stands for its main property, or another property. */
export interface ChecklistRow {
  readonly title: string;
  /** The id of the row's property. For a headline, it is the id of the main property. */
  readonly property: string;
  readonly status: PropertyResult['status'] | 'undecided';
  /** A short summary of what was checked, such as `12 checks`. Empty if it was violated, or never reached. */
  readonly figure: string;
  /** The settings that rule out what the property promises, if that is why it was not exercised. */
  readonly exemption?: string;
  /** Ids of the violated properties, each with the number of runs that violated it. */
  readonly violations: readonly { readonly property: string; readonly runs: number }[];
  /** For a violated property that has no headline of its own: the title of the headline that it supports, if any. */
  readonly supports?: string;
  /** The headline's measure, and the property's upper bound on it, in the measure's unit. */
  readonly measure?: string;
  readonly limit?: number;
}

/** The results that a checklist is made from. */
export interface CheckedResults {
  readonly infos: readonly PropertyInfo[];
  readonly results: readonly (Pick<
    PropertyResult,
    'id' | 'kind' | 'status' | 'exercised' | 'exemption' | 'undecided' | 'excused'
  > & {
    readonly undecidedRuns?: number;
    readonly derivedBound?: DerivedBound & Partial<CampaignProperty['derivedBound']>;
  })[];
  readonly measures: Readonly<Record<string, Measure>>;
  /** For a campaign, by measure: the first run that had its maximum. */
  readonly seedsOfMax?: Readonly<Record<string, Seed>>;
  /** The violation of each failed run. */
  readonly violations: readonly Pick<Violation, 'property' | 'protects'>[];
}

type Result = CheckedResults['results'][number];

/**
 * If a system has at most this many checklist rows with one for each property, all its properties are listed
 * by name instead of being counted. Those that the user has listed are always named, and come first.
 */
const MAX_ROWS = 8;

const DEFAULT_FIGURE = '{checks} check(s)';

/** Builds the checklist of a run or a campaign. */
export function checklistOf(checked: CheckedResults): Checklist {
  const headlines = headlineRows(checked);
  const titles = new Set(headlines.map(({ title }) => title));
  const infos = new Map(checked.infos.map((info) => [info.id, info]));
  const isUnderHeadline = (id: string): boolean => titles.has(infos.get(id)?.headline?.title ?? '');
  const violations = checked.violations.filter(
    (each) => !headlines.some((row) => row.property === each.property),
  );
  const violated = new Set(violations.map(({ property }) => property));
  const own = checked.results.filter(
    ({ id }) => !isUnderHeadline(id) && !BUILT_IN.some((info) => info.id === id),
  );
  const listed = new Set(headlines.length + own.length <= MAX_ROWS ? own.map(({ id }) => id) : []);
  const isUsers = (id: string): boolean => infos.get(id)?.isOwn === true;
  for (const { id } of own) if (isUsers(id) || isObjective(infos.get(id) ?? { id })) listed.add(id);
  for (const result of checked.results)
    if (
      (isUndecided(result) || exemptChecksOf(result).length > 0) &&
      !headlines.some(({ property }) => property === result.id)
    )
      listed.add(result.id);
  const plainRows = [
    ...headlines,
    ...checked.results
      .filter(({ id, status }) => violated.has(id) || (listed.has(id) && status !== 'violated'))
      .map((result) => propertyRow(result, infos.get(result.id), violations, checked.measures))
      .map((row) => withSupported(row, checked)),
  ];
  const rows = plainRows
    .toSorted((a, b) => Number(isUsers(b.property)) - Number(isUsers(a.property)))
    .map((row) => withExcuses(row, checked))
    .map((row) => withDoubt(row, checked));
  const shown = new Set(rows.map(({ property }) => property));
  const others = checked.results.filter(({ id, kind }) => kind !== 'sometimes' && !shown.has(id));
  const countOf = (wanted: Result['status']): number =>
    others.filter(({ status }) => status === wanted).length;
  return { rows, others: { held: countOf('held'), notExercised: countOf('not-exercised') } };
}

/** Whether some check of a property, in one run or in a campaign, could not be decided. */
export function isUndecided({
  undecided,
  undecidedRuns,
}: Pick<Result, 'undecided' | 'undecidedRuns'>): boolean {
  return undecided !== undefined || undecidedRuns !== undefined;
}

/** The exempt checks of a property. If settings rule it out altogether, its row names those instead. */
function exemptChecksOf(result: Result | undefined): readonly ExcusedChecks[] {
  if (result?.exemption !== undefined) return [];
  return sumOfExcused(result?.excused ?? []).filter(({ effect }) => effect === 'exempt');
}

/** Takes the tick from a row if one of its properties is undecided, and adds its derived bound and its exempt checks to its figure. */
function withExcuses(row: ChecklistRow, { infos, results }: CheckedResults): ChecklistRow {
  if (row.status === 'violated') return row;
  const { headline, bounds } = infos.find(({ id }) => id === row.property) ?? {};
  const related = infos.filter(
    (info) => headline?.kind === 'main' && info.headline?.title === headline.title,
  );
  const own = results.find(({ id }) => id === row.property);
  const members = results.filter((result) => result === own || related.some(({ id }) => id === result.id));
  const open = members.filter(isUndecided);
  const runs = Math.max(0, ...open.map(({ undecidedRuns = 0 }) => undecidedRuns));
  const parts = [
    ...(open.length === 0 ? [] : [runs === 0 ? 'undecided' : `undecided in ${formatCount(runs, 'run')}`]),
    row.figure,
    own?.derivedBound === undefined ? '' : formatDerivedBound(own.derivedBound, row.measure, bounds),
    ...exemptChecksOf(own).map(formatExempt),
  ];
  const figure = parts.filter((part) => part !== '').join('; ');
  return { ...row, figure, status: open.length > 0 ? 'undecided' : row.status };
}

/** Takes the tick from a headline if a property that supports it is violated. That run has ended before it could tell. */
function withDoubt(row: ChecklistRow, { violations, infos }: CheckedResults): ChecklistRow {
  if (row.status !== 'held' || violations.every((each) => crossOf(each, infos).supports !== row.title))
    return row;
  return { ...row, status: 'undecided', figure: 'undecided: a supporting property is violated' };
}

/** Adds to the row of a violated property the headline that all its violations support, if there is one. */
function withSupported(row: ChecklistRow, { violations, infos }: CheckedResults): ChecklistRow {
  const own = violations.filter(({ property }) => property === row.property);
  const [supports, ...others] = new Set(own.map((violation) => headlineOf(violation, infos)));
  return supports === undefined || others.length > 0 ? row : { ...row, supports };
}

/**
 * Returns what gets the cross for a violation: the title of a headline if its main property is violated, and otherwise
 * the property itself, with the headline that it supports.
 */
export function crossOf(
  violation: Pick<Violation, 'property' | 'protects'>,
  infos: readonly PropertyInfo[],
): Pick<ChecklistRow, 'title' | 'supports'> {
  const { headline } = infos.find(({ id }) => id === violation.property) ?? {};
  if (headline?.kind === 'main') return { title: headline.title };
  const supports = headlineOf(violation, infos);
  return { title: violation.property, ...(supports !== undefined && { supports }) };
}

/** Returns the title of the headline whose main property a violated one is or supports, or undefined if there is none. */
function headlineOf(
  { property, protects }: Pick<Violation, 'property' | 'protects'>,
  infos: readonly PropertyInfo[],
): string | undefined {
  const atStake = protects ?? property;
  return (
    infos.find(({ id }) => id === atStake)?.headline?.title ??
    infos.find(({ id }) => id === property)?.uncheckedHeadlines?.[atStake]
  );
}

function headlineRows({
  infos,
  results,
  measures,
  seedsOfMax = {},
  violations,
}: CheckedResults): readonly ChecklistRow[] {
  const resultOf = new Map(results.map((result) => [result.id, result]));
  const members = infos.flatMap((info) => {
    const { id, headline, bounds } = info;
    const result = resultOf.get(id);
    return headline === undefined || result === undefined ? [] : [{ ...headline, result, bounds, info }];
  });
  return members
    .filter(({ kind }) => kind === 'main')
    .sort((a, b) => a.position - b.position)
    .map(({ title, position, figure = DEFAULT_FIGURE, measure, result, bounds, ...role }): ChecklistRow => {
      const { measureIfExempt = measure, situation = '', info } = role;
      const limit = measure === undefined ? undefined : (result.derivedBound?.bound ?? bounds?.[measure]);
      const row = {
        title: title === info.id ? titleOf(info) : title,
        property: result.id,
        figure: '',
        violations: countByProperty(violations.filter(({ property }) => property === result.id)),
        ...(measure !== undefined && { measure }),
        ...(limit !== undefined && { limit }),
      };
      if (row.violations.length > 0) return { ...row, status: 'violated' };
      const { exemption } = result;
      if (result.exercised === 0 && exemption !== undefined) {
        const measured = formatExemption(exemption, { ...row, measures }, measureIfExempt);
        return { ...row, status: 'not-exercised', figure: measured, exemption };
      }
      const isMeasured = measure === undefined || measures[measure] !== undefined;
      if (result.exercised === 0 || !isMeasured || resultOf.get(situation)?.exercised === 0)
        return { ...row, status: 'not-exercised' };
      const related = members.flatMap((each) =>
        each.position === position &&
        each.kind === 'related' &&
        each.figure !== undefined &&
        each.result.exercised > 0
          ? [formatFigure(each.figure, { checks: each.result.exercised, measures })]
          : [],
      );
      const main = formatFigure(figure, { ...row, checks: result.exercised, measures });
      return {
        ...row,
        status: 'held',
        figure: [main, ...formatMedianAndSeed(figure, measures, seedsOfMax), ...related].join(', '),
      };
    });
}

function propertyRow(
  { id, kind, status, exercised, exemption }: Result,
  info: PropertyInfo | undefined,
  all: CheckedResults['violations'],
  measures: CheckedResults['measures'],
): ChecklistRow {
  const checks =
    kind === 'sometimes' ? `seen ${formatCount(exercised, 'time')}` : formatCount(exercised, 'check');
  const violations = countByProperty(all.filter(({ property }) => property === id));
  const row = { title: info === undefined ? id : titleOf(info), property: id, status, violations };
  if (status === 'not-exercised' && exemption !== undefined)
    return { ...row, figure: formatExemption(exemption, { measures: {} }), exemption };
  const figure = info?.objective === undefined ? checks : formatLimits(info, measures);
  return { ...row, figure: status === 'held' ? figure : '' };
}

/** Returns a property's id, or its description if the id was derived from it and has lost some of its words. An objective on a measure is named after the measure. */
function titleOf({ id, sentence, objective }: PropertyInfo): string {
  if (objective !== undefined) return objective.measure;
  const isSpelledOut = !id.startsWith('invariant-') && /^\p{ASCII}*$/u.test(sentence);
  return isSpelledOut || propertyIdOf(sentence) !== id ? id : sentence;
}

/** Counts violations by property, the most frequent first. */
function countByProperty(violations: CheckedResults['violations']): ChecklistRow['violations'] {
  const runs = new Map<string, number>();
  for (const { property } of violations) runs.set(property, (runs.get(property) ?? 0) + 1);
  return [...runs].map(([property, times]) => ({ property, runs: times })).sort((a, b) => b.runs - a.runs);
}
