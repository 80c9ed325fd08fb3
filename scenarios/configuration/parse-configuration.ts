import { isMap } from 'yaml';
import { YamlLocation } from '../../sim/format/yaml/yaml-location.ts';
import type { Problem } from '../../sim/format/yaml/problem.ts';
import { UNREADABLE } from '../../sim/format/yaml/schema.ts';
import { readYaml } from '../../sim/format/yaml/yaml-source.ts';
import type { YamlSource } from '../../sim/format/yaml/yaml-source.ts';
import type { FileDiagnostic, ServerStart, Variables } from '../../sim/index.ts';
import { checkConfiguration } from './check-configuration.ts';
import { CONFIGURATION_DESCRIPTION, plainConfiguration } from './configuration-schema.ts';
import { keepLastKeys } from './duplicate-keys.ts';
import { expandVariables, removeNodes } from './environment.ts';
import { normalizeIntegers } from './go-value.ts';
import { noteIgnoredKeys } from './ignored-keys.ts';
import { keyIn } from './key-in.ts';
import { rejectMemberLists } from './member-lists.ts';
import { validateValue } from './openziti-rule.ts';
import { OPENZITI } from './openziti-rules.ts';
import { serverKeys } from './server-keys.ts';
import type { ServerKeys } from './server-keys.ts';
import { controllerStart, serverStart } from './server-start.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import { templateProblem } from './template.ts';

/** The parsed content of a controller's file, or all its problems. */
type ParsedConfiguration =
  | {
      readonly ok: true;
      readonly configuration: ControllerConfiguration;
      /** Warnings about the parts of the file that OpenZiti ignores, in file order. */
      readonly ignored: readonly FileDiagnostic[];
      /** The predicted result of starting OpenZiti with the file. */
      readonly start: ServerStart;
      readonly server: ServerKeys;
      /** The predicted result of starting Lockstep's own controller with the file. */
      readonly controllerStart: ServerStart;
      /**
       * The invalid values that prevent OpenZiti's start, in the parts of the file that Lockstep does not
       * use.
       */
      readonly faults: readonly Problem[];
    }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/**
 * Parses a controller's own file, in the unmodified format of OpenZiti and the articles. It reports all
 * problems in file order. The function is pure: `file` is only the name for messages, and `environment` holds
 * the variables that the file may refer to.
 */
export function parseConfiguration(
  file: string,
  content: string,
  environment: Variables = {},
): ParsedConfiguration {
  const template = templateProblem(file, content);
  if (template !== null) return { ok: false, problems: [template] };
  const kind = { noun: 'configuration', expected: CONFIGURATION_DESCRIPTION, foreign: true } as const;
  const source = readYaml(file, content, kind);
  if (!('root' in source)) return { ok: false, problems: source };
  const { root, ignored = [] } = source;
  const aside = new YamlLocation(source, '', [], []);
  keepLastKeys(root, aside);
  normalizeIntegers(root);
  const incomplete = expandVariables(root, environment, aside);
  const faults: Problem[] = [];
  const missing: string[] = [];
  validateValue(OPENZITI, root, new YamlLocation(source, '', faults, []), { missing, unknown: incomplete });
  const starts = { start: serverStart(root, missing), controllerStart: controllerStart(root) };
  removeNodes(incomplete, root);
  const server = serverKeys(root);
  noteIgnoredKeys(root, aside);
  // OpenZiti ignores `raft` next to `cluster`, so its content is not validated.
  if (isMap(root) && root.has('cluster')) root.delete('raft');
  let read = settingsIn(source);
  // A single controller's file may still have a `raft` section from before 1.4.0, in any format.
  if (read.problems.length > 0 && isMap(root) && keyIn(root, 'db') !== undefined && !root.has('cluster')) {
    if (root.delete('raft')) read = settingsIn(source);
  }
  const { problems } = read;
  if (read.configuration !== UNREADABLE && problems.length === 0) {
    const { configuration } = read;
    const notes = sortByPosition([...ignored, ...read.ignored]);
    return { ok: true, configuration, ignored: notes, server, ...starts, faults: sortByPosition(faults) };
  }
  return { ok: false, problems: sortByPosition(problems) };
}

/** Parses the settings that Lockstep uses, and returns them with their problems and warnings. */
function settingsIn(source: YamlSource): {
  readonly configuration: ControllerConfiguration | typeof UNREADABLE;
  readonly problems: readonly Problem[];
  readonly ignored: readonly FileDiagnostic[];
} {
  const { root } = source;
  const problems: Problem[] = [];
  const ignored: FileDiagnostic[] = [];
  const top = new YamlLocation({ ...source, ignored }, '', problems, []);
  const configuration = plainConfiguration.read(root, top);
  if (configuration !== UNREADABLE) checkConfiguration(configuration, root, top);
  const lists: Problem[] = [];
  rejectMemberLists(root, new YamlLocation(source, '', lists, []));
  const others = problems.filter((each) => !lists.some((list) => isSamePosition(list, each)));
  return { configuration, problems: [...lists, ...others], ignored };
}

function isSamePosition(a: Problem, b: Problem): boolean {
  return a.line === b.line && a.column === b.column;
}

function sortByPosition<T extends { readonly line: number; readonly column: number }>(
  all: readonly T[],
): readonly T[] {
  return all.toSorted((a, b) => a.line - b.line || a.column - b.column);
}
