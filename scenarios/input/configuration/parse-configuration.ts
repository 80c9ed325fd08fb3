import { isMap } from 'yaml';
import type { Problem } from '../../../sim/format/yaml/problem.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { readYaml } from '../../../sim/format/yaml/yaml-source.ts';
import type { YamlSource } from '../../../sim/format/yaml/yaml-source.ts';
import type { FileDiagnostic, ServerStart, Variables } from '../../../sim/index.ts';
import { checkApiAddress } from './api-address.ts';
import { checkConfiguration } from './check-configuration.ts';
import { CONFIGURATION_DESCRIPTION, plainConfiguration } from './configuration-schema.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import { keepLastKeys } from './duplicate-keys.ts';
import { expandVariables, removeNodes, settingsAmong } from './environment.ts';
import { normalizeIntegers } from './go-value.ts';
import { noteIgnoredKeys } from './ignored-keys.ts';
import { keyIn } from './key-in.ts';
import { rejectMemberLists } from './member-lists.ts';
import { whyNoKeyApplies } from './no-effect.ts';
import { noteDifferences } from './note-differences.ts';
import { validateValue } from './openziti-rule.ts';
import { OPENZITI } from './openziti-rules.ts';
import { serverKeys } from './server-keys.ts';
import type { ServerKeys } from './server-keys.ts';
import { controllerStart, serverStart } from './server-start.ts';
import { templateProblem } from './template.ts';
import { uncheckedSections } from './unchecked-sections.ts';

/**
 * The result of parsing a controller's configuration file: its settings, or the errors that make the file
 * unusable. There are four kinds of diagnostic:
 *
 * - `problems` are errors in the YAML or in the settings that Lockstep uses. Parsing fails.
 * - `faults` are values with which OpenZiti would not start, although Lockstep can use the file. Parsing
 *   succeeds. They have nothing to do with injected faults.
 * - `ignored` are warnings about parts of the file that have no effect. Parsing succeeds.
 * - `differences` are warnings about settings with which OpenZiti behaves differently. Parsing succeeds.
 */
export type ParsedConfiguration =
  | {
      readonly ok: true;
      readonly configuration: ControllerConfiguration;
      /**
       * Warnings about the parts of the file that have no effect, in file order: for example, a duplicate
       * key, an unknown key, or a reference to an unset environment variable.
       */
      readonly ignored: readonly FileDiagnostic[];
      /** Warnings about settings with which OpenZiti behaves differently. They do not concern a live controller. */
      readonly differences: readonly FileDiagnostic[];
      /** The cause, if keys of the file are ignored and none applies. */
      readonly noEffect: FileDiagnostic | null;
      /**
       * Whether OpenZiti would start with this file, and if not, which required keys are missing. It does not
       * take invalid values into account; those are in `faults`.
       */
      readonly start: ServerStart;
      /** Whether the file has neither `v` nor `identity`, with which a controller's whole file begins. */
      readonly isExcerpt: boolean;
      /** The paths of the sections and keys that OpenZiti may read, and that were not checked. */
      readonly unchecked: readonly string[];
      /** The settings that have their defaults, because their variables are not set. */
      readonly unknownSettings: readonly FileDiagnostic[];
      readonly server: ServerKeys;
      /**
       * Whether Lockstep's own live controller would start with this file, and if not, which required keys
       * are missing.
       */
      readonly controllerStart: ServerStart;
      /**
       * The values with which OpenZiti would refuse to start although Lockstep can use the file, such as an
       * invalid `tls.handshakeTimeout`, in file order. Each caller decides whether they are errors, warnings
       * or irrelevant.
       */
      readonly faults: readonly Problem[];
    }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/**
 * Parses a controller's YAML configuration file. It accepts an unmodified OpenZiti file, and the additional
 * settings that the articles on OpenZiti's high availability describe (see `docs/examples/articles.yaml`).
 * The function is pure: `file` is only the name for messages, and `environment` holds the variables that the
 * file may refer to. `setByManifest` names those that only the controller's container has.
 *
 * The text is parsed into one YAML tree, which the following passes modify in place. Their order matters:
 *
 * 1. Normalize the tree to the values that OpenZiti would see, so that all later passes agree with it.
 * 2. Check the tree against OpenZiti's rules. This yields `faults` and the two predictions of a start.
 * 3. Remove the values that refer to unset variables. This must follow pass 2, which would otherwise report
 *   their keys as missing.
 * 4. Read the machine-specific settings, and warn about ignored keys. Both read the `raft` section, so they
 *   must precede pass 5.
 * 5. Remove a `raft` section that OpenZiti ignores, and parse the rest with Lockstep's schema. This yields
 *   the configuration, or the `problems` that make parsing fail.
 */
export function parseConfiguration(
  file: string,
  content: string,
  environment: Variables = {},
  setByManifest: readonly string[] = [],
): ParsedConfiguration {
  // An unrendered template is usually invalid YAML too, so detect it first to name the real cause.
  const template = templateProblem(file, content);
  if (template !== null) return { ok: false, problems: [template] };
  const kind = { noun: 'configuration', expected: CONFIGURATION_DESCRIPTION, foreign: true } as const;
  const source = readYaml(file, content, kind);
  if (!('root' in source)) return { ok: false, problems: source };
  // `ignored` is the source's own list of warnings, to which `aside.ignore` appends.
  const { root, ignored = [] } = source;
  // The root location for the passes that only warn. They report no errors, so its list of problems is never
  // read.
  const aside = new YamlLocation(source, '', [], []);
  // Pass 1: normalize. Duplicates go first, so that a value that does not count causes no further warnings.
  // `incomplete` holds the nodes that refer to an unset variable.
  keepLastKeys(root, aside);
  normalizeIntegers(root);
  const incomplete = expandVariables(root, environment, aside, setByManifest);
  // Pass 2: apply OpenZiti's rules. Invalid values go to `faults`, and absent required keys to `missing`.
  const faults: Problem[] = [];
  const missing: string[] = [];
  const unchecked: string[] = [];
  const faulty = new YamlLocation(source, '', faults, []);
  validateValue(OPENZITI, root, faulty, { missing, unchecked, unknown: incomplete });
  // An address that is malformed already has its message.
  if (!faults.some(({ path }) => path.endsWith('.address'))) checkApiAddress(root, faulty, incomplete);
  const starts = { start: serverStart(root, missing), controllerStart: controllerStart(root) };
  // Pass 3: from here on, a setting whose variable is unset counts as omitted.
  const unknownSettings = settingsAmong(incomplete, root, source.lines);
  removeNodes(incomplete, root);
  // Pass 4: read what depends on the `raft` section while it is still in the tree.
  const server = serverKeys(root);
  noteIgnoredKeys(root, aside);
  // Pass 5: OpenZiti ignores `raft` next to `cluster`, so its content is not validated.
  if (isMap(root) && root.has('cluster')) root.delete('raft');
  let read = settingsIn(source);
  // A single controller's file may still have a `raft` section from before 1.4.0, in any format.
  if (read.problems.length > 0 && isMap(root) && keyIn(root, 'db') !== undefined && !root.has('cluster')) {
    if (root.delete('raft')) read = settingsIn(source);
  }
  const { problems } = read;
  if (read.configuration !== UNREADABLE && problems.length === 0) {
    const { configuration } = read;
    // Merge the warnings of the YAML parser and of passes 1 and 4 with those of the schema.
    const notes = sortByPosition([...ignored, ...read.ignored]);
    const differences: FileDiagnostic[] = [];
    noteDifferences(configuration, root, new YamlLocation({ ...source, ignored: differences }, '', [], []));
    return {
      ok: true,
      configuration,
      ignored: notes,
      differences: sortByPosition(differences),
      noEffect: whyNoKeyApplies(configuration, root, notes),
      isExcerpt: keyIn(root, 'v') === undefined && keyIn(root, 'identity') === undefined,
      unchecked: uncheckedSections(root, unchecked),
      unknownSettings,
      server,
      ...starts,
      // A value that breaks several rules is reported once.
      faults: sortByPosition(faults).filter((fault, at, all) => fault.path !== all[at - 1]?.path),
    };
  }
  return { ok: false, problems: sortByPosition(problems) };
}

/**
 * Parses the settings that Lockstep uses from the YAML tree, and returns them with their errors (`problems`)
 * and warnings (`ignored`). Both lists are new in each call, so the caller can discard a failed attempt and
 * parse again.
 */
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
  // The schema may reject a static member list too. Keep only the more specific error at that position.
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
