import { expect, it } from 'vitest';
import type { Problem } from '../../../sim/format/yaml/problem.ts';
import { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { readYaml } from '../../../sim/format/yaml/yaml-source.ts';
import { validateValue } from './openziti-rule.ts';
import type { ValueRule } from './openziti-rule.ts';

/** Returns the missing keys, and the expected values with their suggestions after an arrow. */
function problemsOf(rule: ValueRule, written: string): string[] {
  const source = readYaml('ctrl.yaml', `key: ${written}`, {
    noun: 'configuration',
    expected: '',
    foreign: true,
  });
  if (!('root' in source)) return expect.unreachable(written);
  const problems: Problem[] = [];
  const missing: string[] = [];
  validateValue(
    { is: 'section', keys: [['key', rule]] },
    source.root,
    new YamlLocation(source, '', problems, []),
    { missing, unchecked: [], unknown: new Set() },
  );
  return [
    ...missing,
    ...problems.map(({ expected, nearest }) =>
      [expected.replace(' (OpenZiti does not start otherwise)', ''), nearest ?? []].flat().join(' → '),
    ),
  ];
}

const TEXT = { is: 'text' } as const;
const WHOLE = 'a whole number, without quotation marks or a variable';

// Each row has a rule, valid values, a message, and the values that get it, each with its suggestion.
it.each<[ValueRule, string[], string, string[]]>([
  [TEXT, ['a', '"1"'], 'a string', ['1 → "1"', '1.5', '[]']],
  [TEXT, ['"on"'], 'quotation marks around it, without which it is the boolean true', ['on → "on"']],
  [{ is: 'truth' }, ['true', 'no'], 'true or false, without quotation marks', ['"true"', '1']],
  [{ is: 'decimal' }, ['0.5'], 'a number with a decimal point', ['1 → 1.0', 'a', 'yes']],
  [{ is: 'number' }, ['-5', '5'], WHOLE, ['"12" → 12', '4.0 → 4', 'a1', '1a']],
  [{ is: 'number', orFloat: true }, ['4.0'], WHOLE, ['4.5', '"4" → 4']],
  [{ is: 'number', from: 2, elseDefault: true }, ['a', '2'], 'at least 2', ['1']],
  [{ is: 'number', from: 2, to: 4 }, ['2', '4'], '2 to 4', ['1', '5']],
  [{ is: 'number', from: 3, to: 3 }, ['3'], '3', ['2']],
  [{ is: 'duration' }, ['0', '-1s'], 'a duration with its unit', ['5 → 5s', 'soon']],
  [{ is: 'duration', text: true }, ['0s'], 'a duration with its unit', ['0 → 0s']],
  [{ is: 'duration', from: 1 }, ['1ns'], 'more than zero', ['0s']],
  [{ is: 'duration', from: 1e6 }, ['1ms'], 'at least 1ms', ['999us']],
  [{ is: 'duration', to: 120e9 }, ['2m'], 'at most 2m', ['121s']],
  [
    { is: 'word', choices: ['info', 'critical', 'debug'] },
    ['info'],
    'info, critical or debug',
    ['Info → info', 'informational → info', 'cr → critical', 'c', 'xyzzy'],
  ],
  [
    { is: 'word', choices: ['info', 'debug'], anyCase: true },
    ['" INFO "'],
    'info or debug',
    ['debgu → debug'],
  ],
  [
    { is: 'address' },
    ['""', 'tls:ab:65535'],
    'an address such as tls:ctrl1.example:1280',
    [
      'tls:ab:65536',
      '1',
      'tls:ab:1x',
      '-tls:ab:1',
      'ab:1 → tls:ab:1',
      'ab:0',
      'http:ab:65535 → tls:ab:65535',
      '" TCP://ab:12// " → tcp:ab:12',
    ],
  ],
  [{ is: 'host' }, ['~', 'a.example'], 'a string', ['12 → "12"']],
  [
    { is: 'host' },
    [],
    'a host name alone, without a scheme or a port',
    ['https://ab:80/cd → ab', 'ab:80 → ab', 'ab/ → ab', 'a b', 'a%b', 'ab:x'],
  ],
  [
    { is: 'host and port' },
    ['ab:1', '" ab:65535 "', '"[::1]:80"'],
    'a host and a port, such as ctrl1.example:1280',
    ['ab:0', 'ab:65536', '":80"', 'ab:80x', '80', 'tls:ab:80 → ab:80', '" https://ab:80/cd" → ab:80'],
  ],
  [{ is: 'section', keys: [] }, ['{}'], 'a section', ['~', '1']],
  [
    {
      is: 'section',
      keys: [
        ['a', TEXT],
        ['b', TEXT],
      ],
      orNothing: true,
    },
    ['~'],
    'a section: { a, b }',
    ['1'],
  ],
  [
    { is: 'section', keys: [['a', { ...TEXT, overriddenBy: 'b' }]], elseIgnored: true },
    ['1', '{ a: [], b: 1 }'],
    'a string',
    ['{ a: [] }'],
  ],
  [
    { is: 'section', keys: [['a', { ...TEXT, needed: 'a name', unless: 'b' }]] },
    ['{ a: x }', '{ b: x }'],
    'key.a is missing: a name',
    ['{}'],
  ],
  [{ is: 'list', of: TEXT, atLeastOne: true }, ['[a]'], 'a non-empty list', ['[]', 'a']],
  [{ is: 'list', of: TEXT }, ['[]'], 'a string', ['[a, 1.5]']],
  [{ is: 'list', of: TEXT, elseIgnored: true }, ['a'], 'a string', ['[1.5]']],
])('applies the rule %j', (rule, valid, expected, invalid) => {
  expect(valid.flatMap((written) => problemsOf(rule, written))).toEqual([]);
  for (const [written = '', ...nearest] of invalid.map((each) => each.split(' → ')))
    expect(problemsOf(rule, written), written).toEqual([[expected, ...nearest].join(' → ')]);
});
