import { expect, it } from 'vitest';
import { fileFindings } from './file-findings.ts';
import { parseConfiguration } from './parse-configuration.ts';

it.each([
  ['0.0.0.0', [expect.stringContaining('stands for all interfaces')]],
  ['[::]', [expect.stringContaining('stands for all interfaces')]],
  ['10.0.0.0', []],
])('an advertised host is a defect only if it stands for all interfaces: %s', (host, expected) => {
  const text = `cluster: { reads: lease }\nctrl: { options: { advertiseAddress: "tls:${host}:6262" } }`;
  const defects = fileFindings(parseConfiguration('ctrl.yaml', text), 'run').filter(
    ({ incomplete }) => incomplete,
  );
  expect(defects.map(({ message }) => message)).toEqual(expected);
});
