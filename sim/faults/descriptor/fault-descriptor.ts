import type { Micros } from '../../clock/micros.ts';
import type { Fault, LinkRef, MicrosRange, NodeRef, StrikePoint } from '../../plan/fault-plan.ts';
import type { FaultEffect } from './fault-effect.ts';
import type { FaultField, FieldsOf } from './fault-field.ts';
import type { FaultKey, FaultOf, StoredKinds } from './fault-key.ts';

/** Formatters for the parts of a fault's description. Those of optional parts return '' or start with their separator. */
export interface FaultText {
  /** `8 s` */
  duration(micros: Micros): string;
  /** `10 ms to 2 s` */
  range(range: MicrosRange): string;
  /** `5 %` */
  share(fraction: number): string;
  /** `a`, `a → b` or `everything` */
  target(target: NodeRef | LinkRef): string;
  /** ` for 8 s` */
  lasting(micros: Micros | undefined): string;
  /** `, back after 8 s` */
  downtime(micros: Micros | undefined): string;
  /** ` as it starts its next save` */
  trigger(when: StrikePoint | undefined): string;
}

/** An invalid part of a fault: its path within the fault, and what is wrong with it. */
export type FaultProblem = readonly [path: string, problem: string];

/** Everything that Lockstep knows about a kind of fault, whose faults have the type `F`. */
export interface Descriptor<F extends Fault = Fault, Fields = Readonly<Record<string, FaultField>>> {
  /** The `kind` that plans and traces store. */
  readonly kind: F['kind'];
  /** Which systems can have it: any, those whose nodes have a next version, or those with ordinary programs. */
  readonly scope: 'any' | 'versions' | 'programs';
  /** Whether it ends a fault or powers a node on. Reports do not count a repair as a fault, and draw no span for it. */
  readonly isRepair?: true;
  /** The fields, from which follow the validation, the named nodes, the keys in scenario files and the generation. */
  readonly fields: Fields;
  /**
   * How scenario files write it. `flat`: the kind's key holds the first field, and the others stand beside it, as in
   * `{ crash: a, for: 1s }`. `nested`: the key holds all fields, as in `{ pause: { node: a, for: 1s } }`. `nestedLink`: the
   * same, with the `from` and `to` of its link among them.
   */
  readonly syntax: 'flat' | 'nested' | 'nestedLink';
  /** What it does, for the JSON schema and the reference of scenario files. */
  readonly doc: string;
  /** Its name in counts, as in `1 crash` and `3 crashes`. */
  readonly noun: readonly [singular: string, plural: string];
  /** Its name on the timeline of a run's page. */
  readonly label: string;
  /** Describes a fault as an order: `isolate a for 8 s`. */
  describe(fault: F, text: FaultText): string;
  /** Says what a fault does. */
  effect(fault: F): FaultEffect;
  /**
   * Lists simpler faults for shrinking to try, the simplest first. Each must be simpler by a measure that cannot fall for
   * ever. Shrinking shortens and removes `for` by itself.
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
