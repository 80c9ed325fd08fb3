import { faultKey } from '../../../../sim/index.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { LINK_FAULTS, hasEffect, needsEffect, noEffect } from '../../../../sim/system/audit/effect-audit.ts';
import { lastResultOf } from '../../calls/response-faults.ts';
import { sessionsOf } from '../../databases/shared/client-sessions.ts';
import type { SyncNote } from '../../os/disk/files.ts';
import { NetworkDisk } from '../../os/machines/network-disk.ts';
import { isBlackholeNote } from '../../os/tcp/blackhole.ts';
import type { UnreachedNote } from '../../os/tcp/failures.ts';
import { programOf } from '../../runtime/program-states.ts';
import { openRequests } from '../../runtime/requests/abandon.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { runningPrograms } from '../running-nodes.ts';

/** What a kind of fault needs in order to have an effect, and what shows one. */
interface Effect {
  readonly needs: string;
  /** Whether the program has something to hit at the moment of the fault. */
  readonly hits?: (program: RunningProgram) => boolean;
  readonly showsIn?: (note: unknown) => boolean;
  /** Whether a program uses a disk in this way. That may be another node's, so any program counts. */
  readonly usesDisk?: (program: RunningProgram) => boolean;
}

const A_RESULT: Effect = {
  needs: 'a call that has a result',
  hits: ({ kernel }) => lastResultOf(kernel) !== null,
};

/** The kinds of fault that do nothing to a program that lacks something. */
const EFFECTS = {
  reset: {
    needs: 'an open connection',
    hits: ({ kernel }) => kernel.ports.established.some(({ isLocal }) => !isLocal),
  },
  terminate: { needs: 'an open session', hits: (program) => (sessionsOf(program)?.all.size ?? 0) > 0 },
  abandon: { needs: 'an open request', hits: (program) => openRequests.get(program).size > 0 },
  holdResponse: A_RESULT,
  loseResponse: A_RESULT,
  blackhole: { needs: 'a connection', showsIn: isBlackholeNote },
  dns: {
    needs: 'a lookup of a name',
    showsIn: (note) => (note as UnreachedNote | null)?.reason === 'EAI_AGAIN',
  },
  syncError: {
    needs: 'a sync of a file',
    showsIn: (note) => (note as SyncNote | null)?.kind === 'fsync-failed',
  },
  diskFull: { needs: 'a program that writes files', usesDisk: ({ kernel }) => kernel.hasChanged },
  diskSlow: { needs: 'a program that syncs files', usesDisk: ({ kernel }) => kernel.hasSynced },
} satisfies Readonly<Record<string, Effect>>;

type Kind = keyof typeof EFFECTS;

/** Each of these kinds of fault that the system or its scenario names must have an effect in some run. */
export const effectAudit: Audit = (run) => {
  const { view, system, claim } = run;
  /** The kinds that were injected, and may still show an effect. */
  const idle = new Set<Kind>();
  /** These uses show in no event. A process that has ended takes its record with it, so each fault is a time to look. */
  const inspectDisks = (): void => {
    for (const program of runningPrograms(view)) {
      // The traffic of a network disk depends on the links, but has no messages.
      if ([...program.files.mounts.values()].some((store) => store instanceof NetworkDisk))
        for (const kind of LINK_FAULTS) claim(hasEffect(kind));
      for (const [kind, { usesDisk }] of Object.entries<Effect>(EFFECTS))
        if (usesDisk?.(program) === true) claim(hasEffect(kind));
    }
  };
  return {
    onFault(fault, ended) {
      const kind = (Object.keys(EFFECTS) as Kind[]).find((each) => each === faultKey(fault));
      inspectDisks();
      if (ended || kind === undefined || !('node' in fault) || !needsEffect(run, kind)) return;
      const node = Array.from({ length: view.nodeCount }, (_, each) => view.name(each)).indexOf(fault.node);
      const program = programOf(view.state(node));
      const { needs, hits, usesDisk }: Effect = EFFECTS[kind];
      // A database writes in its own process.
      const mayUseDisk = usesDisk !== undefined && system.databases.includes(fault.node);
      // A fault that has waited for a phase of a session has found one.
      const isHit = hits !== undefined && ('when' in fault || (program !== undefined && hits(program)));
      claim(noEffect(run, kind, needs), isHit || mayUseDisk);
      idle.add(kind);
    },
    onEnd: inspectDisks,
    onNote(_node, note) {
      for (const kind of idle) {
        const { showsIn }: Effect = EFFECTS[kind];
        if (showsIn?.(note) === true && idle.delete(kind)) claim(hasEffect(kind));
      }
    },
  };
};
