import type { ControllerDurable } from '../../../core/controller/index.ts';
import type { Fault, Input, Micros, ViolationDetail } from '../../../sim/index.ts';
import { initialDurable } from '../../../core/raft/index.ts';
import { replicatedMachine } from '../../../core/controller/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Image, MemberState, Payload } from '../cluster.ts';
import { FakeWorld } from './fake-world.ts';
import { follower, voters } from './builders.ts';

type StepInput = Input<ClusterTypes> | null;

/**
 * A test fixture for one family of properties. A test drives the world by hand, step by step, and inspects
 * what the monitor reports. As in the simulator, a save comes before the release of its step, and the release
 * before the step's messages. It throws if the passing of time reveals a violation without `since`.
 */
export class MonitorFixture {
  readonly world: FakeWorld;
  readonly exercised = new Map<string, number>();
  readonly measured = new Map<string, number[]>();
  readonly shared = new Map<string, { readonly right: number; readonly n: number }>();
  readonly excused: string[] = [];
  readonly violations: { readonly property: string; readonly detail: ViolationDetail }[] = [];
  private readonly monitor: ClusterMonitor;
  private readonly wakes: { readonly at: Micros; readonly check?: (() => void) | undefined }[] = [];
  private readonly ignored = new Set<string>();
  private requests = 0;
  /** Whether the monitor is being woken at a later time than that of the last input, so that only a deadline can be violated. */
  private hasWaited = false;
  /** The nodes that have begun a save, which completes with their next step. */
  private readonly savingNodes = new Set<number>();

  constructor(
    family: ClusterFamily,
    members = 3,
    others: number | readonly string[] = 1,
    recoveryFrom = Infinity,
  ) {
    this.world = new FakeWorld(members, others);
    this.world.recoveryFrom = recoveryFrom;
    const known = new Set(family.properties.map((info) => info.id));
    const check = (property: string): void => {
      if (!known.has(property)) throw new Error(`the family has no property ${property}`);
    };
    this.monitor = family.monitor(
      this.world,
      {
        exercise: (property, times = 1) => {
          check(property);
          this.exercised.set(property, (this.exercised.get(property) ?? 0) + times);
        },
        violate: (property, detail) => {
          check(property);
          if (this.hasWaited && detail.since === undefined)
            throw new Error(
              `${property} misses a deadline without saying when its wait began: ${detail.message}`,
            );
          if (!this.ignored.has(property)) this.violations.push({ property, detail });
        },
        excuse: (_property, { cause }) => this.excused.push(cause),
        beginExemption: (_property, { cause }) => {
          this.excused.push(cause);
          return { dueAt() {}, end() {} };
        },
        measure: (name, value) => {
          this.measured.set(name, [...(this.measured.get(name) ?? []), value]);
        },
        share: (name, right, n) => {
          const before = this.shared.get(name) ?? { right: 0, n: 0 };
          this.shared.set(name, { right: before.right + right, n: before.n + n });
        },
        wakeAt: (at, wake) => {
          this.wakes.push({ at: Math.max(at, this.world.now), check: wake });
        },
      },
      known,
    );
  }

  /** The monitor, after all the parts that it depends on. */
  private get monitors(): readonly ClusterMonitor[] {
    const withParts = (monitor: ClusterMonitor): ClusterMonitor[] => [
      ...(monitor.parts ?? []).flatMap(withParts),
      monitor,
    ];
    return [...new Set(withParts(this.monitor))];
  }

  /** Ignores the violations of a property that is irrelevant to a test. */
  ignoring(property: string): this {
    this.ignored.add(property);
    return this;
  }

  /** The ids of the properties violated so far, in order and without duplicates. */
  get violated(): string[] {
    return [...new Set(this.violations.map(({ property }) => property))];
  }

  /** Starts the first `count` nodes as followers, with the prepared disks of a cluster of that size. */
  startAll(count = 3): this {
    for (let node = 0; node < count; node += 1) {
      this.start(node, initialDurable(voters(count), node + 1, replicatedMachine));
    }
    return this;
  }

  /** Starts a node with this disk image, or with a blank disk. */
  start(node: number, image?: Image, state?: MemberState): this {
    const at = this.world.node(node);
    at.up = true;
    at.starts += 1;
    at.durable = image;
    for (const each of this.monitors)
      each.onStart?.(node, image === undefined ? { kind: 'blank' } : { kind: 'durable', durable: image });
    this.conditions();
    const first =
      state ?? (image === undefined ? undefined : follower(node, image, this.world.localClock(node)));
    return first === undefined ? this : this.step(node, first, null);
  }

  /** Starts a node in this state, regardless of its disk. */
  startWith(node: number, first: ClusterTypes['State']): this {
    const at = this.world.node(node);
    at.up = true;
    at.starts += 1;
    for (const each of this.monitors) each.onStart?.(node, { kind: 'blank' });
    return this.conditions().release(node, first, null);
  }

  stop(node: number): this {
    const at = this.world.node(node);
    at.up = false;
    at.state = undefined;
    for (const each of this.monitors) each.onStop?.(node, null);
    return this.conditions();
  }

  /** Replaces a node's disk image. */
  save(node: number, image: Image): this {
    const at = this.world.node(node);
    const before = at.durable;
    at.durable = image;
    for (const each of this.monitors) each.onDurable?.(node, before, image);
    return this;
  }

  /** Replaces a controller's whole disk. */
  saveDisk(node: number, disk: ControllerDurable): this {
    const before = this.world.durable(node);
    this.world.node(node).disk = disk;
    for (const each of this.monitors) each.onDurable?.(node, before, disk);
    return this;
  }

  /** Simulates a completed step of a node, after saving its disk image if that is new. */
  step(node: number, after: MemberState, input: StepInput = { kind: 'timer', timer: 0 }): this {
    if (this.world.node(node).durable !== after.durable) this.save(node, after.durable);
    return this.release(node, after, input);
  }

  /** Notifies the monitor that a node starts a save in the middle of a step, which completes later. */
  saving(node: number, image: Image): this {
    this.savingNodes.add(node);
    for (const each of this.monitors) each.onSaving?.(node, image);
    return this;
  }

  /** Simulates a completed step of a node that saves nothing. */
  release(node: number, after: ClusterTypes['State'], input: StepInput = { kind: 'timer', timer: 0 }): this {
    const at = this.world.node(node);
    const before = at.state;
    at.state = after;
    this.world.events += 1;
    const disk = this.world.durable(node);
    if (this.savingNodes.delete(node) && disk !== undefined)
      for (const part of this.monitors.slice(0, -1)) part.onDurable?.(node, disk, disk);
    for (const each of this.monitors) each.onStep?.(node, before, after, input);
    return this;
  }

  send(from: number, to: number, payload: Payload): this {
    for (const each of this.monitors) each.onSend?.(from, to, payload);
    return this;
  }

  /** Delivers a message that was sent `ago` microseconds earlier. */
  deliver(from: number, to: number, payload: ClusterTypes['Message'], ago: Micros = 0): this {
    for (const each of this.monitors) each.onDeliver?.(from, to, payload, this.world.now - ago);
    return this;
  }

  /** Fires a node's timer, just before its step. */
  timer(node: number, timer = 0): this {
    for (const each of this.monitors) each.onTimer?.(node, timer);
    return this;
  }

  /** Delivers a request to a node, and returns its id. */
  request(node: number, body: ClusterTypes['Request'], origin = -1): number {
    this.requests += 1;
    this.world.events += 1;
    for (const each of this.monitors) each.onRequest?.(node, this.requests, body, origin, this.world.now);
    return this.requests;
  }

  respond(node: number, id: number, body: ClusterTypes['Response'], origin = -1): this {
    for (const each of this.monitors) each.onRespond?.(node, id, body, origin);
    return this;
  }

  note(node: number, note: ClusterTypes['Note']): this {
    for (const each of this.monitors) each.onNote?.(node, note);
    return this;
  }

  fault(fault: Fault, ended = false): this {
    for (const each of this.monitors) each.onFault?.(fault, ended);
    return this.conditions();
  }

  /**
   * Ends a fault without calling `onConditions` yet, so that a test can first run the steps that the fault
   * delayed.
   */
  endFault(fault: Fault): this {
    for (const each of this.monitors) each.onFault?.(fault, true);
    return this;
  }

  /** Notifies the monitors that the condition of a link, a clock or a node has changed. */
  conditions(): this {
    this.world.conditionVersion += 1;
    for (const each of this.monitors) each.onConditions?.();
    return this;
  }

  /** Advances time, and wakes the monitor at the times that it has requested. */
  pass(micros: number): this {
    const from = this.world.now;
    const until = from + micros;
    for (;;) {
      this.wakes.sort((a, b) => a.at - b.at);
      const next = this.wakes[0];
      if (next === undefined || next.at > until) break;
      this.wakes.shift();
      this.world.now = next.at;
      this.hasWaited = next.at > from;
      next.check?.();
      this.hasWaited = false;
    }
    this.world.now = until;
    // Whatever happens next belongs to a new event.
    this.world.events += 1;
    return this;
  }

  end(): this {
    for (const each of this.monitors) each.onEnd?.();
    return this;
  }
}
