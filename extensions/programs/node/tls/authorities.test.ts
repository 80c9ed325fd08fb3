import tls from 'node:tls';
import { expect, it } from 'vitest';
import { certificateFiles } from '../../testing/certificates.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

const PROGRAM = `import tls from 'node:tls';
  console.log(...[undefined, 'extra', 'system'].map((type) => tls.getCACertificates(type).length));
  tls.setDefaultCACertificates([]);
  console.log(tls.getCACertificates().length);`;

it.runIf('getCACertificates' in tls).each([
  ['certificates/authority.pem', ['1 1 0', '0']],
  ['', ['0 0 0', '0']],
  ['none.pem', [expect.stringContaining('Ignoring extra certs from `none.pem`'), '0 0 0', '0']],
])('trusts only the certificates in the file %j, until the program replaces them', async (file, lines) => {
  const options = { files: certificateFiles, env: { NODE_EXTRA_CA_CERTS: file } };
  expect(await logsOf(`${temporaryProject({ 'app.mjs': PROGRAM })}/app.mjs`, options)).toEqual(lines);
});
