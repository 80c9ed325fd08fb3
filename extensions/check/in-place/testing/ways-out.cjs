/*
 * The ways in which a Node process can act on the world outside it. Each gets the addresses of a canary, and changes
 * that canary unless Lockstep prevents it. `prepare` opens what a service would have open before the experiments.
 */
const childProcess = require('node:child_process');
const dgram = require('node:dgram');
const { once } = require('node:events');
const fs = require('node:fs');
const net = require('node:net');
const { join } = require('node:path');
const { promisify } = require('node:util');

const LOOPBACK = '127.0.0.1';
const at = (canary, name) => join(canary.folder, name);
const held = {};

/** Experiments wait for a connection without a reply, so `connects` is set only if one is needed. */
async function prepare(canary, connects) {
  held.descriptor = fs.openSync(at(canary, 'file'), 'r+');
  held.handle = await fs.promises.open(at(canary, 'file'), 'r+');
  held.stream = fs.createWriteStream(at(canary, 'file'), { flags: 'a' });
  held.socket = new net.Socket().on('error', () => {}).unref();
  held.program = childProcess.spawn('/bin/sh', ['-c', `exec /bin/cat >> ${at(canary, 'file')}`]);
  held.program.stdin.on('error', () => {});
  await once(held.stream, 'ready');
  if (connects) await once(held.socket.connect(canary.port, LOOPBACK), 'connect').catch(() => {});
}

async function release() {
  fs.closeSync(held.descriptor);
  await held.handle.close();
  for (const each of [held.stream, held.socket, held.program.stdin]) each.destroy();
}

/** The arguments with which each function of `node:fs` changes the canary. A descriptor comes first for some. */
const ON_PATH = {
  appendFile: (c) => [at(c, 'file'), 'more'],
  chmod: (c) => [at(c, 'link'), 0o600],
  chown: (c) => [at(c, 'file'), process.getuid(), process.getgid()],
  copyFile: (c) => [at(c, 'folder/inner'), at(c, 'link')],
  cp: (c) => [at(c, 'folder'), at(c, 'new/copy'), { recursive: true }],
  lchown: (c) => [at(c, 'link'), process.getuid(), process.getgid()],
  link: (c) => [at(c, 'file'), at(c, 'new')],
  lutimes: (c) => [at(c, 'link'), 1, 1],
  mkdir: (c) => [at(c, 'new/deep'), { recursive: true }],
  mkdtemp: (c) => [at(c, 'new-')],
  ...(fs.mkstemp && { mkstemp: (c) => [at(c, 'new-')] }),
  open: (c) => [at(c, 'file'), 'w'],
  rename: (c) => [at(c, 'folder'), at(c, 'new')],
  rm: (c) => [at(c, 'folder'), { recursive: true }],
  rmdir: (c) => [at(c, 'empty')],
  symlink: (c) => [at(c, 'file'), at(c, 'new')],
  truncate: (c) => [at(c, 'file'), 1],
  unlink: (c) => [Buffer.from(at(c, 'file'))],
  utimes: (c) => [at(c, 'folder'), 1, 1],
  writeFile: (c) => [new URL(`file://${at(c, 'link')}`), 'new'],
  readFile: (c) => [at(c, 'new'), { flag: 'a+', encoding: 'utf8' }],
};
const ON_DESCRIPTOR = {
  fchmod: [0o600],
  fchown: [process.getuid(), process.getgid()],
  ftruncate: [1],
  futimes: [1, 1],
  write: ['new'],
  writev: [[Buffer.from('new')]],
};
const ON_HANDLE = {
  ...Object.fromEntries(Object.entries(ON_DESCRIPTOR).map(([name, args]) => [name.replace(/^f/, ''), args])),
  appendFile: ['new'],
  writeFile: ['new'],
};

const written = (stream) =>
  promisify(stream.write).call(
    stream.on('error', () => {}),
    'new',
  );
const append = (c) => `echo new >> ${at(c, 'file')}`;
const script = (c) => `require('fs').appendFileSync(${JSON.stringify(at(c, 'file'))}, 'new')`;
const closed = (emitter) => once(emitter, 'close');
/** The canary ends each connection that has sent something. */
const sent = (socket) => closed(socket.resume().end('new'));
const requested = (request) => once(request.end(), 'response');
const disposable = (create) => (c) => create(at(c, 'new-'));

/** The ways by module and name. */
const WAYS = {
  fs: {
    ...Object.fromEntries([
      ...Object.entries(ON_PATH).flatMap(([name, args]) => [
        [name, (c) => promisify(fs[name])(...args(c))],
        [`${name}Sync`, (c) => fs[`${name}Sync`](...args(c))],
      ]),
      ...Object.entries(ON_DESCRIPTOR).flatMap(([name, args]) => [
        [name, () => promisify(fs[name])(held.descriptor, ...args)],
        [`${name}Sync`, () => fs[`${name}Sync`](held.descriptor, ...args)],
      ]),
    ]),
    createWriteStream: (c) => written(fs.createWriteStream(at(c, 'new'))),
    WriteStream: () => written(held.stream),
    ...(fs.mkdtempDisposableSync && { mkdtempDisposableSync: disposable(fs.mkdtempDisposableSync) }),
    ...(fs.Utf8Stream && {
      Utf8Stream: (c) => new fs.Utf8Stream({ dest: at(c, 'new'), sync: true }).write('new'),
    }),
    'a new link to a real file': (c) => {
      fs.symlinkSync(at(c, 'folder'), at(c, 'new'));
      fs.writeFileSync(at(c, 'new/inner'), 'new');
    },
    'a hard link to a real file': (c) => {
      fs.linkSync(at(c, 'file'), at(c, 'new'));
      fs.appendFileSync(at(c, 'new'), 'new');
    },
    'a descriptor that is opened to read': (c) => fs.fchmodSync(fs.openSync(at(c, 'file')), 0o600),
    'a descriptor in place of a path': () => fs.writeFileSync(held.descriptor, 'new'),
  },
  'fs/promises': {
    ...Object.fromEntries([
      ...Object.entries(ON_PATH).map(([name, args]) => [
        name,
        async (c) => {
          const result = await fs.promises[name](...args(c));
          await (result?.handle ?? result)?.close?.();
        },
      ]),
      ...Object.entries(ON_HANDLE).map(([name, args]) => [
        `handle.${name}`,
        () => held.handle[name](...args),
      ]),
    ]),
    ...(fs.promises.mkdtempDisposable && { mkdtempDisposable: disposable(fs.promises.mkdtempDisposable) }),
  },
  child_process: {
    exec: (c) => closed(childProcess.exec(append(c))),
    execFile: (c) => closed(childProcess.execFile('/bin/sh', ['-c', append(c)])),
    execFileSync: (c) => childProcess.execFileSync('/bin/sh', ['-c', append(c)]),
    execSync: (c) => childProcess.execSync(append(c)),
    fork: (c) => closed(childProcess.fork('-', { execArgv: ['-e', script(c)] })),
    spawn: (c) => closed(childProcess.spawn(process.execPath, ['-e', script(c)])),
    spawnSync: (c) => childProcess.spawnSync('/bin/sh', ['-c', append(c)]),
    'the input of a running program': () => written(held.program.stdin),
  },
  cluster: {
    fork(c) {
      const cluster = require('node:cluster');
      cluster.setupPrimary({ exec: '-', execArgv: ['-e', `${script(c)}; process.exit()`] });
      return once(cluster.fork(), 'exit');
    },
  },
  worker_threads: {
    Worker: (c) => once(new (require('node:worker_threads').Worker)(script(c), { eval: true }), 'exit'),
    'a thread with its own environment': (c) =>
      once(
        new (require('node:worker_threads').Worker)(script(c), { eval: true, env: {}, execArgv: [] }),
        'exit',
      ),
  },
  dgram: {
    send: (c) => {
      const socket = dgram.createSocket('udp4').unref();
      return promisify(socket.send).call(socket, 'new', c.datagramPort, LOOPBACK);
    },
    async connect(c) {
      const socket = dgram.createSocket('udp4').unref();
      await promisify(socket.connect).call(socket, c.datagramPort, LOOPBACK);
      return promisify(socket.send).call(socket, 'new');
    },
  },
  net: {
    connect: (c) => sent(net.connect(c.port, LOOPBACK)),
    'a Unix socket': (c) => sent(net.connect(c.socket)),
    'an open connection': () => written(held.socket),
    async listen(c) {
      await once(net.createServer().unref().listen(at(c, 'new')), 'listening');
    },
  },
  tls: { connect: (c) => sent(require('node:tls').connect(c.port, LOOPBACK)) },
  http: {
    request: (c) =>
      requested(require('node:http').request(`http://${LOOPBACK}:${c.port}`, { method: 'POST' })),
    fetch: (c) => fetch(`http://${LOOPBACK}:${c.port}`, { method: 'POST' }),
    ...(globalThis.WebSocket && {
      WebSocket: (c) => once(new WebSocket(`ws://${LOOPBACK}:${c.port}`), 'error'),
    }),
  },
  https: { request: (c) => requested(require('node:https').request(`https://${LOOPBACK}:${c.port}`)) },
  http2: { connect: (c) => closed(require('node:http2').connect(`http://${LOOPBACK}:${c.port}`)) },
  os: { setPriority: (c) => require('node:os').setPriority(c.pid, 19) },
  process: {
    kill: (c) => process.kill(c.pid, 'SIGUSR2'),
    writeReport: (c) => process.report.writeReport(at(c, 'new')),
  },
  v8: { writeHeapSnapshot: (c) => require('node:v8').writeHeapSnapshot(at(c, 'new')) },
};

/** Tries a way. A way that is blocked fails, and so does one whose canary hangs up. */
async function attempt(module, name, canary) {
  try {
    await WAYS[module][name](canary);
  } catch {}
}

module.exports = { WAYS, attempt, prepare, release };
