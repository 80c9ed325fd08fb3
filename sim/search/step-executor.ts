import { missing } from '../primitives/values/missing.ts';
import { incarnationInOrder } from '../primitives/plan/event-order.ts';
import type { Input, NodeIndex, ProcessTypes } from '../primitives/process/process.ts';
import { EffectList, RecordingOutbox } from '../world/state/effects.ts';
import type { NeedWatch } from './assumptions.ts';
import { afterCrash, endingsOf } from './endings.ts';
import type { Ending } from './endings.ts';
import type { InternedParts } from './interned-parts.ts';
import { NONE, NOT_SET } from './parts.ts';
import type { ClockReading, Exchange, LocalState, NodeCondition, StepOutcome, Stimulus } from './parts.ts';
import type { SearchedNode } from './search-subject.ts';

/** The origin of an external request, which no node has sent. */
const EXTERNAL = -1;

/** The lowest id of a request that a client node sends. The ids of external requests are below it. */
const FIRST_CLIENT_REQUEST_ID = 2 ** 32;

/**
 * Runs one step of a user's process for the model checker, and converts its effects to outcomes. It neither
 * memoizes steps nor knows about symmetry: `NodeSteps` adds both.
 */
export class StepExecutor {
  private readonly nodes: readonly SearchedNode[];
  private readonly parts: InternedParts;
  private readonly needs: NeedWatch;
  /** Holds the effects of the latest call of a process. */
  private readonly outbox: RecordingOutbox<ProcessTypes>;
  /** The client that sent each request, or `EXTERNAL`, keyed by the request's id. Responses are routed by it. */
  private readonly origins = new Map<number, NodeIndex>();
  /**
   * What a process receives instead of each number, so that states do not differ by numbers that it ignores.
   * Using a placeholder throws a `WrongAssumptionError`. The search then restarts with null here, which
   * means that the process receives the real number.
   */
  private readonly placeholders: Readonly<Record<'now' | 'incarnation' | 'id', number | null>>;
  /** Whether a process or property reads a clock. Otherwise all timer delays are stored as 0, and time stands still. */
  private readonly hasTime: boolean;

  constructor(nodes: readonly SearchedNode[], parts: InternedParts, needs: NeedWatch) {
    this.nodes = nodes;
    this.parts = parts;
    this.needs = needs;
    const names = nodes.map(({ name }) => name);
    this.outbox = new RecordingOutbox(new EffectList(), names);
    this.placeholders = {
      now: needs.placeholder('now'),
      incarnation: needs.placeholder('incarnation'),
      id: needs.placeholder('id'),
    };
    this.hasTime = needs.has('now') || needs.has('times');
  }

  /** Executes one step. Returns the normal outcome, followed by those of crashes at saves. */
  execute(local: LocalState, stimulus: Stimulus, before: ClockReading): readonly StepOutcome[] {
    const { kind, node, payload } = stimulus;
    const { state, disk, timers, starts, requestCount } = local;
    const condition = { node, state, disk, timers, starts, requestCount };
    if (kind === 'crash') return [silentOutcome(this.parts.localOf(afterCrash(condition)), before)];

    let moment = before;
    if (kind === 'timer') {
      // A timer that fires advances the clock by its delay, and is then no longer set.
      const timer = stimulus.from;
      moment = this.parts.momentAt(before.time + (timers[timer] ?? missing('timer')));
      condition.timers = timers.with(timer, NOT_SET);
    }

    const input = kind === 'start' ? null : this.inputOf(stimulus, local);
    const after = this.callProcess(condition, input, moment);
    if (after === null) return [{ ...silentOutcome(local, moment), hasThrown: true }];
    const effects = this.outbox.list;
    // Fast path for an ignored message, which needs no hashing.
    if (kind === 'deliver' && after.state === state && effects.length === 0)
      return [silentOutcome(local, moment)];

    const externalRequest =
      kind === 'request' && input?.kind === 'request' ? { id: input.id, node, request: payload } : null;
    return endingsOf(after, effects, this.hasTime).map((ending) =>
      this.outcomeOf(local, ending, moment, externalRequest),
    );
  }

  /**
   * Passes an input to the process, or starts it if the input is null. Returns the node's condition before the
   * effects in `outbox` are applied, or null if the process has thrown an error.
   */
  private callProcess(
    condition: NodeCondition,
    input: Input<ProcessTypes> | null,
    moment: ClockReading,
  ): NodeCondition | null {
    const { outbox, placeholders, needs } = this;
    const { node, disk, timers, requestCount } = condition;
    let { state, starts } = condition;
    const { process } = this.node(node);
    const now = placeholders.now ?? moment.time;
    outbox.timers = process.timers;
    outbox.list.clear();
    try {
      if (input !== null) state = process.step(state, input, now, outbox);
      else {
        starts = placeholders.incarnation === null ? starts + 1 : 1;
        const incarnation = placeholders.incarnation ?? incarnationInOrder(node, starts);
        state = process.start(node, disk, incarnation, now, outbox);
      }
    } catch {
      needs.check();
      // A placeholder may have caused the error, so it only counts once the process gets all real numbers.
      needs.expect('now', 'incarnation', 'id');
      return null;
    }
    // The process may have caught the error that a placeholder threw.
    needs.check();
    return { node, state, disk, timers, starts, requestCount };
  }

  /** Converts a timer, an external request or a delivery to the process's input. */
  private inputOf(stimulus: Stimulus, { requestCount }: LocalState): Input<ProcessTypes> {
    const { kind, node, from, payload } = stimulus;
    if (kind === 'timer')
      return { kind, timer: from, name: this.node(node).process.timers[from] ?? missing('timer') };
    if (kind === 'request') {
      // Each pair of a node and its request count has its own id.
      const id = this.placeholders.id ?? 1 + requestCount * this.nodes.length + node;
      return this.request(id, EXTERNAL, payload);
    }
    // A client's message to a member is a request. Its id comes from the message's digest, so that a duplicate
    // does not create a new state by its id alone.
    if (this.node(from).group === 'client' && this.node(node).group === 'member')
      return this.request(FIRST_CLIENT_REQUEST_ID + (stimulus.low >>> 0), from, payload);
    return { kind: 'receive', from, message: payload };
  }

  /** Returns the input for a request, and records where its response must go. */
  private request(id: number, origin: NodeIndex, body: unknown): Input<ProcessTypes> {
    this.origins.set(id, origin);
    return { kind: 'request', id, body };
  }

  /** Interns the condition and the messages of one ending of a step. A response to a client becomes a message. */
  private outcomeOf(
    before: LocalState,
    { condition, outputs, crashAtSave }: Ending,
    moment: ClockReading,
    externalRequest: Exchange | null,
  ): StepOutcome {
    const { parts } = this;
    const sent: Stimulus[] = [];
    const exchanges = externalRequest === null ? [] : [externalRequest];
    for (const output of outputs) {
      const to = 'to' in output ? output.to : this.origins.get(output.request);
      // A buggy process can respond to a request that nobody has sent.
      if (to === undefined) continue;
      if (to !== EXTERNAL) sent.push(parts.stimulusOf('deliver', to, before.node, output.payload));
      else if ('request' in output) exchanges.push({ id: output.request, response: output.payload });
    }
    const hasHistory = this.needs.has('responses');
    let local = parts.localOf(condition);
    // The id of a request that had no effect can be reused, which avoids a new state.
    const hasUsedId = externalRequest !== null && this.placeholders.id === null;
    const hadEffect = hasHistory || local !== before || sent.length > 0;
    if (hasUsedId && hadEffect)
      local = parts.localOf({ ...condition, requestCount: before.requestCount + 1 });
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

  private node(index: NodeIndex): SearchedNode {
    return this.nodes[index] ?? missing('node');
  }
}

/** Returns the outcome of a step that sends nothing. */
function silentOutcome(local: LocalState, moment: ClockReading): StepOutcome {
  return { local, moment, sent: NONE, exchanges: NONE, crashAtSave: 0, hasThrown: false, isCovered: false };
}
