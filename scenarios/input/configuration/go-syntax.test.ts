import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { configurationFiles } from '../../system/configuration-files.ts';
import { goSyntaxFindings } from './go-syntax.ts';
import { readController } from './read-controller.ts';

const FILE = `v: 3
identity: { cert: ctrl1.pem, key: ctrl1.key }
cluster:
  dataDir: data
  electionTimeout: 7s
ctrl:
  listener: tls:0.0.0.0:6262
  options: { advertiseAddress: 'tls:ctrl1.example:6262' }
`;

function check(text: string, bytes = Buffer.from(text)) {
  const reading = configurationFiles.settingsOf('ctrl.yaml', text, {}, [{ bytes, firstLine: 1 }]);
  if (!('value' in reading)) return expect.unreachable(JSON.stringify(reading.mistakes));
  const lines = reading.ignored?.filter(({ incomplete }) => incomplete).map(({ line }) => line);
  return { start: reading.value.start?.outcome, lines };
}

it.each([
  ['a tab on a blank line', FILE.replace('ctrl:', '\t\n$&'), 6],
  ['a tab before a comment', FILE.replace('  election', '\t# slow\n$&'), 5],
  ['a dot in an anchor', FILE.replace('7s', '&raft.timeout 7s'), 5],
  ['a control character', FILE.replace('data\n', 'data # \u001B\n'), 4],
  ['an escaped slash', FILE.replace('data\n', '"\\/data"\n'), 4],
  ['YAML 1.2', `%YAML 1.2\n---\n${FILE}`, 1],
])(
  'check-config says that OpenZiti does not start with %s, and a controller still reads it',
  (_, text, line) => {
    expect(check(text)).toEqual({ start: 'refused', lines: [line] });
    expect(readController('ctrl.yaml', text)).toHaveProperty('value.start.outcome', 'cluster');
  },
);

it.each([
  ['a tab before a value', FILE.replace(' 7s', '\t7s')],
  ['a tab after a value', FILE.replace('7s', '7s\t# slow')],
  ['tabs between braces', FILE.replace('pem, ', 'pem,\n\t')],
  ['too little indentation between braces', FILE.replace('{ advertise', '{ # ours\nadvertise')],
  ['an escaped backslash before a slash', FILE.replace('data\n', '"a\\\\/b"\n')],
  ['YAML 1.1', `%YAML 1.1\n---\n${FILE}`],
  [
    'a merge before the key that overrides it',
    FILE.replace('  dataDir', '  <<: { electionTimeout: 9s }\n$&'),
  ],
  ['a replacement character', `${FILE}# \uFFFD\n`],
])('check-config has no finding for %s', (_, text) => {
  expect(check(text)).toEqual({ start: 'cluster', lines: [] });
});

it('reports a merge that overrides an earlier key only in OpenZiti', () => {
  const text = FILE.replace('7s\n', '$&  <<: { electionTimeout: 9s }\n');

  expect(check(text)).toEqual({ start: 'cluster', lines: [6] });
  expect(readController('ctrl.yaml', text)).toEqual(readController('ctrl.yaml', FILE));
});

it.each([
  ['UTF-8 with a mark', Buffer.from(`\uFEFF${FILE}`), 'cluster'],
  ['UTF-16 with a mark', Buffer.from(`\uFEFF${FILE}`, 'utf16le'), 'cluster'],
  ['UTF-16 without a mark', Buffer.from(FILE, 'utf16le'), 'refused'],
])('predicts the start with a file in %s', (_, bytes, start) => {
  expect(check(FILE, bytes).start).toBe(start);
});

it('reports a comment in Latin-1 at its line', () => {
  const bytes = Buffer.from(`${FILE}# Zürich\n`, 'latin1');

  expect(check(bytes.toString(), bytes)).toEqual({ start: 'refused', lines: [9] });
});

it('puts each finding about any text at one of its lines', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'a: \t\n-[]{},#"|?&*'), maxLength: 14 });
  await fc.assert(
    fc.property(text, (each) => goSyntaxFindings(each).every(({ line }) => line <= each.split('\n').length)),
    { seed: 1, numRuns: 500 },
  );
});

it("requires server_cert in a listener's alt_server_certs, as in those of the controller", () => {
  const identity = '{ cert: a, server_cert: a, key: a, ca: a, alt_server_certs: [{ server_key: a }] }';
  const listener = `{ name: a, apis: [{ binding: health-checks }], bindPoints: [{ interface: "a:1", address: "a:1" }], identity: ${identity} }`;

  expect(check(`${FILE}web: [${listener}]\n`).start).toBe('refused');
});
