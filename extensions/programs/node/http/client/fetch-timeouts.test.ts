import { expect, it } from 'vitest';
import { SECOND } from '../../../../../sim/index.ts';
import { simulate } from '../../../script/simulate.ts';
import { Server } from '../../net/net.ts';
import type { Socket } from '../../net/socket.ts';
import { setTimeout } from '../../timers/timers.ts';
import { connect } from '../../tls/tls.ts';
import { fetch, timeoutSignal } from '../fetch.ts';

const HEAD = 'HTTP/1.1 200 OK\r\ncontent-length: 9999999\r\n\r\n';

const read = (response: Response) => response.text();
const later = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Runs a client against a server that sends each text after its delay in seconds. Returns events with their seconds. */
async function eventsOf(
  client: (world: Parameters<Parameters<typeof simulate>[1]>[0]) => Promise<unknown>,
  texts: Readonly<Record<number, string>> = {},
): Promise<Record<string, number>> {
  const events: Record<string, number> = {};
  await simulate(1, async (world) => {
    const start = world.now;
    const record = (event: string) => (events[event] = Math.floor((world.now - start) / SECOND));
    new Server((socket: Socket) => {
      for (const [delay, text] of Object.entries(texts))
        setTimeout(() => socket.write(text), Number(delay) * 1000);
      socket.on('error', () => {}).on('close', () => record('closed'));
      socket.resume();
    }).listen(80);
    await client(world).catch(({ name, cause }: Error & { cause?: { code: string } }) =>
      record(cause?.code ?? name),
    );
    await world.sleep('20s');
  });
  return events;
}

it('ends a silent TLS handshake after 10 s', async () => {
  expect(await eventsOf(() => fetch('https://localhost:80'))).toEqual({
    UND_ERR_CONNECT_TIMEOUT: 10,
    closed: 10,
  });
});

it.each([2, 10])('does so too if a signal has aborted the request after %i s', async (seconds) => {
  const events = await eventsOf(() =>
    fetch('https://localhost:80', { signal: timeoutSignal(seconds * 1000) }),
  );
  expect(events).toEqual({ TimeoutError: seconds, closed: 10 });
});

it.each([
  [{}, 'UND_ERR_HEADERS_TIMEOUT', 300],
  [{ 5: 'HTTP/1.1 2' }, 'UND_ERR_HEADERS_TIMEOUT', 300],
  [{ 5: HEAD }, 'UND_ERR_BODY_TIMEOUT', 305],
  [{ 0: HEAD, 200: 'x' }, 'UND_ERR_BODY_TIMEOUT', 500],
])('ends a response that stops after %j with %s at %i s', async (texts, code, seconds) => {
  const events = await eventsOf(() => fetch('http://localhost').then(read), texts);
  expect(events).toEqual({ [code]: seconds, closed: seconds });
});

it('does not count the time in which a body waits for its reader', async () => {
  const slowly = (response: Response) => later(200_000).then(() => read(response));
  const events = await eventsOf(() => fetch('http://localhost').then(slowly), {
    0: HEAD + 'x'.repeat(70_000),
  });
  expect(events).toEqual({ UND_ERR_BODY_TIMEOUT: 500, closed: 500 });
});

it("leaves a script's request to its own timeout", async () => {
  for (const url of ['http://localhost', 'https://localhost:80'])
    expect(await eventsOf((world) => world.fetch(url, { timeout: '400s' }))).toEqual({
      TimeoutError: 400,
      closed: 400,
    });
});

it.each([
  ['', 3],
  ['GET', 6],
])(
  'emits the 3 s timeout of a TLS socket that has written %j in its handshake after %i s',
  async (text, seconds) => {
    const client = () =>
      new Promise((_, reject) => {
        const socket = connect({ host: 'localhost', port: 80, timeout: 3000 });
        if (text !== '') socket.write(text);
        socket.on('timeout', () => reject(new Error()));
      });
    expect(await eventsOf(client)).toEqual({ Error: seconds });
  },
);
