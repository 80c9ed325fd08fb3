import type { ControllerSettings, DiscoverySettings } from '../../../core/controller/index.ts';
import { settingValues, statedIn } from '../settings/values.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';

/** The settings that a controller's own file determines. The rest depends on where the controller runs. */
export interface StatedSettings {
  readonly controller: Omit<ControllerSettings, 'address' | 'discovery'>;
  readonly discovery: Pick<DiscoverySettings, 'bootstrapExpect' | 'retry'>;
  /** Addresses of other controllers. */
  readonly seeds: readonly string[];
}

/** Returns the settings of a real controller with this configuration. */
export function controllerSettings(configuration: ControllerConfiguration): StatedSettings {
  const values = settingValues(['real'], (setting) => statedIn(configuration, setting));
  const { bootstrapExpect, retry, preferredLeaders: _count, ...above } = values.controller;
  return {
    controller: { ...above, raft: values.options, preferredLeader: values.preferredLeader === true },
    discovery: { bootstrapExpect, retry },
    seeds: configuration.discovery?.seeds ?? [],
  };
}
