import { ifDefined } from '../../sim/format/yaml/if-defined.ts';
import { HOUR, MILLISECOND } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import { BALANCER_MODES, BALANCE_ALGORITHMS, drawsOf } from '../balancer/balancer-settings.ts';
import type { BalanceAlgorithm, BalancerMode } from '../balancer/balancer-settings.ts';
import { quoted } from './diagnostics.ts';
import type { Diagnostics } from './diagnostics.ts';
import { CHECK_OPTIONS } from './health-check.ts';
import { NEUTRAL_DIRECTIVES, UNMODELLED_DIRECTIVES } from './keywords.ts';
import { SECTION_KEYWORDS, lineageOf } from './sections.ts';
import type { Section } from './sections.ts';
import { SERVER_DIRECTIVES, unknown } from './servers.ts';
import type { Server } from './servers.ts';
import { MAX_COUNT, countIn, reject, timeIn } from './values.ts';
import type { Argument } from './values.ts';
import { leadingWords } from './words.ts';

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

const MODELLED = ['timeout check', 'timeout connect', 'balance', 'mode', 'retries', 'option redispatch'];

/** The directives that this or another part of the reader evaluates. */
const READ = [...MODELLED, ...CHECK_OPTIONS, ...SERVER_DIRECTIVES, 'http-check', 'tcp-check'];

const KNOWN = [...READ, ...UNMODELLED_DIRECTIVES.keys(), ...NEUTRAL_DIRECTIVES, ...SECTION_KEYWORDS];

/** The longest time that HAProxy accepts. */
const MAX_TIME = (2 ** 31 - 1) * MILLISECOND;

/** Matches the algorithms of `balance` that depend on the content of a request. */
const BY_CONTENT = /^(?:uri|url_param|hdr|rdp-cookie|hash)\b/;

/** Reads the options of a server. */
export function serverSettingsOf({ options }: Server, diagnostics: Diagnostics): ServerSettings {
  const time = (name: string): Micros | undefined => {
    const argument = options.get(name);
    return argument && timeIn(argument, [MILLISECOND, HOUR], diagnostics);
  };
  const count = (name: string): number | undefined => {
    const argument = options.get(name);
    return argument && countIn(argument, 1, diagnostics);
  };
  const action = options.get('on-marked-down');
  if (action !== undefined && action.value?.text !== 'shutdown-sessions')
    reject(action, 'shutdown-sessions', diagnostics);
  return {
    ...ifDefined('inter', time('inter')),
    ...ifDefined('fastinter', time('fastinter')),
    ...ifDefined('downinter', time('downinter')),
    ...ifDefined('fall', count('fall')),
    ...ifDefined('rise', count('rise')),
    ...(action !== undefined && { shutdownSessions: true }),
  };
}

/** Reads the directives of a backend and of its `defaults`, and warns about those that are not modelled. */
export function backendSettingsOf(backend: Section, diagnostics: Diagnostics): BackendSettings {
  const directives = directivesOf(backend, diagnostics);
  for (const { name, keyword } of directives.values()) {
    const effect = UNMODELLED_DIRECTIVES.get(name);
    if (effect !== undefined) diagnostics.warn(keyword, notModelled(name, effect));
  }
  const [check, connect, balance, mode, retries, redispatch] = MODELLED.map((name) => directives.get(name));
  // A timeout of 0 is none.
  const timeout = (check && timeIn(check, [0, HOUR], diagnostics)) ?? 0;
  const connectTimeout = (connect && timeIn(connect, [0, MAX_TIME], diagnostics)) ?? 0;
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

/** Returns the warning about a keyword whose effect the simulation lacks. */
export function notModelled(name: string, effect: string): string {
  return `\`${name}\` is not modelled: ${effect}`;
}

/** Returns the last occurrence of each directive, without the options that `no` has switched off. */
function directivesOf(backend: Section, diagnostics: Diagnostics): ReadonlyMap<string, Argument> {
  const directives = new Map<string, Argument>();
  for (const statement of lineageOf(backend).flatMap(({ statements }) => statements)) {
    const [keyword] = statement;
    const isOff = keyword.text === 'no' || keyword.text === 'default';
    const words = isOff ? statement.slice(1) : statement;
    const isPair =
      ['option', 'timeout'].includes(words[0]?.text ?? '') || KNOWN.includes(leadingWords(words, 2));
    const name = leadingWords(words, isPair ? 2 : 1);
    if (!KNOWN.includes(name)) diagnostics.warn(keyword, unknown({ ...keyword, text: name }, KNOWN));
    else if (isOff) directives.delete(name);
    else directives.set(name, { name, keyword, value: words[isPair ? 2 : 1] });
  }
  return directives;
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
