import { isMap, isScalar } from 'yaml';
import type { AnyForm } from '../../sim/index.ts';
import { pathFrom } from '../files/system-path.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { MODULE, isSystemConfiguration } from './plain-form.ts';
import { parseYaml } from '../../sim/format/yaml/load-yaml.ts';

/**
 * Returns the scenario format for a user's module that extends a built-in system. Scenario files and traces
 * are those of the built-in system, but they name the module, so that the command loads it for them.
 *
 * @param builtIn the value of `system:` that the built-in format reads and writes
 * @param directory the directory from which the module's path starts
 */
export function extendingForm(
  form: AnyForm,
  builtIn: string,
  loaded: LoadedSystem,
  directory: string,
): AnyForm {
  return {
    ...form,
    plainest: { ...form.plainest, name: loaded.name },
    read: (file, text) => form.read(file, withSystem(text, builtIn)),
    reduce(scenario, input, violation, folder, simulator) {
      const reduction = form.reduce(scenario, input, violation, folder, simulator);
      const module = JSON.stringify(pathFrom(folder, loaded.path, directory));
      return {
        ...reduction,
        fileOf(candidate, nearby) {
          const text = reduction.fileOf(candidate, nearby);
          return text === null ? null : withSystem(text, module);
        },
      };
    },
    configurationOf(chosen) {
      const { input, selected } = chosen;
      return {
        system: MODULE,
        module: loaded.path,
        moduleDigest: loaded.digest,
        profile: input.profile,
        span: input.span,
        selected,
        builtIn: form.configurationOf(chosen),
      };
    },
    inputIn(header) {
      const { configuration } = header;
      if (!isSystemConfiguration(configuration) || !('builtIn' in configuration))
        return `this is not the trace of a system that extends ${builtIn}`;
      return form.inputIn({ ...header, configuration: configuration.builtIn });
    },
  };
}

/** Replaces the value of `system:` in a scenario's text. The other lines stay, so mistakes are reported where they are. */
function withSystem(text: string, value: string): string {
  const { contents } = parseYaml(text, { allowsDuplicates: true });
  const system = isMap(contents) ? contents.get('system', true) : undefined;
  if (!isScalar(system) || system.range === null || system.range === undefined) return text;
  const [start, end] = system.range;
  return text.slice(0, start) + value + text.slice(end);
}
