import { expect, it } from 'vitest';
import { hostNotFound, systemFailure } from './failures.ts';

const BY_NAME = ', and connect to it by name';

it.each<[...Parameters<typeof systemFailure>, string, number]>([
  ['ECONNRESET', false, '::1', 5432, 'read ECONNRESET', -104],
  ['ETIMEDOUT', true, '::1', 5432, 'connect ETIMEDOUT ::1:5432', -110],
  ['EHOSTUNREACH', true, '10.0.0.2', 7, 'connect EHOSTUNREACH 10.0.0.2:7', -113],
  ['ECONNREFUSED', false, '10.0.0.2', 5432, 'connect ECONNREFUSED 10.0.0.2:5432', -111],
  ['ECONNREFUSED', true, '::1', 7, 'connect ECONNREFUSED ::1:7', -111],
  [
    'ECONNREFUSED',
    true,
    '::1',
    6379,
    `connect ECONNREFUSED ::1:6379: add Redis as a node, nodes: { db: redis() }${BY_NAME}`,
    -111,
  ],
  [
    'ECONNREFUSED',
    true,
    '127.0.0.1',
    25,
    `connect ECONNREFUSED 127.0.0.1:25: add a mock SMTP server, nodes: { mail: smtpService({ host: 'mail' }) }${BY_NAME}`,
    -111,
  ],
])('describes %s (connecting: %s) at %s:%i', (code, isConnecting, address, port, ...[message, errno]) => {
  const details = message.startsWith('read') ? { syscall: 'read' } : { syscall: 'connect', address, port };
  expect(systemFailure(code, isConnecting, address, port)).toEqual(
    Object.assign(new Error(message), { errno, code }, details),
  );
});

it.each([
  ['api.test', 80, "{ api: httpService({ host: 'api.test', … }) }"],
  ['api.test', 443, "{ api: httpService({ host: 'api.test', … }) }"],
  ['api', 80, "that server as a node, if only a small stand-in, nodes: { api: program('./api.ts') }"],
  ['bus.test', 4222, "NATS as a node, if only a small stand-in, nodes: { 'bus.test': program('./bus.ts') }"],
  ['main-db', 5432, "{ 'main-db': postgres() }"],
])('suggests a node for the unknown host %s:%i', (hostname, port, hint) => {
  const error = hostNotFound(hostname, port);
  expect(error).toMatchObject({ errno: -3008, code: 'ENOTFOUND', hostname });
  expect(error.message).toContain(hint);
});
