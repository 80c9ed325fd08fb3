import { mistakesOf } from '../../../sim/format/yaml/problem.ts';
import type { Reading, ServerStart, Variables } from '../../../sim/index.ts';
import { controllerSettings } from './controller-settings.ts';
import type { StatedSettings } from './controller-settings.ts';
import { parseConfiguration } from './parse-configuration.ts';
import type { ServerKeys } from './server-keys.ts';

/** Everything that a controller needs to run outside of the simulation. */
export interface ControllerFile extends StatedSettings {
  /** The address at which other controllers reach this one, or null if the file states none. */
  readonly address: string | null;
  readonly server: ServerKeys;
  readonly start: ServerStart;
}

/** Parses the file of a live controller. */
export function readController(
  file: string,
  text: string,
  environment: Variables = {},
): Reading<ControllerFile> {
  const parsed = parseConfiguration(file, text, environment);
  if (!parsed.ok) return { mistakes: mistakesOf(parsed.problems) };
  const { configuration, server, controllerStart: start, ignored } = parsed;
  const address = server.address ?? configuration.address ?? null;
  return { value: { ...controllerSettings(configuration), address, server, start }, ignored };
}
