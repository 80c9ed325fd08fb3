import type { Stream, Streams } from '../../../sim/index.ts';
import type { NodeConfiguration } from '../../input/configuration/configuration-schema.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import type { NodeSettings } from '../../nodes/raft-cluster/system.ts';
import { intIn } from './random-values.ts';
import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';

/** The Raft options that can differ between nodes, in the order in which they are drawn. */
const OWN_OPTIONS = ['snapshotThreshold', 'trailingLogs', 'maxInflight', 'maxPending'] as const;

/** Draws the per-node settings of a run. Those of nodes that the run does not have are ignored. */
export function generateNodeSettings(
  scenario: Scenario,
  streams: Streams,
  nodes: number,
): readonly NodeSettings[] {
  const perNode = scenario.cluster?.perNode ?? {};
  const drawn: NodeSettings[] = [];
  for (let node = 0; node < nodes; node++) {
    const name = memberName(node);
    const stated = perNode[name];
    if (stated?.raft !== undefined)
      drawn.push(settingsOf(node, stated.raft, streams.stream(`draw/node/${name}`)));
  }
  return drawn;
}

function settingsOf(
  node: number,
  stated: NonNullable<NodeConfiguration['raft']>,
  stream: Stream,
): NodeSettings {
  const options: Partial<Record<(typeof OWN_OPTIONS)[number], number>> = {};
  for (const key of OWN_OPTIONS) {
    const range = stated[key];
    if (range !== undefined) options[key] = intIn(stream, range);
  }
  return { node, options, ...ifDefined('preferredLeader', stated.preferredLeader) };
}
