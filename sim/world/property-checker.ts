import type { Micros } from '../clock/micros.ts';
import { LocatedError } from '../process/located-error.ts';
import type { NodeIndex, ProcessTypes } from '../process/process.ts';
import type { PropertyResult } from './spec/run-spec.ts';
import type { WorldView } from '../property/world-view.ts';
import { shareOf } from '../property/measure.ts';
import type { Measure } from '../property/measure.ts';
import { BUILT_IN, NO_CRASH, NO_STORM } from '../property/built-in.ts';
import { patternOfError } from '../property/message-pattern.ts';
import type {
  Counter,
  Monitor,
  PropertyFamily,
  PropertyInfo,
  Reporter,
  ViolationDetail,
  Watch,
} from '../property/property.ts';
import { summarise } from '../property/summary.ts';
import { WakeList } from '../property/wake-list.ts';
import { RunawayError } from '../process/runaway-error.ts';
import type { Violation } from '../property/violation.ts';

class Tally implements Counter {
  readonly info: PropertyInfo;
  exercised = 0;

  constructor(info: PropertyInfo) {
    this.info = info;
  }

  add(): void {
    this.exercised += 1;
  }
}

/** At most this many wake-ups in a row without time passing: more is a monitor that keeps asking for now. */
const WAKES_PER_INSTANT = 1_000_000;

/** Keeps the properties of a run: which are checked, how often each was exercised, what was measured, what was violated. */
export class PropertyChecker<T extends ProcessTypes> {
  readonly monitors: readonly Monitor<T>[];
  private readonly view: WorldView<T>;
  private readonly tallies = new Map<string, Tally>();
  /** These are counted like the others, and never reported. */
  private readonly unselected = new Map<string, Tally>();
  private readonly observations = new Map<string, number[]>();
  private readonly shares = new Map<string, { right: number; n: number }>();
  private readonly wakes = new WakeList();
  private found: Violation | null = null;
  /** See {@link Reporter.neverStarts}. */
  neverStarted: string | null = null;

  /**
   * `selected`: ids of the properties to check; undefined: all. An id that no family has is an error. `watch` makes
   * monitors that receive everything, too, and check nothing.
   */
  constructor(
    families: readonly PropertyFamily<T>[],
    selected: readonly string[] | undefined,
    view: WorldView<T>,
    watch: Watch<T> | readonly Watch<T>[] = [],
  ) {
    this.view = view;
    for (const info of BUILT_IN) this.tallies.set(info.id, new Tally(info));
    const wanted = selected === undefined ? null : new Set(selected);
    const monitors: Monitor<T>[] = [];
    for (const family of families) {
      const chosen = new Set<string>();
      for (const info of family.properties) {
        if (this.tallies.has(info.id) || this.unselected.has(info.id)) {
          throw new Error(`two properties have the same id: ${info.id}`);
        }
        if (wanted === null || wanted.has(info.id)) {
          chosen.add(info.id);
          this.tallies.set(info.id, new Tally(info));
        } else {
          this.unselected.set(info.id, new Tally(info));
        }
      }
      if (chosen.size > 0) monitors.push(family.monitor(view, this.reporter(monitors.length), chosen));
    }
    for (const id of selected ?? []) {
      if (!this.tallies.has(id)) throw new Error(`there is no property ${id}`);
    }
    for (const each of typeof watch === 'function' ? [watch] : watch)
      monitors.push(each(view, this.reporter(monitors.length)));
    this.monitors = monitors;
  }

  /** The first violation, or null. */
  get violation(): Violation | null {
    return this.found;
  }

  /** Whether a monitor has ended the run. */
  get endsRun(): boolean {
    return this.found !== null || this.neverStarted !== null;
  }

  /** The end of the run that the monitors need, at the earliest this one. */
  overtime(end: Micros): Micros {
    return Math.max(end, ...this.monitors.map((monitor) => monitor.overtime?.(end) ?? end));
  }

  /** True time of the next wake-up that a monitor has asked for; infinite when there is none. */
  get nextWake(): Micros {
    return this.wakes.next;
  }

  /** Wakes the monitors that asked for the next wake-up. */
  wake(): void {
    const at = this.wakes.next;
    for (let woken = 0; this.wakes.next <= at && this.found === null; woken += 1) {
      if (woken > WAKES_PER_INSTANT) throw new Error(`monitors keep asking to be woken at ${at}`);
      this.monitors[this.wakes.pop()]?.onWake?.();
    }
  }

  /** A node has been started: from now on it may do whatever every run forbids. */
  nodeStarted(): void {
    for (const { id } of BUILT_IN) this.tallyOf(id).add();
  }

  /** A process threw an error out of a step. */
  nodeCrashed(node: NodeIndex, error: unknown): void {
    const message = error instanceof Error ? error.message : String(error);
    const { places, remedy, source } = error instanceof LocatedError ? error : {};
    const pattern = source === undefined ? undefined : patternOfError(message, source);
    this.violated(NO_CRASH.id, {
      node,
      message,
      expected: 'every step returns',
      seen: places === undefined ? `it threw: ${message}` : `it threw at ${places}`,
      ...(remedy !== undefined && { remedy }),
      ...(pattern !== undefined && { pattern }),
      ...(error instanceof RunawayError && error.detail),
    });
  }

  /** The system handled more events in a second of virtual time than it may. */
  eventLimitExceeded(detail: ViolationDetail): void {
    this.violated(NO_STORM.id, detail);
  }

  /** How each property that was checked fared, in the order of the families. */
  results(): PropertyResult[] {
    const results: PropertyResult[] = [];
    for (const { info, exercised } of this.tallies.values()) {
      const { id, requirements, kind } = info;
      const status = this.found?.property === id ? 'violated' : exercised > 0 ? 'held' : 'not-exercised';
      results.push({ id, requirements, kind, status, exercised });
    }
    return results;
  }

  /** Every single observation, by the name of its measure; shares are not among them, their counts say all. */
  get observed(): ReadonlyMap<string, readonly number[]> {
    return this.observations;
  }

  /** What was measured, by name, in alphabetical order. */
  measures(): Record<string, Measure> {
    const measures: Record<string, Measure> = {};
    for (const name of [...this.observations.keys(), ...this.shares.keys()].sort()) {
      const counted = this.shares.get(name);
      const measure =
        counted === undefined
          ? summarise(this.observations.get(name) ?? [])
          : shareOf(counted.right, counted.n);
      if (measure !== null) measures[name] = measure;
    }
    return measures;
  }

  private violated(property: string, found: ViolationDetail): void {
    if (this.found !== null || this.unselected.has(property)) return;
    const { info } = this.tallyOf(property);
    // A monitor can report a violation while it is created, before there is a list of them.
    const monitors = this.monitors as readonly Monitor<T>[] | undefined;
    const observed = monitors?.flatMap((monitor) => monitor.clues?.(info, found.node) ?? []) ?? [];
    const clues = [...(found.clues ?? []), ...observed];
    const { view } = this;
    const detail = { ...found, ...found.more?.() };
    const versions = Array.from({ length: view.nodeCount }, (_, node) => node).flatMap((node) => {
      const version = view.version?.(node);
      return version === undefined ? [] : [[view.name(node), version] as const];
    });
    this.found = {
      property: info.id,
      atMicros: view.now,
      node: detail.node === null ? null : view.name(detail.node),
      others: (detail.others ?? []).map((node) => view.name(node)),
      message: detail.message,
      expected: detail.expected,
      seen: detail.seen,
      event: view.events,
      ...(detail.cause === undefined ? {} : { cause: detail.cause }),
      ...(detail.protects === undefined ? {} : { protects: detail.protects }),
      ...(detail.remedy === undefined ? {} : { remedy: detail.remedy }),
      ...(detail.pattern === undefined ? {} : { pattern: detail.pattern }),
      ...(detail.evidence === undefined ? {} : { evidence: detail.evidence }),
      ...(detail.since === undefined ? {} : { since: detail.since }),
      ...(versions.length === 0 ? {} : { versions: Object.fromEntries(versions) }),
      ...(clues.length > 0 && { clues }),
    };
  }

  private tallyOf(property: string): Tally {
    const tally = this.tallies.get(property) ?? this.unselected.get(property);
    if (tally === undefined)
      throw new Error(`a monitor reports on a property that no family has: ${property}`);
    return tally;
  }

  private reporter(monitor: number): Reporter {
    return {
      exercise: (property, times = 1) => {
        this.tallyOf(property).exercised += times;
      },
      counter: (property) => this.tallyOf(property),
      violate: (property, detail) => {
        this.violated(property, detail);
      },
      measure: (name, value) => {
        const values = this.observations.get(name);
        if (values === undefined) this.observations.set(name, [value]);
        else values.push(value);
      },
      share: (name, right, n) => {
        const counted = this.shares.get(name);
        if (counted === undefined) this.shares.set(name, { right, n });
        else {
          counted.right += right;
          counted.n += n;
        }
      },
      neverStarts: (node) => {
        this.neverStarted ??= this.view.name(node);
      },
      wakeAt: (at) => {
        this.wakes.add(Math.max(at, this.view.now), monitor);
      },
    };
  }
}
