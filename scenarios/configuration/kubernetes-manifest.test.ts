import fc from 'fast-check';
import { expect, it } from 'vitest';
import { configurationFiles } from '../system/configuration-files.ts';
import { fileInManifest } from './kubernetes-manifest.ts';

const FILE = `v: 3
identity: { cert: ctrl1.pem, key: ctrl1.key }
cluster: { dataDir: data, electionTimeout: 3s }
ctrl:
  listener: tls:0.0.0.0:6262
  options: { advertiseAddress: 'tls:ctrl1.example:6262' }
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
])('refuses a manifest that has not exactly one file', (manifest, message) => {
  expect(read(manifest)).toMatchObject({
    mistakes: [{ message: expect.stringContaining(message) as unknown }],
  });
});

it('never throws for a damaged manifest', () => {
  const manifest = configMap(FILE);
  const damaged = fc
    .tuple(fc.nat(manifest.length), fc.nat(20), fc.string({ maxLength: 5 }))
    .map(([at, length, text]) => manifest.slice(0, at) + text + manifest.slice(at + length));
  fc.assert(
    fc.property(damaged, (text) => {
      expect(() => fileInManifest(text)).not.toThrow();
    }),
    { seed: 1, numRuns: 200 },
  );
});
