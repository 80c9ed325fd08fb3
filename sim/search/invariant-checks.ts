import { missing } from '../primitives/values/missing.ts';
import { FIRST_READING } from '../primitives/plan/event-order.ts';
import type { InvariantView } from '../checks/invariants/always.ts';
import type { RequestWithResponse } from '../checks/invariants/responses.ts';
import type { NeedWatch } from './assumptions.ts';
import { DigestMap } from './digest.ts';
import type { Digest, DigestCache } from './digest.ts';
import type { Exchange, LocalState, ClockReading } from './parts.ts';
import type { SearchSubject } from './search-subject.ts';
import type { Mirrored, Symmetry } from './symmetry.ts';

/** The history that invariants can see: their history variables, and the requests and responses so far. */
export interface InvariantMemory extends Mirrored<InvariantMemory> {
  /** The history variable of each invariant. */
  readonly values: readonly unknown[];
  readonly history: readonly Exchange[];
  next: InvariantMemory | null;
}

/** The cached result of all invariants for one combination of node states and history. */
export interface InvariantVerdict extends Digest {
  readonly memory: InvariantMemory;
  readonly isViolated: boolean;
  next: InvariantVerdict | null;
}

/**
 * Evaluates the invariants for the model checker, once for each class of system states that they cannot
 * distinguish.
 */
export class InvariantChecks {
  /** The approximate size of the cached verdicts, in bytes. */
  bytes = 0;
  /** For each invariant, whether it was exercised in any state. */
  readonly exercised: boolean[];
  /** Whether history variables or responses are part of the search state. */
  readonly remembers: boolean;
  readonly readsTime: boolean;
  readonly firstMemory: InvariantMemory;
  private readonly subject: SearchSubject;
  private readonly names: readonly string[];
  private readonly digests: DigestCache;
  private readonly needs: NeedWatch;
  private readonly symmetry: Symmetry;
  private readonly memories = new DigestMap<InvariantMemory>();
  private readonly verdicts = new DigestMap<InvariantVerdict>();

  constructor(subject: SearchSubject, digests: DigestCache, needs: NeedWatch, symmetry: Symmetry) {
    const { invariants, nodes } = subject;
    this.subject = subject;
    this.names = Object.freeze(nodes.map(({ name }) => name));
    this.digests = digests;
    this.needs = needs;
    this.symmetry = symmetry;
    this.exercised = invariants.map(() => false);
    this.remembers = needs.has('responses') || invariants.some(({ remember }) => remember !== undefined);
    this.readsTime = needs.has('times');
    this.firstMemory = this.memoryOf(
      invariants.map(({ initial }) => initial),
      [],
    );
    symmetry.relate(symmetry.permutations.map(() => this.firstMemory));
  }

  /**
   * Returns the verdict for the given nodes after one of them has changed to `changed`. `memory` is the
   * history before the step.
   */
  verdict(
    locals: readonly LocalState[],
    changed: LocalState,
    memory: InvariantMemory,
    moment: ClockReading,
  ): InvariantVerdict {
    let { low, high } = memory;
    for (const each of locals) {
      const { seen } = each.node === changed.node ? changed : each;
      low = (low + seen.low) | 0;
      high = (high + seen.high) | 0;
    }
    if (this.readsTime) {
      low = (low + moment.low) | 0;
      high = (high + moment.high) | 0;
    }
    return (
      this.verdicts.get(low, high) ??
      this.computeVerdict(locals.with(changed.node, changed), memory, moment, { low, high })
    );
  }

  /**
   * Returns the history with further requests and responses. Only the first response to a request is kept.
   */
  withExchanges(memory: InvariantMemory, exchanges: readonly Exchange[]): InvariantMemory {
    const history = [...memory.history];
    for (const exchange of exchanges)
      if ('request' in exchange || history.filter(({ id }) => id === exchange.id).length === 1)
        history.push(exchange);
    return this.memoryOf(memory.values, history);
  }

  private computeVerdict(
    locals: readonly LocalState[],
    before: InvariantMemory,
    moment: ClockReading,
    { low, high }: Digest,
  ): InvariantVerdict {
    const { symmetry } = this;
    const found = before.images.map((memory, at) => {
      const states: unknown[] = locals.map(() => undefined);
      for (const { node, images } of locals) states[symmetry.imageOf(at, node)] = images[at]?.state;
      return this.evaluate(this.viewOf(states, memory, moment), memory);
    });
    const [{ memory, isViolated } = { memory: before, isViolated: false }] = found;
    symmetry.expectSame(found, (each) => each.isViolated === isViolated);
    if (this.remembers && found.length > 1) symmetry.relate(found.map((each) => each.memory));
    this.bytes += 120;
    return this.verdicts.add({ low, high, memory, isViolated, next: null });
  }

  private evaluate(
    world: InvariantView<unknown>,
    before: InvariantMemory,
  ): Pick<InvariantVerdict, 'memory' | 'isViolated'> {
    let isViolated = false;
    const values = this.subject.invariants.map(({ holds, remember }, at) => {
      try {
        const value = remember?.(world, before.values[at]);
        const result = holds(world, value);
        if (result !== null) this.exercised[at] = true;
        isViolated ||= result !== null && result !== true;
        return value;
      } catch {
        // The replay of this path throws the error again, and reports its location.
        isViolated = true;
        return undefined;
      }
    });
    this.needs.check();
    const isSame = values.every((value, at) => value === before.values[at]);
    return { memory: isSame ? before : this.memoryOf(values, before.history), isViolated };
  }

  private viewOf(
    states: readonly unknown[],
    { history }: InvariantMemory,
    { time }: ClockReading,
  ): InvariantView<unknown> {
    return new StatesView(this.names, states, history, time, this.needs);
  }

  private memoryOf(values: readonly unknown[], history: readonly Exchange[]): InvariantMemory {
    const { low, high } = this.digests.of([values, history]);
    const known = this.memories.get(low, high);
    this.bytes += this.digests.commit(known === null);
    if (known !== null) return known;
    this.bytes += 300;
    return this.symmetry.introduce(
      this.memories.add({ values, history, low, high, images: [], digests: [], next: null }),
    );
  }
}

/** The view of a search state that is passed to an invariant. */
class StatesView implements InvariantView<unknown> {
  readonly nodes: readonly string[];
  private readonly states: readonly unknown[];
  private readonly history: readonly Exchange[];
  private readonly time: number;
  private readonly needs: NeedWatch;

  constructor(
    nodes: readonly string[],
    states: readonly unknown[],
    history: readonly Exchange[],
    time: number,
    needs: NeedWatch,
  ) {
    this.nodes = nodes;
    this.states = states;
    this.history = history;
    this.time = time;
    this.needs = needs;
  }

  get now(): number {
    return this.clock() - FIRST_READING;
  }

  linkWorks(): never {
    throw new TypeError(
      'world.linkWorks has no value in a search, which can delay or lose any message: check this invariant with seeds',
    );
  }

  /** The responses so far. Their times are positions in the history, which indicate only their order. */
  get responses(): readonly RequestWithResponse[] {
    const { history, nodes } = this;
    this.needs.expect('responses', 'id');
    return history.flatMap((result, answeredAt) => {
      const askedAt = history.findIndex(({ id }) => id === result.id);
      const requestEntry = history[askedAt];
      if (!('response' in result) || requestEntry === undefined || !('request' in requestEntry)) return [];
      const { request, node } = requestEntry;
      return [
        { node: nodes[node] ?? missing('node'), request, response: result.response, askedAt, answeredAt },
      ];
    });
  }

  // These are arrow functions, because an invariant may destructure the view.
  readonly state = (name: string): unknown => {
    const node = this.nodes.indexOf(name);
    if (node < 0) throw new Error(`there is no node '${name}'`);
    return this.states[node];
  };

  readonly clock = (): number => {
    this.needs.expect('times');
    return this.time;
  };
}
