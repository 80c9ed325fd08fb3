// A program exits when its event loop is empty. Its handlers can add more work, and change the exit code.
import { createServer } from 'node:net';

let more = 2;
process.on('beforeExit', (code) => {
  console.log('before', code);
  more -= 1;
  if (more > 0) setTimeout(() => console.log('more'), 1);
});
process.on('exit', (code) => {
  console.log('exit', code, process.exitCode);
  process.exitCode = 3;
});
createServer().listen(0).unref();
setInterval(() => {}, 1000).unref();
const server = createServer().listen(0, () => server.close(() => console.log('closed')));
setImmediate(() => console.log('work'));
