import { formatCount } from '../../../sim/format/text/number-format.ts';
import { HOUR, formatDuration } from '../../../sim/index.ts';
import type {
  FileDiagnostic,
  NodeConfiguration,
  NodeSettings,
  Reading,
  SettingLine,
  Variables,
} from '../../../sim/index.ts';
import { BALANCER_PROFILES, DEFAULT_RETRIES } from '../../nodes/balancer/balancer-settings.ts';
import { optionalRange, omitUndefined } from '../../runs/shrink/settings.ts';
import type { BalancerKeys } from '../file/balancer-schema.ts';
import type { Scenario } from '../file/scenario.ts';
import { sizeFindings, withSizeOf } from './cluster-size.ts';
import { quoted } from './diagnostics.ts';
import { CHECK_OUTCOMES, readHaproxy } from './read-haproxy.ts';
import type { HaproxyBackend } from './read-haproxy.ts';
import { misreadBytes, removedKeywords } from './refused-files.ts';
import { FILE_SEPARATOR, SECTION_KEYWORDS } from './sections.ts';

/** Matches a line that starts a section. A YAML key has a colon instead. */
const HEADER = new RegExp(
  `^[^\\S\\n]*(?:${SECTION_KEYWORDS.join('|')}|\\.if)(?![^\\s#])(?![^\\S\\n]*:)`,
  'im',
);

/** Whether a file is meant for HAProxy, and not for a controller, whose YAML may contain any text. */
export function isHaproxyFile(file: string, text: string): boolean {
  const [first = ''] = /^[^\S\n]*[^\s#].*/m.exec(text) ?? [];
  return /haproxy[^/\\]*\.cfg$/i.test(file) || HEADER.test(/\.ya?ml$/i.test(file) ? first : text);
}

/** Reads an HAProxy configuration. A scenario gets it as its `balancer`, through which all clients go. */
export const haproxyFiles: NodeConfiguration<Scenario> = {
  settingsOf(_file, text, environment = {}, stored = []) {
    const reading = readFiles(text, environment);
    if (!('value' in reading)) return reading;
    const removed = removedKeywords(text, environment);
    // A removed keyword needs no doubt beside it, which the user could accept. Only runs have properties to rule out.
    const others = (reading.ignored ?? [])
      .filter((finding) => !removed.some(({ line }) => line === finding.line))
      .map(({ rulesOut: _rulesOut, ...finding }) => finding);
    const ignored = [...stored.flatMap(misreadBytes), ...removed, ...others];
    return { value: settingsOf(reading.value, ignored), ignored };
  },
  applied(scenario, _file, text, environment) {
    const reading = readFiles(text, environment);
    if (!('value' in reading)) return reading;
    if (scenario.system !== 'controllers') {
      const message = `HAProxy needs controllers, and the scenario ${scenario.name} has plain Raft members: try --scenario leader-failover`;
      return { mistakes: [{ message, line: 1, column: 1 }] };
    }
    const workload = { ...scenario.workload, through: 'balancer' } as const;
    const backend = reading.value;
    const sized = withSizeOf(backend, scenario);
    return {
      ...reading,
      value: { ...sized, balancer: balancerKeysOf(backend), workload },
      findingsIn: (final, { nodes }) => sizeFindings(backend, final, nodes, sized !== scenario),
    };
  },
};

/** Reads one file, or several with a separator after each. HAProxy refuses a file whose last line has no line feed. */
function readFiles(text: string, environment: Variables | undefined): Reading<HaproxyBackend> {
  const reading = readHaproxy(text, environment);
  if (!('value' in reading)) return reading;
  const message = 'HAProxy does not start, because the last line of the file has no line feed';
  const lines = text.split(/\r?\n|\r/);
  const unfinished = lines.flatMap((line, at): FileDiagnostic[] => {
    const isLast = (lines[at + 1] ?? FILE_SEPARATOR) === FILE_SEPARATOR && line !== FILE_SEPARATOR;
    return isLast && line !== ''
      ? [{ message, line: at + 1, column: line.length + 1, incomplete: true }]
      : [];
  });
  return { ...reading, ignored: [...(reading.ignored ?? []), ...unfinished] };
}

/** HAProxy's defaults. */
const DEFAULTS = {
  ...BALANCER_PROFILES.standard,
  balance: 'roundrobin',
  mode: 'tcp',
  shutdownSessions: false,
  retries: DEFAULT_RETRIES,
  redispatch: 0,
} as const;

/** Returns a backend as the `balancer` of a scenario. It has all defaults, so that no seed draws a setting. */
function balancerKeysOf({ stated, check, tls }: HaproxyBackend): BalancerKeys {
  const all = { ...DEFAULTS, ...stated };
  return omitUndefined<BalancerKeys>({
    ...all,
    inter: optionalRange(all.inter),
    fastinter: optionalRange(all.fastinter),
    downinter: optionalRange(all.downinter),
    fall: optionalRange(all.fall),
    rise: optionalRange(all.rise),
    timeout: optionalRange(all.timeout),
    // No client waits for longer than a scenario accepts here.
    connectTimeout: optionalRange(all.connectTimeout && Math.min(all.connectTimeout, HOUR)),
    check,
    handshakes: true,
    ...tls,
  });
}

const TIMES = ['inter', 'fastinter', 'downinter', 'timeout', 'connectTimeout'] as const;
const OTHERS = ['fall', 'rise', 'balance', 'mode', 'shutdownSessions', 'retries', 'redispatch'] as const;

/** Returns the effective settings of a backend for `check-config`, with the names of a scenario's keys. */
function settingsOf(
  { name, passes, check, stated, controllers, accepted }: HaproxyBackend,
  findings: readonly FileDiagnostic[],
): NodeSettings {
  const inter = stated.inter ?? DEFAULTS.inter;
  const all = { ...DEFAULTS, fastinter: inter, downinter: inter, ...stated };
  const values = [
    ['check', check] as const,
    ...TIMES.map((key) => [key, all[key] === undefined ? null : formatDuration(all[key])] as const),
    ...OTHERS.map((key) => [key, all[key]] as const),
  ];
  const lines = values.map(([key, value]): SettingLine => {
    return {
      name: `balancer.${key}`,
      value: String(value ?? 'none'),
      stated: key === 'check' || key in stated,
    };
  });
  const isMet = !findings.some(({ incomplete }) => incomplete);
  const failure =
    passes === 'leader' ? 'clients may not reach the leader' : `HAProxy ${CHECK_OUTCOMES[passes]}`;
  const size = controllers === null ? '' : ` of ${formatCount(controllers, 'controller')}`;
  const proviso = accepted === 0 ? '' : `, given ${formatCount(accepted, 'accepted line')}`;
  const reach =
    passes === 'all'
      ? `are spread over the running ones${size || ' of the controllers'}`
      : `reach the leader${size}`;
  const outcome = isMet ? `clients ${reach}${proviso}` : failure;
  return {
    settings: { backend: name, passes, controllers, balancer: Object.fromEntries<unknown>(values) },
    lines,
    purpose: { isMet, summary: `with the backend ${quoted(name)}, ${outcome}` },
    advice: 'Lockstep validates only the values that it uses, so run `haproxy -c` too.',
  };
}
