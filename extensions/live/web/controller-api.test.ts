import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ControllerRequest, ControllerResponse } from '../../../core/controller/index.ts';
import { writeClusterFiles } from '../cluster/cluster-files.ts';
import { loadIdentity } from '../identity/identity-files.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { WebClient } from '../testing/web-client.ts';
import { controllerApi } from './controller-api.ts';
import { WebServer } from './web-server.ts';

/** The last request that the mock controller received, and the response that it returns. */
let lastRequest: ControllerRequest | null = null;
let response: ControllerResponse;

let folder: string;
let client: WebClient;
const servers: WebServer[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'lockstep-web-'));
  await writeClusterFiles(folder, { controllers: [{ id: 'ctrl1', peerPort: 1, webPort: 2 }] });
  const file = (name: string): string => join(folder, name);
  const identity = await loadIdentity({
    cert: file('ctrl1.pem'),
    key: file('ctrl1.key'),
    ca: file('ca.pem'),
  });
  client = new WebClient(folder);
  for (const [isComplete, trustDomain] of [
    [true, 'localhost'],
    [false, 'localhost'],
    [true, 'elsewhere'],
  ] as const) {
    const api = controllerApi({
      request(request) {
        lastRequest = request;
        return Promise.resolve(response);
      },
      nameOf: (node) => `ctrl${node}`,
      addressOf: (node) => `tls:ctrl${node}:6262`,
      releaseOf: (node) => (node === 2 ? '0.4.0' : null),
      epoch: () => 0,
      find: (address) => Promise.resolve(address === 'tls:ctrl4.example:6262' ? 4 : null),
      backup: () => Promise.resolve(null),
      hears: (node) => node !== 9,
      knows: (id) => id !== 'ctrl8',
      trustDomain,
      isComplete,
    });
    servers.push(
      await WebServer.listen({ host: '127.0.0.1', port: 0 }, identity, api, { refused() {}, log() {} }),
    );
  }
});
afterAll(async () => {
  await Promise.all(servers.map((server) => server.close()));
  await rm(folder, { recursive: true });
});

const port = (isComplete = true): number => servers[isComplete ? 0 : 1]?.port ?? 0;

it('forwards client requests to the controller, and returns its responses', async () => {
  response = { kind: 'result', tag: 0, index: 7, result: { kind: 'cas', swapped: true, previous: 4 } };
  const path = '/store/12?session=3&sequence=2&cluster=9&expected=4';
  const answer = await client.send(port(), path, { method: 'PUT', body: '5' });
  expect(lastRequest).toEqual({
    kind: 'command',
    tag: 0,
    session: 3,
    sequence: 2,
    cluster: 9,
    command: { kind: 'cas', key: 12, expected: 4, value: 5 },
  });
  expect(answer).toMatchObject({
    status: 200,
    json: { data: { index: 7, kind: 'cas', swapped: true, previous: 4 }, meta: {} },
  });

  response = { kind: 'answer', tag: 0, index: 8, answer: null };
  expect(await client.send(port(), '/store/0')).toMatchObject({ json: { data: { index: 8, value: null } } });
  expect(lastRequest).toEqual({ kind: 'read', tag: 0, query: { kind: 'get', key: 0 } });
});

it('forwards operator requests to the controller', async () => {
  response = { kind: 'operated', tag: 0, outcome: { kind: 'done', index: 9, unchanged: false } };
  expect(await client.send(port(), '/members/ctrl2', { method: 'DELETE' })).toMatchObject({
    status: 200,
    json: { data: { index: 9, unchanged: false } },
  });
  expect(lastRequest).toMatchObject({ kind: 'operate', wish: { verb: 'remove', node: nodeNumber('ctrl2') } });
  const refusal = { code: 'NOT_A_MEMBER', found: 'ctrl9 is no member', remedy: 'name a member' } as const;
  response = { kind: 'operated', tag: 0, outcome: { kind: 'refused', refusal } };
  expect(await client.send(port(), '/leader?to=ctrl9', { method: 'POST' })).toMatchObject({
    status: 409,
    json: { error: { code: 'NOT_A_MEMBER', message: 'ctrl9 is no member: name a member' } },
  });
  expect(lastRequest).toMatchObject({ wish: { verb: 'transfer-leadership', to: nodeNumber('ctrl9') } });
});

it('refuses to remove a controller that has never been known', async () => {
  lastRequest = null;
  expect(await client.send(port(), '/members/ctrl8', { method: 'DELETE' })).toMatchObject({
    status: 409,
    json: { error: { code: 'NOT_A_MEMBER', message: 'ctrl8 is not a member: name one that is listed' } },
  });
  expect(lastRequest).toBeNull();
});

it('refuses membership changes from a client without an operator certificate', async () => {
  lastRequest = null;
  const elsewhere = servers[2]?.port ?? 0;
  expect(await client.send(elsewhere, '/members/ctrl2', { method: 'DELETE' })).toMatchObject({
    status: 403,
    json: { error: { message: 'this needs the certificate spiffe://elsewhere/operator/NAME' } },
  });
  expect(lastRequest).toBeNull();
});

it.each([
  ['PUT', '/store/1?session=3'],
  ['PUT', '/store/1?session=3&sequence=0'],
  ['PATCH', '/members/ctrl2?as=lerner'],
])('refuses %s %s, which would not do what it says', async (method, path) => {
  lastRequest = null;
  expect(await client.send(port(), path, { method, body: '1' })).toMatchObject({ status: 400 });
  expect(lastRequest).toBeNull();
});

it('does not call a request unserved if its outcome is unknown', async () => {
  response = { kind: 'refused', tag: 0, reason: 'UNKNOWN_OUTCOME', leader: null };
  expect(await client.send(port(), '/store/1')).toMatchObject({
    status: 503,
    json: { error: { code: 'UNKNOWN_OUTCOME', message: 'the request may or may not have taken effect' } },
  });
});

it('reports the leader, or that there is none', async () => {
  response = { kind: 'refused', tag: 0, reason: 'NOT_LEADER', leader: 3 };
  expect(await client.send(port(), '/store/1')).toMatchObject({
    status: 503,
    json: { error: { code: 'NOT_LEADER', message: 'the request was not served: ctrl3 leads' } },
  });
  response = { ...response, leader: null };
  expect(await client.send(port(), '/store/1')).toMatchObject({
    status: 503,
    json: { error: { code: 'CLUSTER_NO_LEADER' } },
  });
});

it.each([
  ['without a certificate', 401, '/members', { anonymous: true }],
  ['with a value that is no number', 400, '/store/1', { method: 'PUT', body: 'five' }],
  ['with a body that is far too long', 400, '/store/1', { method: 'PUT', body: '1'.repeat(100_000) }],
  ['with a key that there cannot be', 404, '/store/10000', {}],
  ['with a method that means nothing', 405, '/store/1', { method: 'DELETE' }],
  ['with a path that is not a path', 404, '/store//', {}],
] as const)(
  'the API responds with an HTTP error, without involving the controller, to a request %s',
  async (_, status, path, asking) => {
    lastRequest = null;
    expect(await client.send(port(), path, asking)).toMatchObject({ status, json: { error: {} } });
    expect(lastRequest).toBeNull();
  },
);

it('keeps serving after a client disconnects in mid-request, or the controller returns an unexpected response', async () => {
  const socket = connect({ port: port(), host: 'localhost', ...client.identity });
  await once(socket, 'secureConnect');
  socket.write('PUT /store/1 HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n12');
  await new Promise((later) => setTimeout(later, 50));
  socket.destroy();
  response = { kind: 'connected', tag: 0 };
  expect(await client.send(port(), '/members')).toMatchObject({
    status: 500,
    json: { error: { code: 'INTERNAL' } },
  });
});

it('serves health checks without a certificate, and nothing else on a listener for health checks only', async () => {
  const body = { data: { checks: [], healthy: true }, raft: null };
  response = { kind: 'http-response', tag: 0, status: 200, allow: null, body };
  for (const path of ['/health-checks', '/members'])
    expect(await client.send(port(false), path, { anonymous: true })).toMatchObject({ status: 200 });
  expect(lastRequest).toEqual({ kind: 'http', tag: 0, method: 'GET', target: '/members' });
});

it('rejects a body above the size limit with its own error code', async () => {
  const answer = await client.send(port(), '/store/1', { method: 'PUT', body: '7'.padStart(1025, '0') });
  expect(answer).toMatchObject({ status: 400, json: { error: { code: 'COMMAND_TOO_LARGE' } } });
});

it('does not name a leader from which it has stopped hearing', async () => {
  response = { kind: 'refused', tag: 0, reason: 'NOT_LEADER', leader: 9 };
  expect((await client.send(port(), '/store/1'))?.json).toMatchObject({
    error: { message: 'the request was not served' },
  });
  const member = {
    addr: '',
    isVoter: true,
    isLeader: true,
    version: '',
    isConnected: true,
    isPreferredLeader: false,
  };
  response = {
    kind: 'members',
    tag: 0,
    members: [2, 9].map((id) => ({ ...member, id, isSelf: false, raftConnCount: 1 })),
  };
  expect((await client.send(port(), '/members'))?.json).toMatchObject({
    data: [
      { isLeader: true, release: '0.4.0' },
      { isLeader: false, release: null },
    ],
  });
});
