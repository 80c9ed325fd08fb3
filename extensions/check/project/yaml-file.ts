import { readProjectFile } from './text-file.ts';
import { loadYaml } from '../../../sim/format/yaml/load-yaml.ts';

/** The fields of a map, or none for any other value. */
export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}

/** The items of a list. A single value counts as a list of one. */
export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : value === undefined || value === null ? [] : [value];
}

/** The top-level fields of a YAML file of the project; none if it is missing. Returns null if it is not valid YAML. */
export function readYamlFile(path: string): Readonly<Record<string, unknown>> | null {
  const loaded = loadYaml(readProjectFile(path) ?? '', 'document', { allowsDuplicates: true });
  return 'value' in loaded ? fieldsOf(loaded.value) : null;
}
