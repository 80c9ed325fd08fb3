import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { connect } from 'node:tls';
import type { ConnectionOptions, TLSSocket } from 'node:tls';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { availablePorts } from '../cluster/available-ports.ts';
import { frameOf } from '../peers/frames.ts';
import { PeerNetwork } from '../peers/peer-network.ts';
import { controllerApi } from '../web/controller-api.ts';
import { WebServer } from '../web/web-server.ts';
import { CALLERS, day, serverIdentity } from './testing/callers.ts';

const host = '127.0.0.1';
const identity = serverIdentity();
const { ca } = identity;

const ROUTES = {
  open: ['GET /health-checks', 'GET /health-checks/controller/raft', 'GET /raft-checks?type=short'],
  client: [
    'GET /controllers',
    'GET /members',
    'GET /leaderless',
    'GET /metrics',
    'POST /sessions',
    'GET /store/7',
    'PUT /store/7',
    'GET /unlisted',
  ],
  operator: [
    'POST /init',
    'POST /members?address=tls:ctrl2:1',
    'PATCH /members/ctrl2',
    'DELETE /members/ctrl2',
    'POST /leader',
    'GET /backup',
    'GET /store/../backup',
  ],
};

const STATUSES = {
  none: { open: 200, client: 401, operator: 401 },
  foreign: { open: 200, client: 403, operator: 403 },
  client: { open: 200, client: 200, operator: 403 },
  operator: { open: 200, client: 200, operator: 200 },
  controller: { open: 200, client: 200, operator: 200 },
};

const AGENTS = { fresh: { maxCachedSessions: 0 }, resumed: {}, kept: { keepAlive: true, maxSockets: 1 } };

const GREETING = { generation: null, isBlank: false, cluster: null, standing: {} };

const credentialsOf = (name: string) => CALLERS.find((each) => each.name === name).credentials;

afterEach(() => {
  vi.useRealTimers();
});

/** Starts the API in front of a mock controller that serves every request. */
async function webServer() {
  const api = controllerApi({
    request: () => Promise.resolve({ kind: 'init-done', cluster: 1 }),
    find: () => Promise.resolve(2),
    backup: () => Promise.resolve(Buffer.from('backup')),
    knows: () => true,
    monitor: { report: () => Promise.resolve({ type: 'text/plain', text: '' }), onResponse() {} },
    trustDomain: 'ours',
    isComplete: true,
  });
  const server = await WebServer.listen(
    { host, port: 0 },
    { ...identity, additionalTrustDomains: ['listed'] },
    api,
    { refused() {}, log() {} },
  );
  onTestFinished(() => server.close());
  return server;
}

async function send({ port }: WebServer, agent: Agent, route: string) {
  const [method, path] = route.split(' ');
  const outgoing = request({ host, port, method, path, agent }).end(method === 'PUT' ? '1' : undefined);
  const [socket] = (await once(outgoing, 'socket')) as [TLSSocket];
  let connection = 'kept';
  if (socket.connecting)
    socket.once('secureConnect', () => (connection = socket.isSessionReused() ? 'resumed' : 'fresh'));
  const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
  await response.toArray();
  return { status: response.statusCode, connection };
}

async function peerPort() {
  const [port] = await availablePorts([0]);
  const messages: unknown[] = [];
  const warnings: string[] = [];
  const admission = {
    greetingFor: () => GREETING,
    review: () => 'admit' as const,
    isMember: () => false,
  };
  const network = new PeerNetwork(identity, `tls:${host}:${port}`, admission, {
    refused() {},
    connected() {},
    message: (_from, message) => messages.push(message),
    log: (line, level) => level === 'WARNING' && warnings.push(line),
  });
  await network.listen({ host, port });
  onTestFinished(() => network.close());
  return { port, messages, warnings };
}

/** Connects as a peer and sends a message. Resolves when that is delivered, or the connection is closed. */
async function link(
  { port, messages }: { port: number; messages: unknown[] },
  options: ConnectionOptions,
  message: string,
) {
  const socket = connect({ host, port, ca, ...options }).resume();
  const seen = { socket, session: undefined as Buffer | undefined, isResumed: false };
  socket.on('error', () => {}).on('session', (session) => (seen.session = session));
  socket.on('secureConnect', () => (seen.isResumed = socket.isSessionReused()));
  socket.write(frameOf({ hello: { protocol: 1, address: '', ...GREETING }, message }));
  await expect
    .poll(() => socket.destroyed || (messages.includes(message) && socket.bytesRead > 0), {
      interval: 2,
      timeout: 30_000,
    })
    .toBe(true);
  return seen;
}

describe.each(['TLSv1.2', 'TLSv1.3'])('with %s', (version) => {
  const tls = { ca, minVersion: version, maxVersion: version };

  describe.each(Object.entries(AGENTS))('each route on a %s connection', (connection, reuse) => {
    it.each(CALLERS)('gives the rights $rights for $name', async ({ credentials, rights }) => {
      const server = await webServer();
      const agent = new Agent({ ...tls, ...credentials, ...reuse });
      await send(server, agent, 'GET /members');
      vi.setSystemTime(day(2));
      for (const kind of ['open', 'client', 'operator'] as const)
        for (const route of ROUTES[kind])
          expect(await send(server, agent, route), route).toEqual({
            status: STATUSES[rights][kind],
            connection,
          });
    });
  });

  it.each(CALLERS)(
    'the peer port admits only a controller, on fresh and resumed connections: $name',
    async (caller) => {
      const peer = await peerPort();
      const options = { ...tls, ...caller.credentials };
      const { session } = await link(peer, options, 'first');
      vi.setSystemTime(day(2));
      await link(peer, options, 'fresh');
      const { isResumed } = await link(peer, { ...options, session }, 'resumed');
      // A caller that was refused may have been disconnected before it got a session.
      if (peer.messages.includes('first')) expect(isResumed).toBe(true);
      const admitted = peer.messages.filter((message) => message !== 'first');
      expect(admitted).toEqual(caller.rights === 'controller' ? ['fresh', 'resumed'] : []);
    },
  );

  it('an established peer connection warns when its certificate expires, and stays open', async () => {
    const peer = await peerPort();
    const { socket } = await link(peer, { ...tls, ...credentialsOf('expired meanwhile') }, 'before');
    vi.setSystemTime(day(2));
    await expect
      .poll(() => peer.warnings, { timeout: 30_000 })
      .toEqual([expect.stringContaining('ctrl2 connected has expired')]);
    socket.write(frameOf({ message: 'after' }));
    await expect.poll(() => peer.messages, { timeout: 30_000 }).toEqual(['before', 'after']);
  });

  it('a renewal does not interrupt a resumed session of an intermediate CA', async () => {
    const server = await webServer();
    const agent = new Agent({ ...tls, ...credentialsOf('an intermediate CA') });
    await send(server, agent, 'GET /members');
    agent.keepAlive = true;
    expect(await send(server, agent, 'GET /members')).toEqual({ status: 200, connection: 'resumed' });
    server.renew(serverIdentity(), false);
    expect(await send(server, agent, 'GET /members')).toEqual({ status: 200, connection: 'kept' });
  });
});

it('refuses TLS 1.1 on both ports', async () => {
  const old = { minVersion: 'TLSv1.1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' };
  for (const { port } of [await webServer(), await peerPort()])
    await expect(once(connect({ host, port, ca, ...old }), 'secureConnect')).rejects.toThrow(
      /protocol version/,
    );
});
