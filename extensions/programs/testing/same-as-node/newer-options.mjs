import crypto from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http2 from 'node:http2';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import tls from 'node:tls';
import { promisify } from 'node:util';
import vm from 'node:vm';

const outcomeOf = (action) =>
  Promise.try(action).then(
    () => 'done',
    (error) => error.code ?? error.name,
  );

const delay = monitorEventLoopDelay();
delay.enable();
delay[Symbol.dispose]();
console.log('disposed', delay.disable());

const { publicKey, privateKey } = crypto.generateKeyPairSync('rsa', { modulusLength: 1024 });
const hashes = { oaepHash: 'sha256', mgf1Hash: 'sha1' };
const encrypted = crypto.publicEncrypt({ key: publicKey, ...hashes }, Buffer.from('masked'));
console.log(String(crypto.privateDecrypt({ key: privateKey, ...hashes }, encrypted)));

for (const name of ['MLKEM768-X25519', 'MLKEM768-P256', 'MLKEM1024-P384']) {
  const pair = await crypto.subtle.generateKey(name, false, ['encapsulateBits', 'decapsulateBits']);
  for (const key of Object.values(pair))
    console.log(key.type, key.extractable, key.algorithm.name, ...key.usages);
}

console.log(tls.getCACertificates('bundled').length === tls.rootCertificates.length);
console.log(Object.keys(fs.statfsSync('.')).join());

const file = await fs.promises.open(import.meta.filename);
for (const stat of [
  (options) => promisify(fs.stat)('.', options),
  (options) => promisify(fs.lstat)('.', options),
  (options) => promisify(fs.fstat)(file.fd, options),
  (options) => fs.promises.stat('.', options),
  (options) => fs.promises.lstat('.', options),
  (options) => file.stat(options),
]) {
  const [unused, late] = [new AbortController(), new AbortController()];
  const signals = [unused.signal, late.signal, AbortSignal.abort(), 'invalid'];
  const outcomes = signals.map((signal) => outcomeOf(() => stat({ signal })));
  late.abort();
  console.log(...(await Promise.all(outcomes)));
}
await file.close();

const scope = { hasRun: false };
vm.runInNewContext('Promise.resolve().then(() => (hasRun = true))', scope, {
  microtaskMode: 'afterEvaluate',
});
const noEval = { contextCodeGeneration: { strings: false } };
console.log(scope.hasRun, await outcomeOf(() => vm.runInNewContext('eval("1")', {}, noEval)));

const server = http2
  .createServer({ connectionWindowSize: 2 ** 20 })
  .on('stream', (stream, _headers, _flags, raw) => {
    console.log(
      stream.session.state.effectiveLocalWindowSize,
      raw.filter((each) => each === 'user-agent').length,
    );
    stream.respond({}, { endStream: true });
  });
await once(server.listen(0), 'listening');
for (const strictSingleValueFields of [true, false]) {
  const session = http2.connect(`http://localhost:${server.address().port}`, { strictSingleValueFields });
  await once(session, 'connect');
  console.log(await outcomeOf(() => once(session.request({ 'user-agent': ['a', 'b'] }).resume(), 'close')));
  session.close();
}
server.close();

const namespace = await import('./started-or-required.lib.cjs');
console.log(namespace['module.exports'] === namespace.default);
