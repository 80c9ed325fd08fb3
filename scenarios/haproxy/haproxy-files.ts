import { HOUR, formatDuration } from '../../sim/index.ts';
import type { NodeConfiguration, NodeSettings, SettingLine } from '../../sim/index.ts';
import { BALANCER_PROFILES, DEFAULT_RETRIES } from '../balancer/balancer-settings.ts';
import { optionalRange, omitUndefined } from '../shrink/settings.ts';
import type { BalancerKeys } from '../file/balancer-schema.ts';
import type { Scenario } from '../file/scenario.ts';
import { quoted } from './diagnostics.ts';
import { CHECK_OUTCOMES, readHaproxy } from './read-haproxy.ts';
import type { HaproxyBackend } from './read-haproxy.ts';
import { SECTION_KEYWORDS } from './sections.ts';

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
  settingsOf(_file, text, environment) {
    const reading = readHaproxy(text, environment);
    return 'value' in reading ? { ...reading, value: settingsOf(reading.value) } : reading;
  },
  applied(scenario, _file, text, environment) {
    const reading = readHaproxy(text, environment);
    if (!('value' in reading)) return reading;
    if (scenario.system !== 'controllers') {
      const message = `HAProxy needs controllers, and the scenario ${scenario.name} has plain Raft members: try --scenario leader-failover`;
      return { mistakes: [{ message, line: 1, column: 1 }] };
    }
    const workload = { ...scenario.workload, through: 'balancer' } as const;
    const value = { ...scenario, balancer: balancerKeysOf(reading.value), workload };
    const { passes, defect } = reading.value;
    if (defect !== undefined)
      return { ...reading, value, noEffect: `the file's servers are not simulated as stated: ${defect}` };
    if (passes === 'leader' || passes === 'all') return { ...reading, value };
    const noEffect = `the file's health check is not simulated: with it, HAProxy ${CHECK_OUTCOMES[passes]}`;
    return { ...reading, value, noEffect };
  },
};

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
function balancerKeysOf({ stated, check }: HaproxyBackend): BalancerKeys {
  const all = { ...DEFAULTS, ...stated };
  return omitUndefined<BalancerKeys>({
    ...all,
    inter: optionalRange(all.inter),
    fastinter: optionalRange(all.fastinter),
    downinter: optionalRange(all.downinter),
    fall: optionalRange(all.fall),
    rise: optionalRange(all.rise),
    timeout: optionalRange(all.timeout),
    // `inter` and the delay of a retry limit it, so a longer time than a scenario accepts makes no difference.
    connectTimeout: optionalRange(all.connectTimeout && Math.min(all.connectTimeout, HOUR)),
    check,
  });
}

const TIMES = ['inter', 'fastinter', 'downinter', 'timeout', 'connectTimeout'] as const;
const OTHERS = ['fall', 'rise', 'balance', 'mode', 'shutdownSessions', 'retries', 'redispatch'] as const;

/** Returns the effective settings of a backend for `check-config`, with the names of a scenario's keys. */
function settingsOf({ name, passes, check, stated, defect }: HaproxyBackend): NodeSettings {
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
  return {
    settings: { backend: name, passes, balancer: Object.fromEntries<unknown>(values) },
    lines,
    purpose: {
      isMet: passes === 'leader' && defect === undefined,
      summary: `with the backend ${quoted(name)}, ${defect ?? `HAProxy ${CHECK_OUTCOMES[passes]}`}`,
    },
  };
}
