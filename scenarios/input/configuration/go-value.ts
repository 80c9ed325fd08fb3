import { isMap, isScalar, isSeq } from 'yaml';

/** A value as Go's yaml.v2 parses it: its type, and its text as `%v` prints it. */
export interface GoValue {
  readonly type: 'nil' | 'bool' | 'int' | 'float' | 'string' | 'map' | 'list';
  readonly text: string;
}

/** The plain scalars that yaml.v2 parses as a boolean or as nil, following YAML 1.1. */
const KEYWORDS: readonly (readonly [type: GoValue['type'], text: string, written: RegExp])[] = [
  ['bool', 'true', /^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/],
  ['bool', 'false', /^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/],
  ['nil', '<nil>', /^(~|null|Null|NULL)?$/],
];

/** The tag `!!int`, as the parser resolves it. */
const INT_TAG = 'tag:yaml.org,2002:int';

/** Returns the Go value of a YAML node. */
export function goValueOf(node: unknown): GoValue {
  if (isMap(node)) return { type: 'map', text: 'a mapping' };
  if (isSeq(node)) return { type: 'list', text: 'a list' };
  if (!isScalar(node)) return { type: 'nil', text: '<nil>' };
  const { value, source, type, tag } = node;
  const isPlain = type === undefined || type === 'PLAIN';
  // A string stays a string after its variables are expanded.
  const isReplaced = typeof value === 'string' && source !== undefined && value !== source;
  if (typeof value === 'string' && (!isPlain || isReplaced || (tag !== undefined && tag !== INT_TAG)))
    return { type: 'string', text: value };
  return plainValue(source ?? (typeof value === 'number' ? String(value) : ''));
}

/**
 * Replaces each integer with the value that Go parses, for forms such as `1_000`, `0x10` and the octal `010`.
 */
export function normalizeIntegers(node: unknown): void {
  if (isMap(node)) for (const { value } of node.items) normalizeIntegers(value);
  else if (isSeq(node)) node.items.forEach(normalizeIntegers);
  else if (isScalar(node)) {
    const { type, text } = goValueOf(node);
    if (type !== 'int') return;
    node.value = Number(text);
    node.source = text;
  }
}

/** Returns the Go value of a text without quotation marks. */
export function plainValue(written: string): GoValue {
  const keyword = KEYWORDS.find(([, , pattern]) => pattern.test(written));
  if (keyword !== undefined) return { type: keyword[0], text: keyword[1] };
  const digits = written.replaceAll('_', '');
  if (/^[-+]?(0|[1-9]\d*|0x[\da-f]+|0b[01]+|0o?[0-7]+)$/i.test(digits)) {
    const sign = digits.startsWith('-') ? -1 : 1;
    const size = digits.replace(/^[-+]/, '').replace(/^0(?=[0-7])/, '0o');
    return { type: 'int', text: String(sign * Number(size)) };
  }
  if (/^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i.test(digits))
    return { type: 'float', text: String(Number(digits)) };
  return { type: 'string', text: written };
}

/** The number of nanoseconds in each unit of a Go duration, such as `ms` or `h`. */
const UNITS: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3600e9,
};

/** The exclusive upper bound of a Go duration, in nanoseconds. */
const MAX_DURATION_NANOS = 9_223_372_036_854_775_808;

/** Parses a duration into nanoseconds, as Go's `time.ParseDuration` does. Returns null if it is invalid. */
export function goDuration(text: string): number | null {
  if (/^[-+]?0$/.test(text)) return 0;
  if (!/^[-+]?((\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+$/.test(text)) return null;
  let sum = 0;
  for (const [, count = '', unit = ''] of text.matchAll(/([\d.]+)([a-zµμ]+)/g))
    sum += Number(count) * (UNITS[unit] ?? 0);
  if (sum >= MAX_DURATION_NANOS) return null;
  return text.startsWith('-') ? -sum : sum;
}
