import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { openTestView } from '../../programs/view/testing/open-test-view.ts';
import { TestCommand } from './command/test-command.ts';
import { InPlaceRun } from './in-place-run.ts';
import { eventually } from './testing/eventually.ts';
import { recordingServer } from './testing/recording-server.ts';

const environment = { PATH: process.env.PATH, NODE_OPTIONS: '--no-warnings' };
const SHIMS = '${PATH%%:*}';

const run = (line: string, limits = {}) =>
  new InPlaceRun(
    {},
    { allowedHosts: [], isDisposable: false },
    { environment, directory: temporaryProject({}) },
  ).run(line, {
    allowed: [],
    maxSilenceMs: 0,
    mayStartSlowly: true,
    isStopped: () => false,
    onOutput() {},
    ...limits,
  });

it("returns the exit and the output of a command that starts slowly, and removes the agent's files", async () => {
  const { output, ...end } = await run(`echo ${SHIMS} $NODE_OPTIONS; sleep 0.15; exit 3`);
  expect(end).toEqual({
    exit: 'exit code 3',
    hasTimedOut: false,
    hasSeenDatabase: false,
    connectionErrors: [],
    refusedServers: [],
    databasePorts: expect.arrayContaining([3306, 5432, 6379, 27017]) as unknown,
    notes: [],
    testFiles: [],
    failure: null,
  });
  expect(output).toMatch(/bin --require .*agent\.cjs" --no-warnings\n$/);
  expect(existsSync(output.split(' ')[0])).toBe(false);
});

it('tells task runners not to replay cached tests', async () => {
  expect((await run('echo $TURBO_FORCE $NX_SKIP_NX_CACHE')).output).toBe('true true\n');
});

it('ends a command that is silent, stopped or refused', async () => {
  const ends = await Promise.all([
    run('sleep 60', { mayStartSlowly: false }),
    run('sleep 60', { isStopped: () => true }),
    run(`printf 'no copy\\nAdvice.' > ${SHIMS}/../refusal.txt; sleep 60`),
  ]);
  expect(ends).toMatchObject([
    { exit: null, hasTimedOut: true, failure: null },
    { exit: null, hasTimedOut: false, failure: null },
    { exit: null, hasTimedOut: false, failure: { error: { message: 'no copy', notes: ['Advice.'] } } },
  ]);
});

it('passes on whole lines, so that no secret is cut, and the rest at the end', async () => {
  const texts: string[] = [];
  await run('printf to; sleep 0.1; echo error >&2; sleep 0.1; printf "ken\\nend"', {
    onOutput: (text: string) => texts.push(text),
  });
  expect(texts).toEqual(['error\n', 'token\n', 'end']);
});

it('passes the output on without colours while the command runs', async () => {
  let output = '';
  const { exit } = await run(String.raw`printf '\033[31mred\n'; sleep 60`, {
    onOutput: (text) => (output += text),
    isStopped: () => output !== '',
  });
  expect({ exit, output }).toEqual({ exit: null, output: 'red\n' });
});

it.runIf(process.platform === 'linux')('kills no process of another command', async () => {
  const { view, directory } = await openTestView();
  const start = () =>
    new TestCommand(view, 'echo $$; exec sleep 60', directory, environment, () => undefined);
  const [one, other] = [start(), start()];
  await eventually(() => one.output.tail !== '' && other.output.tail !== '');
  const [ownPid, otherPid] = [Number(one.output.tail), Number(other.output.tail)];
  one.killProcess(otherPid);
  one.killProcess(ownPid);
  view.spawn(['/bin/sh', '-c', `kill ${otherPid}`], { cwd: directory });
  expect({ own: await one.ended, other: await other.ended }).toEqual({
    own: 'signal SIGKILL',
    other: 'signal SIGTERM',
  });
});

it.runIf(process.platform === 'linux')('lists and kills all processes of a command', async () => {
  const { view, directory } = await openTestView();
  const command = new TestCommand(
    view,
    'sleep 60 & echo $$ $! >&2; wait',
    directory,
    environment,
    () => undefined,
  );
  onTestFinished(() => command.kill());
  await eventually(
    () => command.output.tail !== '' && command.processes.some(({ name }) => name === 'sleep'),
  );
  const [shell, sleep] = command.output.tail.split(' ').map(Number);
  expect(new Set(command.processes)).toEqual(
    new Set([
      { pid: shell, parent: expect.any(Number) as unknown, name: 'sh' },
      { pid: sleep, parent: shell, name: 'sleep' },
    ]),
  );
  command.kill();
  expect(await command.ended).toBe('signal SIGKILL');
  await eventually(() => command.processes.length === 0);
});

describe('the servers outside the view', () => {
  const greeter = () => recordingServer((socket) => socket.end('hello\n'));
  const fromNode = (address: object) =>
    `node -e 'net.connect(${JSON.stringify(address)}).on("error", (error) => console.log(error.code)).pipe(process.stdout)'`;
  const fromShell = (port: number) => `bash -c 'cat </dev/tcp/127.0.0.1/${port}' 2>/dev/null || echo refused`;

  it('are refused for any program, and named for Node', async () => {
    const { port } = await greeter();
    const elsewhere = { host: 'api.pay.invalid', port: 443 };
    expect(await run([fromNode({ port }), fromNode(elsewhere), fromShell(port)].join(';'))).toMatchObject({
      output: 'ECONNREFUSED\nECONNREFUSED\nrefused\n',
      refusedServers: [`localhost:${port}`, 'api.pay.invalid:443'],
    });
  });

  it('are named for a socket file only if that exists', async () => {
    const folder = temporaryProject({});
    const [path, missing] = [`${folder}/server.sock`, `${folder}/missing.sock`];
    const server = createServer().listen(path);
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const { refusedServers } = await run(`${fromNode({ path })}; ${fromNode({ path: missing })}`);
    expect(refusedServers).toEqual([path]);
  });

  it('are named if only another program has tried them', async () => {
    const { port } = await greeter();
    const { refusedServers } = await run(
      `${fromShell(port)}; getent hosts pay.invalid; getent hosts $(uname -n)`,
    );
    expect(refusedServers).toEqual([`localhost:${port}`, 'pay.invalid']);
  });

  const outer = Object.values(networkInterfaces())
    .flat()
    .find(({ internal, family }) => !internal && family === 'IPv4')?.address;
  it.runIf(outer)('are reported if another program has tried an address that is not loopback', async () => {
    const server = createServer().listen(0, outer);
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const { refusedServers } = await run(`bash -c ': </dev/tcp/${outer}/${server.address().port}'`);
    expect(refusedServers).toEqual(["another machine's IP address"]);
  });

  it('are not confused with an own server that only a shell waits for, and that resets its clients', async () => {
    const { port } = await greeter();
    const server = `env -u NODE_OPTIONS ${process.execPath} -e 'net.createServer((client) => client.write("own", () => client.resetAndDestroy())).listen(${port})'`;
    const line = `${fromShell(port)}; ${server} & until bash -c ': </dev/tcp/127.0.0.1/${port}' 2>/dev/null; do sleep 0.05; done`;
    expect(await run(line)).toMatchObject({ output: 'refused\n', refusedServers: [] });
  });

  it.each(['localhost:PORT', '127.0.0.1:PORT', 'localhost'])('are reached with --allow %s', async (name) => {
    const { port } = await greeter();
    const allowed = [name.replace('PORT', String(port))];
    expect(await run(`${fromNode({ port })}; ${fromShell(port)}`, { allowed })).toMatchObject({
      output: 'hello\nhello\n',
      refusedServers: [],
    });
  });

  it('leave their ports to the own servers of any program, which are not named although a test has waited for them', async () => {
    const { port } = await greeter();
    const server = `env -u NODE_OPTIONS ${process.execPath} -e 'net.createServer((client) => client.end("own")).listen(${port})'`;
    const line = `${fromNode({ port })}; ${server} & until ${fromNode({ port })} | grep own; do :; done`;
    expect(await run(line)).toMatchObject({ output: 'ECONNREFUSED\nown\n', refusedServers: [] });
  });
});

it("lets each form of Node's rename move a folder of the disk, and a file from another overlay", async () => {
  const directory = temporaryProject({ 'a/file': 'a', 'b/file': 'b', 'c/file': 'c', 'full/file': 'full' });
  const code = `fs.renameSync("a", "one"); await fs.promises.rename("b", "two"); await util.promisify(fs.rename)("c", "three");
    fs.writeFileSync("/dev/shm/upload", "d"); fs.renameSync("/dev/shm/upload", "one/upload");
    await fs.promises.rename("full", "one").catch((error) => console.log(error.code));`;
  const { output } = await run(`cd ${directory}; node -e '(async () => { ${code} })()'; ls -A; cat */*`);
  expect(output).toBe('ENOTEMPTY\nfull\none\nthree\ntwo\nfulladcb');
});
