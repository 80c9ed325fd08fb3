// A child process reads its parent's input, sees its start arguments, and is killed when it exceeds maxBuffer.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';

async function runChild(code, input) {
  const child = spawn(process.execPath, ['-e', code, 'word'], { argv0: 'own name' });
  let text = '';
  child.stdout.on('data', (chunk) => (text += chunk));
  if (input !== undefined) child.stdin.end(input);
  await once(child, 'close');
  return [text, typeof child.send, typeof child.disconnect];
}

console.log(await runChild('process.stdin.on("data", (data) => console.log("got", String(data)))', 'text'));
console.log(await runChild('process.stdin.pipe(process.stdout)', 'through'));
console.log(
  await runChild(
    '(async () => { for await (const each of process.stdin) console.log(each.length); })()',
    'four',
  ),
);
console.log(await runChild('console.log(process.argv0, process.argv.slice(1), process.execArgv.length)'));

const long = ['-e', 'console.log("a".repeat(50)); console.error("b")'];
for (const options of [{ maxBuffer: 10 }, { maxBuffer: 51, encoding: 'buffer' }])
  await new Promise((done) =>
    execFile(process.execPath, long, options, (error, stdout) => {
      console.log(error?.code, error?.message, stdout.length, stdout.constructor.name);
      done();
    }),
  );
const { code, stderr } = await promisify(execFile)(process.execPath, ['-e', 'process.exitCode = 3']).catch(
  (error) => error,
);
console.log(code, JSON.stringify(stderr));
