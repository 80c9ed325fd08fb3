import type { Violation } from '../../sim/index.ts';
import { groupBy } from '../../sim/primitives/values/group-by.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { duplicateOf } from './duplicates.ts';
import { byEnd } from './run-steps.ts';
import type { NodeStep, RunSteps } from './run-steps.ts';
import { StepView } from './step-view.ts';
import type { Leads } from './step-view.ts';
import { onOtherRows, resourceHistory, subjectOf } from './subject.ts';
import { effectsOf, senderOf } from './trace-fields.ts';

/** The maximum number of steps in a chain, unless the violation cites more or is known to need more. */
const MAX_STEPS = 16;

/** The number of a node's nearest steps that are candidates for a chain. */
const MAX_CANDIDATES = 200;

/** The number of equal changes of a resource that are shown: a cited one, one on each side, and the last. */
const EQUAL_CHANGES = 4;

/** The number of nodes whose last change of role is shown. */
const MAX_ROLES = 3;

/** The number of different last steps that are shown of a node that is stuck. */
const STUCK_STEPS = 4;

/** The steps that explain a violation. */
export interface Selection {
  /** The selected steps, the most important first. */
  readonly steps: readonly NodeStep[];
  /** The moment at which it went wrong: the steps in which the property saw it, or from which its deadline counts. */
  readonly decisive: readonly NodeStep[];
  /** The nodes that the violation names, then the others that are involved. */
  readonly nodes: readonly string[];
}

/**
 * Selects the steps that explain a violation. First comes the moment at which it went wrong. Then come the steps that
 * changed its subject: the things that it names, and the resources that this moment used, and the last
 * changes of role. The remaining room goes in
 * turns to the messages that led to the moment, to the changes of the nodes involved, and to their last inputs, because
 * a bug can also fail to change something.
 */
export function selectSteps(
  run: RunSteps,
  violation: Violation,
  leads: Leads,
  vocabulary: Vocabulary,
): Selection {
  const view = new StepView(leads, vocabulary);
  const { nodes: named, things } = subjectOf(violation, [...new Set(run.all.map(({ node }) => node))]);
  // A rule about one step of a subsystem can be evaluated a few events later.
  const isNoticedLate = view.hasFields || vocabulary.isNoticedLate?.(violation) === true;
  const { decisive, cited, until } = momentOf(run, violation, { ...leads, isNoticedLate }, view, named);
  const needed = leads.needed && new Set(run.containing(leads.needed));
  // The search for needed steps never omits a start.
  const isCandidate = (step: NodeStep): boolean =>
    step.end.n <= until && (step.input.e === 'start' || needed?.has(step) !== false) && view.isShown(step);
  const latestFirst = run.all.filter(isCandidate).reverse();

  const mentions = view.hasFields ? [] : mentionsOf(things, latestFirst, view, leads.isOverdue);
  const failure = cited
    .flatMap((step) => [step, ...run.pathTo(step)])
    .filter((step) => view.hasFailed(step))
    .slice(0, 1);
  const aboutSubject = [...failure, ...mentions.flatMap((steps) => steps.slice(0, 1))];
  const pivots = [...new Set([...cited, ...aboutSubject])];
  const history = view.varied([...new Set(resourceHistory(run, pivots))].filter(isCandidate), EQUAL_CHANGES);

  // A property that is judged after a wait went wrong when its subject last changed.
  const ends = pivots.map(({ end }) => end.n);
  const moment = leads.isOverdue && !view.hasFields && ends.length > 0 ? Math.max(...ends) : until;
  const unrelated = needed === null ? onOtherRows(run, things) : new Set();
  const nearestFirst = latestFirst
    .filter((step) => !unrelated.has(step))
    .sort((a, b) => Math.abs(a.end.n - moment) - Math.abs(b.end.n - moment));
  const changes = nearestFirst.filter((step) => view.isChange(step));
  const notes = view.hasFields ? [] : changes.filter((step) => view.isNoted(step));
  const paths = cited.map((step) => view.varied(view.withinScope(run.pathTo(step)).filter(isCandidate), 1));
  const senders = paths.flatMap((path) => path.slice(0, 2));
  const involved = [...named, ...[...pivots, ...senders].map(({ node }) => node)];
  const nodes = [...new Set(involved.length > 0 ? involved : changes.map(({ node }) => node))];
  // Where the fields are known, a restart that matters is one of their last changes.
  const restarts = (view.hasFields ? [] : nodes).flatMap((node) =>
    restartOf(node, changes, ends.length > 1 ? Math.min(...ends) : 0),
  );
  const newRoles = view.hasFields ? [] : changes.filter(({ end }) => leads.changesRole(end.n));
  const roles = groupBy(newRoles, ({ node }) => node)
    .map(([last]) => last)
    .slice(0, MAX_ROLES);
  const ofEach = (some: readonly string[], steps: readonly NodeStep[]): readonly NodeStep[] =>
    inTurns(
      some.map((node) => view.varied(steps.filter((step) => step.node === node).slice(0, MAX_CANDIDATES))),
    );
  const inputs = leads.isOverdue || view.hasFields ? ofEach(named, nearestFirst) : [];

  // If the whole system has waited, the first node of the subject is the one that is stuck.
  const ofStuck =
    leads.isOverdue && violation.node === null ? latestFirst.filter(({ node }) => node === named[0]) : [];
  const stuck = view.varied(ofStuck.slice(0, MAX_CANDIDATES), 1).slice(0, STUCK_STEPS);

  // The line of a cited request already says what it has returned.
  const isResponse = (step: NodeStep): boolean =>
    step.end.n < until &&
    !view.isChange(step) &&
    cited.some(
      ({ node, input }) =>
        node === step.node &&
        effectsOf(step.end).some(({ respond }) => respond === input['id'] && input.e === 'request'),
    );
  const ranked = new Set([
    ...cited.filter((step) => !isResponse(step)),
    ...decisive.flatMap((step) => overtakerOf(step, latestFirst) ?? []),
    ...inTurns([aboutSubject, history, restarts, roles, stuck]),
    ...inTurns([inTurns(paths), inTurns(mentions), ofEach(nodes, notes), ofEach(nodes, changes), inputs]),
  ]);
  const withFirstCopy = (step: NodeStep): NodeStep[] => [
    step,
    ...run.containing([duplicateOf(step.input) ?? -1]),
  ];
  const steps = new Set([
    ...[...ranked].slice(0, MAX_STEPS).flatMap(withFirstCopy),
    ...cited.flatMap((step) => [step, ...run.requestBehind(step)]),
    ...(needed === null ? [] : [...changes, ...view.varied(latestFirst)]),
  ]);
  return { steps: [...steps], decisive, nodes };
}

/**
 * Returns, for each thing that a violation names, the changes that mention it, the latest first. Of something that has
 * repeated during a wait, such as an error, they have the first occurrence.
 */
function mentionsOf(
  things: readonly RegExp[],
  latestFirst: readonly NodeStep[],
  view: StepView,
  isOverdue: boolean,
): readonly (readonly NodeStep[])[] {
  return things.map((name) => {
    const steps = latestFirst.filter((step) => view.isChange(step) && name.test(view.textOf(step)));
    return isOverdue ? view.varied(steps.toReversed(), 1).toReversed() : view.varied(steps);
  });
}

/** Returns the first of the `changes` that restarts a node after the event `since`, and the node's last one before it. */
function restartOf(node: string, changes: readonly NodeStep[], since: number): readonly NodeStep[] {
  const own = changes.filter((step) => step.node === node && step.end.n > since);
  const restart = own.find(({ input }) => input.e === 'start');
  if (restart === undefined) return [];
  return [
    restart,
    ...own
      .filter(({ end }) => end.n < restart.end.n)
      .sort(byEnd)
      .slice(-1),
  ];
}

/** The steps that a property has seen, the latest first. */
interface Moment extends Pick<Selection, 'decisive'> {
  /** The decisive steps, followed by the witnesses. */
  readonly cited: readonly NodeStep[];
  /** The number of the last event that can have contributed. */
  readonly until: number;
}

function momentOf(
  run: RunSteps,
  { evidence = [], event, sinceEvent = -1 }: Violation,
  { isOverdue, witnesses, isNoticedLate }: Leads & { readonly isNoticedLate: boolean },
  view: StepView,
  named: readonly string[],
): Moment {
  const isNamed = ({ node }: NodeStep): boolean => named.length === 0 || named.includes(node);
  const isLate = !isOverdue && isNoticedLate && evidence.length > 0;
  const seenIn = run
    .containing(isOverdue || isLate ? evidence : [...evidence, event])
    .filter((step) => named.includes(step.node) || view.isInScope(step));
  const until = isLate ? (seenIn[0]?.end.n ?? event) : event;
  const decisive = [...seenIn, ...run.containing([sinceEvent])];
  // A node that has met the same deadline is a witness too, since it would otherwise have been the first to miss it.
  const seen = run
    .containing(witnesses)
    .filter((step) => step.end.n <= until && view.isShown(step) && (!isOverdue || isNamed(step)));
  return { decisive, cited: [...new Set([...decisive, ...seen])], until };
}

/** Returns the one of the `steps` that received a later message from the same sender before `step` received its own. */
export function overtakerOf({ node, input }: NodeStep, steps: readonly NodeStep[]): NodeStep | undefined {
  return steps.find(
    (other) =>
      other.node === node &&
      other.input.n < input.n &&
      senderOf(other.input) === senderOf(input) &&
      Number(other.input['sentAt']) > Number(input['sentAt']),
  );
}

/** Merges lists by taking the first item of each, then the second of each, and so on. */
function inTurns(lists: readonly (readonly NodeStep[])[]): readonly NodeStep[] {
  const length = Math.max(0, ...lists.map((list) => list.length));
  return [...new Set(Array.from({ length }, (_, at) => lists.flatMap((list) => list[at] ?? [])).flat())];
}
