import { mistakesOf } from '../../sim/format/yaml/problem.ts';
import type { FileDiagnostic, NodeConfiguration } from '../../sim/index.ts';
import type { ControllerConfiguration } from '../input/configuration/configuration-schema.ts';
import { fileFindings } from '../input/configuration/file-findings.ts';
import { settingsOf } from '../input/configuration/node-settings.ts';
import { parseConfiguration } from '../input/configuration/parse-configuration.ts';
import { SETTING_FEATURE_NAMES } from '../input/file/scenario-keywords.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { adjustedSettings } from '../runs/generate/adjusted-settings.ts';
import { SETTINGS } from '../input/settings/table.ts';
import { settingValues, statedIn, valueIn, withStated } from '../input/settings/values.ts';
import { haproxyFiles, isHaproxyFile } from '../input/haproxy/haproxy-files.ts';
import { withSetting } from '../input/settings/paths.ts';
import { FILE_SEPARATOR } from '../input/haproxy/sections.ts';
import { assumedDefaults } from '../input/settings/assumed-defaults.ts';
import { goSyntaxFindings } from '../input/configuration/go-syntax.ts';
import { fileInManifest, variablesInManifest } from '../input/configuration/kubernetes-manifest.ts';
import { refusedStart } from '../input/configuration/server-start.ts';

const BALANCER_TARGET = 'the load balancer';

/**
 * Reads a controller's or HAProxy's configuration file: `settingsOf` for `check-config`, and `applied` for `--config`. The
 * parser's `faults` fail the former, and make the latter incomplete, which can simulate the file anyway.
 */
export const configurationFiles: NodeConfiguration<Scenario> = {
  targetOf: (file, text) =>
    isHaproxyFile(file, controllerFileIn(text).text) ? BALANCER_TARGET : 'the controllers',
  separatorOf: (target) => (target === BALANCER_TARGET ? FILE_SEPARATOR : undefined),
  settingsOf(file, content, environment, stored) {
    const { text, mistakes } = controllerFileIn(content);
    if (mistakes !== undefined) return { mistakes };
    if (isHaproxyFile(file, text)) return haproxyFiles.settingsOf(file, text, environment, stored);
    const parsed = parseConfiguration(file, text, environment, variablesInManifest(content));
    if (!parsed.ok) return { mistakes: mistakesOf(parsed.problems) };
    const { faults, noEffect } = parsed;
    const causes = noEffect === null ? [] : [noEffect];
    if (faults.length > 0) return { mistakes: [...causes, ...mistakesOf(faults)] };
    // Kubernetes decodes a manifest, and gives the controller its file in UTF-8.
    const syntax = goSyntaxFindings(text, text === content ? stored?.[0]?.bytes : undefined);
    const refusals = syntax.filter(({ isRefused }) => isRefused).map(({ message }) => message);
    const reasons = [...causes.map(({ message }) => message), ...refusals, ...parsed.start.reasons];
    const start = refusals.length > 0 ? refusedStart(reasons) : { ...parsed.start, reasons };
    const ignored = [
      ...syntax.map(({ isRefused: _isRefused, ...finding }) => finding),
      ...fileFindings(parsed, 'check'),
    ];
    return { value: { ...settingsOf(parsed.configuration), start }, ignored };
  },
  applied(scenario, file, content, environment) {
    const { text, mistakes } = controllerFileIn(content);
    if (mistakes !== undefined) return { mistakes };
    if (isHaproxyFile(file, text)) return haproxyFiles.applied(scenario, file, text, environment);
    const parsed = parseConfiguration(file, text, environment, variablesInManifest(content));
    if (!parsed.ok) return { mistakes: mistakesOf(parsed.problems) };
    const configured = withConfiguration(scenario, parsed.configuration);
    return {
      value: configured,
      ignored: fileFindings(parsed, 'run'),
      findingsIn: (final) => [
        ...assumedDefaults(parsed.configuration, final.cluster?.config ?? {}).map((message) => ({
          message,
          line: 1,
          column: 1,
        })),
        ...shortenedInterval(parsed.configuration, configured, final),
      ],
    };
  },
};

/** Returns the text to judge: the controller's file if the content is a Kubernetes manifest, and otherwise all of it. */
function controllerFileIn(content: string): {
  readonly text: string;
  readonly mistakes?: readonly FileDiagnostic[];
} {
  return { text: content, ...fileInManifest(content) };
}

/**
 * Reports that the runs shorten the file's heartbeat interval. `final` is the scenario after all options: what only
 * these cause is no finding about the file, and is reported as an adjusted setting.
 */
function shortenedInterval(
  { raft }: ControllerConfiguration,
  configured: Scenario,
  final: Scenario,
): readonly FileDiagnostic[] {
  const [byFile, inRuns] = [configured, final].map((scenario) =>
    adjustedSettings(scenario).find(({ key }) => key === 'heartbeatInterval'),
  );
  if (byFile === undefined || inRuns === undefined) return [];
  const message = `the runs use a heartbeatInterval of ${inRuns.value ?? 'their own'}, because Lockstep simulates none above half of leaderLeaseTimeout`;
  return [
    { message, line: 1, column: 1, ...(raft?.heartbeatInterval !== undefined && { incomplete: true }) },
  ];
}

/**
 * Returns the scenario with every controller configured by a file. The defaults are filled in and the
 * features of settings are removed, so that no seed draws a setting. The scenario keeps its own discovery and per-node settings. The
 * controller's address is omitted: it has no effect, and may contain the value of an environment variable,
 * which must not leak into traces or scenario files.
 */
function withConfiguration(scenario: Scenario, configuration: ControllerConfiguration): Scenario {
  const { discovery = {}, ...own } = scenario.cluster?.config ?? {};
  const values = settingValues(
    [],
    (setting) =>
      statedIn(configuration, setting) ??
      (setting.outlastsConfig === true ? statedIn(own, setting) : undefined),
  );
  const stated = SETTINGS.reduce<ControllerConfiguration>(
    (each, setting) => withStated(each, setting, valueIn(values, setting) ?? null),
    {},
  );
  const config = { ...stated, discovery };
  const fixed = SETTING_FEATURE_NAMES.reduce(
    (each, name) =>
      each.chaos?.features?.[name] === undefined
        ? each
        : withSetting(each, ['chaos', 'features', name], undefined),
    scenario,
  );
  return { ...fixed, cluster: { ...scenario.cluster, config } };
}
