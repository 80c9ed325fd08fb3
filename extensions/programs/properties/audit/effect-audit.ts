import { faultKey } from '../../../../sim/index.ts';
import type { Fault, ObligationResult } from '../../../../sim/index.ts';
import { namesFault } from '../../../../sim/runs/input/drawn-faults.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { sessionsOf } from '../../databases/shared/client-sessions.ts';
import type { SyncNote } from '../../os/disk/files.ts';
import { isBlackholeNote } from '../../os/tcp/blackhole.ts';
import type { UnreachedNote } from '../../os/tcp/failures.ts';
import { programOf } from '../../runtime/program-states.ts';
import { openRequests } from '../../runtime/requests/abandon.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** What a kind of fault needs in order to have an effect, and what shows one. */
interface Effect {
  readonly needs: string;
  /** Whether the program has something to hit at the moment of the fault. */
  readonly hits?: (program: RunningProgram) => boolean;
  readonly showsIn?: (note: unknown) => boolean;
}

/** The kinds of fault that do nothing to a program that lacks something. */
const EFFECTS = {
  reset: {
    needs: 'an open connection',
    hits: ({ kernel }) => kernel.ports.established.some(({ isLocal }) => !isLocal),
  },
  terminate: { needs: 'an open session', hits: (program) => (sessionsOf(program)?.all.size ?? 0) > 0 },
  abandon: { needs: 'an open request', hits: (program) => openRequests.get(program).size > 0 },
  blackhole: { needs: 'a connection', showsIn: isBlackholeNote },
  dns: {
    needs: 'a lookup of a name',
    showsIn: (note) => (note as UnreachedNote | null)?.reason === 'EAI_AGAIN',
  },
  syncError: {
    needs: 'a sync of a file',
    showsIn: (note) => (note as SyncNote | null)?.kind === 'fsync-failed',
  },
} satisfies Readonly<Record<string, Effect>>;

type Kind = keyof typeof EFFECTS;

/** Each of these kinds of fault that the system or its scenario names must have an effect in some run. */
export function effectAudit({ definition, scope }: AuditedRun): Audit {
  const injected = new Map<Kind, boolean>();
  const kindOf = (fault: Fault): Kind | undefined =>
    (Object.keys(EFFECTS) as Kind[]).find((each) => each === faultKey(fault));
  return {
    watches: [
      (view) => ({
        onFault(fault, ended) {
          const kind = kindOf(fault);
          if (ended || kind === undefined || !('node' in fault)) return;
          if (scope.generatesFaults && !namesFault(definition.faults, kind)) return;
          const node = Array.from({ length: view.nodeCount }, (_, each) => view.name(each)).indexOf(
            fault.node,
          );
          const program = programOf(view.state(node));
          const { hits }: Effect = EFFECTS[kind];
          // A fault that has waited for a phase of a session has found one.
          const isHit = hits !== undefined && ('when' in fault || (program !== undefined && hits(program)));
          injected.set(kind, injected.get(kind) === true || isHit);
        },
        onNote(_node, note) {
          for (const [kind, isMet] of injected) {
            const { showsIn }: Effect = EFFECTS[kind];
            if (!isMet && showsIn?.(note) === true) injected.set(kind, true);
          }
        },
      }),
    ],
    results: () =>
      [...injected].map(([kind, isMet]): ObligationResult => ({
        id: `the effect of the fault '${kind}'`,
        isMet,
        reason: `because it never met ${EFFECTS[kind].needs}`,
        ...(scope.generatesFaults && { needsCampaign: true }),
      })),
  };
}
