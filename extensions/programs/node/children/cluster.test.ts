import { expect, it } from 'vitest';
import { logsOfCode } from '../testing/in-program.ts';

it.each([
  [
    "cluster.disconnect(() => console.log('done', workers.map((each) => each.isConnected())))",
    ['done [ false, false ]', 'exit 0 null', 'exit 0 null'],
  ],
  ["workers[0].kill('SIGINT')", ['exit null SIGINT']],
])('ends workers that have no server: %s', async (code, lines) => {
  const logs = await logsOfCode(`
    const cluster = require('cluster');
    if (cluster.isPrimary) {
      const workers = [cluster.fork(), cluster.fork()];
      cluster.on('exit', (_, code, signal) => console.log('exit', code, signal));
      setTimeout(() => ${code}, 200);
    }`);
  expect(logs.toSorted()).toEqual(lines);
});
