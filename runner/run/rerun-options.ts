import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import type { RunOptions } from '../backend/run-request.ts';
import { isSystemPath } from '../files/system-path.ts';
import { formatKeyValue } from '../backend/key-value.ts';
import type { KeyValue } from '../backend/key-value.ts';

/** Returns the command-line options that, together with a seed, repeat a run. */
export function rerunOptions(request: RunOptions): string[] {
  const options: string[] = [];
  if (isSystemPath(request.scenario)) options.push('--system', request.scenario);
  else if (request.scenario !== DEFAULT_SYSTEM.catalogue.standard || request.keepsScenario === true)
    options.push('--scenario', request.scenario);
  if (request.upgradeFrom !== undefined) options.push('--upgrade-from', request.upgradeFrom);
  if (request.nodes !== null) options.push('--nodes', String(request.nodes));
  if (request.durationMicros !== null) options.push('--duration', durationOption(request.durationMicros));
  for (const path of request.config ?? []) options.push('--config', path);
  for (const each of request.keys ?? []) options.push(...optionOf(each));
  if (request.mutant !== null) options.push('--mutant', request.mutant);
  if (request.properties !== null) options.push('--properties', request.properties.join(','));
  return options;
}

/** Returns the shortest option that sets a key. */
function optionOf({ key, value }: KeyValue): string[] {
  const [, measure, service] = /^objectives\.(?:measures\.(.+\..+)|([^.]+))$/.exec(key) ?? [];
  const objective = measure ?? service;
  return [
    objective === undefined ? '--set' : '--objective',
    formatKeyValue({ key: objective ?? key, value }),
  ];
}

function durationOption(micros: number): string {
  if (micros % 1_000_000 === 0) return `${micros / 1_000_000}s`;
  return micros % 1000 === 0 ? `${micros / 1000}ms` : `${micros}us`;
}
