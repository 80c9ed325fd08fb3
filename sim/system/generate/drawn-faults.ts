import { FAULT_KINDS, SERVICE_FAULTS } from '../../faults/fault-key.ts';
import type { DrawnFault, ServiceFault } from '../../faults/fault-key.ts';
import type { FaultLimits } from '../../world/faults/fault-model.ts';

/**
 * Changes to the default kinds of fault. Unlike a list, it includes the kinds that later releases add.
 *
 * ```ts
 * const noPauses: FaultSelection = { except: ['pause'] };
 * ```
 */
export interface FaultSelection {
  /** Default kinds to leave out. */
  readonly except?: readonly DrawnFault[];
  /** Kinds to add. */
  readonly also?: readonly DrawnFault[];
}

/** The kinds of fault of a system: a list, or changes to the default. */
export type StatedFaults = readonly DrawnFault[] | FaultSelection;

/** A kind of fault that any system can get. */
export type GeneralFault = Exclude<DrawnFault, ServiceFault>;

/** The kinds of fault for connections and start-up. Services have them by default, and other programs on request. */
export function serviceFaults(
  stated: StatedFaults = {},
  isService: boolean,
): readonly (ServiceFault | 'kill')[] {
  const { except = [], also = [] } = isList(stated) ? { also: stated } : stated;
  const byDefault = isService && !isList(stated);
  return [...SERVICE_FAULTS, 'kill' as const].filter(
    (kind) =>
      !except.includes(kind) &&
      (also.includes(kind) || (byDefault && !(kind === 'kill' && except.includes('crash')))),
  );
}

/** The general kinds that seeds draw from. */
export function drawnFaults(
  stated: StatedFaults = {},
  { clientsDown = 0 }: FaultLimits = {},
): readonly GeneralFault[] {
  const { except = [], also = [] } = isList(stated) ? {} : stated;
  // A list that names the upgrade alone is one without the way back.
  const forward = except.includes('downgrade') ? (['upgrade'] as const) : [];
  const kinds = isList(stated)
    ? stated
    : [...new Set([...FAULT_KINDS, ...also, ...forward])].filter((kind) => !except.includes(kind));
  const addsClients = clientsDown > 0 && ![...kinds, ...except].includes('clientCrash');
  const general = kinds.filter((kind): kind is GeneralFault => !SERVICE_FAULTS.some((each) => each === kind));
  return addsClients ? [...general, 'clientCrash'] : general;
}

/** Whether crashes, and the faults of disks that lead to them, leave clients alone. The kinds of a list strike any node. */
export function sparesClients(stated: StatedFaults = {}): boolean {
  return !isList(stated);
}

function isList(stated: StatedFaults): stated is readonly DrawnFault[] {
  return Array.isArray(stated);
}
