import type { Micros } from '../../primitives/clock/micros.ts';
import type { AnyTrigger, Fault, LinkRef, MicrosRange, NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { FaultEffect } from './fault-effect.ts';
import type { FaultField, FieldsOf } from './fault-field.ts';
import type { FaultKey, FaultOf, StoredKinds } from './fault-key.ts';

/** Formatters for the parts of a fault's description. Those of optional parts return '' or start with their separator. */
export interface FaultText {
  /** Formats a duration: `8 s`. */
  duration(micros: Micros): string;
  /** Formats a range of durations: `10 ms to 2 s`. */
  range(range: MicrosRange): string;
  /** Formats a fraction as a percentage: `5 %`. */
  share(fraction: number): string;
  /** Formats a node, a link or `all`: `a`, `a → b` or `everything`. */
  target(target: NodeRef | LinkRef): string;
  /** Formats a fault's optional duration: ` for 8 s`. */
  lasting(micros: Micros | undefined): string;
  /** Formats the optional time until a restart: `, back after 8 s`. */
  downtime(micros: Micros | undefined): string;
  /** Formats a fault's optional trigger: ` as it starts its next save`. */
  trigger(when: AnyTrigger | undefined): string;
}

/** An invalid part of a fault: its path within the fault, and what is wrong with it. */
export type FaultProblem = readonly [path: string, problem: string];

/** Everything that Lockstep knows about a kind of fault, whose faults have the type `F`. */
export interface Descriptor<F extends Fault = Fault, Fields = Readonly<Record<string, FaultField>>> {
  /** The `kind` that plans and traces store. */
  readonly kind: F['kind'];
  /**
   * The systems that support the fault: all systems, those whose nodes have a next version, or those with
   * ordinary programs.
   */
  readonly scope: 'any' | 'versions' | 'programs';
  /**
   * Whether this kind ends a fault or powers a node on. Reports do not count a repair as a fault, and draw no
   * span for it.
   */
  readonly isRepair?: true;
  /**
   * The fault's fields. Validation, the list of affected nodes, the keys in scenario files and random
   * generation are all derived from them.
   */
  readonly fields: Fields;
  /**
   * The layout in scenario files. `flat`: the kind's key holds the first field, and the other fields are its
   * siblings, as in `{ crash: a, for: 1s }`. `nested`: the key holds all fields, as in `{ pause: { node: a,
   * for: 1s } }`. `nestedLink`: like `nested`, with the link's `from` and `to` among the fields.
   */
  readonly syntax: 'flat' | 'nested' | 'nestedLink';
  /** A description of the fault, for the JSON schema and the reference of scenario files. */
  readonly doc: string;
  /** The fault's name in counts, as in `1 crash` and `3 crashes`. */
  readonly noun: readonly [singular: string, plural: string];
  /** The fault's label on the timeline of the HTML report. */
  readonly label: string;
  /** Describes a fault in the imperative: `isolate a for 8 s`. */
  describe(fault: F, text: FaultText): string;
  /** Returns the fault's effect as data. */
  effect(fault: F): FaultEffect;
  /**
   * Lists simpler faults for the shrinker to try, the simplest first. Each must be strictly simpler by a
   * well-founded measure, so that shrinking terminates. The shrinker itself shortens and removes `for`.
   */
  simpler(fault: F): Iterable<Fault>;
  /** Checks rules that span several fields. */
  check?(fault: F): FaultProblem | null;
  /** Repairs a fault after nodes were removed from its groups. Returns null if it no longer makes sense. */
  normalize?(fault: F): F | null;
}

/** The descriptor of the kind `K`. A kind that is stored as a form of another has only some of its fields. */
export type FaultDescriptor<K extends FaultKey> = Descriptor<
  FaultOf<K>,
  K extends keyof StoredKinds ? Partial<FieldsOf<FaultOf<K>>> : FieldsOf<FaultOf<K>>
>;
