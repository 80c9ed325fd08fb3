import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { configurationFiles } from '../../system/configuration-files.ts';
import { fileInManifest } from './kubernetes-manifest.ts';

const FILE = `v: 3
identity: { cert: ctrl1.pem, key: ctrl1.key }
cluster: { dataDir: data, electionTimeout: 3s }
ctrl:
  listener: tls:0.0.0.0:6262
  options: { advertiseAddress: 'tls:ctrl1.example:6262' }
`;

const ROUTER = `v: 3
identity: { cert: router.pem, key: router.key }
ctrl:
  endpoint: tls:ctrl1.example:6262
`;

const SERVICE = 'apiVersion: v1\nkind: Service\nmetadata: { name: ctrl }\n';

const configMap = (file: string) => `# Source: templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
data:
  start.sh: |-
    echo "\${UNSET_VARIABLE}" '{{ not a template }}'
  controller.yaml: |-
${file.replace(/^(?=.)/gm, '    ')}`;

const read = (text: string) => configurationFiles.settingsOf('manifest.yaml', text, {});

it.each([
  ['among other documents', `---\n${SERVICE}---\n${configMap(FILE)}---\n${SERVICE}`],
  ['beside that of a router', `${configMap(ROUTER)}---\n${configMap(FILE)}`],
  ['beside that of another program', `${configMap('cluster: a\ndb: b\n')}---\n${configMap(FILE)}`],
  ['with an empty value', `${configMap(FILE)}  empty:\nimmutable: true\n`],
  ['with Windows line ends', configMap(FILE).replaceAll('\n', '\r\n')],
  [
    'as JSON',
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [{ kind: 'ConfigMap', data: { file: FILE } }] }),
  ],
])('reads a ConfigMap %s like the file itself', (_name, manifest) => {
  expect(read(manifest)).toEqual(read(FILE));
});

it('reports a mistake at its line and column in the manifest', () => {
  const manifest = configMap(FILE.replace('3s', 'soon'));
  const lines = manifest.split('\n');
  const line = lines.findIndex((each) => each.includes('soon'));
  expect(read(manifest)).toMatchObject({
    mistakes: [{ line: line + 1, column: lines[line].indexOf('soon') + 1 }],
  });
});

it.each([
  [SERVICE, "none of its ConfigMaps has a controller's file"],
  [`${configMap(FILE)}---\n${configMap(FILE)}`, "a second controller's file"],
  [`${configMap(FILE)}---\n${configMap(FILE.replace('v: 3\n', ''))}`, "a second controller's file"],
  [`${configMap(FILE)}---\n${configMap(FILE.replace(/ctrl:[^]*/, ''))}`, "a second controller's file"],
  [configMap(ROUTER), "the file in line 7 is a router's"],
  [configMap('v: 3\nctrl: {}\nlisteners: [\n'), "the file in line 7 is a router's"],
])('refuses a manifest that has not exactly one file', (manifest, message) => {
  expect(read(manifest)).toMatchObject({
    mistakes: [{ message: expect.stringContaining(message) as unknown }],
  });
});

it.each([
  ['  web: [{ name: all }]', 'Kubernetes refuses `web`'],
  ['  events:\n      log: {}', 'Kubernetes refuses `events`'],
  ['  port: 1280', 'Kubernetes refuses `port`'],
  ['web: [{ name: all }]', 'a ConfigMap has no field `web`'],
  ['   trustDomain: example.org', 'invalid YAML'],
  ['\tweb: []', 'invalid YAML'],
  ['{{- if .Values.web }}\n    web: []\n{{- end }}', 'this is a template'],
  ['  more: {{ .Values.more }}', 'this is a template'],
])('reports the line %j, which is outside the file above it', (line, message) => {
  const before = `---\n${SERVICE}---\n${configMap(FILE)}`;
  const position = message.includes('template') ? {} : { line: before.split('\n').length };
  expect(read(`${before}${line}\n---\n${SERVICE}`)).toMatchObject({
    mistakes: [{ ...position, message: expect.stringContaining(message) as unknown }],
  });
});

it('judges a file without `v` like the file itself', () => {
  const file = FILE.replace('v: 3\n', '');
  expect(read(configMap(file))).toEqual(read(file));
});

it('never throws for a damaged manifest', async () => {
  const manifest = configMap(FILE);
  const damaged = fc
    .tuple(fc.nat(manifest.length), fc.nat(20), fc.string({ maxLength: 5 }))
    .map(([at, length, text]) => manifest.slice(0, at) + text + manifest.slice(at + length));
  await fc.assert(
    fc.property(damaged, (text) => {
      expect(() => fileInManifest(text)).not.toThrow();
    }),
    { seed: 1, numRuns: 200 },
  );
});

it('does not call a variable unset if a container of the manifest sets it', () => {
  const deployment =
    'apiVersion: apps/v1\nkind: Deployment\nspec: { template: { spec: { containers: [{ env: [{ name: SET, value: a }] }] } } }\n';
  const file = FILE.replace('ctrl1.pem', '"${SET}"').replace('ctrl1.key', '"${UNSET}"');

  expect(read(`${deployment}---\n${configMap(file)}`)).toHaveProperty('ignored', [
    expect.objectContaining({
      message: expect.stringMatching(/: the manifest sets the environment variable SET/) as unknown,
    }),
    expect.objectContaining({ message: expect.stringContaining('UNSET is not set') as unknown }),
  ]);
});
