// Warnings about deprecated features and about meaningless arguments.
import assert from 'node:assert';
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import { openSync, rmdir, truncateSync } from 'node:fs';
import http from 'node:http';
import timers from 'node:timers';
import url from 'node:url';
import util from 'node:util';
import zlib from 'node:zlib';

process.on('warning', ({ name, message, code }) => console.log(name, code, message));
const old = util.deprecate((value) => value + 1, 'old() is deprecated', 'DEP_OWN');
class Old {
  value = 1;
}
const OldClass = util.deprecate(Old, 'Old is deprecated');
console.log(old(1), old(2), new OldClass() instanceof Old);
console.countReset('never');
console.timeEnd('never');
console.time('twice');
console.time('twice');
try {
  rmdir('/nowhere-at-all', { recursive: true }, ({ code }) => console.log(code));
} catch ({ message }) {
  console.log(message);
}

// Node emits these once per process, and the simulator once per start of a program.
const nothing = () => {};
const gzip = zlib.createGzip();
const socket = dgram.createSocket('udp4');
const response = new http.ServerResponse({});
const uses = [
  () => util._extend({}, {}),
  () => util.isArray([]),
  () => crypto.Hash('sha1'),
  () => url.parse('http://host:name/'),
  () => dns.lookup('', nothing),
  () => socket._handle,
  () => socket._stopReceiving(),
  () => gzip.bytesRead,
];
// Later versions of Node have removed these functions.
const removed = [
  () => assert.fail(1, 2),
  () => new assert.CallTracker(),
  () => crypto.createCipher('aes192', 'a'),
  () => ['enroll', 'unenroll', 'active', '_unrefActive'].forEach((name) => timers[name]({}, 1)),
  () => response._headers,
  () => truncateSync(openSync('/tmp/same-as-node-warnings', 'w'), 0),
  () => crypto.generateKeyPairSync('rsa-pss', { modulusLength: 1024, hash: 'sha256', mgf1Hash: 'sha256' }),
];
for (const use of Number.parseInt(process.versions.node) < 22 ? [...uses, ...removed] : uses)
  for (let times = 0; times < 2; times += 1)
    try {
      use();
    } catch ({ code }) {
      console.log(code);
    }
socket.close();
