import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { Stream, Streams } from '../../../sim/index.ts';
import type { NodeConfiguration } from '../../input/configuration/configuration-schema.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { putSetting, settingAt } from '../../input/settings/paths.ts';
import { NODE_SETTINGS } from '../../input/settings/table.ts';
import { pathOf } from '../../input/settings/values.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import type { NodeSettings } from '../../nodes/raft-cluster/system.ts';
import { intIn } from './random-values.ts';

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
    if (stated?.raft !== undefined) drawn.push(settingsOf(node, stated, streams.stream(`draw/node/${name}`)));
  }
  return drawn;
}

function settingsOf(node: number, stated: NodeConfiguration, stream: Stream): NodeSettings {
  const own = { node, options: {} };
  for (const setting of NODE_SETTINGS) {
    const value = settingAt(stated, pathOf(setting)) as Range | boolean | number | string | undefined;
    putSetting(own, setting.field.split('.'), typeof value === 'object' ? intIn(stream, value) : value);
  }
  return own;
}
