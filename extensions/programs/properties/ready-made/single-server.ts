import { missed } from '../../../../sim/checks/property/claim.ts';
import type { Monitor, NodeIndex, ProcessTypes, Reporter, WorldView } from '../../../../sim/index.ts';
import { isSegment } from '../../os/tcp/segment.ts';
import { programOf } from '../../runtime/program-states.ts';
import { runsUserCode } from '../running-nodes.ts';

/**
 * Leaves a property undecided whose clients all read from the node `host`, unless that passes their reads on to several
 * of the user's programs. The property otherwise compares one server with itself.
 */
export function singleServer(
  view: WorldView<ProcessTypes>,
  report: Reporter,
  property: string,
  host: string,
): Monitor<ProcessTypes> {
  /** The file of each node that has run the user's code. A node may be down at the end. */
  const files = new Map<NodeIndex, string>();
  const balancers = new Set<NodeIndex>();
  const callees = new Map<NodeIndex, Set<NodeIndex>>();
  return {
    onStep(node, before) {
      const program = before === undefined ? programOf(view.state(node)) : undefined;
      if (program === undefined) return;
      if (runsUserCode(program)) files.set(node, program.invocation.file);
      else if (program.invocation.file === '/haproxy') balancers.add(node);
    },
    onSend(from, to, payload) {
      if (isSegment(payload) && payload.kind === 'syn')
        callees.getOrInsert(from, new Set<NodeIndex>()).add(to);
    },
    onEnd() {
      const server = Array.from({ length: view.nodeCount }, (_, node) => view.name(node)).indexOf(host);
      if (server < 0) return;
      const reached = new Set(callees.get(server));
      for (const node of reached)
        if (balancers.has(node)) for (const next of callees.get(node) ?? []) reached.add(next);
      // Another instance of the server is its peer, which gets its writes and not its reads.
      const own = files.get(server);
      const behind = [...reached].flatMap((node) => files.get(node) ?? []).filter((file) => file !== own);
      const hasPeer = [...files.values()].filter((file) => file === own).length > 1;
      const isMet = hasPeer ? new Set(behind).size < behind.length : behind.length > 1;
      const reason = `because all reads go to ${host}, so that no other replica is compared with it`;
      const remedy = "Write the URLs as paths, such as '/items/{key}', and name the replicas with `at`.";
      report.claim?.({ ...missed(`the replicas of ${property}`, reason, remedy), isMet, property });
    },
  };
}
