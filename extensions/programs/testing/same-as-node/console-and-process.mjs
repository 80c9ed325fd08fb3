// Common uses of `console` and `process`.
import { Console } from 'node:console';
import { createServer, connect } from 'node:net';
import { Writable } from 'node:stream';

console.group('outer');
console.log('inner');
console.table([{ a: 1, b: 2 }]);
console.groupEnd();
console.count();
console.count();
console.dir({ deep: { deeper: { deepest: {} } } }, { depth: 0 });
const traced = {};
Error.captureStackTrace(Object.assign(traced, { name: 'Trace', message: 'here' }));
console.log(traced.stack.split('\n')[0]);
const lines = [];
const own = new Console(
  new Writable({ write: (chunk, _encoding, done) => done(null, lines.push(String(chunk))) }),
);
own.log('%d of %s', 1, 'two');
console.log(lines);
class Buffered extends Console {
  count(label) {
    return `own count of ${label}`;
  }
}
console.log(new Buffered(process.stdout).count('calls'));
const write = process.stdout.write.bind(process.stdout);
process.stdout.write = (text, ...rest) => write(text.toUpperCase(), ...rest);
console.log('loud');
process.stdout.write = write;

process.env.NUMBER = 7;
console.log(typeof process.env.NUMBER, process.umask(0o77), process.umask());
process.on('warning', ({ name, code, message }) => console.log(name, code, message));
process.emitWarning('old', 'DeprecationWarning', 'DEP0');
globalThis.shared = 'by name';
console.log(shared, Object.keys(globalThis).includes('fetch'));

const compressed = new Blob(['text '.repeat(100)]).stream().pipeThrough(new CompressionStream('gzip'));
console.log((await new Response(compressed.pipeThrough(new DecompressionStream('gzip'))).text()).length);

const path = `/tmp/same-as-node-${process.pid}.sock`;
const server = createServer((socket) => socket.end('by path')).listen(path, () => {
  console.log(server.address() === path);
  const client = connect(path).on('data', (data) => console.log(String(data)));
  client.on('close', () => {
    console.log(client.bytesRead, client.destroyed, client._handle);
    server.close(() => connect(path).on('error', ({ code, syscall }) => console.log(code, syscall)));
  });
});
for (const given of [{ port: -1 }, { port: 1, lookup: 7 }, {}])
  try {
    connect(given);
  } catch ({ name, code }) {
    console.log(name, code);
  }
