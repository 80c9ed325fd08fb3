import type { Monitor, NodeIndex, ProcessTypes, Reporter, WorldView } from '../../../../sim/index.ts';
import { isSegment } from '../../os/tcp/segment.ts';
import { programOf } from '../../runtime/program-states.ts';

/**
 * Leaves a property undecided whose clients all read from the node `host`, unless that passes their reads on to several
 * instances of one server. The property otherwise compares one server with itself.
 */
export function singleServer(
  view: WorldView<ProcessTypes>,
  report: Reporter,
  property: string,
  host: string,
): Monitor<ProcessTypes> {
  const callees = new Set<NodeIndex>();
  const fileOf = (node: NodeIndex): string | undefined => programOf(view.state(node))?.invocation.file;
  return {
    onSend(from, to, payload) {
      if (isSegment(payload) && payload.kind === 'syn' && view.name(from) === host) callees.add(to);
    },
    onEnd() {
      const server = Array.from({ length: view.nodeCount }, (_, node) => view.name(node)).indexOf(host);
      if (server < 0) return;
      const files = [...callees].map(fileOf).filter((file) => file !== fileOf(server));
      report.obligation?.({
        id: `the replicas of ${property}`,
        isMet: new Set(files).size < files.length,
        reason: `because all reads go to ${host}, so that no other replica is compared with it`,
        remedy: "Write the URLs as paths, such as '/items/{key}', and name the replicas with `at`.",
        property,
      });
    },
  };
}
