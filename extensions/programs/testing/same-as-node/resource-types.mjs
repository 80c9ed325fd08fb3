// The type names of async resources, what hooks see of them, and which context they keep.
import { AsyncLocalStorage, AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import { pbkdf2, randomBytes, scrypt } from 'node:crypto';
import { lookup } from 'node:dns';
import { promises, stat } from 'node:fs';
import { connect, createServer } from 'node:net';
import { MessageChannel } from 'node:worker_threads';
import { createGunzip, deflate } from 'node:zlib';

/** Resource types to ignore, because some of them come from how the simulator works. */
const OTHERS = ['PROMISE', 'TickObject', 'Timeout', 'Microtask'];

async function typesOf(name, action) {
  const types = new Set();
  const hook = createHook({
    init(_id, type, _trigger, resource) {
      if (!OTHERS.includes(type)) types.add(`${type} ${resource.constructor.name}`);
    },
  }).enable();
  await action();
  hook.disable();
  console.log(name, [...types].sort().join());
}

const toPromiseAction = (work) => () => new Promise((done) => work(done));
await typesOf(
  'stat',
  toPromiseAction((done) => stat('.', done)),
);
await typesOf('promise', () => promises.stat('.'));
await typesOf(
  'lookup',
  toPromiseAction((done) => lookup('localhost', done)),
);
await typesOf(
  'bytes',
  toPromiseAction((done) => randomBytes(4, done)),
);
await typesOf(
  'pbkdf2',
  toPromiseAction((done) => pbkdf2('a', 'b', 1, 4, 'sha1', done)),
);
await typesOf(
  'scrypt',
  toPromiseAction((done) => scrypt('a', 'b', 4, { N: 2 }, done)),
);
await typesOf(
  'deflate',
  toPromiseAction((done) => deflate('text', done)),
);
await typesOf('gunzip', () => createGunzip().destroy());
await typesOf(
  'immediate',
  toPromiseAction((done) => setImmediate(done)),
);
const server = createServer((socket) => socket.end());
await typesOf(
  'listen',
  toPromiseAction((done) => server.listen(0, '127.0.0.1', done)),
);
const { port } = server.address();
await typesOf(
  'connect',
  toPromiseAction((done) => connect(port, '127.0.0.1').resume().on('close', done)),
);
server.close();

const timer = setTimeout(() => console.log(executionAsyncResource() === timer), 1);
const immediate = setImmediate(() => console.log(executionAsyncResource() === immediate));
console.log(new AsyncResource('own', 5).triggerAsyncId(), new AsyncResource('own', 'x').type);

const storage = new AsyncLocalStorage();
const kept = [];
const keep = (name) => () => kept.push(`${name} ${storage.getStore()}`);
const { port1, port2 } = storage.run('channel', () => new MessageChannel());
storage.run('listener', () => port1.once('message', keep('message')));
port2.postMessage('text');
const accepting = storage.run('server', () =>
  createServer((socket) => {
    keep('connection')();
    socket.on('data', keep('data')).on('end', keep('end'));
  }),
);
storage.run('listen', () => accepting.listen(0, '127.0.0.1'));
await new Promise((done) => accepting.once('listening', done));
storage.run('client', () => {
  const client = connect(accepting.address().port, '127.0.0.1', keep('connect'));
  client.end('text');
  client.resume().on('close', keep('close'));
});
await new Promise((done) => setTimeout(done, 50));
console.log(kept.sort());
port1.close();
accepting.close();
