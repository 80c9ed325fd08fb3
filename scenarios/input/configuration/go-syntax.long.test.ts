import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { isMap, isSeq } from 'yaml';
import { readYaml } from '../../../sim/format/yaml/yaml-source.ts';
import { goSyntaxFindings } from './go-syntax.ts';
import { goValueOf } from './go-value.ts';

const FILE = `v: 3
base: &base { a: 1s, b: [x, "y z"] }
cluster:
  # slow links
  a: 7s
  c: 'quoted'

  d: *base
web:
  - name: one
    apis:
      - x
text: |
  line
end: {
  a: tls:host:1,
  b: 2 }
`;

/** The texts that are inserted into the file, at each of its positions. */
const INSERTIONS = [
  ...[
    '\t',
    ' ',
    '\n',
    '\r',
    '\r\n',
    '\t\n',
    '\n\t',
    '\n \t',
    '\n   \t',
    '\n      \t',
    '\t# c\n',
    ' # c\n',
    '\n\t# c\n',
  ],
  ...['\0', '\x07', '\x1B', '\x7F', '\x85', '\x9F', '\xA0', '\u2028', '\uFEFF', '\uFFFF', 'ü', '😀'],
  ...[
    '\\/',
    '\\\\/',
    '\\e',
    '\\ ',
    '\\x41',
    '\\q',
    '.',
    '?',
    '? ',
    ':',
    ': ',
    ',',
    '-',
    '- ',
    '#',
    '%',
    '@',
    '`',
    '=',
  ],
  ...[
    '&a ',
    '&a.b ',
    '&ü ',
    '!!str ',
    '!!int ',
    '!!bool ',
    '!!float ',
    '!!null ',
    '[a]: ',
    '"',
    "'",
    '|',
    '>',
  ],
  ...['%YAML 1.1\n---\n', '%YAML 1.2\n---\n', '%OTHER\n---\n', '---\n', '...\n'],
  ...['<<: *base\n  ', '<<: [*base]\n  ', '<<: { a: 2 }\n  <<: { a: 3 }\n  '],
];

function valueOf(node: unknown): unknown {
  if (isSeq(node)) return node.items.map(valueOf);
  if (!isMap(node)) return goValueOf(node).text;
  return Object.fromEntries(node.items.map(({ key, value }) => [goValueOf(key).text, valueOf(value)]));
}

function readByGo(
  texts: readonly string[],
): readonly { readonly value?: unknown; readonly error?: string }[] {
  const { stdout, stderr, status } = spawnSync('go', ['run', '.'], {
    cwd: fileURLToPath(new URL('testing/yaml-v2', import.meta.url)),
    input: texts.map((text) => Buffer.from(text).toString('base64')).join('\n'),
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  expect(status, stderr).toBe(0);
  return JSON.parse(`[${stdout.trim().replaceAll('\n', ',')}]`) as [];
}

it(
  'reports each change of a file that yaml.v2 refuses or reads differently, and claims no false refusal',
  { timeout: 300_000 },
  () => {
    const changes = INSERTIONS.flatMap((inserted) =>
      Array.from({ length: FILE.length + 1 }, (_, at) => ({
        text: FILE.slice(0, at) + inserted + FILE.slice(at),
        shown: JSON.stringify([FILE.slice(Math.max(0, at - 10), at), inserted, FILE.slice(at, at + 6)]),
      })),
    ).filter(({ text }) => !text.startsWith('\uFEFF'));
    const results = readByGo(changes.map(({ text }) => text));

    const mistakes = changes.flatMap(({ text, shown }, at) => {
      const source = readYaml('ctrl.yaml', text, { noun: 'file', expected: 'a file', foreign: true });
      if (!('root' in source) || !isMap(source.root)) return [];
      const { value, error } = results[at] ?? {};
      const findings = goSyntaxFindings(text);
      const isSame = isDeepStrictEqual(value, valueOf(source.root));
      if (findings.length === 0) return isSame ? [] : [`missed ${shown}: ${error ?? 'another value'}`];
      const isFalse = error === undefined && findings.some(({ isRefused }) => isRefused);
      return isFalse ? [`false ${shown}: ${findings[0]?.message}`] : [];
    });

    expect(mistakes).toEqual([]);
  },
);
