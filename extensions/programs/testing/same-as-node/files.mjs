// The forms of the `fs` functions, links, watchers, and the errors for invalid arguments.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const folder = fs.mkdtempSync(join(tmpdir(), 'same-as-node-'));
const at = (name) => join(folder, name);
const say = (...values) =>
  console.log(...values.map((value) => (typeof value === 'string' ? value.replaceAll(folder, '') : value)));
const outcome = (call) => {
  try {
    return call();
  } catch (error) {
    return error.stack.split('\n')[0];
  }
};

fs.writeFileSync(at('one'), 'one');
fs.symlinkSync('one', at('link'));
fs.symlinkSync(at('loop'), at('loop'));
say(
  fs.readFileSync(at('link'), 'utf8'),
  fs.readlinkSync(at('link')),
  fs.lstatSync(at('link')).isSymbolicLink(),
);
say(
  outcome(() => fs.statSync(at('loop'))),
  fs.existsSync(at('loop')),
  fs.realpathSync(at('link')),
);
fs.unlinkSync(at('link'));
say(fs.readdirSync(folder, { withFileTypes: true }).map((entry) => [entry.name, entry.isSymbolicLink()]));
for await (const { name } of await fs.promises.opendir(folder)) say(typeof name);
say(
  typeof fs.statSync(at('one'), { bigint: true }).mtimeNs,
  fs.statSync(at('none'), { throwIfNoEntry: false }),
);

const wrong = [
  () => fs.readFile(undefined, () => {}),
  () => fs.readFile(at('one')),
  () => fs.openSync(at('one'), 'nonsense'),
  () => fs.readSync(0, Buffer.alloc(2), 0, 3),
  () => fs.chmodSync(at('one'), 'x'),
  () => fs.readFileSync(at('one'), 'klingon'),
  () => fs.statSync('a\0b'),
];
for (const each of wrong) say(outcome(each));
// Native code creates this error, and leaves the code out of its stack.
say(outcome(() => fs.writeSync(-1, 'text')).replace(' [ERR_OUT_OF_RANGE]', ''));
say(await fs.promises.stat(7).catch(({ code }) => code));

const descriptor = fs.openSync(at('two'), 'w+');
const { bytesWritten, buffer } = await promisify(fs.write)(descriptor, Buffer.from('hello'), 1, 3);
say(bytesWritten, String(buffer), String(fs.readFileSync(at('two'))));
fs.close(descriptor);
class Upper extends fs.ReadStream {
  constructor(path) {
    super(path, 'utf8');
  }
}
for await (const part of new Upper(at('two'))) say(part.toUpperCase());

const watcher = fs.watch(folder, (event, name) => {
  say(event, name);
  watcher.close();
});
watcher.on('close', () => {
  process.chdir(folder);
  say(process.cwd(), fs.existsSync('two'));
  process.chdir('/');
  fs.rmSync(folder, { recursive: true });
});
setTimeout(() => fs.writeFileSync(at('three'), ''), 20);
