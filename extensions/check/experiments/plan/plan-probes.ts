import { digestOfText } from '../../../../sim/primitives/values/rolling-hash.ts';
import { isIdempotent, isSuccess } from '../flow/step.ts';
import type { Snapshot, Step, StepRequest } from '../flow/step.ts';
import { conflicts } from '../probes/footprint.ts';
import type { Aftermath, Probe, Subject } from '../probes/probe.ts';
import { MAX_DELAYED_WORK } from '../probes/survey.ts';
import type { Survey } from '../probes/survey.ts';
import { isNamedLikeLog } from '../verdict/names.ts';
import { PARAMETER, Routes, segmentsOf } from './routes.ts';
import { siblingsOf } from './siblings.ts';
import { asUserOf, retarget, userOf } from './variants.ts';

/** A step with its route, and its position among all steps. */
export interface RoutedStep extends Step, Subject {
  readonly index: number;
}

/** The successful requests of one route that have changed the same tables. */
export interface RequestKind {
  readonly route: string;
  readonly steps: readonly RoutedStep[];
}

/**
 * A kind of request whose first step was replayed with its recorded status, with the survey of that
 * replay.
 */
export interface SurveyedKind extends RequestKind {
  readonly survey: Survey;
}

/** A probe with its priority in the search. */
export interface PlannedProbe {
  /** The probe that follows if this one is inconclusive. */
  readonly fallback?: PlannedProbe;
  /** Is the same for probes that would do the same. */
  readonly key: string;
  readonly probe: Probe;
  readonly priority: number;
  /** Whether it tries the latest step of its kind, so that a later step calls for another probe. */
  readonly isOfLatest?: boolean;
  /** Names the refusal whose request it races, if any. */
  readonly refusal?: string | undefined;
}

/** Probes with a higher priority run first. Breadth comes first: each route is tried on its own before any pair. */
export const PRIORITY = {
  knownFailure: 110,
  againstItself: 100,
  severalCommits: 95,
  oneCommit: 90,
  refusedAfter: 86,
  sameRoute: 85,
  siblingRow: 80,
  sameTable: 70,
  otherUser: 65,
  twoInstances: 60,
  kill: 50,
  readsTable: 40,
  aftermath: 20,
  sharesOnlyLog: 0,
} as const;
/** The priority that each further pair of steps loses, for the same two kinds of request. */
export const PER_VARIANT = 18;
const READ = /^(?:GET|HEAD|OPTIONS) /;
const MAX_STEPS = 30;
const MAX_REFUSALS = 4;
const MAX_FAILURES = 4;

/** Adds the route and the index to each step. */
export function withRoutes(steps: readonly Step[]): readonly RoutedStep[] {
  const routes = new Routes();
  return steps.map((step, index) => ({ ...step, index, route: routes.of(step) }));
}

/**
 * Groups the successful requests that may change data into kinds. A recording does not show effects on mocks,
 * so every route with a method other than GET, HEAD or OPTIONS gets a kind.
 */
export function kindsOf(steps: readonly RoutedStep[]): readonly RequestKind[] {
  const successful = steps.filter(({ status }) => isSuccess(status));
  const changing = new Set(successful.filter(({ changed }) => changed.length > 0).map(({ route }) => route));
  const kinds = new Map<string, RoutedStep[]>();
  for (const step of successful) {
    const { route, changed } = step;
    if (changed.length === 0 && (changing.has(route) || READ.test(route))) continue;
    // Each Redis key is stored as a table of its own, so keys are left out of the grouping.
    const key = [route, ...new Set(changed.map((table) => table.replace(/ \d+:.*/s, '')))].join('\n');
    kinds.getOrInsert(key, []).push(step);
  }
  return [...kinds.values()].map((all) => ({
    route: all[0]?.route ?? '',
    steps: all.slice(0, MAX_STEPS),
  }));
}

/**
 * Returns the requests that may change data, and whose route never succeeded. A request with an invalid id
 * counts for the route with the valid one.
 */
export function neverSuccessful(steps: readonly RoutedStep[]): readonly RoutedStep[] {
  const served = [...new Set(steps.filter(({ status }) => isSuccess(status)).map(({ route }) => route))].map(
    segmentsOf,
  );
  const isServed = (segments: readonly string[]): boolean =>
    served.some(
      (each) =>
        each.length === segments.length &&
        each.every((segment, at) => segment === PARAMETER || segment === segments[at]),
    );
  return steps.filter(({ route }) => !READ.test(route) && !isServed(segmentsOf(route)));
}

/** Plans a probe for the first few steps of each route that were seen to crash the service, or to violate a property. */
export function planFailures(steps: readonly RoutedStep[]): readonly PlannedProbe[] {
  const failed = steps.filter(({ hasFailure }) => hasFailure === true);
  return [...Map.groupBy(failed, ({ route }) => route).values()]
    .flatMap((all) => all.slice(0, MAX_FAILURES))
    .map((step) => {
      const preceding = steps.slice(0, steps.indexOf(step)).map(({ request }) => request);
      const { key, priority, probe } = planAlone(step, steps[0]?.before ?? step.before);
      const fallback = { key: `${key} in flow`, priority, probe: { ...probe, preceding } };
      return { ...planAlone(step, step.before), fallback };
    });
}

/** Plans the probe for a request around which the service has crashed, or has violated a property. */
export function planAlone({ route, declaredRoute, request }: Subject, state: Snapshot): PlannedProbe {
  return {
    key: `alone ${digestOfText(JSON.stringify([request, state]))}`,
    priority: PRIORITY.knownFailure,
    probe: {
      kind: 'alone',
      subjects: [{ route, declaredRoute, request }],
      timing: { silence: 0, aftermath: MAX_DELAYED_WORK },
      ignore: [],
      state,
    },
  };
}

/** Plans the probe that waits for the timers after an experiment of another probe. */
export function planAftermath({ key, plan, subjects }: Aftermath, probe: Probe): PlannedProbe {
  const { instances, timing, state } = probe;
  return {
    key: `after ${key}`,
    priority: PRIORITY.aftermath,
    probe: {
      kind: 'alone',
      after: plan,
      subjects,
      ...(instances !== undefined && { instances }),
      timing,
      ignore: [],
      state,
    },
  };
}

/**
 * Plans all probes for these kinds of request, the most promising first. Other users and refused requests are
 * taken from `all`.
 */
export function planProbes(
  kinds: readonly SurveyedKind[],
  all: readonly RoutedStep[],
  ignore: readonly string[],
): readonly PlannedProbe[] {
  const planned = new Map<string, PlannedProbe>();
  const add = (
    kind: Probe['kind'],
    priority: number,
    surveys: readonly Survey[],
    { state, subjects, isOfLatest = false, refusal, needsCompetition }: Pairing,
  ): void => {
    const [a, b] = subjects.map(
      (each) => each && { route: each.route, declaredRoute: each.declaredRoute, request: each.request },
    );
    const texts = [...new Set([a, b ?? a].map((each) => JSON.stringify(each)))].sort();
    const key = JSON.stringify([kind, state.index, texts]);
    const longest = (part: 'silence' | 'aftermath'): number =>
      Math.max(...surveys.map(({ timing }) => timing[part]));
    if (a === undefined || planned.has(key)) return;
    const timing = { silence: longest('silence'), aftermath: longest('aftermath') };
    const probe: Probe = {
      kind,
      subjects: b === undefined || texts.length === 1 ? [a] : [a, b],
      part: 'best',
      timing,
      ignore,
      ...(needsCompetition && { needsCompetition }),
      state: state.before,
    };
    planned.set(key, { key, probe, priority, isOfLatest, refusal });
  };
  for (const [at, kind] of kinds.entries()) {
    const { survey, steps } = kind;
    const [first] = steps;
    if (first === undefined) continue;
    const alone: Pairing = { state: first, subjects: [first] };
    const penalty = kinds.slice(0, at).some(({ route }) => route === kind.route) ? PER_VARIANT : 0;
    const isPromising = survey.commits > 1 || isIdempotent(first.request);
    add('race', PRIORITY.againstItself - penalty, [survey], alone);
    // The last step may be at a limit, such as the last item in stock.
    const last = steps.at(-1) ?? first;
    add('race', PRIORITY.sameTable - penalty, [survey], { state: last, subjects: [last], isOfLatest: true });
    add('break', (isPromising ? PRIORITY.severalCommits : PRIORITY.oneCommit) - penalty, [survey], alone);
    if (survey.commits > 1)
      add('kill', (survey.usesSqlite ? PRIORITY.severalCommits : PRIORITY.kill) - penalty, [survey], alone);
    for (const [variant, other] of otherUsers(first, all).entries()) {
      const subjects = [first, { ...first, request: asUserOf(first.request, other.request) }] as const;
      add('race', PRIORITY.otherUser - penalty - variant * PER_VARIANT, [survey], { state: first, subjects });
    }
    for (const [variant, pairing] of refusedAfter(kind, all).entries())
      add('race', PRIORITY.refusedAfter - penalty - variant * PER_VARIANT, [survey], pairing);
    for (const other of kinds.slice(at)) {
      const conflicting = conflicts(survey, other.survey);
      if (conflicting.length === 0) continue;
      const shared = conflicting.filter((table) => !isNamedLikeLog(table));
      const bothWrite = shared.some(
        (table) => survey.writes.includes(table) && other.survey.writes.includes(table),
      );
      const priority =
        other.route === kind.route
          ? PRIORITY.sameRoute
          : bothWrite
            ? PRIORITY.sameTable
            : shared.length > 0
              ? PRIORITY.readsTable
              : PRIORITY.sharesOnlyLog;
      for (const [variant, pairing] of pairingsOf(kind, other).entries())
        add('race', priority - penalty - variant * PER_VARIANT, [survey, other.survey], pairing);
    }
  }
  // A pair that the tests have sent is tried in any case, so it must be planned before an equal one with a sibling.
  for (const kind of kinds)
    for (const [variant, pairing] of withSiblings(kind))
      add('race', PRIORITY.siblingRow - variant * PER_VARIANT, [kind.survey], pairing);
  return [...planned.values()].sort((a, b) => b.priority - a.priority);
}

/** Requests, and the step in whose state they are sent. */
interface Pairing {
  readonly state: RoutedStep;
  readonly subjects: readonly [Subject, Subject?];
  readonly isOfLatest?: boolean;
  readonly refusal?: string;
  readonly needsCompetition?: true;
}

/** The variants of each step. In place, its probes are planned again after each later request. */
const siblings = new WeakMap<RoutedStep, readonly StepRequest[]>();

/**
 * Pairs the first and the last step with requests for sibling rows, each with its rank. A request that reads nothing has
 * no limit to compete for.
 */
function withSiblings({ steps, survey }: SurveyedKind): readonly (readonly [number, Pairing])[] {
  if (survey.reads.length === 0) return [];
  return [...new Set([...steps.slice(0, 1), ...steps.slice(-1)])].flatMap((step, at) => {
    const requests = siblings.getOrInsertComputed(step, () => siblingsOf(step, step.before, survey));
    return requests.map((request, rank): [number, Pairing] => [
      at + rank,
      { state: step, subjects: [step, { ...step, request }], isOfLatest: at > 0, needsCompetition: true },
    ]);
  });
}

/**
 * Returns the nearest steps of up to two other users. Earlier steps are preferred, because their users exist
 * in the step's data.
 */
function otherUsers(step: RoutedStep, all: readonly RoutedStep[]): readonly RoutedStep[] {
  const own = userOf(step.request);
  if (own === '') return [];
  const nearest = [
    ...all.filter(({ index }) => index < step.index).reverse(),
    ...all.filter(({ index }) => index > step.index),
  ];
  const byUser = new Map<string, RoutedStep>();
  for (const other of nearest) {
    const user = userOf(other.request);
    if (byUser.size < 2 && user !== '' && user !== own && isSuccess(other.status) && !byUser.has(user))
      byUser.set(user, other);
  }
  return [...byUser.values()];
}

/**
 * Pairs a step with a request that was refused before anything else changed. If the step is the reason, as
 * when it took the last seat, the two must not both succeed.
 */
function refusedAfter({ steps }: RequestKind, all: readonly RoutedStep[]): readonly Pairing[] {
  const byRoute = new Map<string, Pairing>();
  for (const step of steps) {
    // In place, `all` has only the latest requests of one worker, so an index is not a position in it.
    const at = all.findIndex(({ index }) => index === step.index);
    for (const next of at < 0 ? [] : all.slice(at + 1, at + 1 + MAX_REFUSALS)) {
      if (isSuccess(next.status) && next.changed.length > 0) break;
      const isRefusal =
        !isSuccess(next.status) && ![401, 404].includes(next.status) && !READ.test(next.route);
      const key = `${next.route} ${next.refusal?.key ?? next.status}`;
      if (isRefusal && !byRoute.has(key))
        byRoute.set(key, { state: step, subjects: [step, next], refusal: key });
    }
  }
  return [...byRoute.values()].slice(0, MAX_REFUSALS);
}

/** Returns the ways in which a request of each kind may use the same resource, the likeliest first. */
function pairingsOf(one: RequestKind, other: RequestKind): readonly Pairing[] {
  const pairs = one.steps.flatMap((a) =>
    other.steps.filter((b) => (one === other ? b.index > a.index : true)).map((b) => [a, b] as const),
  );
  const distance = ([a, b]: readonly [RoutedStep, RoutedStep]): number =>
    Math.abs(a.index - b.index) / (1 + sharedValues(a, b)) ** 2 +
    (a.route === b.route && a.request.body === b.request.body ? 1000 : 0);
  const closest = pairs
    .map((pair) => ({ pair, distance: distance(pair) }))
    .sort((x, y) => x.distance - y.distance);
  return closest.slice(0, one === other ? 2 : 1).flatMap(({ pair }): Pairing[] => {
    const [earlier, later] = pair[0].index < pair[1].index ? pair : [pair[1], pair[0]];
    const retargetPairing = (target: RoutedStep, subject: RoutedStep): Pairing[] => {
      const variant = retarget(subject, target);
      return variant === null ? [] : [{ state: target, subjects: [target, variant] }];
    };
    const asRecorded: Pairing[] = [
      { state: earlier, subjects: [earlier, later] },
      { state: later, subjects: [later, earlier] },
    ];
    return [...retargetPairing(earlier, later), ...retargetPairing(later, earlier), ...asRecorded];
  });
}

function sharedValues(a: RoutedStep, b: RoutedStep): number {
  const valuesOf = ({ request, route }: RoutedStep): string[] => [
    ...segmentsOf(request.path).filter((segment) => !segmentsOf(route).includes(segment)),
    userOf(request),
  ];
  const others = valuesOf(b);
  return valuesOf(a).filter((value) => value !== '' && others.includes(value)).length;
}
