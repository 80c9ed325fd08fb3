import { resolve } from 'node:path';
import { formatCount } from '../../sim/format/text/number-format.ts';
import type {
  AnyForm,
  CommonScenario,
  FileDiagnostic,
  NodeConfiguration,
  NodeSettings,
  ReadFile,
  ScenarioChoices,
} from '../../sim/index.ts';
import { groupBy } from '../../sim/primitives/values/group-by.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { MAX_YAML_BYTES, readInputBytes } from './input-file.ts';
import { invalidFileError, notesOf, readInputText } from './scenario-loader.ts';
import type { LocatedDiagnostic } from './scenario-loader.ts';

type Surroundings = Pick<Host, 'directory' | 'environment'>;

/** The files that configure one thing, as one text. */
interface Source {
  /** The path of the first file. */
  readonly path: string;
  readonly text: string;
  /** Each file, with the line of the text at which it begins. */
  readonly parts: readonly { readonly path: string; readonly firstLine: number }[];
  /** Converts a position in the text to one in its file. */
  readonly locate: (diagnostic: FileDiagnostic) => LocatedDiagnostic;
}

/** What the configuration files of some runs have to report. */
export interface ConfigurationFindings {
  /** One line for each finding. */
  readonly notes: readonly string[];
  /** Why the runs are incomplete, as a clause, if they are. */
  readonly configurationDefect?: string;
  /** The properties in the `rulesOut` of any finding. */
  readonly ruledOut?: readonly string[];
}

/** A scenario to which configuration files have been applied. */
export interface ConfiguredScenario {
  readonly scenario: CommonScenario;
  /** Returns the files' findings, given the scenario after all options have changed it. */
  readonly findingsIn: (scenario: CommonScenario, choices: ScenarioChoices) => ConfigurationFindings;
}

/**
 * Reads the settings and the findings of one configuration, which may have several files.
 *
 * @throws {CommandError} if a file is invalid, or if the files do not form one configuration
 */
export function checkedConfiguration(
  paths: readonly string[],
  form: AnyForm,
  host: Surroundings,
): NodeSettings & { readonly ignored: readonly LocatedDiagnostic[] } {
  const message = 'check-config takes several files only if they are the parts of one HAProxy configuration';
  const [source, other] = sourcesOf(paths, form, host, () => message);
  if (source === undefined || other !== undefined) throw new CommandError('usage', message);
  const { path, text, locate } = source;
  const stored = source.parts.map((part) => ({
    bytes: readInputBytes(resolve(host.directory, part.path), MAX_YAML_BYTES),
    firstLine: part.firstLine,
  }));
  const reading = readerOf(form).settingsOf(path, text, host.environment, stored);
  if ('mistakes' in reading) throw invalidFileError('configuration', path, reading.mistakes.map(locate));
  return { ...reading.value, ignored: findingsOf(reading).map(locate) };
}

/**
 * Applies configuration files to a scenario.
 *
 * @throws {CommandError} if a file is invalid, or if two configure a thing that takes one
 */
export function configuredScenario(
  original: CommonScenario,
  paths: readonly string[],
  form: AnyForm,
  host: Surroundings,
): ConfiguredScenario {
  let scenario = original;
  const sources = sourcesOf(paths, form, host, (target) => `--config is given twice for ${target}`);
  const applied = sources.map(({ path, text, locate }) => {
    const reading = readerOf(form).applied(scenario, path, text, host.environment);
    if ('mistakes' in reading) throw invalidFileError('configuration', path, reading.mistakes.map(locate));
    scenario = reading.value;
    return { path, locate, reading };
  });
  return {
    scenario,
    findingsIn(final, choices) {
      const lists = applied.map(({ path, locate, reading }) => {
        return {
          path,
          findings: [...findingsOf(reading), ...(reading.findingsIn?.(final, choices) ?? [])].map(locate),
        };
      });
      const notes = lists.flatMap(({ path, findings }) => notesOf(path, findings));
      const [first, ...others] = lists.flatMap(({ findings }) =>
        findings.filter(({ incomplete }) => incomplete),
      );
      const more = others.length === 0 ? '' : ` (and ${formatCount(others.length, 'further finding')})`;
      const ruledOut = [...new Set([first, ...others].flatMap((each) => each?.rulesOut ?? []))];
      return {
        notes,
        ...(first && { configurationDefect: first.message + more }),
        ...(ruledOut.length > 0 && { ruledOut }),
      };
    },
  };
}

function findingsOf({ ignored = [], noEffect }: ReadFile<unknown>): readonly FileDiagnostic[] {
  return noEffect === undefined
    ? ignored
    : [{ message: noEffect, line: 1, column: 1, incomplete: true }, ...ignored];
}

function readerOf({ configuration }: AnyForm): NodeConfiguration<CommonScenario> {
  if (configuration === undefined)
    throw new CommandError('usage', 'the nodes of this system have no configuration');
  return configuration;
}

/** Reads files, and joins those of each target in their order. `refusal` is the message for a target with too many. */
function sourcesOf(
  paths: readonly string[],
  form: AnyForm,
  { directory }: Surroundings,
  refusal: (target: string) => string,
): readonly Source[] {
  const files = paths.map((path) => {
    const text = readInputText('configuration', path, resolve(directory, path));
    return { path, text, target: readerOf(form).targetOf?.(path, text) ?? 'the nodes' };
  });
  return groupBy(files, ({ target }) => target).map((parts): Source => {
    const [{ path, text, target }] = parts;
    if (parts.length === 1)
      return { path, text, parts: [{ path, firstLine: 1 }], locate: (diagnostic) => diagnostic };
    const separator = readerOf(form).separatorOf?.(target);
    if (separator === undefined || new Set(parts.map((part) => part.path)).size < parts.length)
      throw new CommandError('usage', refusal(target));
    const lines = parts.flatMap((part) =>
      [...part.text.split(/\r?\n|\r/), separator].map((content, at) => ({
        content,
        position: { file: part.path, line: at + 1 },
      })),
    );
    return {
      path,
      text: lines.map(({ content }) => content).join('\n'),
      parts: lines.flatMap(({ position: { file, line } }, at) =>
        line === 1 ? { path: file, firstLine: at + 1 } : [],
      ),
      locate: (diagnostic) => ({ ...diagnostic, ...lines[diagnostic.line - 1]?.position }),
    };
  });
}
