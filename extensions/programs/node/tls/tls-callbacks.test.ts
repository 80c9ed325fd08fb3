import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { proofOf } from './secrets.ts';
import { clientPskCallback, serverPskCallback, sessionStore } from './tls-callbacks.ts';
import type { TLSSocket } from './tls-socket.ts';

/** Returns a socket that adds the code of each error that destroys it to `events`. */
const socketFor = (events: unknown[], fields = {}) =>
  Object.assign({} as TLSSocket, fields, { destroy: ({ code }: NodeJS.ErrnoException) => events.push(code) });

const [psk, identity] = [Buffer.alloc(512), 'é'.repeat(128)];
const [BAD_TYPE, BAD_VALUE] = [
  ['ERR_INVALID_ARG_TYPE', null],
  ['ERR_INVALID_ARG_VALUE', null],
];

it.each([
  [{ psk, identity }, [{ identity, proof: proofOf(psk) }], [psk]],
  [{ psk, identity: `${identity}a` }, BAD_VALUE, [psk]],
  [{ psk: Buffer.alloc(513), identity }, BAD_VALUE, BAD_VALUE],
  ['key', BAD_TYPE, BAD_TYPE],
])("checks a pre-shared key against OpenSSL's limits (case %#)", (result, ...expected) => {
  const outcomes = [clientPskCallback, serverPskCallback].map((create) => {
    const events: unknown[] = [];
    events.push(create(socketFor(events), { pskCallback: () => result })?.('ann'));
    return events;
  });
  expect(outcomes).toEqual(expected);
});

it.each([
  [{}, ['saved', null, 'ERR_MULTIPLE_CALLBACK']],
  [{ destroyed: true, _handle: null }, ['ERR_SOCKET_CLOSED', 'ERR_MULTIPLE_CALLBACK']],
])('continues at most once if a session store calls back twice, on the socket %j', (fields, expected) => {
  const events: unknown[] = [];
  const callbacks: (() => void)[] = [];
  const keep = (...given: unknown[]) => callbacks.push(given.at(-1) as () => void);
  const store = sessionStore(
    socketFor(events, fields),
    new EventEmitter().on('newSession', keep).on('resumeSession', keep),
  );
  store?.save(psk, psk, () => events.push('saved'));
  store?.find(psk, (session) => events.push(session));
  expect(events).toEqual([]);
  for (const done of callbacks.flatMap((each) => [each, each])) done();
  expect(events).toEqual(expected);
});
