import type { ActorName } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import type { Subject } from '../probes/probe.ts';
import type { Effects } from './effects.ts';
import type { Roles } from './table-roles.ts';

/** The context in which outcomes are evaluated: the requests, and the knowledge that their probe has gathered. */
export interface Evidence {
  readonly subjects: Readonly<Record<ActorName, Subject>>;
  /** The number of instances of the service. */
  readonly instances: number;
  readonly roles: Roles;
  /** The tables and columns that are not compared. */
  readonly ignored: readonly string[];
  effects(this: void, outcome: Outcome): Effects;
}
