import { pbkdf2, randomBytes, scrypt } from 'node:crypto';
import { lookup, promises as dns } from 'node:dns';
import { readFileSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { ClientRequest, createServer, get } from 'node:http';
import { connect } from 'node:net';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';

const evaluate = eval;

/**
 * Ways to reach the global object that bypass a module's own bindings.
 *
 * @type {Record<string, () => any>}
 */
const WAYS = {
  globalThis: () => globalThis,
  global: () => global,
  'globalThis.globalThis': () => globalThis.globalThis,
  'new Function': () => new Function('return globalThis')(),
  'this of a function made from text': () => Function('return this')(),
  'the constructor of a function': () => (() => {}).constructor('return globalThis')(),
  'the constructor of a function of Node': () => setTimeout.constructor('return globalThis')(),
  'the constructor of a constructor': () => Object.constructor('return globalThis')(),
  'a generator made from text': () => function* () {}.constructor('yield globalThis')().next().value,
  'an asynchronous function made from text': () => (async () => {}).constructor('return globalThis')(),
  'indirect eval': () => evaluate('globalThis'),
  'eval within eval': () => evaluate('(0, eval)("globalThis")'),
  'a function made by code made from text': () => Function('return Function("return globalThis")()')(),
};

/** The keys of `WAYS` whose global object does not have the simulated `process`. @type {string[]} */
export const leaks = [];
/** The results of the program's network, file and crypto calls. @type {unknown[]} */
export const found = [];

for (const [name, way] of Object.entries(WAYS)) {
  const { process: reached } = await way();
  if (reached !== process) leaks.push(name);
}

createServer((_request, response) => response.end('served')).listen(80);
found.push(await (await fetch('http://localhost')).text());
get('http://server').end();
new ClientRequest('http://server').end();
connect(80, 'server').end();
found.push((await promisify(lookup)('server')).address, await dns.resolve4('server'));
found.push(await dns.lookup('example.org').catch(({ code }) => code));
found.push(String(await promisify(gunzip)(await promisify(gzip)('text'))));
writeFileSync('written', 'by the program');
found.push(readFileSync('written', 'utf8') === (await readFile('written', 'utf8')));
found.push((await promisify(pbkdf2)('a', 'b', 1, 4, 'sha256')).length);
found.push((await promisify(scrypt)('a', 'b', 4)).length, (await promisify(randomBytes)(4)).length);
