import type { Fault, NodeRef } from '../primitives/plan/fault-plan.ts';
import type { Descriptor, FaultDescriptor } from './descriptor/fault-descriptor.ts';
import type { FaultEffect } from './descriptor/fault-effect.ts';
import type { FaultField } from './descriptor/fault-field.ts';
import { faultKey } from './descriptor/fault-key.ts';
import type { FaultKey } from './descriptor/fault-key.ts';
import { diskCorrupt, diskFull, diskSlow, diskWipe, syncError } from './kinds/disk-faults.ts';
import {
  clog,
  cut,
  duplicate,
  flap,
  isolate,
  lossy,
  partition,
  redeliver,
  slow,
} from './kinds/network-faults.ts';
import { crash, downgrade, drift, pause, suspend, upgrade } from './kinds/node-faults.ts';
import {
  abandon,
  blackhole,
  dns,
  holdResponse,
  kill,
  loseResponse,
  reset,
  terminate,
} from './kinds/program-faults.ts';
import { heal, restart, start } from './kinds/repairs.ts';
import type { FaultName } from './fault-name.ts';

/** The descriptor of each kind of fault, in the order in which reports list them. */
export const FAULTS: Readonly<Record<FaultKey, Descriptor>> = {
  partition,
  isolate,
  cut,
  flap,
  slow,
  lossy,
  duplicate,
  clog,
  redeliver,
  reset,
  terminate,
  blackhole,
  abandon,
  holdResponse,
  loseResponse,
  dns,
  crash,
  kill,
  pause,
  suspend,
  drift,
  diskSlow,
  diskFull,
  syncError,
  diskWipe,
  diskCorrupt,
  upgrade,
  downgrade,
  start,
  restart,
  heal,
} satisfies { readonly [K in FaultKey]: FaultDescriptor<K> };

/**
 * The default kinds of fault, which any protocol should tolerate. It omits disk loss, which few protocols survive;
 * `suspend`, which breaks every lease; and `start`, which only powers on a node.
 */
export const FAULT_KINDS: readonly FaultName[] = [
  'crash',
  'isolate',
  'partition',
  'pause',
  'cut',
  'clog',
  'slow',
  'lossy',
  'duplicate',
  'flap',
  'drift',
  'diskSlow',
  'diskFull',
  'restart',
  'heal',
];

/** All kinds of fault, in the order of the table. */
export const FAULT_KEYS = Object.keys(FAULTS) as readonly FaultKey[];

/** Whether a name is that of a kind of fault. */
export function isFaultKey(name: string): name is FaultKey {
  return Object.hasOwn(FAULTS, name);
}

/** Returns the descriptor of a fault's kind. */
export function descriptorOf(fault: Fault): Descriptor {
  return FAULTS[faultKey(fault)];
}

/** Returns the named fields of a kind of fault, in the order of its descriptor. */
export function fieldsOf(key: FaultKey): readonly (readonly [name: string, field: FaultField])[] {
  return Object.entries(FAULTS[key].fields);
}

/** Returns a fault's effect as data. */
export function effectOf(fault: Fault): FaultEffect {
  return descriptorOf(fault).effect(fault);
}

/**
 * Returns the node that a fault takes down, immediately or at its next save, or null if it takes none down.
 */
export function stoppedNode(fault: Fault): NodeRef | null {
  const effect = effectOf(fault);
  return effect.kind === 'crash' || effect.kind === 'fullDisk' || effect.kind === 'loseDisk'
    ? effect.node
    : null;
}

/** Whether a fault is over at once, like the end of one connection, and so has no duration. */
export function isInstant(fault: Fault): boolean {
  const { kind } = effectOf(fault);
  return kind === 'endConnection' || kind === 'redeliver';
}
