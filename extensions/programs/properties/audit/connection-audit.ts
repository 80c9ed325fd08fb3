import { gap, missed } from '../../../../sim/checks/property/claim.ts';
import type { Claim } from '../../../../sim/checks/property/claim.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import type { UnreachedNote } from '../../os/tcp/failures.ts';
import { forwardedFrom } from '../../os/tcp/local-ports.ts';
import { missingServerHint } from '../../os/tcp/missing-server.ts';
import { isSegment } from '../../os/tcp/segment.ts';
import { programOf } from '../../runtime/program-states.ts';
import { UndisturbedTime } from '../undisturbed-time.ts';

const UNKNOWN_HOST = /^getaddrinfo ENOTFOUND ([^\s:]+): /;
const LOCAL_REFUSAL = /^connect ECONNREFUSED (?:127\.0\.0\.1|::1):(\d+)/;

/** Each node that refuses a server without any fault must accept it in some run. The code that needs it is untested otherwise. */
export const connectionAudit: Audit = ({ system: { servers }, view, claim }) => {
  const undisturbed = new UndisturbedTime(view);
  /** The ports of the handshakes in progress, by client and connection. */
  const ports = new Map<string, number | string>();
  /** The ports of their own machines on which servers were refused. */
  const local = new Map<string, { readonly node: number; readonly port: number }>();
  const refused = (node: number, to: string, example = ''): Claim =>
    missed(
      `the connection from ${view.name(node)} to ${to}`,
      `because it was always refused${example}`,
      'Correct the address, or add a node that listens there.',
    );
  return {
    parts: [undisturbed],
    onDeliver(from, to, payload) {
      if (!isSegment(payload)) return;
      const { kind, connection } = payload;
      if (kind === 'syn' && servers.includes(view.name(from)))
        ports.set(`${from} ${connection}`, payload.port);
      if (kind !== 'syn-ack' && (kind !== 'rst' || payload.to !== 'client')) return;
      const port = ports.get(`${to} ${connection}`);
      if (ports.delete(`${to} ${connection}`) && (kind === 'syn-ack' || !undisturbed.hasFault))
        claim(refused(to, view.name(from), `, as on port ${port}`), kind === 'syn-ack');
    },
    onNote(node, observed) {
      const note = observed as UnreachedNote | null;
      if (note?.kind !== 'unreached' || !servers.includes(view.name(node))) return;
      // The code that follows a response of an unknown host is untested.
      const [, host] = UNKNOWN_HOST.exec(note.message) ?? [];
      const remedy = `Correct the name, or add a node that has it, such as httpService({ host: '${host}', … }).`;
      if (host !== undefined)
        claim(
          gap(`the connection from ${view.name(node)} to ${host}`, 'because no node has that name', remedy),
        );
      const port = Number(LOCAL_REFUSAL.exec(note.message)?.[1]);
      // A program may probe other ports of its machine than those of well-known servers.
      if (!undisturbed.hasFault && missingServerHint(port) !== '')
        local.set(`${node} ${port}`, { node, port });
    },
    onEnd() {
      for (const { node, port } of local.values()) {
        const kernel = programOf(view.state(node))?.kernel;
        // A port that is forwarded to another node has its own claim.
        const isOpen =
          kernel === undefined || kernel.ports.isTaken(port) || forwardedFrom(kernel.out, port) !== null;
        claim(refused(node, `localhost:${port}`), isOpen);
      }
    },
  };
};
