import type { Problem } from '../yaml/problem.ts';
import { UNREADABLE } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import { YamlLocation } from '../yaml/yaml-location.ts';
import { readYaml } from '../yaml/yaml-source.ts';

/** Parses a YAML text with a schema. Returns the value, or the problems if the schema rejects it. */
export function readWith<T>(schema: Schema<T>, text: string): T | readonly Problem[] {
  const source = readYaml('test.yaml', text, { noun: 'test', expected: 'a value' });
  if (!('root' in source)) throw new Error(`invalid YAML: ${text}`);
  const problems: Problem[] = [];
  const value = schema.read(source.root, new YamlLocation(source, '', problems, []));
  if ((value === UNREADABLE) !== problems.length > 0)
    throw new Error('a schema must report problems exactly if it rejects a value');
  return value === UNREADABLE ? problems : value;
}
