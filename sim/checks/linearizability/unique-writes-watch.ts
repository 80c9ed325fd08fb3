import { missing } from '../../primitives/values/missing.ts';
import type { LinearizabilityVerdict } from './check-linearizability.ts';
import { LinearizabilityWatch } from './linearizability-watch.ts';
import { keyValueStore } from './models/key-value-store.ts';
import type { KeyValueInput, KeyValueOutput } from './models/key-value-store.ts';
import type { Scalar, ScalarState } from './models/scalar.ts';
import type { ProcessName } from './spec/history.ts';
import type { BadWindow } from './window.ts';

type StoreInput = Exclude<KeyValueInput, { readonly kind: 'append' }>;
type Search = LinearizabilityWatch<ScalarState, KeyValueInput, KeyValueOutput>;

/** The write of a value and its completed reads. In a linearization, no other value of the key comes between them. */
interface Zone {
  /** The positions of the last invocation, and of the first result. The latter is Infinity until the value is known to be stored. */
  lastStart: number;
  firstEnd: number;
}

/** A call of the watch, for the search to repeat. */
type Call =
  | { readonly kind: 'invoke'; readonly id: number; readonly process: ProcessName }
  | { readonly kind: 'ok'; readonly id: number; readonly output: KeyValueOutput }
  | { readonly kind: 'fail'; readonly id: number };

/**
 * A {@link LinearizabilityWatch} for a key-value store that needs no search as long as each write has a new value (Gibbons and
 * Korach, "Testing shared memories", 1997). The search is slow with hundreds of writes whose outcome is unknown, such as
 * those that a replicated store refuses during an outage. It takes over to describe a violation, or if a value repeats.
 */
export class UniqueWritesWatch {
  private readonly calls: Call[] = [];
  private readonly inputs = new Map<number, StoreInput>();
  private readonly completed = new Set<number>();
  /** By key, and then by value. */
  private readonly zones = new Map<string | number, Map<Scalar, Zone>>();
  private search: Search | null = null;
  private isViolated = false;
  /** Counted as in {@link LinearizabilityWatch}, so that both give the same ids. */
  private position = 0;

  get verdict(): LinearizabilityVerdict {
    return this.isViolated ? 'not-linearizable' : (this.search?.verdict ?? 'linearizable');
  }

  /** The operations that cannot be linearized, or null if there are none or the search has not found them. */
  get window(): BadWindow<KeyValueInput, KeyValueOutput> | null {
    return this.search?.window ?? null;
  }

  /** Records an invocation, and returns its id. Without a later result, its outcome is unknown. */
  invoke(process: ProcessName, input: StoreInput): number {
    if (this.isViolated) return this.position++;
    const zones = this.zonesOf(input.key);
    if (input.kind === 'put' && zones.has(input.value)) this.search ??= this.replay(() => true);
    if (this.search !== null) return this.search.invoke(process, input);
    const id = this.position++;
    this.inputs.set(id, input);
    this.calls.push({ kind: 'invoke', id, process });
    if (input.kind === 'put') zones.set(input.value, { lastStart: id, firstEnd: Infinity });
    return id;
  }

  /** Records that the operation took effect with this result. Returns the verdict so far. */
  ok(id: number, output: KeyValueOutput): LinearizabilityVerdict {
    if (this.isViolated) return this.verdict;
    if (this.search !== null) return this.search.ok(id, output);
    const input = this.inputOf(id);
    this.calls.push({ kind: 'ok', id, output });
    this.completed.add(id);
    if (!this.extendZone(input.key, input.kind === 'put' ? input.value : output, id)) {
      this.isViolated = true;
      this.search = this.replay((each) => this.completed.has(each) || this.isStored(this.inputOf(each)));
    }
    return this.verdict;
  }

  /**
   * Whether it is evident without a search that a read cannot have this result. Unlike `ok`, it records nothing, so the
   * watch can continue without that read.
   */
  contradicts(id: number, output: KeyValueOutput): boolean {
    if (this.isViolated || this.search !== null) return false;
    const zones = this.zonesOf(this.inputOf(id).key);
    const zone = zones.get(output);
    if (zone === undefined) return true;
    const [lastStart, firstEnd] = [Math.max(zone.lastStart, id), Math.min(zone.firstEnd, this.position)];
    return [...zones.values()].some(
      (other) => other !== zone && other.firstEnd < lastStart && firstEnd < other.lastStart,
    );
  }

  /** Returns the operations that could not be linearized with a result that the watch {@link contradicts}. */
  windowWith(id: number, output: KeyValueOutput): BadWindow<KeyValueInput, KeyValueOutput> | null {
    const copy = new UniqueWritesWatch();
    for (const call of [...this.calls, { kind: 'ok', id, output } as const]) {
      if (call.kind === 'invoke') copy.invoke(call.process, this.inputOf(call.id));
      else if (call.kind === 'ok') copy.ok(call.id, call.output);
      else copy.fail(call.id);
    }
    return copy.window;
  }

  /** Whether a value of a key has certainly been stored before the last write or read of another has begun. */
  precedes(key: string | number, value: Scalar, other: Scalar): boolean {
    const zones = this.zonesOf(key);
    return value !== other && (zones.get(value)?.firstEnd ?? Infinity) < (zones.get(other)?.lastStart ?? -1);
  }

  /** Records that the operation definitely had no effect. */
  fail(id: number): void {
    if (this.isViolated) return;
    if (this.search === null && this.isStored(this.inputOf(id))) this.search = this.replay(() => true);
    if (this.search !== null) return void this.search.fail(id);
    const input = this.inputOf(id);
    this.calls.push({ kind: 'fail', id });
    if (input.kind === 'put') this.zonesOf(input.key).delete(input.value);
  }

  private inputOf(id: number): StoreInput {
    return this.inputs.get(id) ?? missing('operation');
  }

  private zonesOf(key: string | number): Map<Scalar, Zone> {
    const zones = this.zones.get(key) ?? new Map<Scalar, Zone>([[null, { lastStart: -1, firstEnd: -1 }]]);
    this.zones.set(key, zones);
    return zones;
  }

  /** Whether an operation is a write whose value has certainly been stored. */
  private isStored(input: StoreInput): boolean {
    return (
      input.kind === 'put' && (this.zonesOf(input.key).get(input.value)?.firstEnd ?? Infinity) < Infinity
    );
  }

  /** Adds a result to its value's zone. Returns false if nobody has written that value, or it must both precede and follow another. */
  private extendZone(key: string | number, value: Scalar, start: number): boolean {
    const zones = this.zonesOf(key);
    const zone = zones.get(value);
    if (zone === undefined) return false;
    zone.lastStart = Math.max(zone.lastStart, start);
    zone.firstEnd = Math.min(zone.firstEnd, this.position++);
    for (const other of zones.values())
      if (other !== zone && other.firstEnd < zone.lastStart && zone.firstEnd < other.lastStart) return false;
    return true;
  }

  /** Repeats the history in a search. The operations that are not needed fail at once, which keeps the ids of the others. */
  private replay(isNeeded: (id: number) => boolean): Search {
    const search = new LinearizabilityWatch(keyValueStore);
    for (const call of this.calls) {
      if (call.kind === 'invoke') search.invoke(call.process, this.inputOf(call.id));
      if (call.kind === 'ok') search.ok(call.id, call.output);
      else if (isNeeded(call.id) === (call.kind === 'fail')) search.fail(call.id);
    }
    return search;
  }
}
