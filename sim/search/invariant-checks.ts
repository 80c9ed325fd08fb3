import { FIRST_READING } from '../plan/event-order.ts';
import type { InvariantView } from '../invariants/always.ts';
import type { AnsweredRequest } from '../invariants/responses.ts';
import type { NeedWatch } from './assumptions.ts';
import { DigestMap } from './digest.ts';
import type { Digest, Digests } from './digest.ts';
import type { Exchange, Local, Moment } from './parts.ts';
import type { SearchSubject } from './search-subject.ts';
import type { Mirrored, Symmetry } from './symmetry.ts';

/** What properties know of the past. */
export interface Memory extends Mirrored<Memory> {
  /** By invariant. */
  readonly values: readonly unknown[];
  readonly history: readonly Exchange[];
  next: Memory | null;
}

/** What the invariants make of the nodes' states and a memory. */
export interface Verdict extends Digest {
  readonly memory: Memory;
  readonly isViolated: boolean;
  next: Verdict | null;
}

/** Checks invariants, once for all states of the system that look the same to them. */
export class InvariantChecks {
  /** Roughly the memory that the verdicts take, in bytes. */
  bytes = 0;
  /** Whether each invariant has had something to check. */
  readonly exercised: boolean[];
  /** Whether the past is a part of the state. */
  readonly remembers: boolean;
  readonly readsTime: boolean;
  readonly firstMemory: Memory;
  private readonly subject: SearchSubject;
  private readonly names: readonly string[];
  private readonly digests: Digests;
  private readonly needs: NeedWatch;
  private readonly symmetry: Symmetry;
  private readonly memories = new DigestMap<Memory>();
  private readonly verdicts = new DigestMap<Verdict>();

  constructor(subject: SearchSubject, digests: Digests, needs: NeedWatch, symmetry: Symmetry) {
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

  /** The verdict on the nodes, one of which has just become `changed`. `memory`: as it was before. */
  verdict(locals: readonly Local[], changed: Local, memory: Memory, moment: Moment): Verdict {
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
      this.judge(locals.with(changed.node, changed), memory, moment, { low, high })
    );
  }

  /** The memory with more requests and responses. A request is answered once. */
  withExchanges(memory: Memory, exchanges: readonly Exchange[]): Memory {
    const history = [...memory.history];
    for (const exchange of exchanges)
      if ('request' in exchange || history.filter(({ id }) => id === exchange.id).length === 1)
        history.push(exchange);
    return this.memoryOf(memory.values, history);
  }

  private judge(locals: readonly Local[], before: Memory, moment: Moment, { low, high }: Digest): Verdict {
    const { symmetry } = this;
    const found = before.images.map((memory, at) => {
      const states: unknown[] = locals.map(() => undefined);
      for (const { node, images } of locals) states[symmetry.place(at, node)] = images[at]?.state;
      return this.evaluate(this.viewOf(states, memory, moment), memory);
    });
    const [{ memory, isViolated } = { memory: before, isViolated: false }] = found;
    symmetry.expectSame(found, (each) => each.isViolated === isViolated);
    if (this.remembers && found.length > 1) symmetry.relate(found.map((each) => each.memory));
    this.bytes += 120;
    return this.verdicts.add({ low, high, memory, isViolated, next: null });
  }

  private evaluate(world: InvariantView<unknown>, before: Memory): Pick<Verdict, 'memory' | 'isViolated'> {
    let isViolated = false;
    const values = this.subject.invariants.map(({ holds, remember }, at) => {
      try {
        const value = remember?.(world, before.values[at]);
        const answer = holds(world, value);
        if (answer !== null) this.exercised[at] = true;
        isViolated ||= answer !== null && answer !== true;
        return value;
      } catch {
        // The run of this way throws it again, and tells where.
        isViolated = true;
        return undefined;
      }
    });
    this.needs.check();
    const isSame = values.every((value, at) => value === before.values[at]);
    return { memory: isSame ? before : this.memoryOf(values, before.history), isViolated };
  }

  private viewOf(states: readonly unknown[], { history }: Memory, { time }: Moment): InvariantView<unknown> {
    return new StatesView(this.names, states, history, time, this.needs);
  }

  private memoryOf(values: readonly unknown[], history: readonly Exchange[]): Memory {
    const { low, high } = this.digests.of([values, history]);
    const known = this.memories.get(low, high);
    this.bytes += this.digests.settle(known === null);
    if (known !== null) return known;
    this.bytes += 300;
    return this.symmetry.introduce(
      this.memories.add({ values, history, low, high, images: [], digests: [], next: null }),
    );
  }
}

/** What an invariant sees of a state of the search. */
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

  /** Their times are positions in the history: they say what came first, and no more. */
  get responses(): readonly AnsweredRequest[] {
    const { history, nodes } = this;
    this.needs.expect('responses', 'id');
    return history.flatMap((answer, answeredAt) => {
      const askedAt = history.findIndex(({ id }) => id === answer.id);
      const asked = history[askedAt];
      if (!('response' in answer) || asked === undefined || !('request' in asked)) return [];
      const { request, node } = asked;
      return [{ node: nodes[node] ?? '', request, response: answer.response, askedAt, answeredAt }];
    });
  }

  // Properties may take these two out of the view.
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
