import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

it.each([
  [
    'stream.end()',
    [
      'finish ready,destroyed,writableEnded,writableFinished',
      'close ready,destroyed,closed,writableEnded,writableFinished',
    ],
  ],
  [
    "{ stream.end(); stream.end(); stream.write('more'); }",
    [
      'error ready,writableEnded the worker is ending',
      'finish ready,destroyed,writableEnded,writableFinished',
      'close ready,destroyed,closed,writableEnded,writableFinished',
    ],
  ],
  ["stream.write('fail')", ['error ready,destroyed failed', 'close ready,destroyed,closed']],
  [
    "stream.write('exit')",
    ['error ready,destroyed the worker thread exited', 'close ready,destroyed,closed'],
  ],
])('passes lines to a transport, and ends after %s', async (last, ending) => {
  const folder = temporaryProject({
    'package.json': {},
    'transport.js': `
      module.exports = () => new (require('stream').Writable)({
        write(line, _encoding, done) {
          if (line == 'exit') process.exit(1);
          if (line == 'fail') return done(new Error('failed'));
          require('worker_threads').parentPort.postMessage({ code: 'EVENT', name: 'line', args: { message: String(line) } });
          done();
        },
      });`,
    'app.js': `
      const stream = new (require('thread-stream'))({ filename: require.resolve('./transport.js') });
      const FLAGS = ['ready', 'writable', 'destroyed', 'closed', 'writableEnded', 'writableFinished', 'writableNeedDrain', 'writableObjectMode'];
      const log = (name, value) => console.log([name, FLAGS.filter((flag) => stream[flag]), value?.message].join(' ').trim());
      for (const name of ['ready', 'line', 'finish', 'error', 'close']) stream.once(name, (value) => log(name, value));
      log(stream.write('hello'));
      stream.flush(() => ${last});
      stream.on('close', () => {
        stream.removeAllListeners('error').on('error', ({ message }) => console.log(message));
        stream.flush(({ message }) => console.log(message, stream.write('late')));
      });`,
  });
  expect(await logsOf(join(folder, 'app.js'))).toEqual([
    'true writable',
    'ready ready,writable',
    'line ready,writable hello',
    ...ending,
    'the worker has exited false',
    'the worker has exited',
  ]);
});

it.each([
  ['', []],
  ['stream.end();', ['last words']],
])('writes the remaining lines after an exit only if the stream was ended: %s', async (end, lines) => {
  const folder = temporaryProject({
    'package.json': {},
    'transport.js': 'module.exports = () => process.stdout',
    'app.js': `
      const stream = new (require('thread-stream'))({ filename: 'file://' + require.resolve('./transport.js') });
      stream.write('last words'); ${end} process.exit();`,
  });
  expect(await logsOf(join(folder, 'app.js'))).toEqual(lines);
});
