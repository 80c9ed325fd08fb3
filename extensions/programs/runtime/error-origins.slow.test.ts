import { expect, it } from 'vitest';
import { defineSystem, signatureOf } from '../../../sim/index.ts';
import type { AcceptedFailure } from '../../../sim/index.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { program } from './program.ts';

/** A peer that refuses port 1, hangs up on port 2, resets port 3, and responds once on port 4. */
const PEER = `import { createServer } from 'node:net';
const serve = (port, onData) => createServer((socket) => socket.on('error', () => {}).on('data', () => onData(socket))).listen(port);
serve(2, (socket) => socket.end());
serve(3, (socket) => socket.resetAndDestroy());
let requests = 0;
serve(4, (socket) => (requests++ === 0 ? socket.write('HTTP/1.1 204 OK\\r\\n\\r\\n') : socket.resetAndDestroy()));`;

/** Runs a program whose line 4 is this call. A request of line 2 has opened a connection to port 4 before. */
function runWith(call: string, accept: readonly AcceptedFailure[] = []) {
  const text = `import http from 'node:http'; import net from 'node:net';
setTimeout(() => http.get('http://peer:4', (response) => response.resume()), 500);
setTimeout(function beat() {
  ${call};
}, 2000);`;
  const nodes = { app: programWith(text), peer: programWith(PEER) };
  return observedRun(defineSystem({ nodes, faults: 'none', duration: '5s', accept }));
}

it('names the line of a request without a listener, and gives all its errors one signature', async () => {
  const violations = [];
  for (const port of [1, 2, 3, 4])
    violations.push((await runWith(`http.get('http://peer:${port}')`)).violation);

  const seen: unknown = expect.stringMatching(/without a listener, of the request from .*beat \(app\.mjs:4:/);
  expect(violations).toMatchObject([{ seen }, { seen }, { seen }, { seen }]);
  expect(new Set(violations.map((each) => each?.message)).size).toBe(3);
  expect(new Set(violations.map((each) => each && signatureOf(each))).size).toBe(1);
});

it('names the line that has connected a socket without a listener', async () => {
  const { violation } = await runWith("net.connect(1, 'peer')");

  expect(violation?.seen).toMatch(/of the socket from .*beat \(app\.mjs:4:/);
});

it('does not blame a missing listener for an error that a listener throws again', async () => {
  const { violation } = await runWith("http.get('http://peer:1').on('error', (error) => { throw error; })");

  expect(violation?.seen).toMatch(/^it threw: connect ECONNREFUSED/);
});

it('is accepted by its signature, and by an entry that names its message', async () => {
  const call = "http.get('http://peer:2')";
  const { violation } = await runWith(call);

  for (const failure of [violation ? signatureOf(violation) : '', 'no-crash | app | socket hang up']) {
    const result = await runWith(call, [{ failure, reason: 'known' }]);
    expect(result).toMatchObject({ violation: null, accepted: [{ first: { message: 'socket hang up' } }] });
  }
});

/** Runs a program whose function `open` makes a package connect a socket. Its function `user` then writes to that. */
async function violationOfPooled(user: string, blankLines = 0) {
  const cwd = temporaryProject({
    'node_modules/pool/index.js': `let socket;
exports.open = () => void (socket = require('net').connect(3, 'peer'));
exports.query = () => void socket.write('query');`,
    'app.js': `const pool = require('pool');
setTimeout(function open() { pool.open(); }, 500);${'\n'.repeat(blankLines)}
setTimeout(function ${user}() { pool.query(); }, 2000);`,
  });
  const nodes = { app: program('node app.js', { cwd }), peer: programWith(PEER) };
  const { violation } = await observedRun(defineSystem({ nodes, faults: 'none', duration: '5s' }));
  return { ...violation, signature: violation && signatureOf(violation) };
}

it("gives a pooled socket's error the signature of the function that has used it last, on whichever line", async () => {
  const [first, moved, other] = [
    await violationOfPooled('save'),
    await violationOfPooled('save', 3),
    await violationOfPooled('load'),
  ];

  expect(first.seen).toMatch(/of the socket last used by .*save \(app\.js:3:/);
  expect(first.signature).toMatch(/last used by .*save \(app\.js\)$/);
  expect(moved.signature).toBe(first.signature);
  expect(other.signature).not.toBe(first.signature);
});

it("advises a listener for a program's own socket, but not for one that a package has opened", async () => {
  expect((await runWith("net.connect(1, 'peer')")).violation?.remedy).toContain("add on('error', …) to it");
  expect((await violationOfPooled('save')).remedy).toContain('only a fix of the package can add a listener');
});
