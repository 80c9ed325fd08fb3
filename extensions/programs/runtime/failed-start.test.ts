import { expect, it } from 'vitest';
import { isFailedStart } from './failed-start.ts';

it.each([
  [{}, true],
  [{ hasConnected: false, isDnsDown: () => true }, true],
  [{ statedRequests: [{ call: 'a' }], servers: [0] }, true],
  [{ statedRequests: [], servers: [0] }, false],
  [{ statedRequests: [{ url: '/?next=http://app' }] }, false],
  [{ version: {} }, false],
  [{ followsFault: () => false }, false],
  [{ hasConnected: false }, false],
  [{ hasListened: true }, false],
])(
  'excuses a server that has used the network after a fault, and does not listen yet: %o',
  (change, expected) => {
    const statedRequests = [{ url: 'https://db/' }, { url: 'http://app:80/' }];
    const facts = { statedRequests, followsFault: () => true, hasConnected: true, servers: [], ...change };
    const kernel = {
      self: 0,
      nodes: ['app'],
      out: facts,
      ports: { activity: facts },
      host: { servers: new Set(facts.servers) },
    };
    expect(isFailedStart(kernel as never)).toBe(expected);
  },
);
