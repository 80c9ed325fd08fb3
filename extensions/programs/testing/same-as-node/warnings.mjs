// Warnings about deprecated features and about meaningless arguments.
import crypto from 'node:crypto';
import dns from 'node:dns';
import { rmdir } from 'node:fs';
import url from 'node:url';
import util from 'node:util';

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
const uses = [
  () => util._extend({}, {}),
  () => util.isArray([]),
  () => crypto.Hash('sha1'),
  () => url.parse('http://host:name/'),
  () => dns.lookup('', nothing),
];
for (const use of uses)
  for (let times = 0; times < 2; times += 1)
    try {
      use();
    } catch ({ code }) {
      console.log(code);
    }
