import { gap } from '../../../../sim/checks/property/claim.ts';
import { recordClaim } from '../../properties/audit/node-claims.ts';

/** Why a server has acknowledged writes that are not synced, as a clause that follows `although`, and how to sync them. */
export interface UnsyncedWrites {
  readonly cause: string;
  readonly remedy: string;
}

/**
 * Doubts the run, because the running node has lost power, and its server has kept writes that a real disk may lose. Only
 * the simulated disk loses data, and this server uses the real one.
 */
export function doubtKeptWrites({ cause, remedy }: UnsyncedWrites): void {
  recordClaim((node) =>
    gap(
      `the power loss of ${node}`,
      `because it has lost no data, although ${cause}`,
      `${remedy} To accept the risk, give the system faults: { except: ['crash', 'powerOutage'] }.`,
    ),
  );
}
