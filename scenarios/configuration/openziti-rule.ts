import { isMap, isNode, isScalar, isSeq } from 'yaml';
import type { Node } from 'yaml';
import { nearestWord } from '../../sim/format/yaml/nearest-word.ts';
import type { YamlLocation } from '../../sim/format/yaml/place.ts';
import { nearestAddress, SCHEMES } from './address-shape.ts';
import { goDuration, goValueOf } from './go-value.ts';
import type { GoValue } from './go-value.ts';
import { keyIn } from './key-in.ts';

/** What Go's `url.Parse` leaves as it is in the place of a host. */
const HOST = /^[\w.~!$&'()*+,;=<>"\-\u0080-\uffff]*$/;

/** What OpenZiti takes as a value. Whatever else stands there keeps it from starting. */
export type Rule =
  | { readonly is: 'anything' | 'text' | 'truth' | 'address' | 'host' | 'host and port' }
  /** An integer. `orFloat`: it may also be written as a float, such as `4.0`. */
  | {
      readonly is: 'number';
      readonly from?: number;
      readonly to?: number;
      readonly elseDefault?: true;
      readonly orFloat?: true;
    }
  | { readonly is: 'decimal' }
  /** In nanoseconds. `text`: a number without a unit is no text, not even 0. */
  | { readonly is: 'duration'; readonly from?: number; readonly to?: number; readonly text?: true }
  | { readonly is: 'word'; readonly words: readonly string[]; readonly anyCase?: true }
  /** `orNothing`: the key may stand there without a value. `elseIgnored`: so may anything that is no section. */
  | {
      readonly is: 'section';
      readonly keys: readonly NamedKey[];
      readonly orNothing?: true;
      readonly elseIgnored?: true;
    }
  | { readonly is: 'list'; readonly of: Rule; readonly atLeastOne?: true; readonly elseIgnored?: true };

/**
 * `needed`: what it is for, if OpenZiti does not start without it, or without the key `unless` beside it. `overriddenBy`: a key
 * beside which this one is not read.
 */
export type Key = Rule & {
  readonly needed?: string;
  readonly unless?: string;
  readonly overriddenBy?: string;
};

/** A key of a section, with its name. */
export type NamedKey = readonly [name: string, key: Key];

/** Takes what is wrong by these rules. */
export interface Verdicts {
  /** Keys without which OpenZiti does not start, in the order in which it looks for them. */
  readonly missing: string[];
  /** Values that cannot be told, because a variable is not set here. */
  readonly unknown: ReadonlySet<unknown>;
}

/** What a variable cannot stand for: what it is replaced with stays a text. */
const NEVER_TEXT: readonly Rule['is'][] = ['number', 'decimal', 'truth'];

/** Holds a value against its rule: complains at its place, and collects what is missing. */
export function judge(rule: Rule, node: Node | undefined, place: YamlLocation, verdicts: Verdicts): void {
  if (verdicts.unknown.has(node) && !NEVER_TEXT.includes(rule.is)) return;
  const { type } = goValueOf(node);
  if (rule.is === 'section') {
    if (isMap(node)) judgeKeys(rule.keys, node, place, verdicts);
    else if (rule.elseIgnored !== true && !(rule.orNothing === true && type === 'nil')) {
      const names = rule.keys.map(([name]) => name).join(', ');
      complain(node, place, { expected: `a section${names === '' ? '' : `: { ${names} }`}` });
    }
  } else if (rule.is === 'list') {
    if (isSeq(node) && (node.items.length > 0 || rule.atLeastOne !== true))
      node.items.forEach((item, index) => {
        judge(rule.of, isNode(item) ? item : undefined, place.item(index), verdicts);
      });
    else if (rule.elseIgnored !== true) complain(node, place, { expected: 'a non-empty list' });
  } else {
    const value = goValueOf(node);
    const complaint = complaintOf(rule, value);
    if (complaint !== null) complain(node, place, quotedInstead(rule, node, value) ?? complaint);
  }
}

function judgeKeys(keys: readonly NamedKey[], node: Node, place: YamlLocation, verdicts: Verdicts): void {
  for (const [name, key] of keys) {
    if (key.overriddenBy !== undefined && keyIn(node, key.overriddenBy) !== undefined) continue;
    const found = keyIn(node, name);
    const at = place.key(name);
    if (found !== undefined) judge(key, found.value, at, verdicts);
    else if (key.needed !== undefined && (key.unless === undefined || keyIn(node, key.unless) === undefined))
      verdicts.missing.push(`${at.path} is missing: ${key.needed}`);
  }
}

/** What should stand there instead, and what was probably meant. */
interface Problem {
  readonly expected: string;
  readonly nearest?: string;
}

function complain(node: Node | undefined, place: YamlLocation, { expected, nearest }: Problem): void {
  if (node === undefined) return;
  place.report(node, {
    expected: `${expected} (OpenZiti does not start otherwise)`,
    nearest: nearest ?? null,
  });
}

/** A rule for a value that holds no others. */
type PlainRule = Exclude<Rule, { is: 'section' | 'list' }>;

/** What is wrong if the word is right, but YAML 1.1 takes it for something else where it stands without quotation marks. */
function quotedInstead(rule: PlainRule, node: Node | undefined, { type, text }: GoValue): Problem | null {
  const written = isScalar(node) && type === 'bool' ? (node.source ?? '') : '';
  if (written === '' || complaintOf(rule, { type: 'string', text: written }) !== null) return null;
  return {
    expected: `quotation marks around it, without which it is the boolean ${text}`,
    nearest: `"${written}"`,
  };
}

/** Null if the value is right. */
function complaintOf(rule: PlainRule, { type, text }: GoValue): Problem | null {
  switch (rule.is) {
    case 'anything':
      return null;
    case 'text':
      if (type === 'string') return null;
      return { expected: 'a string', ...(type === 'int' ? { nearest: `"${text}"` } : {}) };
    case 'truth':
      return type === 'bool' ? null : { expected: 'true or false, without quotation marks' };
    case 'decimal':
      if (type === 'float') return null;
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
      const length = rule.text === true && type !== 'string' ? null : goDuration(text);
      if (length === null)
        return { expected: 'a duration with its unit', ...(type === 'int' ? { nearest: `${text}s` } : {}) };
      if (length < from) return { expected: from < 1e6 ? 'more than zero' : `at least ${from / 1e6}ms` };
      return length > to ? { expected: `at most ${to / 60e9}m` } : null;
    }
    case 'word': {
      const { words, anyCase } = rule;
      const written = anyCase === true ? text.trim().toLowerCase() : text;
      if (words.includes(written)) return null;
      const nearest =
        nearestWord(written, words) ??
        words.find((word) => written.startsWith(word) || (written.length > 1 && word.startsWith(written)));
      const expected = `${words.slice(0, -1).join(', ')} or ${words.at(-1) ?? ''}`;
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
      // Of a URL or an address with its scheme.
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
