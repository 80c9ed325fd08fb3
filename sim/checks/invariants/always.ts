import { HiddenState } from '../../primitives/process/process.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { PropertyFamily, ViolationDetail } from '../property/property.ts';
import { digestOfText } from '../../primitives/values/rolling-hash.ts';
import { patternOf } from '../property/message-pattern.ts';
import { DeepFreeze } from '../../primitives/values/deep-freeze.ts';
import { neededParts } from '../../primitives/values/needed-parts.ts';
import type { StatePath } from '../../primitives/values/needed-parts.ts';
import { ResponseLog } from './responses.ts';
import type { RequestWithResponse } from './responses.ts';
import { stateViewOf } from './state-view.ts';
import type { StateView } from './state-view.ts';
import type { WorldView } from '../property/world-view.ts';
import { HIDDEN_STATE, trackAccess } from './track-access.ts';
import { AbsentFields } from './absent-fields.ts';
import type { NodeActivity } from './absent-fields.ts';
import { GuardedEvaluation } from './guarded-evaluation.ts';
import type { Claim } from '../property/claim.ts';

/**
 * Details of an invariant violation, for the report.
 *
 * ```ts
 * return holders.length <= 1 || { nodes: holders, seen: `${holders.join(' and ')} hold the lock` };
 * ```
 */
export interface InvariantDetails {
  /** A description of the actual state. */
  readonly seen: string;
  /** A description of the expected state. Default: the invariant's description. */
  readonly expected?: string;
  /**
   * The cause, if several can produce the same `seen`, such as a full queue or a lost message. Shrinking keeps only
   * runs with the same cause, ignoring numbers in it.
   */
  readonly cause?: string;
  /** The nodes involved, whose events the report shows. Default: the node that took the last step. */
  readonly nodes?: readonly string[];
  /** The keys, jobs or other things whose changes the report shows. Default: whatever looks like a name in `seen`. */
  readonly subject?: readonly string[];
}

/**
 * The argument of an invariant: node states, clocks and responses. `Response` is the type of the responses to the
 * plan's requests.
 */
export interface InvariantView<State, Response = unknown> extends StateView<State> {
  /** All responses to the plan's requests so far, oldest first. */
  readonly responses: readonly RequestWithResponse<Response>[];
}

/**
 * An invariant with a history variable, as in TLA+.
 *
 * ```ts
 * always<Member, number>('the highest term never falls', {
 *   initial: 0,
 *   remember: (world, highest) => Math.max(highest, highestTermIn(world)),
 *   holds: (world, highest) => highestTermIn(world) === highest,
 * });
 * ```
 */
export interface InvariantWithMemory<State, Memory, Response = Parsed> {
  /** The memory at the start of a run. */
  readonly initial: Memory;
  /** Returns the memory after an event. Must be pure and idempotent: the same states again must not change it. */
  remember(this: void, world: InvariantView<State, Response>, memory: Memory): Memory;
  /** Checks the invariant. `memory` already includes the current states. */
  holds(this: void, world: InvariantView<State, Response>, memory: Memory): InvariantResult;
}

type InvariantResult = boolean | InvariantDetails | null;

/** An invariant with or without a history variable, in the form that the model checker uses. */
export type Invariant = Pick<InvariantWithMemory<unknown, unknown, unknown>, 'holds'> &
  Partial<InvariantWithMemory<unknown, unknown, unknown>>;

type InvariantFamily = PropertyFamily<ProcessTypes> & { readonly invariant: Invariant };

/** Whether a property family was created by {@link always}. */
export function isInvariant(family: PropertyFamily<ProcessTypes>): family is InvariantFamily {
  return 'invariant' in family;
}

/**
 * The default type of a node's state or response in an invariant: untyped JSON. Pass a type argument to
 * {@link always} to have TypeScript check it.
 */
type Parsed = ReturnType<typeof JSON.parse>;

/**
 * Declares an invariant, which is checked after every event. `holds` must be pure, and returns true, false or the
 * details of a violation; null means that there is nothing to check yet, and does not count as a check. The property's
 * id is `sentence` in kebab case, such as `at-most-one-holder`. `State` is the type of the nodes' states, `Response`
 * that of their responses.
 *
 * ```ts
 * always<Client>('at most one holder', (world) => {
 *   const holders = world.nodes.filter((name) => world.state(name)?.holds === true);
 *   return holders.length <= 1 || { nodes: holders, seen: `${holders.join(' and ')} hold the lock` };
 * });
 * ```
 */
export function always<State = unknown, Response = Parsed>(
  sentence: string,
  holds: (world: InvariantView<State, Response>) => boolean | InvariantDetails | null,
): PropertyFamily<ProcessTypes>;
/** Declares an invariant that remembers a value from one event to the next. */
export function always<State, Memory, Response = Parsed>(
  sentence: string,
  invariant: InvariantWithMemory<State, Memory, Response>,
): PropertyFamily<ProcessTypes>;
export function always(sentence: string, stated: Invariant['holds'] | Invariant): InvariantFamily {
  const id = propertyIdOf(sentence);
  const invariant = invariantOf(sentence, stated);
  const condition = { declaredBy: 'always', sentence, invariant, resultError: new TypeError() };
  return {
    name: id,
    invariant,
    properties: [{ id, sentence, requirements: [], kind: 'always' }],
    monitor(view, report) {
      const { evaluate, responseHooks, hasReadTime, onlyHidden, whyCannotFail, noteStep, fieldClaims } =
        conditionMonitor(condition, view, () => report.exercise(id));
      const check = (node: NodeIndex | null, before?: unknown, after?: unknown): void => {
        // A program keeps the same frozen state object while its visible state is unchanged.
        const violation = evaluate(node, before === after && Object.isFrozen(after) && after !== undefined);
        if (violation !== null) report.violate(id, violation);
      };
      const onEnd = (): void => {
        // Only the time has changed since the last step.
        if (view.latestEnd !== undefined && hasReadTime()) check(null);
        const hidden = onlyHidden();
        if (hidden.length > 0) report.excuse?.(id, HIDDEN_STATE, hidden.join(', '));
        report.couldNotFail?.(id, whyCannotFail());
        for (const each of fieldClaims()) report.claim?.(each);
      };
      const onStep = (node: NodeIndex, before: unknown, after: unknown): void => {
        noteStep(node, before, after);
        check(node, before, after);
      };
      return { onStep, onStop: check, onEnd, ...responseHooks(check) };
    },
  };
}

/** A condition on the states and responses of a run, as a user has declared it. */
interface Condition {
  /** The name of the declaring function. */
  readonly declaredBy: string;
  readonly sentence: string;
  readonly invariant: Invariant;
  /** Created at the declaration, so that its stack points there. A predicate that has returned is on no stack. */
  readonly resultError: TypeError;
}

/** The parts of a monitor that evaluates a {@link Condition}. */
interface ConditionMonitor {
  /** Returns the violation, if any. `node` has taken the last step, and `isSame` says that its state is unchanged. */
  readonly evaluate: (node: NodeIndex | null, isSame?: boolean) => ViolationDetail | null;
  /** Returns the hooks that record responses. They call `changed` if the condition depends on responses. */
  readonly responseHooks: (changed: (node: NodeIndex) => void) => ReturnType<ResponseLog['hooks']>;
  readonly hasReadTime: () => boolean;
  /** The programs without a state whose fields the condition has read, if it has seen nothing else. */
  readonly onlyHidden: () => readonly string[];
  /** Says why no evaluation so far could have failed, if that is evident. */
  readonly whyCannotFail: () => string | null;
  /** Must be told of each step, for {@link ConditionMonitor.fieldClaims}. */
  readonly noteStep: (node: NodeIndex, before: unknown, after: unknown) => void;
  /** Says whether the fields that the condition reads exist. It is called at the end of the run. */
  readonly fieldClaims: () => readonly Claim[];
}

/** Prepares a condition for one run. `exercise` is called whenever the condition has something to check. */
export function conditionMonitor(
  { declaredBy, sentence, invariant, resultError }: Condition,
  view: WorldView<ProcessTypes>,
  exercise: () => void,
): ConditionMonitor {
  const { remember } = invariant;
  const responses = new ResponseLog(view);
  const seen = trackAccess(stateViewOf(view), responses.all);
  let memory = invariant.initial;
  const holds = (world: typeof seen.world): unknown => invariant.holds(world, memory);
  let isMemoryLost = memory !== undefined;
  let nodeCount = -1;
  let result: unknown;
  const absent = new AbsentFields(propertyIdOf(sentence), [invariant.holds, remember].join('\n'));
  const activities: NodeActivity[] = [];
  // The probe has a view of its own, so that its reads do not count as those of a check.
  const probed = Object.assign(stateViewOf(view), { responses: responses.all });
  const probe = (): void =>
    (view.inspect ?? ((work) => work()))(() =>
      absent.probe(probed, (world) => invariant.holds(world, remember?.(world, memory) ?? memory)),
    );
  const guarded = new GuardedEvaluation(view.invariantGuard);
  const update = (): void => {
    if (remember !== undefined) memory = remember(seen.world, memory);
    isMemoryLost &&= memory === undefined;
    result = holds(seen.world);
  };
  const evaluate = (node: NodeIndex | null, isSame = false): ViolationDetail | null => {
    // Reuse the last result if nothing has changed.
    if (!isSame || nodeCount !== view.nodeCount || seen.hasReadTime()) {
      guarded.run(update);
      if (absent.isDue()) probe();
    }
    nodeCount = view.nodeCount;
    if (result === null) return null;
    exercise();
    if (result === true) return null;
    if (result !== false && !areDetails(result)) {
      resultError.message = `${declaredBy}('${sentence}', …) must return true, false, { seen: '…' } or null, and returned ${kindOf(result)}`;
      throw resultError;
    }
    const details = result === false ? null : result;
    /**
     * Whether the invariant is violated in the same way if the given members of the view are overridden.
     */
    const isViolatedWith = (other: PropertyDescriptorMap): boolean => {
      const world = Object.create(seen.world, other) as typeof seen.world;
      try {
        const found: unknown = holds(world);
        return details === null ? found === false : areDetails(found) && found.seen === details.seen;
      } catch {
        // The invariant may depend on a response that was omitted.
        return false;
      }
    };
    const partsOf = (of: NodeIndex): readonly StatePath[] => {
      const name = view.name(of);
      return neededParts(seen.world.state(name), (tried) => {
        const state = (requested: string): unknown =>
          requested === name ? tried : seen.world.state(requested);
        return isViolatedWith({ state: { value: state } });
      });
    };
    const more = (): ReturnType<NonNullable<ViolationDetail['more']>> => {
      const evidence = seen.hasReadResponses()
        ? responses.evidence((some) => isViolatedWith({ responses: { value: some } }))
        : [];
      /**
       * The nodes whose state the invariant reads although they expose none. They get a hint only if they
       * affect the result.
       */
      const hidden = new Set<string>();
      const recordingState = (name: string): unknown => {
        if (view.state(seen.world.nodes.indexOf(name)) instanceof HiddenState) hidden.add(name);
        return seen.world.state(name);
      };
      isViolatedWith({ state: { value: recordingState } });
      const withoutHidden = (name: string): unknown =>
        hidden.has(name) ? undefined : seen.world.state(name);
      const isAboutHidden = hidden.size > 0 && !isViolatedWith({ state: { value: withoutHidden } });
      const { nodes } = seen.world;
      const data = {
        nodes,
        states: nodes.map((name) => seen.world.state(name)),
        responses: responses.all,
        unanswered: responses.unanswered,
        memory,
      };
      const hint = hiddenStateHint(isAboutHidden ? [...hidden] : []);
      return {
        ...(evidence.length > 0 && { evidence }),
        ...(details !== null && {
          pattern: patternOf(details.seen, invariant.holds, data, view.sources?.()),
        }),
        ...(hint !== undefined && { remedy: hint }),
      };
    };
    return violationOf(sentence, { stepped: node, details, names: seen.world.nodes, partsOf, more });
  };
  return {
    evaluate,
    hasReadTime: seen.hasReadTime,
    onlyHidden: seen.onlyHidden,
    noteStep(node, before, after) {
      if (before !== undefined && activities[node] !== 'changed')
        activities[node] = before === after ? 'stepped' : 'changed';
    },
    fieldClaims() {
      if (nodeCount >= 0) probe();
      return [
        ...guarded.claims(propertyIdOf(sentence)),
        ...absent.claims(),
        ...absent.activity((name) => activities[probed.nodes.indexOf(name)]),
      ];
    },
    whyCannotFail: () =>
      isMemoryLost ? 'because its function remember has never returned a value' : seen.whyNothingSeen(),
    responseHooks: (changed) =>
      responses.hooks((node) => {
        if (seen.hasReadResponses()) changed(node);
      }),
  };
}

function invariantOf(sentence: string, stated: Invariant['holds'] | Invariant): Invariant {
  if (typeof stated === 'function') return { holds: stated };
  const { holds, remember, initial } = { ...stated };
  if (typeof holds !== 'function' || typeof remember !== 'function')
    throw new TypeError(`always('${sentence}', …) takes a function, or { initial, remember, holds }`);
  // All runs share this value, so it is frozen.
  return { holds, remember, initial: new DeepFreeze().of(initial) };
}

/** The text that is reported for a predicate that returns `false` without details. */
const NO_DETAILS = "false (return { seen: '…' } instead to show what was seen)";

interface FoundViolation {
  /** The node whose step preceded the violation. It is blamed if the invariant names no nodes. */
  readonly stepped: NodeIndex | null;
  readonly details: InvariantDetails | null;
  readonly names: readonly string[];
  readonly partsOf: NonNullable<ViolationDetail['partsOf']>;
  readonly more: NonNullable<ViolationDetail['more']>;
}

function violationOf(
  sentence: string,
  { stepped, details, names, partsOf, more }: FoundViolation,
): ViolationDetail {
  const concerned = (details?.nodes ?? []).map((name) => names.indexOf(name)).filter((node) => node >= 0);
  const [node = stepped, ...others] = concerned;
  return {
    node,
    others,
    message: details?.seen ?? NO_DETAILS,
    expected: details?.expected ?? sentence,
    seen: details?.seen ?? NO_DETAILS,
    ...(details?.cause === undefined ? {} : { cause: details.cause }),
    ...(Array.isArray(details?.subject) && { subject: details.subject.map(String) }),
    partsOf,
    more,
  };
}

/** Returns a hint for an invariant that reads the state of a program without a `state` option. */
function hiddenStateHint([name]: readonly string[]): string | undefined {
  return name === undefined
    ? undefined
    : `world.state('${name}') is {}: properties see only what the option 'state' of its program() makes from the exports of the module`;
}

function areDetails(result: unknown): result is InvariantDetails {
  return typeof result === 'object' && result !== null && 'seen' in result && typeof result.seen === 'string';
}

function kindOf(result: unknown): string {
  if (typeof result === 'object' && result !== null && 'then' in result) return 'a Promise';
  return result === undefined ? 'nothing' : typeof result;
}

/** The maximum length of a property id, which must be convenient on a command line. */
const MAX_ID_LENGTH = 60;

/**
 * Derives a property's id from its description, in kebab case. An id that is too long or does not start with
 * a letter gets a hash suffix.
 */
export function propertyIdOf(sentence: string): string {
  const slug = sentence
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '');
  const id = slug.slice(0, MAX_ID_LENGTH).replace(/-+$/, '');
  if (/^[a-z]/.test(id) && slug.length <= MAX_ID_LENGTH) return id;
  // The hash keeps ids distinct if they were truncated or lost characters.
  const digest = (digestOfText(sentence) >>> 0).toString(16);
  return `${/^[a-z]/.test(id) ? id.slice(0, MAX_ID_LENGTH - 9) : 'invariant'}-${digest}`;
}
