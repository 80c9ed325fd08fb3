import { isMap, isScalar, isSeq } from 'yaml';

/** A value as a program in Go has it after yaml.v2 has read it: its type, and what `%v` prints of it. */
export interface GoValue {
  readonly type: 'nil' | 'bool' | 'int' | 'float' | 'string' | 'map' | 'list';
  readonly text: string;
}

/** Plain words that yaml.v2 takes for a truth value or for nothing, as YAML 1.1 does. */
const WORDS: readonly (readonly [type: GoValue['type'], text: string, written: RegExp])[] = [
  ['bool', 'true', /^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/],
  ['bool', 'false', /^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/],
  ['nil', '<nil>', /^(~|null|Null|NULL)?$/],
];

/** What a node of the YAML becomes in Go. */
export function goValueOf(node: unknown): GoValue {
  if (isMap(node)) return { type: 'map', text: 'a mapping' };
  if (isSeq(node)) return { type: 'list', text: 'a list' };
  if (!isScalar(node)) return { type: 'nil', text: '<nil>' };
  const { value, source, type, tag } = node;
  const isPlain = type === undefined || type === 'PLAIN';
  // A variable is replaced in a text, which stays one.
  const isReplaced = typeof value === 'string' && source !== undefined && value !== source;
  if (typeof value === 'string' && (!isPlain || isReplaced || (tag !== undefined && tag !== '!!int')))
    return { type: 'string', text: value };
  return plainValue(source ?? (typeof value === 'number' ? String(value) : ''));
}

/** Gives whole numbers the value that they have in Go: `1_000`, `0x10` and `010`, which is eight. */
export function countAsGo(node: unknown): void {
  if (isMap(node)) for (const { value } of node.items) countAsGo(value);
  else if (isSeq(node)) node.items.forEach(countAsGo);
  else if (isScalar(node)) {
    const { type, text } = goValueOf(node);
    if (type !== 'int') return;
    node.value = Number(text);
    node.source = text;
  }
}

function plainValue(written: string): GoValue {
  const word = WORDS.find(([, , pattern]) => pattern.test(written));
  if (word !== undefined) return { type: word[0], text: word[1] };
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

/** Nanoseconds in each unit. */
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

/** The longest duration of Go. */
const MAX_DURATION_NANOS = 9_223_372_036_854_775_808;

/** Nanoseconds of a duration, as `time.ParseDuration` reads it; null for anything else. */
export function goDuration(text: string): number | null {
  if (/^[-+]?0$/.test(text)) return 0;
  if (!/^[-+]?((\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+$/.test(text)) return null;
  let sum = 0;
  for (const [, count = '', unit = ''] of text.matchAll(/([\d.]+)([a-zµμ]+)/g))
    sum += Number(count) * (UNITS[unit] ?? 0);
  if (sum >= MAX_DURATION_NANOS) return null;
  return text.startsWith('-') ? -sum : sum;
}
