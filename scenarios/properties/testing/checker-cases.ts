import { expect, it } from 'vitest';
import type { Micros } from '../../../sim/index.ts';
import { WakeList } from '../../../sim/checks/property/wake-list.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { Checker } from '../checker.ts';
import type { ClusterFamily, ClusterMonitor, Image, Reporter } from '../cluster.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { Checkers } from '../replication/raft-safety/checkers.ts';
import { asLeader, context, follower, noop, preparedDisk, withEntries } from './builders.ts';
import { FakeWorld } from './fake-world.ts';

/** The outcome of a case in which a checker reports nothing. */
export const SILENT: readonly string[] = [];

/** Returns the disk of one of three voters in term 2. Its entries 1 to 4 have the terms 1, 1, 2 and 2. */
export const imageOf = (node: number): Image => withEntries(preparedDisk(node), noop(1), noop(2), noop(2));

/** The state of ctrl1: a leader in round 5 without a lease, which has committed entry 1, and whose peers match up to entry 2. */
export const LEADING = asLeader(follower(0, imageOf(0)), [0, 2, 2], { firstIndex: 3, round: 5 });

/** The duration of a lease with the tests' settings. */
export const LEASE = LEADING.fixed.lease;

/** Passes off an object that has only the fields that a checker reads as a whole message, state or collaborator. */
export const partial = (fields: unknown): never => fields as never;

/** The part of a situation that describes the world. */
const WORLD = {
  context,
  now: 0,
  ctrl1: { state: LEADING, durable: LEADING.durable },
  ctrl2: { state: follower(1, imageOf(1)), durable: imageOf(1) },
  ctrl3: { state: follower(2, imageOf(2)), durable: imageOf(2) },
  ctrl4: {},
  /** The members whose links to all other members are cut. */
  isolated: [] as number[],
};

/** A world of four running members and a load balancer, with a reporter that writes one line for each violation or measure. */
export class Bench {
  readonly world = new FakeWorld(4, ['balancer']);
  readonly lines: string[] = [];
  readonly connectivity: Connectivity;
  readonly checkers: Checkers;
  private readonly context: typeof context;
  private readonly wakes = new WakeList<() => void>();
  readonly report: Reporter = {
    exercise: () => undefined,
    violate: (property, { message, expected, seen, others = [] }) =>
      this.log(`${property}: ${message} Expected ${expected}; seen ${seen} [${others.join()}]`),
    measure: (name, value) => this.log(`${name} = ${value};`),
    share: (name, right, n) => this.log(`${name} = ${right}/${n};`),
    wakeAt: (at, check = () => undefined) => this.wakes.add(Math.max(at, this.world.now), check),
  };

  /** Creates the world, whose conditions have held since time 0. */
  constructor(situation = WORLD) {
    const { world } = this;
    this.context = situation.context;
    this.checkers = new Checkers(situation.context, world, this.report);
    for (const [node, fields] of [
      situation.ctrl1,
      situation.ctrl2,
      situation.ctrl3,
      situation.ctrl4,
    ].entries()) {
      Object.assign(world.node(node), { up: true }, fields);
      this.checkers.images[node] = world.node(node).durable;
    }
    for (const node of situation.isolated) world.setLinks(node, { cut: true });
    this.connectivity = Connectivity.of(situation.context, world);
    this.connectivity.onConditions();
    this.checkers.trust.onConditions();
    world.now = situation.now;
  }

  /**
   * Creates a family's monitor, whose hooks call those of its parts first, except for the bench's own connectivity.
   * Each hit of a coverage property also gets a line.
   */
  monitor(family: ClusterFamily): ClusterMonitor {
    const exercise = (property: string): void => {
      if (family.properties.some(({ id, kind }) => id === property && kind === 'sometimes'))
        this.log(property);
    };
    return this.withParts(family.monitor(this.world, { ...this.report, exercise }, new Set()));
  }

  /** Creates a checker like {@link monitor}. `controller` has the settings of the controller layer that differ from the defaults. */
  checker<C extends typeof Checker>(Part: C, controller: object = {}): InstanceType<C> {
    const settings = { ...this.context, controller: { ...DEFAULTS.controller, ...controller } };
    return this.withParts(new Part(settings, this.world, this.report) as InstanceType<C>);
  }

  private withParts<M extends ClusterMonitor>(monitor: M): M {
    const flatten = (each: ClusterMonitor): ClusterMonitor[] => [
      ...(each.parts ?? []).flatMap(flatten),
      each,
    ];
    const all = new Set([this.connectivity.time, ...flatten(monitor)]);
    all.delete(this.connectivity);
    return new Proxy(monitor, {
      get: (_monitor, hook) =>
        /^on[A-Z]/.test(String(hook))
          ? (...parameters: readonly unknown[]): void => {
              for (const each of all) {
                const handler: unknown = Reflect.get(each, hook);
                if (typeof handler === 'function') Reflect.apply(handler, each, parameters);
              }
            }
          : Reflect.get(monitor, hook),
    });
  }

  /** Fills the committed log from a member's log. */
  commit(index: number, state = LEADING): void {
    const { committed, reference } = this.checkers;
    committed.begin(state.durable.snapshot);
    reference.begin(state.durable.snapshot);
    committed.onCommit(0, 1, index, state);
    for (const [at, entry] of state.durable.log.entries.slice(0, index - 1).entries())
      reference.apply(at + 2, entry);
  }

  /** Ends a node's pause or save. */
  release(node: number): void {
    Object.assign(this.world.node(node), { paused: false, savingSince: -1 });
    this.connectivity.time.onConditions();
  }

  /** Advances time, and runs the checks that become due. */
  runUntil(until: Micros): void {
    while (this.wakes.next <= until) {
      this.world.now = this.wakes.next;
      this.wakes.pop()();
    }
    this.world.now = until;
  }

  private log(line: string): void {
    this.lines.push(`at ${this.world.now}: ${line}`);
  }
}

/**
 * Tests what a checker reports in variations of one situation, which extends {@link WORLD}. Each case is a part of
 * each reported line, followed by the variations that each have this outcome.
 */
export function testCases<S extends object>(
  title: string,
  situation: S,
  run: (situation: Omit<typeof WORLD, keyof S> & S, bench: Bench) => void,
  cases: readonly (readonly [string | readonly string[], ...Patch[]])[],
): void {
  it(title, () => {
    for (const [outcome, ...variations] of cases) {
      const expected = [outcome].flat().map((part): unknown => expect.stringContaining(part));
      for (const variation of variations) {
        const varied = patched(WORLD as typeof WORLD & S, situation as Patch, variation);
        const bench = new Bench(varied);
        run(varied, bench);
        expect.soft(bench.lines, JSON.stringify(variation)).toEqual(expected);
      }
    }
  });
}
