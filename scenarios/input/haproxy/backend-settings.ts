import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';
import { HOUR, MILLISECOND, MINUTE, formatDuration } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import {
  BALANCER_MODES,
  BALANCER_PROFILES,
  BALANCE_ALGORITHMS,
  drawsOf,
} from '../../nodes/balancer/balancer-settings.ts';
import type { BalanceAlgorithm, BalancerMode } from '../../nodes/balancer/balancer-settings.ts';
import { quoted } from './diagnostics.ts';
import type { Diagnostics } from './diagnostics.ts';
import { lastDirective } from './directives.ts';
import type { Section } from './sections.ts';
import type { Server } from './servers.ts';
import { MAX_COUNT, countIn, reject, timeIn } from './values.ts';
import type { Argument } from './values.ts';

/** The settings that the options of a server state. */
export interface ServerSettings {
  readonly inter?: Micros;
  readonly fastinter?: Micros;
  readonly downinter?: Micros;
  readonly fall?: number;
  readonly rise?: number;
  readonly shutdownSessions?: true;
}

/** The settings that the directives of a backend state, with the names of a scenario's `balancer`. */
export interface BackendSettings {
  readonly timeout?: Micros;
  readonly connectTimeout?: Micros;
  readonly balance?: BalanceAlgorithm;
  readonly mode?: BalancerMode;
  readonly retries?: number;
  readonly redispatch?: number;
}

/** The directives that {@link backendSettingsOf} reads. */
export const MODELLED_DIRECTIVES: readonly string[] = [
  'timeout check',
  'timeout connect',
  'balance',
  'mode',
  'retries',
  'option redispatch',
];

/** A shorter timeout can expire during a TLS handshake on a healthy network. */
const MIN_TIMEOUT = 100 * MILLISECOND;

/** If checks need longer to follow a change of leader, a unit is probably wrong, as in `inter 2000s`. */
const MAX_SWITCH = 5 * MINUTE;

/** The longest time that HAProxy accepts. */
const MAX_TIME = (2 ** 31 - 1) * MILLISECOND;

/** Matches the algorithms of `balance` that depend on the content of a request. */
const BY_CONTENT = /^(?:uri|url_param|hdr|rdp-cookie|hash)\b/;

/** Reads the options of a server. */
export function serverSettingsOf({ keyword, options }: Server, diagnostics: Diagnostics): ServerSettings {
  const time = (name: string): Micros | undefined => {
    const argument = options.get(name);
    return argument && (name === 'inter' ? timeoutIn : timeIn)(argument, [MILLISECOND, HOUR], diagnostics);
  };
  const count = (name: string): number | undefined => {
    const argument = options.get(name);
    return argument && countIn(argument, 1, diagnostics);
  };
  const action = options.get('on-marked-down');
  if (action !== undefined && action.value?.text !== 'shutdown-sessions')
    reject(action, 'shutdown-sessions', diagnostics);
  const settings: ServerSettings = {
    ...ifDefined('inter', time('inter')),
    ...ifDefined('fastinter', time('fastinter')),
    ...ifDefined('downinter', time('downinter')),
    ...ifDefined('fall', count('fall')),
    ...ifDefined('rise', count('rise')),
    ...(action !== undefined && { shutdownSessions: true }),
  };
  const delay = switchTimeOf(settings);
  if (delay > MAX_SWITCH)
    diagnostics.defect(
      keyword,
      `with these intervals, health checks need up to ${formatDuration(delay)} to follow a change of leader`,
    );
  return settings;
}

/** Returns the longest time until a former leader is marked down and its successor up, if checks take no time. */
function switchTimeOf(settings: ServerSettings): Micros {
  const {
    inter,
    fall,
    rise,
    fastinter = inter,
    downinter = inter,
  } = { ...BALANCER_PROFILES.standard, ...settings };
  return Math.max(inter + (fall - 1) * fastinter, downinter + (rise - 1) * fastinter);
}

/** Reads the directives of a backend and of its `defaults`. */
export function backendSettingsOf(backend: Section, diagnostics: Diagnostics): BackendSettings {
  const [check, connect, balance, mode, retries, redispatch] = MODELLED_DIRECTIVES.map((name) =>
    lastDirective(backend, name),
  );
  if (balance === undefined)
    diagnostics.warn(
      backend.keyword,
      'without `balance`, the simulation uses `roundrobin`, but HAProxy uses `random` since version 3.3',
    );
  // A timeout of 0 is none.
  const timeout = (check && timeoutIn(check, [0, HOUR], diagnostics)) ?? 0;
  const connectTimeout = (connect && timeoutIn(connect, [0, MAX_TIME], diagnostics)) ?? 0;
  return {
    ...(timeout > 0 && { timeout }),
    ...(connectTimeout > 0 && { connectTimeout }),
    ...ifDefined('balance', balance && algorithmIn(balance, diagnostics)),
    ...ifDefined('mode', mode && modeIn(mode, diagnostics)),
    ...ifDefined('retries', retries && countIn(retries, 0, diagnostics)),
    ...ifDefined(
      'redispatch',
      redispatch && (redispatch.value ? countIn(redispatch, -MAX_COUNT, diagnostics) : -1),
    ),
  };
}

/** Reads a time that limits a check or a connection, and reports one that is too short to be safe. */
function timeoutIn(
  argument: Argument,
  range: readonly [Micros, Micros],
  diagnostics: Diagnostics,
): Micros | undefined {
  const time = timeIn(argument, range, diagnostics);
  if (time !== undefined && time > 0 && time < MIN_TIMEOUT) {
    const { name, keyword, value } = argument;
    diagnostics.defect(
      keyword,
      `${quoted(`${name} ${value?.text ?? ''}`)} allows only ${formatDuration(time)}, which a healthy controller can miss`,
    );
  }
  return time;
}

function modeIn(argument: Argument, diagnostics: Diagnostics): BalancerMode | undefined {
  return (
    BALANCER_MODES.find((mode) => mode === argument.value?.text) ??
    reject(argument, 'tcp or http', diagnostics)
  );
}

function algorithmIn(argument: Argument, diagnostics: Diagnostics): BalanceAlgorithm | undefined {
  const text = (argument.value?.text ?? 'roundrobin').replace(/^random\(\)$/, 'random');
  const draws = drawsOf(text);
  if (draws !== null) return `random(${draws})`;
  if (BY_CONTENT.test(text)) {
    const effect = 'simulated requests have no content to choose by, so `source` is used';
    diagnostics.warn(argument.keyword, `${quoted(`balance ${text}`)} is not modelled: ${effect}`);
    return 'source';
  }
  const expected = `one of ${BALANCE_ALGORITHMS.join(', ')}, random(1) to random(99)`;
  return BALANCE_ALGORITHMS.find((each) => each === text) ?? reject(argument, expected, diagnostics);
}
