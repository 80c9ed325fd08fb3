import type {
  ControllerConfiguration,
  NodeConfiguration,
} from '../../input/configuration/configuration-schema.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import type { Use } from '../../input/settings/setting.ts';
import { NODE_SETTINGS, SETTINGS } from '../../input/settings/table.ts';
import { defaultOf, settingValues, valueIn, withStated } from '../../input/settings/values.ts';

/** Returns the settings that a run was generated with, apart from those that equal their defaults. */
export function frozenConfiguration(run: GeneratedRun): ControllerConfiguration | undefined {
  const uses: readonly Use[] = run.controller === undefined ? ['plain', 'scenario'] : ['scenario'];
  const values = settingValues(uses, (setting) => valueIn(run, setting));
  let frozen: ControllerConfiguration | undefined;
  for (const setting of SETTINGS) {
    const value = valueIn(run, setting);
    if (value !== undefined && value !== defaultOf(setting, uses, values))
      frozen = withStated(frozen ?? {}, setting, value);
  }
  return frozen;
}

/** Returns the per-node settings that a run was generated with. */
export function frozenPerNode({
  perNode,
}: GeneratedRun): Readonly<Record<string, NodeConfiguration>> | undefined {
  if (perNode === undefined) return undefined;
  return Object.fromEntries(
    perNode.map((own) => [
      memberName(own.node),
      NODE_SETTINGS.reduce<NodeConfiguration>(
        (stated, setting) => {
          const value = valueIn(own, setting);
          return value === undefined ? stated : withStated(stated, setting, value);
        },
        { raft: {} },
      ),
    ]),
  );
}
