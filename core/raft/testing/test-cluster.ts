import type { Disk, Micros, NodeId } from '../../process/process.ts';
import { assert } from '../types/invariant.ts';
import type { Durable, Entry, Log } from '../types/log.ts';
import type { RaftNote } from '../types/note.ts';
import { isLeader } from '../state/observers.ts';
import { raft } from '../raft.ts';
import type { RaftInput, RaftOutbox, RaftProcess } from '../types/raft-process.ts';
import type { RaftRequest, RaftResponse } from '../types/request.ts';
import type { Leader, RaftState } from '../types/state.ts';
import { deepFreeze } from './deep-freeze.ts';
import { differs } from './differs.ts';
import { recorderOf } from './effect.ts';
import type { Effect, VisibleEffect } from './effect.ts';
import type { TestClusterOptions } from './setup.ts';
import { incarnationOf, preparedDisk, voter } from './test-disk.ts';
import { wordListMachine } from './test-machine.ts';
import type { WordList } from './test-machine.ts';
import { TestNetwork } from './test-network.ts';
import type { InFlightMessage } from './test-network.ts';
import { testOptions } from './test-options.ts';

/** The state of a test member. */
export type State = RaftState<WordList>;
interface Node {
  state: State | null;
  disk: Disk<Durable<WordList>>;
  starts: number;
  timers: (Micros | undefined)[];
  /** The range of delays with which each timer was last set. */
  ranges: (readonly [Micros, Micros])[];
  /** Whether the node crashes at its next save, which loses that save and all later effects. */
  failing: boolean;
}

/**
 * A cluster of Raft members whose messages the test delivers explicitly. All members share one clock, which
 * only the test advances. A timer's delay is the shortest in its range, unless the test chooses another.
 * Nothing is random.
 */
export class TestCluster extends TestNetwork {
  now: Micros = 0;
  readonly responses = new Map<number, RaftResponse<WordList>>();
  readonly notes: { readonly node: NodeId; readonly note: RaftNote }[] = [];
  private readonly process: RaftProcess<WordList>;
  private readonly nodes: Node[] = [];
  private readonly views: { readonly log: Log<WordList>; readonly entries: readonly Entry<WordList>[] }[] =
    [];
  private readonly draw: (node: NodeId, min: Micros, max: Micros) => Micros;
  private readonly watch: (node: NodeId, effect: VisibleEffect) => void;
  private readonly watchInput: (node: NodeId, input: RaftInput<WordList> | 'starts') => void;
  private requests = 0;
  /** The kinds of the last step's visible effects, in order. */
  effects: VisibleEffect['kind'][] = [];

  constructor(setup: TestClusterOptions = {}) {
    super();
    const count = setup.nodes ?? 3;
    this.process = raft(testOptions(setup.options), wordListMachine);
    this.draw = setup.chooseDelay ?? ((_node, min): Micros => min);
    this.watch = setup.watch ?? ((): void => undefined);
    this.watchInput = setup.watchInput ?? ((): void => undefined);
    const members = setup.members ?? Array.from({ length: count }, (_, id) => voter(id));
    for (let id = 0; id < count; id += 1) {
      const first = members.some((member) => member.id === id);
      const disk: Disk<Durable<WordList>> = first
        ? { kind: 'durable', durable: preparedDisk(members, id, setup.logs?.[id] ?? [], setup.terms?.[id]) }
        : { kind: 'blank' };
      this.nodes.push({ state: null, disk, starts: 0, timers: [], ranges: [], failing: false });
      this.start(id);
    }
  }

  /** The state of a running node. */
  state(id: NodeId): State {
    const state = this.node(id).state;
    assert(state !== null, 'a test looks at running nodes only');
    return state;
  }

  isUp(id: NodeId): boolean {
    return this.node(id).state !== null;
  }

  /** Returns the contents of a node's disk. */
  disk(id: NodeId): Disk<Durable<WordList>> {
    return this.node(id).disk;
  }

  /** Returns the role of a node, which must be a leader. */
  leader(id: NodeId): Leader<WordList> {
    const role = this.state(id).role;
    assert(role.kind === 'leader', 'the test expects a leader');
    return role;
  }

  /** Returns the ids of the running nodes that consider themselves leader. */
  leaders(): NodeId[] {
    return this.ids().filter((id) => this.isUp(id) && isLeader(this.state(id)));
  }

  override ids(): NodeId[] {
    return this.nodes.map((_, id) => id);
  }

  start(id: NodeId): void {
    const node = this.node(id);
    assert(node.state === null, 'only a node that is down can be started');
    node.starts += 1;
    if (node.starts > 1) this.watchInput(id, 'starts');
    this.perform(id, (out) =>
      this.process.start(id, node.disk, incarnationOf(id, node.starts), this.now, out),
    );
  }

  crash(id: NodeId): void {
    const node = this.node(id);
    node.state = null;
    node.timers = [];
    node.failing = false;
  }

  /** Makes the node crash during its next save, which then does not become durable. */
  failNextSave(id: NodeId, failing = true): void {
    this.node(id).failing = failing;
  }

  restart(id: NodeId): void {
    this.crash(id);
    this.start(id);
  }

  /** Erases the disk of a node that is down. */
  wipe(id: NodeId): void {
    this.node(id).disk = { kind: 'blank' };
  }

  /** The id that the next request will get. */
  get nextRequest(): number {
    return this.requests + 1;
  }

  /** Sends a request to a node and returns its id, which is the key of its response in `responses`. */
  request(id: NodeId, body: RaftRequest<WordList>): number {
    this.requests += 1;
    const request = this.requests;
    this.step(id, { kind: 'request', id: request, body });
    return request;
  }

  /** Opens a client session, delivers all messages, and returns the session's id. */
  openSession(leader: NodeId): number {
    const response = this.awaitResponse(this.request(leader, { kind: 'open-session', tag: 0 }));
    assert(response.kind === 'session', 'the session is opened');
    return response.session;
  }

  /** Delivers all messages in flight, and returns the response to the request. */
  awaitResponse(request: number): RaftResponse<WordList> {
    this.deliverAll();
    const response = this.responses.get(request);
    assert(response !== undefined, 'the request has been answered');
    return response;
  }

  /** Fires a timer, after advancing the clock to its deadline if that is in the future. */
  fire(id: NodeId, timer: number): void {
    const node = this.node(id);
    const at = node.timers[timer];
    assert(at !== undefined, 'only an armed timer fires');
    node.timers[timer] = undefined;
    this.now = Math.max(this.now, at);
    this.step(id, { kind: 'timer', timer });
  }

  /** Returns the time at which a timer will fire, or undefined if it is not set. */
  armedFor(id: NodeId, timer: number): Micros | undefined {
    return this.node(id).timers[timer];
  }

  /** Returns the range of delays with which a timer was last set. */
  rangeOf(id: NodeId, timer: number): readonly [Micros, Micros] | undefined {
    return this.node(id).ranges[timer];
  }

  /** Delivers a message to its receiver, even if it has been delivered before. */
  override receive(flight: InFlightMessage): void {
    const { from, to, message } = flight;
    if (this.isUp(to)) this.step(to, { kind: 'receive', from, message });
  }

  /**
   * Advances the clock by `duration`. The timers of the nodes `ids` fire when they are due, and all messages
   * are delivered after each timer. The timers of other nodes do not fire.
   */
  elapse(duration: Micros, ids: readonly NodeId[] = this.ids()): void {
    const end = this.now + duration;
    for (;;) {
      let next: { id: NodeId; timer: number; at: Micros } | null = null;
      for (const id of ids) {
        this.node(id).timers.forEach((at, timer) => {
          if (at !== undefined && at <= end && (next === null || at < next.at)) next = { id, timer, at };
        });
      }
      if (next === null) break;
      const due: { id: NodeId; timer: number; at: Micros } = next;
      this.fire(due.id, due.timer);
      this.deliverAll();
    }
    this.now = Math.max(this.now, end);
  }

  /** Makes a node the leader by firing its election timer and delivering all messages. */
  elect(id: NodeId): void {
    this.fire(id, 0);
    this.deliverAll();
    assert(isLeader(this.state(id)), 'the node is elected');
  }

  /** Asserts that no log view has changed since the step that produced it. */
  assertNoViewChanged(): void {
    for (const { log, entries } of this.views) {
      const unchanged = entries.every((entry, at) => log.entries[at] === entry);
      assert(unchanged, 'a view of a log never changes');
    }
  }

  step(id: NodeId, input: RaftInput<WordList>): void {
    const node = this.node(id);
    const before = node.state;
    if (before === null) return;
    deepFreeze(input);
    this.watchInput(id, input);
    this.perform(id, (out) => this.process.step(before, input, this.now, out));
  }

  private perform(id: NodeId, run: (out: RaftOutbox<WordList>) => State): void {
    const node = this.node(id);
    const before = node.state;
    const effects: Effect[] = [];
    const state = run(recorderOf(effects));
    this.effects = effects.flatMap(({ kind }) => (kind === 'timer' ? [] : [kind]));
    deepFreeze(state);
    const log = state.durable.log;
    this.views.push({ log, entries: log.entries.slice(0, log.length) });
    assert(
      before === null || before === state || differs(before, state),
      'a new state differs from the old one',
    );
    node.state = state;
    for (const effect of effects) {
      this.performOne(id, node, effect);
      // The node crashed during its save, so the remaining effects are lost.
      if (!this.isUp(id)) return;
    }
    assert(
      before?.durable === state.durable ||
        (node.disk.kind === 'durable' && node.disk.durable === state.durable),
      'the durable part of a state is what was saved last',
    );
  }

  private performOne(id: NodeId, node: Node, effect: Effect): void {
    switch (effect.kind) {
      case 'timer':
        node.timers[effect.timer] =
          effect.range === null ? undefined : this.now + this.draw(id, effect.range[0], effect.range[1]);
        if (effect.range !== null) node.ranges[effect.timer] = effect.range;
        return;
      case 'save':
        if (node.failing) {
          this.crash(id);
          return;
        }
        node.disk = { kind: 'durable', durable: effect.durable };
        break;
      case 'send':
        this.flights.push({ from: id, to: effect.to, message: effect.message });
        break;
      case 'respond':
        assert(!this.responses.has(effect.request), 'a request is answered once');
        this.responses.set(effect.request, effect.response);
        break;
      case 'note':
        this.notes.push({ node: id, note: effect.note });
        break;
    }
    this.watch(id, effect);
  }

  private node(id: NodeId): Node {
    const node = this.nodes[id];
    assert(node !== undefined, 'the test names an existing node');
    return node;
  }
}
