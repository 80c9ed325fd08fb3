import type { Micros } from '../clock/micros.ts';
import { FIRST_READING, incarnationInOrder } from '../plan/event-order.ts';
import type { Input, NodeIndex, ProcessTypes } from '../process/process.ts';
import { EffectList, RecordingOutbox } from '../world/state/effects.ts';
import type { NeedWatch } from './assumptions.ts';
import { DigestMap, combineDigests } from './digest.ts';
import type { DigestCache } from './digest.ts';
import { endingsOf, afterCrash } from './endings.ts';
import type { Ending } from './endings.ts';
import { NOT_SET } from './parts.ts';
import type { Exchange, LocalState, ClockReading, NodeCondition, StepOutcome, Stimulus } from './parts.ts';
import { SearchError } from './search-error.ts';
import type { SearchSubject, SearchedNode } from './search-subject.ts';
import type { Symmetry } from './symmetry.ts';

/** An upper bound on the number of distinct node conditions, which is more than fit into memory. */
const MAX_LOCAL_STATES = 2 ** 22;

/** A shared empty array, which saves an allocation for each empty list. */
const NONE: readonly never[] = [];

/** The origin of an external request, which no node has sent. */
const EXTERNAL = -1;

/**
 * Executes and memoizes the steps of single nodes. Each step is executed once, however many system states it
 * occurs in. A step is a triple of a node's condition (`LocalState`), an event (`Stimulus`) and a clock reading.
 * Four mechanisms meet here:
 *
 * - Memoization. `localOf`, `stimulusOf` and `momentAt` intern their results, so equal values are the same
 *   object and must not be created elsewhere. The outcomes of a step are stored in `Stimulus.steps`, under a key
 *   that combines the ids of the clock reading and the condition. Only `execute` runs the user's process.
 * - Symmetry. The images of a condition or stimulus are its counterparts under each permutation of
 *   interchangeable nodes, with the identity first. Everything that a public method returns has its images
 *   recorded: `withImages` does this for initial conditions and external stimuli, and `executeWithImages` for
 *   the results of a step. `execute` and the methods that it calls know nothing about images.
 * - Placeholders. Until the system is known to use the time, its incarnation or request ids, a process receives
 *   a trap instead of the number, so that states do not differ by it. Using a trap throws a
 *   `WrongAssumptionError`, as does a broken symmetry, and the search restarts with corrected assumptions.
 * - Memory accounting. Whatever is retained adds an estimate of its heap size to `bytes`. The estimates serve
 *   only to decide when a search thread discards its caches.
 */
export class NodeSteps {
  /** The approximate size of the memoized steps, in bytes. */
  bytes = 0;
  /** The clock reading of the initial state. */
  readonly firstMoment: ClockReading;
  private readonly subject: SearchSubject;
  private readonly digests: DigestCache;
  private readonly needs: NeedWatch;
  private readonly symmetry: Symmetry;
  private readonly outbox: RecordingOutbox<ProcessTypes>;
  private readonly locals = new DigestMap<LocalState>();
  private readonly stimuli = new DigestMap<Stimulus>();
  private readonly moments = new Map<Micros, ClockReading>();
  /** The client that sent each request, or `EXTERNAL`, keyed by the request's id. Responses are routed by it. */
  private readonly origins = new Map<number, NodeIndex>();
  /** The trap that a process receives for each input, or null if it receives the real number. */
  private readonly placeholders: Readonly<Record<'now' | 'incarnation' | 'id', number | null>>;
  /** Whether a process or property reads a clock. Otherwise all timer delays are stored as 0, and time stands still. */
  private readonly hasTime: boolean;
  /** The number of interned conditions, which is also the id of the latest one. */
  private count = 0;

  constructor(subject: SearchSubject, digests: DigestCache, needs: NeedWatch, symmetry: Symmetry) {
    this.subject = subject;
    this.digests = digests;
    this.needs = needs;
    this.symmetry = symmetry;
    const names = subject.nodes.map(({ name }) => name);
    this.outbox = new RecordingOutbox(new EffectList(), names);
    this.placeholders = {
      now: needs.placeholder('now'),
      incarnation: needs.placeholder('incarnation'),
      id: needs.placeholder('id'),
    };
    this.hasTime = needs.has('now') || needs.has('times');
    this.firstMoment = this.momentAt(FIRST_READING);
  }

  /** Returns the condition of a node before its first start. */
  fresh(node: NodeIndex): LocalState {
    return this.withImages(node, (each) => {
      const { disk, process } = this.node(each);
      const timers = process.timers.map(() => NOT_SET);
      return this.localOf({ node: each, state: undefined, disk, timers, starts: 0, requestCount: 0 });
    });
  }

  /**
   * Returns a stimulus other than a message: a start, crash, timer or request. `which` is the index of the
   * timer or request.
   */
  externalStimulus(kind: Exclude<Stimulus['kind'], 'deliver'>, node: NodeIndex, which = 0): Stimulus {
    return this.withImages(node, (each) =>
      this.stimulusOf(kind, each, which, kind === 'request' ? this.node(each).requests[which] : null),
    );
  }

  /** Returns the possible outcomes of a stimulus at a node. */
  outcomes(local: LocalState, stimulus: Stimulus, moment: ClockReading): readonly StepOutcome[] {
    const key = moment.id * MAX_LOCAL_STATES + local.id;
    // A one-entry cache in front of the map: consecutive system states share most node conditions.
    if (stimulus.lastKey !== key) {
      stimulus.lastOutcomes = stimulus.steps.get(key) ?? this.executeWithImages(local, stimulus, moment);
      stimulus.lastKey = key;
    }
    return stimulus.lastOutcomes;
  }

  /** Creates a condition or stimulus for `node` and for each image of the node, and records them as images of each other. */
  private withImages<P extends LocalState | Stimulus>(node: NodeIndex, partOf: (node: NodeIndex) => P): P {
    const images = this.symmetry.permutations.map((_, at) => partOf(this.symmetry.imageOf(at, node)));
    this.symmetry.relate(images as readonly LocalState[]);
    return partOf(node);
  }

  /** Executes a step and all its symmetric images, and checks that their outcomes are symmetric too. */
  private executeWithImages(
    local: LocalState,
    stimulus: Stimulus,
    moment: ClockReading,
  ): readonly StepOutcome[] {
    const { symmetry } = this;
    // `steps[at]` holds the outcomes under permutation `at`. Each image's step is memoized too.
    const steps = local.images.map((image, at) => {
      const { steps: known } = stimulus.images[at] ?? stimulus;
      const key = moment.id * MAX_LOCAL_STATES + image.id;
      const outcomes = known.get(key) ?? this.execute(image, stimulus.images[at] ?? stimulus, moment);
      known.set(key, outcomes);
      return outcomes;
    });
    const own = steps[0] ?? NONE;
    if (steps.length === 1) return own;
    symmetry.expectSame(steps, ({ length }) => length === own.length);
    for (const [variant, outcome] of own.entries()) {
      const images = steps.map((step) => step[variant] ?? outcome);
      symmetry.expectSame(images, (image) => isEquivalent(image, outcome));
      symmetry.relate(images.map((image) => image.local));
      // Symmetric nodes may send in different orders. The image of the nth message to a node is therefore the
      // nth message to that node's image, not the message at the same position.
      for (const [position, message] of outcome.sent.entries()) {
        const earlier = outcome.sent.slice(0, position).filter(({ node }) => node === message.node).length;
        const copies = images.map(
          ({ sent }, at) => sent.filter(({ node }) => node === symmetry.imageOf(at, message.node))[earlier],
        );
        symmetry.expectSame(copies, (copy) => copy !== undefined);
        symmetry.relate(copies as readonly Stimulus[]);
      }
    }
    return own;
  }

  /** Executes one step, without memoizing it. Returns the normal outcome, followed by those of crashes at saves. */
  private execute(local: LocalState, stimulus: Stimulus, before: ClockReading): readonly StepOutcome[] {
    // For a timer, `from` is not a sender but the timer's index. Firing it advances the clock by its delay.
    const { kind, node, from: which, payload } = stimulus;
    const moment = kind === 'timer' ? this.momentAt(before.time + (local.timers[which] ?? 0)) : before;
    // Builds the result of a step that has a single outcome and sends nothing.
    const silent = (after: LocalState, hasThrown: boolean): readonly StepOutcome[] => [
      { local: after, moment, sent: NONE, exchanges: NONE, crashAtSave: 0, hasThrown, isCovered: false },
    ];
    const { state, disk, timers, starts, requestCount } = local;
    const condition = {
      node,
      state,
      disk,
      timers: kind === 'timer' ? timers.with(which, NOT_SET) : timers,
      starts,
      requestCount,
    };
    // The estimated size of the step's outcomes and of their entry in `Stimulus.steps`.
    this.bytes += 200;
    if (kind === 'crash') return silent(this.localOf(afterCrash(condition)), false);
    const { process } = this.node(node);
    const { outbox, placeholders } = this;
    const now = placeholders.now ?? moment.time;
    const input = kind === 'start' ? null : this.inputOf(stimulus, local);
    outbox.timers = process.timers;
    outbox.list.clear();
    try {
      if (input !== null) condition.state = process.step(state, input, now, outbox);
      else {
        condition.starts = placeholders.incarnation === null ? starts + 1 : 1;
        const incarnation = placeholders.incarnation ?? incarnationInOrder(node, condition.starts);
        condition.state = process.start(node, disk, incarnation, now, outbox);
      }
    } catch {
      this.needs.check();
      // The process may have thrown because a placeholder is not a real number.
      this.needs.expect('now', 'incarnation', 'id');
      return silent(local, true);
    }
    // The process may have caught the error that a placeholder threw.
    this.needs.check();
    // Fast path for an ignored message, which needs no hashing.
    if (kind === 'deliver' && condition.state === state && outbox.list.length === 0)
      return silent(local, false);
    const externalRequest =
      kind === 'request' && input?.kind === 'request' ? { id: input.id, node, request: payload } : null;
    return endingsOf(condition, outbox.list, this.hasTime).map((ending) =>
      this.outcomeOf(local, ending, moment, externalRequest),
    );
  }

  /**
   * Converts a timer, request or delivery to the process's input. A message from a client to a member becomes a
   * request. `from` is the timer's index for a timer, and the sender for a delivery.
   */
  private inputOf(
    { kind, node, from, payload, low }: Stimulus,
    { requestCount }: LocalState,
  ): Input<ProcessTypes> {
    const { nodes } = this.subject;
    if (kind === 'timer') return { kind, timer: from, name: this.node(node).process.timers[from] ?? '' };
    const isExternal = kind === 'request';
    if (!isExternal && !(this.node(from).group === 'client' && this.node(node).group === 'member'))
      return { kind: 'receive', from, message: payload };
    // The id of a client's request is derived from its content, so that a duplicate does not create a new
    // state by its id alone. Such ids start at 2^32, above those of external requests, which are unique by
    // node and count.
    const id = isExternal
      ? (this.placeholders.id ?? 1 + requestCount * nodes.length + node)
      : 2 ** 32 + (low >>> 0);
    this.origins.set(id, isExternal ? EXTERNAL : from);
    return { kind: 'request', id, body: payload };
  }

  /** Interns the condition and the messages of one ending of a step. A response to a client becomes a message. */
  private outcomeOf(
    before: LocalState,
    ending: Ending,
    moment: ClockReading,
    externalRequest: Exchange | null,
  ): StepOutcome {
    const { condition, outputs, crashAtSave } = ending;
    const sent: Stimulus[] = [];
    const exchanges = externalRequest === null ? [] : [externalRequest];
    for (const output of outputs) {
      const to = 'to' in output ? output.to : this.origins.get(output.request);
      if (to !== undefined && to !== EXTERNAL)
        sent.push(this.stimulusOf('deliver', to, before.node, output.payload));
      else if (to === EXTERNAL && 'request' in output)
        exchanges.push({ id: output.request, response: output.payload });
    }
    const hasHistory = this.needs.has('responses');
    let local = this.localOf(condition);
    // The id of a request that had no effect can be reused.
    if (
      externalRequest !== null &&
      this.placeholders.id === null &&
      (hasHistory || local !== before || sent.length > 0)
    )
      local = this.localOf({ ...condition, requestCount: before.requestCount + 1 });
    return {
      local,
      moment,
      sent: sent.length === 0 ? NONE : sent,
      exchanges: hasHistory ? exchanges : NONE,
      crashAtSave,
      hasThrown: false,
      isCovered: false,
    };
  }

  /** Returns the interned object for a node's condition. The fault model and `explore.within` are evaluated once, when it is new. */
  private localOf({ node, state, disk, timers, starts, requestCount }: NodeCondition): LocalState {
    const { digests } = this;
    const seen = combineDigests(node, digests.of(state));
    const { low, high } = combineDigests(seen, digests.of(disk), digests.of(timers), starts, requestCount);
    const known = this.locals.get(low, high);
    this.bytes += digests.commit(known === null);
    if (known !== null) return known;
    const { faultModel, defaults } = this.subject;
    const { name, group } = this.node(node);
    const isUp = state !== undefined;
    const isFailed = isUp ? group === 'member' && faultModel.isRecovering?.(state) === true : starts > 0;
    const isWithin: unknown = !isUp || defaults.within === undefined || defaults.within(state as never, name);
    if (typeof isWithin !== 'boolean')
      throw new SearchError(
        `explore.within must return true or false, and returned ${typeof isWithin} for ${name}`,
      );
    // The estimated size of the object, plus one image and its digest for each permutation. `commit` has
    // already counted the user's state and disk.
    this.bytes += 400 + 24 * this.symmetry.permutations.length;
    this.count += 1;
    const id = this.count;
    const local = {
      node,
      state,
      disk,
      timers,
      starts,
      requestCount,
      id,
      low,
      high,
      seen,
      isFailed,
      isWithin,
      images: NONE,
      digests: NONE,
      next: null,
    };
    return this.symmetry.introduce(this.locals.add(local));
  }

  /** Returns the interned stimulus. `from` is the sender of a message, or the index of a timer or request. */
  private stimulusOf(kind: Stimulus['kind'], node: NodeIndex, from: number, payload: unknown): Stimulus {
    const { digests } = this;
    const { low, high } = combineDigests(digests.of(kind), node, from, digests.of(payload));
    const known = this.stimuli.get(low, high);
    this.bytes += digests.commit(known === null);
    if (known !== null) return known;
    // The estimated size of the object and its empty map. `commit` has already counted the payload.
    this.bytes += 600;
    const steps = new Map<number, readonly StepOutcome[]>();
    const stimulus = {
      kind,
      node,
      from,
      payload,
      low,
      high,
      steps,
      lastKey: -1,
      lastOutcomes: NONE,
      mark: 0,
      rank: NaN,
      images: NONE,
      digests: NONE,
      next: null,
    };
    return this.symmetry.introduce(this.stimuli.add(stimulus));
  }

  /** Returns the interned clock reading for a time. */
  private momentAt(time: Micros): ClockReading {
    const { low, high } = combineDigests(-1, this.digests.of(time));
    const moment = this.moments.get(time) ?? { low, high, id: this.moments.size, time };
    this.moments.set(time, moment);
    return moment;
  }

  private node(index: NodeIndex): SearchedNode {
    const node = this.subject.nodes[index];
    if (node === undefined) throw new Error(`there is no node ${index}`);
    return node;
  }
}

/** Whether the search treats the outcomes of two symmetric steps identically. */
function isEquivalent(one: StepOutcome, other: StepOutcome): boolean {
  const [a, b] = [one.local, other.local];
  return (
    one.hasThrown === other.hasThrown &&
    one.crashAtSave === other.crashAtSave &&
    one.sent.length === other.sent.length &&
    (a.state === undefined) === (b.state === undefined) &&
    a.isFailed === b.isFailed &&
    a.isWithin === b.isWithin &&
    a.timers.every((delay, at) => delay === b.timers[at])
  );
}
