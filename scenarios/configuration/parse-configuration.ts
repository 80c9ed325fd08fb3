import { isMap } from 'yaml';
import { YamlLocation } from '../../sim/format/yaml/place.ts';
import type { Problem } from '../../sim/format/yaml/problem.ts';
import { UNREADABLE } from '../../sim/format/yaml/shape.ts';
import { readYaml } from '../../sim/format/yaml/yaml-source.ts';
import type { YamlSource } from '../../sim/format/yaml/yaml-source.ts';
import type { FileMistake, ServerStart, Variables } from '../../sim/index.ts';
import { checkConfiguration } from './check-configuration.ts';
import { A_CONFIGURATION, plainConfiguration } from './configuration-shape.ts';
import { keepLastKeys } from './duplicate-keys.ts';
import { expandVariables, leaveOut } from './environment.ts';
import { countAsGo } from './go-value.ts';
import { noteIgnoredKeys } from './ignored-keys.ts';
import { keyIn } from './key-in.ts';
import { refuseMemberLists } from './member-lists.ts';
import { judge } from './openziti-rule.ts';
import { OPENZITI } from './openziti-rules.ts';
import { serverKeys } from './server-keys.ts';
import type { ServerKeys } from './server-keys.ts';
import { controllerStart, serverStart } from './server-start.ts';
import type { ControllerConfiguration } from './configuration-shape.ts';
import { templateProblem } from './template.ts';

/** What a controller's file states, or everything that is wrong with it. */
type ParsedConfiguration =
  | {
      readonly ok: true;
      readonly configuration: ControllerConfiguration;
      /** What OpenZiti ignores in the file, in its order. */
      readonly ignored: readonly FileMistake[];
      /** What OpenZiti does with the file. */
      readonly start: ServerStart;
      readonly server: ServerKeys;
      /** The same of a controller of Lockstep's own. */
      readonly controllerStart: ServerStart;
      /** Values that keep OpenZiti from starting, in parts of the file that Lockstep has no use for. */
      readonly faults: readonly Problem[];
    }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/**
 * Reads a controller's own file: the YAML of OpenZiti and of the articles, as it is. All problems are found, in the order
 * of the file. Pure: `file` is only its name, and `environment` has the variables that the file may name.
 */
export function parseConfiguration(
  file: string,
  content: string,
  environment: Variables = {},
): ParsedConfiguration {
  const template = templateProblem(file, content);
  if (template !== null) return { ok: false, problems: [template] };
  const kind = { noun: 'configuration', expected: A_CONFIGURATION, foreign: true } as const;
  const source = readYaml(file, content, kind);
  if (!('root' in source)) return { ok: false, problems: source };
  const { root, ignored = [] } = source;
  const aside = new YamlLocation(source, '', [], []);
  keepLastKeys(root, aside);
  countAsGo(root);
  const incomplete = expandVariables(root, environment, aside);
  const faults: Problem[] = [];
  const missing: string[] = [];
  judge(OPENZITI, root, new YamlLocation(source, '', faults, []), { missing, unknown: incomplete });
  const starts = { start: serverStart(root, missing), controllerStart: controllerStart(root) };
  leaveOut(incomplete, root);
  const server = serverKeys(root);
  noteIgnoredKeys(root, aside);
  // What OpenZiti ignores may have any form.
  if (isMap(root) && root.has('cluster')) root.delete('raft');
  let read = settingsIn(source);
  // A file of a single controller may still have what OpenZiti read before 1.4.0, in whatever form that was.
  if (read.problems.length > 0 && isMap(root) && keyIn(root, 'db') !== undefined && !root.has('cluster')) {
    if (root.delete('raft')) read = settingsIn(source);
  }
  const { problems } = read;
  if (read.configuration !== UNREADABLE && problems.length === 0) {
    const { configuration } = read;
    const notes = inOrder([...ignored, ...read.ignored]);
    return { ok: true, configuration, ignored: notes, server, ...starts, faults: inOrder(faults) };
  }
  return { ok: false, problems: inOrder(problems) };
}

/** What Lockstep has a use for, and what is wrong with that. */
function settingsIn(source: YamlSource): {
  readonly configuration: ControllerConfiguration | typeof UNREADABLE;
  readonly problems: readonly Problem[];
  readonly ignored: readonly FileMistake[];
} {
  const { root } = source;
  const problems: Problem[] = [];
  const ignored: FileMistake[] = [];
  const top = new YamlLocation({ ...source, ignored }, '', problems, []);
  const configuration = plainConfiguration.read(root, top);
  if (configuration !== UNREADABLE) checkConfiguration(configuration, root, top);
  const lists: Problem[] = [];
  refuseMemberLists(root, new YamlLocation(source, '', lists, []));
  const others = problems.filter((each) => !lists.some((list) => isSamePlace(list, each)));
  return { configuration, problems: [...lists, ...others], ignored };
}

function isSamePlace(a: Problem, b: Problem): boolean {
  return a.line === b.line && a.column === b.column;
}

function inOrder<T extends { readonly line: number; readonly column: number }>(
  all: readonly T[],
): readonly T[] {
  return all.toSorted((a, b) => a.line - b.line || a.column - b.column);
}
