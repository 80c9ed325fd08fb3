import type { NodeIndex, ObligationResult } from '../../../../sim/index.ts';
import { doubt } from '../../../../sim/checks/property/obligations.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import type { UnreachedNote } from '../../os/tcp/failures.ts';
import { forwardedFrom } from '../../os/tcp/local-ports.ts';
import { missingServerHint } from '../../os/tcp/missing-server.ts';
import { isSegment } from '../../os/tcp/segment.ts';
import { programOf } from '../../runtime/program-states.ts';
import { UndisturbedTime } from '../undisturbed-time.ts';

/** A node that a program has tried to reach, at first on `port`. `to` is null for one port of its own machine. */
interface Target {
  readonly from: NodeIndex;
  readonly to: NodeIndex | null;
  readonly port: number | string;
  isReached: boolean;
  isRefused: boolean;
}

const UNKNOWN_HOST = /^getaddrinfo ENOTFOUND ([^\s:]+): /;
const LOCAL_REFUSAL = /^connect ECONNREFUSED (?:127\.0\.0\.1|::1):(\d+)/;

/** Each node that refuses a server without any fault must accept it in some run. The code that needs it is untested otherwise. */
export function connectionAudit({ system: { names, servers } }: AuditedRun): Audit {
  const targets = new Map<string, Target>();
  /** The handshakes in progress, by client and connection. */
  const attempts = new Map<string, Target>();
  const unknownHosts = new Map<string, ObligationResult>();
  const targetOf = (from: NodeIndex, to: NodeIndex | null, port: number | string): Target => {
    const id = `the connection from ${names[from]} to ${to === null ? `localhost:${port}` : names[to]}`;
    return targets.getOrInsert(id, { from, to, port, isReached: false, isRefused: false });
  };
  return {
    watches: [
      (view) => {
        const undisturbed = new UndisturbedTime(view);
        return {
          parts: [undisturbed],
          onDeliver(from, to, payload) {
            if (!isSegment(payload)) return;
            const { kind, connection } = payload;
            if (kind === 'syn') attempts.set(`${from} ${connection}`, targetOf(from, to, payload.port));
            if (kind !== 'syn-ack' && (kind !== 'rst' || payload.to !== 'client')) return;
            const target = attempts.get(`${to} ${connection}`);
            attempts.delete(`${to} ${connection}`);
            if (target === undefined) return;
            if (kind === 'syn-ack') target.isReached = true;
            else target.isRefused ||= !undisturbed.hasFault;
          },
          onNote(node, observed) {
            const note = observed as UnreachedNote | null;
            if (note?.kind !== 'unreached') return;
            const [, host] = UNKNOWN_HOST.exec(note.message) ?? [];
            if (host !== undefined && servers.includes(view.name(node)))
              unknownHosts.set(`${node} ${host}`, unknownHost(view.name(node), host));
            const [, port] = (!undisturbed.hasFault && LOCAL_REFUSAL.exec(note.message)) || [];
            // A program may probe other ports of its machine than those of well-known servers.
            if (port !== undefined && missingServerHint(Number(port)) !== '')
              targetOf(node, null, Number(port)).isRefused = true;
          },
          onEnd() {
            for (const local of [...targets.values()].filter(({ to }) => to === null)) {
              const kernel = programOf(view.state(local.from))?.kernel;
              // A port that is forwarded to another node has its own target.
              local.isReached =
                kernel === undefined ||
                kernel.ports.isTaken(local.port) ||
                forwardedFrom(kernel.out, local.port) !== null;
            }
          },
        };
      },
    ],
    results: () => [
      ...unknownHosts.values(),
      ...[...targets]
        .filter(
          ([, { from, isReached, isRefused }]) =>
            (isReached || isRefused) && servers.includes(names[from] ?? ''),
        )
        .map(([id, { to, port, isReached }]): ObligationResult => ({
          id,
          isMet: isReached,
          reason: `because it was always refused${to === null ? '' : `, as on port ${port}`}`,
          remedy: 'Correct the address, or add a node that listens there.',
        })),
    ],
  };
}

/** The code that follows a response of that host is untested. */
function unknownHost(node: string, host: string): ObligationResult {
  const remedy = `Correct the name, or add a node that has it, such as httpService({ host: '${host}', … }).`;
  return doubt(`the connection from ${node} to ${host}`, 'because no node has that name', remedy);
}
