import { isMap, isNode, isScalar, isSeq } from 'yaml';
import type { Node, YAMLMap } from 'yaml';
import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { nearestAddress, SCHEMES } from './address-schema.ts';
import { goDuration, goValueOf } from './go-value.ts';
import type { GoValue } from './go-value.ts';
import { keyIn, valueIn } from './key-in.ts';

/** Matches the host names that Go's `url.Parse` accepts unchanged. */
const HOST = /^[\w.~!$&'()*+,;=<>"\-\u0080-\uffff]*$/;

/** A rule for the values that OpenZiti accepts for a key. Any other value prevents its start, unless stated otherwise. */
export type ValueRule =
  | { readonly is: 'anything' | 'text' | 'truth' | 'address' | 'host' | 'host and port' }
  /** An integer. `orFloat`: it may also be written as a float, such as `4.0`. */
  | {
      readonly is: 'number';
      readonly from?: number;
      readonly to?: number;
      readonly elseDefault?: true;
      readonly orFloat?: true;
    }
  /** A float. `range` describes the values for which `accepts` is true. */
  | { readonly is: 'decimal'; readonly accepts?: (value: number) => boolean; readonly range?: string }
  /**
   * A duration, with bounds in nanoseconds. With `text`, it must be a string, so even 0 needs a unit. With
   * `elseDefault`, a value that is no string is ignored.
   */
  | {
      readonly is: 'duration';
      readonly from?: number;
      readonly to?: number;
      readonly text?: true;
      readonly elseDefault?: true;
    }
  | { readonly is: 'word'; readonly choices: readonly string[]; readonly anyCase?: true }
  /** One of some words. OpenZiti starts with any other value too, and ignores it. */
  | { readonly is: 'known word'; readonly choices: readonly string[] }
  /**
   * A mapping. With `orNothing`, the key may have no value. With `elseIgnored`, any other kind of value is
   * ignored.
   */
  | {
      readonly is: 'section';
      readonly keys: readonly NamedKey[];
      /** Set if `keys` has every key that OpenZiti reads (`listed`), or if Lockstep's own schema knows them (`schema`). */
      readonly knownKeys?: 'listed' | 'schema';
      readonly orNothing?: true;
      readonly elseIgnored?: true;
    }
  /** A mapping whose keys the user chooses. Any other kind of value is ignored. */
  | { readonly is: 'entries'; readonly of: ValueRule }
  | { readonly is: 'list'; readonly of: ValueRule; readonly atLeastOne?: true; readonly elseIgnored?: true };

/**
 * The rule for one key of a section. `needed` describes a required key, which is optional only if its sibling
 * `unless` is present. The key is not read if `overriddenBy`, a path with dots from its section, is present.
 */
export type KeyRule = ValueRule & {
  readonly needed?: string;
  readonly unless?: string;
  readonly overriddenBy?: string;
  /** The key is read only if this sibling has one of these values. */
  readonly onlyIf?: { readonly sibling: string; readonly values: readonly string[] };
  /** The sibling that this integer must not exceed, and the defaults of both. */
  readonly atMost?: { readonly sibling: string; readonly defaults: readonly [own: number, sibling: number] };
};

/** A key of a section, with its name. */
export type NamedKey = readonly [name: string, key: KeyRule];

/** The context of a validation against OpenZiti's rules. */
export interface ValidationContext {
  /**
   * Collects the missing keys without which OpenZiti does not start, in the order in which it checks them.
   */
  readonly missing: string[];
  /** Collects the paths of the keys that have no rule, in sections that may have further keys. */
  readonly unchecked: string[];
  /** The nodes whose values are unknown, because they refer to an unset variable. */
  readonly unknown: ReadonlySet<unknown>;
}

/** The kinds of value that a variable can never supply, because its expansion is always a string. */
const NEVER_TEXT: readonly ValueRule['is'][] = ['number', 'decimal', 'truth'];

/** Validates a value against its rule. It reports problems at their locations, and collects missing keys. */
export function validateValue(
  rule: ValueRule,
  node: Node | undefined,
  location: YamlLocation,
  context: ValidationContext,
): void {
  if (context.unknown.has(node) && !NEVER_TEXT.includes(rule.is)) return;
  const { type } = goValueOf(node);
  if (rule.is === 'section') {
    if (isMap(node)) {
      validateKeys(rule.keys, node, location, context);
      noteOtherKeys(rule, node, location, context);
    } else if (rule.elseIgnored !== true && !(rule.orNothing === true && type === 'nil')) {
      const names = rule.keys.map(([name]) => name).join(', ');
      reportProblem(node, location, { expected: `a section${names === '' ? '' : `: { ${names} }`}` });
    }
  } else if (rule.is === 'entries') {
    for (const { key, value } of isMap(node) ? node.items : [])
      if (isScalar(key) && isNode(value))
        validateValue(rule.of, value, location.key(String(key.value)), context);
  } else if (rule.is === 'list') {
    if (isSeq(node) && (node.items.length > 0 || rule.atLeastOne !== true))
      node.items.forEach((item, index) => {
        validateValue(rule.of, isNode(item) ? item : undefined, location.item(index), context);
      });
    else if (rule.elseIgnored !== true) reportProblem(node, location, { expected: 'a non-empty list' });
  } else if (rule.is === 'known word') noteUnknownWord(rule.choices, node, location);
  else {
    const value = goValueOf(node);
    const problem = validateScalar(rule, value);
    if (problem !== null) reportProblem(node, location, missingQuotesProblem(rule, node, value) ?? problem);
  }
}

function noteUnknownWord(choices: readonly string[], node: Node | undefined, location: YamlLocation): void {
  const { text } = goValueOf(node);
  if (node === undefined || choices.includes(text)) return;
  const nearest = closestMatch(text, choices);
  const hint = nearest === null ? '' : `; did you mean ${nearest}?`;
  location.ignore(node, `OpenZiti ignores the unknown value ${location.quote(node)}${hint}`);
}

/** Warns of the keys of a section that OpenZiti does not read. If not all that it reads are known, it collects them instead. */
function noteOtherKeys(
  { keys, knownKeys }: Extract<ValueRule, { is: 'section' }>,
  section: YAMLMap,
  location: YamlLocation,
  context: ValidationContext,
): void {
  if (knownKeys === 'schema') return;
  const names = keys.map(([name]) => name);
  for (const { key } of section.items) {
    if (!isScalar(key) || key.value === '<<' || typeof key.value === 'symbol') continue;
    const name = String(key.value);
    if (names.includes(name)) continue;
    const nearest = closestMatch(name, names);
    const hint = nearest === null ? '' : `; did you mean ${nearest}?`;
    if (knownKeys === 'listed')
      location.ignore(key, `the unknown key ${location.quote(key)} is ignored${hint}`);
    else context.unchecked.push(location.key(name).path);
  }
}

function validateKeys(
  keys: readonly NamedKey[],
  node: Node,
  location: YamlLocation,
  context: ValidationContext,
): void {
  for (const [name, key] of keys) {
    if (key.overriddenBy !== undefined && valueIn(node, ...key.overriddenBy.split('.')) !== undefined)
      continue;
    if (key.onlyIf?.values.includes(goValueOf(valueIn(node, key.onlyIf.sibling)).text) === false) continue;
    const found = keyIn(node, name);
    const at = location.key(name);
    if (found !== undefined) validateValue(key, found.value, at, context);
    else if (key.needed !== undefined && (key.unless === undefined || keyIn(node, key.unless) === undefined))
      context.missing.push(`${at.path} is missing: ${key.needed}`);
    if (key.atMost !== undefined)
      validateOrder([name, key.atMost.sibling], key.atMost.defaults, node, location);
  }
}

/** Reports an integer that exceeds its sibling, at the first of the two that the file states. */
function validateOrder(
  names: readonly [string, string],
  defaults: readonly [number, number],
  section: Node,
  location: YamlLocation,
): void {
  const nodes = names.map((name) => valueIn(section, name));
  const [min = defaults[0], max = defaults[1]] = nodes.map((node) => node && Number(goValueOf(node).text));
  if (!(min > max)) return;
  if (nodes[0] === undefined)
    reportProblem(nodes[1], location.key(names[1]), { expected: `at least ${names[0]}, which is ${min}` });
  else reportProblem(nodes[0], location.key(names[0]), { expected: `at most ${names[1]}, which is ${max}` });
}

/** The expected value, and a suggested correction. */
interface Problem {
  readonly expected: string;
  readonly nearest?: string;
}

function reportProblem(node: Node | undefined, location: YamlLocation, { expected, nearest }: Problem): void {
  if (node === undefined) return;
  location.report(node, {
    expected: `${expected} (OpenZiti does not start otherwise)`,
    nearest: nearest ?? null,
  });
}

/** A rule for a scalar value. */
type ScalarRule = Exclude<ValueRule, { is: 'section' | 'entries' | 'list' | 'known word' }>;

/**
 * Returns a specific problem for a valid word that YAML 1.1 parses as a boolean because it lacks quotation
 * marks.
 */
function missingQuotesProblem(
  rule: ScalarRule,
  node: Node | undefined,
  { type, text }: GoValue,
): Problem | null {
  const written = isScalar(node) && type === 'bool' ? (node.source ?? '') : '';
  if (written === '' || validateScalar(rule, { type: 'string', text: written }) !== null) return null;
  return {
    expected: `quotation marks around it, without which it is the boolean ${text}`,
    nearest: `"${written}"`,
  };
}

/** Validates a scalar against its rule. Returns the problem, or null if it is valid. */
function validateScalar(rule: ScalarRule, { type, text }: GoValue): Problem | null {
  switch (rule.is) {
    case 'anything':
      return null;
    case 'text':
      if (type === 'string') return null;
      return { expected: 'a string', ...(type === 'int' ? { nearest: `"${text}"` } : {}) };
    case 'truth':
      return type === 'bool' ? null : { expected: 'true or false, without quotation marks' };
    case 'decimal':
      if (type === 'float')
        return rule.accepts?.(Number(text)) === false ? { expected: rule.range ?? '' } : null;
      return {
        expected: 'a number with a decimal point',
        ...(type === 'int' ? { nearest: `${text}.0` } : {}),
      };
    case 'number': {
      const { from = -Infinity, to = Infinity, elseDefault, orFloat } = rule;
      const isWholeFloat = type === 'float' && Number.isSafeInteger(Number(text));
      if (type !== 'int' && !(orFloat === true && isWholeFloat))
        return elseDefault === true
          ? null
          : {
              expected: 'a whole number, without quotation marks or a variable',
              ...(/^\d+$/.test(text) ? { nearest: text } : {}),
            };
      if (Number(text) >= from && Number(text) <= to) return null;
      return {
        expected: from === to ? String(to) : to === Infinity ? `at least ${from}` : `${from} to ${to}`,
      };
    }
    case 'duration': {
      const { from = -Infinity, to = Infinity } = rule;
      if (rule.elseDefault === true && type !== 'string') return null;
      const length = rule.text === true && type !== 'string' ? null : goDuration(text);
      if (length === null) {
        const nearest = type === 'int' ? `${text}s` : text.replace(/\s/g, '');
        return { expected: 'a duration with its unit', ...(goDuration(nearest) === null ? {} : { nearest }) };
      }
      if (length < from) return { expected: from < 1e6 ? 'more than zero' : `at least ${from / 1e6}ms` };
      return length > to ? { expected: `at most ${to / 60e9}m` } : null;
    }
    case 'word': {
      const { choices, anyCase } = rule;
      const written = anyCase === true ? text.trim().toLowerCase() : text;
      if (choices.includes(written)) return null;
      const nearest =
        closestMatch(written, choices) ??
        choices.find(
          (choice) => written.startsWith(choice) || (written.length > 1 && choice.startsWith(written)),
        );
      const expected = [choices.slice(0, -1).join(', '), choices.at(-1)].filter(Boolean).join(' or ');
      return { expected, ...(nearest === undefined ? {} : { nearest }) };
    }
    case 'address': {
      const [, scheme, port] = /^([a-z]+):[^/]*:(\d{1,5})$/.exec(text) ?? [];
      const isKnown = SCHEMES.some((each) => each === scheme) && Number(port) <= 65_535;
      if (type === 'string' && (text === '' || isKnown)) return null;
      const nearest = nearestAddress(text);
      return {
        expected: 'an address such as tls:ctrl1.example:1280',
        ...(nearest === null ? {} : { nearest }),
      };
    }
    case 'host': {
      if (type === 'nil' || (type === 'string' && HOST.test(text))) return null;
      if (type !== 'string') return { expected: 'a string', nearest: `"${text}"` };
      const [, host = ''] = /^(?:\w+:\/\/)?([^\s:/]+)(?::\d*)?(?:\/.*)?$/.exec(text) ?? [];
      return {
        expected: 'a host name alone, without a scheme or a port',
        ...(HOST.test(host) && host !== '' ? { nearest: host } : {}),
      };
    }
    case 'host and port': {
      if (type === 'string' && isHostAndPort(text.trim())) return null;
      // Strip the scheme and path of a URL or address, to suggest a correction.
      const nearest = text.trim().replace(/^\w+:(\/\/)?|\/.*$/g, '');
      return {
        expected: 'a host and a port, such as ctrl1.example:1280',
        ...(isHostAndPort(nearest) ? { nearest } : {}),
      };
    }
  }
}

function isHostAndPort(text: string): boolean {
  const [, host = '', port = ''] = /^(\[[^\]]*\]|[^:/]*):(\d+)$/.exec(text) ?? [];
  return host !== '' && Number(port) >= 1 && Number(port) <= 65_535;
}
