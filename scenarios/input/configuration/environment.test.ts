import { expect, it } from 'vitest';
import { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { readYaml } from '../../../sim/format/yaml/yaml-source.ts';
import type { Variables } from '../../../sim/index.ts';
import { expandVariables, removeNodes } from './environment.ts';

function expanded(written: string, environment: Variables) {
  const source = readYaml('ctrl.yaml', `key: ${written}`, {
    noun: 'configuration',
    expected: '',
    foreign: true,
  });
  if (!('root' in source)) return expect.unreachable(written);
  removeNodes(expandVariables(source.root, environment, new YamlLocation(source, '', [], [])), source.root);
  return {
    content: source.root.toJSON() as unknown,
    warnings: source.ignored?.map(({ message }) => message),
  };
}

it.each<[string, Variables, unknown]>([
  ['$AB/${AB}c/$12', { AB: 'x', 1: 'y' }, 'x/xc/y2'],
  ['a${}b${c$', {}, 'abc$'],
  ['$TMPDIR', { TEMP: '', TMP: '/b', TMPDIR: '/c' }, '/b'],
  ['$TEMP', { TMPDIR: '/c' }, '/c'],
  ['$TMP', {}, '/tmp'],
  ['[&a $A, *a]', { A: '$B', B: 'twice' }, ['$B', '$B']],
  ['[1, $UNSET, { $A: $A, b: $UNSET }]', { A: 'x' }, [1, { $A: 'x' }]],
])('expands %s with %j as OpenZiti does, and drops unknown values', (written, environment, key) => {
  expect(expanded(written, environment).content).toEqual({ key });
});

it("warns of an unset variable, and explains that a shell's defaults do not work", () => {
  expect(expanded('$AB ${AB:-x} ${CD=x} ${.AB-x}', {}).warnings).toEqual(
    ['AB is not set', 'only ${AB}', 'only ${CD}', '.AB-x is not set'].map((text): unknown =>
      expect.stringContaining(text),
    ),
  );
});
