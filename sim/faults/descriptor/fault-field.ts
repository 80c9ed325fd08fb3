import type { Micros } from '../../primitives/clock/micros.ts';
import type { LinkRef, MicrosRange, NodeRef, FaultTrigger } from '../../primitives/plan/fault-plan.ts';

/**
 * Maps each type of fault field to the type of its values. Validation, the file syntax, the generators and
 * the replacement of nodes handle each type once, for all kinds of fault.
 */
export interface FieldValues {
  /** A node that runs the system under test. */
  readonly node: NodeRef;
  /** A directed link. */
  readonly link: LinkRef;
  /** A directed link, or a node that stands for all of its links. */
  readonly target: NodeRef | LinkRef;
  /** A link, a node, or `all`. */
  readonly targetOrAll: NodeRef | LinkRef;
  /** Two or more groups of nodes. */
  readonly groups: readonly (readonly NodeRef[])[];
  /** How long the fault lasts. */
  readonly duration: Micros;
  /** The length of a phase that repeats. */
  readonly period: Micros;
  /** A range of delays. */
  readonly latency: MicrosRange;
  /** A fraction from 0 to 1. */
  readonly share: number;
  /** The error of a clock's rate, in parts per million. */
  readonly ppm: number;
  /** An option that is off unless it is present. */
  readonly flag: boolean;
  /** The save or send that triggers a crash or a link fault. */
  readonly trigger: FaultTrigger;
}

/** A type of field that generators can draw. */
export type FieldType = keyof FieldValues;

/** A field of one of the types in {@link FieldValues}. */
export interface ValueField<T extends FieldType = FieldType> {
  readonly type: T;
  /** One sentence for the JSON schema and the reference of scenario files. */
  readonly doc: string;
  readonly optional?: boolean;
  /** Marks the trigger that waits for a reading of the clock, which generators do not draw. Default: a save or send. */
  readonly on?: 'clock';
}

/**
 * A field of a fault that has no type in {@link FieldValues}, so that random generation does not draw it: a
 * choice, a session phase, a constant, or a marker of another kind of fault.
 */
type SpecialField<V> =
  /** An optional choice from a fixed set of strings. */
  | { readonly type: 'choice'; readonly values: readonly (V & string)[]; readonly doc: string }
  /** An optional trigger that waits for a phase of a session. */
  | { readonly type: 'phase' }
  /**
   * A field whose presence turns the fault into another kind, such as `clock` in a `pause`. It is validated
   * here, and otherwise handled by that kind.
   */
  | { readonly type: 'selector'; readonly values: readonly (V & string)[] }
  /** A field with a fixed value that identifies the kind, such as `clock: 'stopped'` in a `suspend`. */
  | { readonly type: 'constant'; readonly value: V & string };

/** Any field of a fault. */
export type FaultField = ValueField | SpecialField<string>;

/** The names of the field types in {@link FieldValues} whose value type is exactly `V`. */
type TypesOf<V> = {
  [T in FieldType]: [V, FieldValues[T]] extends [FieldValues[T], V] ? T : never;
}[FieldType];

/**
 * The descriptions that are allowed for a fault's property of type `V`. The field must be marked optional
 * exactly if `V` includes undefined.
 */
type FieldFor<V> =
  | (ValueField<TypesOf<NonNullable<V>>> &
      (undefined extends V ? { readonly optional: true } : { readonly optional?: false }))
  | (NonNullable<V> extends { readonly on: 'clock' } ? typeof CLOCK_TRIGGER : never)
  | SpecialField<NonNullable<V>>;

/** A field for each property of the fault `F`, in the order in which faults of that kind are built and drawn. */
export type FieldsOf<F> = { readonly [P in Exclude<keyof F, 'kind'>]: FieldFor<F[P]> };

/** The `node` field of a fault: its target node. */
export const NODE = { type: 'node', doc: 'The target member.' } as const;

/** The description of a required `for` field, which is the duration of a fault that must end by itself. */
export const DURATION = { type: 'duration', doc: 'How long the fault lasts.' } as const;

/**
 * The description of an optional `for` field, which is a fault's duration. Without it, the fault lasts until
 * it is healed.
 */
export const OPTIONAL_DURATION = {
  type: 'duration',
  doc: 'How long the fault lasts. Default: until it is healed.',
  optional: true,
} as const;

/** The description of the optional `when` field, which makes a fault wait until its node saves or sends. */
export const TRIGGER = { type: 'trigger', doc: 'What the fault waits for.', optional: true } as const;

/** The description of the optional `when` field of a pause, which then begins between two readings of the clock. */
export const CLOCK_TRIGGER = {
  type: 'trigger',
  on: 'clock',
  doc: 'Begins when a Node program reads the clock again within one callback, for the n-th time from now. No `heal` ends it, so it begins only if it ends before the recovery.',
  optional: true,
} as const;
