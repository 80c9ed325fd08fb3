import { RAFT_DEFAULTS } from '../../../core/raft/index.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import type { StatedIn } from '../settings/fields.ts';
import { SETTINGS } from '../settings/table.ts';
import { settingValues, statedIn, valueIn, withStated } from '../settings/values.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';

export { RAFT_DEFAULTS };

/** The default settings of a real controller, apart from Raft's. */
export const CONTROLLER_DEFAULTS: ControllerLayerSettings = settingValues(
  ['real'],
  () => undefined,
).controller;

/** A controller's configuration with the defaults filled in; see {@link withDefaults}. */
export type CompleteConfiguration = ControllerConfiguration & {
  readonly raft: Required<Omit<StatedIn<'raft'>, 'voteGuard'>>;
  readonly controller: Required<Omit<StatedIn<'controller'>, 'forwarding'>> & {
    readonly heartbeat: Required<StatedIn<'controller.heartbeat'>>;
    readonly join: Required<StatedIn<'controller.join'>>;
  };
  readonly discovery: Required<StatedIn<'discovery'>> & {
    readonly retry: Required<StatedIn<'discovery.retry'>>;
  };
  readonly eviction: Required<Omit<StatedIn<'eviction'>, 'after'>>;
};

/**
 * Fills in the defaults of a controller's configuration. A key stays omitted if its default is "never", or depends on
 * the scenario in which the controller runs.
 */
export function withDefaults(stated: ControllerConfiguration): CompleteConfiguration {
  const values = settingValues([], (setting) => statedIn(stated, setting));
  return SETTINGS.reduce((complete, setting) => {
    const value = valueIn(values, setting) ?? null;
    const dependsOnScenario = setting.except?.plain !== undefined || setting.outlastsConfig === true;
    // A stated range keeps its upper end.
    return dependsOnScenario || value === statedIn(stated, setting)
      ? complete
      : withStated(complete, setting, value);
  }, stated) as CompleteConfiguration;
}

/** Returns the range that contains only this value. */
export function exactRange(value: number): Range {
  return [value, value];
}
