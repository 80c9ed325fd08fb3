import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import type { RunOptions } from '../backend/run-request.ts';
import { isSystemPath } from '../files/system-path.ts';

/** Returns the command-line options that, together with a seed, repeat a run. */
export function rerunOptions(request: RunOptions): string[] {
  const options: string[] = [];
  if (isSystemPath(request.scenario)) options.push('--system', request.scenario);
  else if (request.scenario !== DEFAULT_SYSTEM.catalogue.standard)
    options.push('--scenario', request.scenario);
  if (request.upgradeFrom !== undefined) options.push('--upgrade-from', request.upgradeFrom);
  if (request.nodes !== null) options.push('--nodes', String(request.nodes));
  if (request.durationMicros !== null) options.push('--duration', durationOption(request.durationMicros));
  if (request.config !== null) options.push('--config', request.config);
  if (request.mutant !== null) options.push('--mutant', request.mutant);
  if (request.properties !== null) options.push('--properties', request.properties.join(','));
  return options;
}

function durationOption(micros: number): string {
  if (micros % 1_000_000 === 0) return `${micros / 1_000_000}s`;
  return micros % 1000 === 0 ? `${micros / 1000}ms` : `${micros}us`;
}
