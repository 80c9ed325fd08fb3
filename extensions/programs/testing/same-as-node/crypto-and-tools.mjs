// WebCrypto's classes and validation, and the errors of v8, tty, vm and DNS resolvers for invalid values.
import crypto, { webcrypto } from 'node:crypto';
import { Resolver } from 'node:dns';
import tty from 'node:tty';
import v8 from 'node:v8';
import vm from 'node:vm';
import { inspect } from 'node:util';
import { outcomeOf } from './outcomes.lib.mjs';

const { subtle } = webcrypto;
console.log(String(webcrypto), String(subtle), inspect(webcrypto), webcrypto === globalThis.crypto);
const printError = ({ name, code, message }) => console.log(name, code, message);
await subtle.generateKey().catch(printError);
await subtle.digest('SHA-256').catch(printError);
await subtle.digest.call({}, 'SHA-256', new Uint8Array(1)).catch(printError);
console.log((await subtle.digest('SHA-256', new Uint8Array(1))).byteLength);
crypto.randomInt(1, 2, (error, number) => console.log(error, number));
crypto.checkPrime(7n, (error, isPrime) => console.log(error, isPrime));
console.log(outcomeOf(() => crypto.setFips(false)));

const serializer = new v8.DefaultSerializer();
serializer.writeHeader();
serializer.writeValue(Buffer.from('text'));
const deserializer = new v8.DefaultDeserializer(serializer.releaseBuffer());
deserializer.readHeader();
console.log(
  String(deserializer.readValue()),
  outcomeOf(() => v8.setFlagsFromString(5)),
);
const { getColorDepth, hasColors } = tty.WriteStream.prototype;
console.log(getColorDepth({ TERM: 'xterm-256color' }), getColorDepth({ TERM: 'dumb' }));
console.log(hasColors.call(tty.WriteStream.prototype, 256, { COLORTERM: 'truecolor' }));
for (const call of [
  () => new tty.WriteStream(-1),
  () => vm.runInThisContext('1', { timeout: -1 }),
  () => vm.runInThisContext('const one = 1; one + 1;'),
  () => vm.runInThisContext('5; const none = typeof eval; function late() {}'),
  () => vm.runInNewContext('1', null),
  () => new vm.Script('1', { produceCachedData: true }).cachedDataProduced,
  () => new Resolver().setLocalAddress('nowhere'),
  () => new Resolver().setLocalAddress('1.1.1.1', '2.2.2.2'),
  () => new Resolver().setLocalAddress('1.1.1.1', '::1'),
])
  console.log(outcomeOf(call));
