import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import { setUpService } from '../setup/set-up-service.ts';
import { recordTests } from './record-tests.ts';

it.each([
  ['--env-file=.env.ci', ''],
  ['', "require('dotenv').config({ path: '.env.ci' })"],
  ['', 'process.loadEnvFile()'],
])('keeps the variables that the tests load with %s%s', async (option, code) => {
  const own = 'GREETING=hello\r\nJWT_SECRET=signed\r\n';
  const directory = temporaryProject({
    'package.json': { scripts: { start: 'node server.js' } },
    node_modules: `-> ${join(import.meta.dirname, '../../../node_modules')}`,
    '.env.example': 'GREETING=fill-me-in\nJWT_SECRET=\nREGION=north\n',
    '.env.ci': own,
    '.env': own,
    'app.js': "module.exports = require('node:http').createServer((_request, response) => response.end());",
    'server.js': "require('./app.js').listen(3000);",
    'test.js': `${code};
      const { GREETING, JWT_SECRET, REGION } = process.env;
      const server = require('./app.js').listen(0, async () => {
        await fetch('http://localhost:' + server.address().port);
        process.exit(Number([GREETING, JWT_SECRET, REGION].join() !== 'hello,signed,north'));
      });`,
  });
  const host = { directory, progress: NO_PROGRESS, onInterrupt: () => () => {} };
  const { loaded } = await setUpService(host);
  expect(await recordTests([`node ${option} test.js`], loaded, host)).toMatchObject({
    exitCode: 0,
    variables: { GREETING: 'hello', JWT_SECRET: 'signed' },
  });
});
