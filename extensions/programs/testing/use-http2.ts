import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http2 from 'node:http2';
import type { TLSSocket } from 'node:tls';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';

const pem = (name: string): Buffer => readFileSync(`certificates/${name}.pem`);

/** The client's observations, for its test. */
export const seen: Record<string, unknown> = {};

/** Starts a server for HTTP/1.1 and HTTP/2 clients. It responds to `/slow` only after 5 s. */
function serve(): void {
  const options = { key: pem('server'), cert: pem('server'), allowHTTP1: true };
  const server = http2.createSecureServer(options, (request, response) => {
    const { alpnProtocol } = request.socket as TLSSocket;
    const body = `${request.httpVersion} ${String(alpnProtocol)}`;
    setTimeout(() => response.end(body), request.url === '/slow' ? 5000 : 0);
  });
  server.listen(443);
}

async function runClient(): Promise<void> {
  await wait(1000);
  const ca = pem('authority');
  const session = http2.connect('https://server', { ca });
  session.on('error', ({ code }: NodeJS.ErrnoException) => (seen['session'] = code));
  seen['newer'] = await text(session.request());
  const { alpnProtocol, encrypted, originSet, socket } = session;
  seen['connection'] = [alpnProtocol, encrypted, originSet, (socket as TLSSocket).authorized];
  const [older] = (await once(https.get('https://server', { ca, agent: false }), 'response')) as [
    NodeJS.ReadableStream,
  ];
  seen['older'] = await text(older);
  const slow = session.request({ ':path': '/slow' });
  slow.on('error', ({ code }: NodeJS.ErrnoException) => (seen['slow'] = code));
  slow.on('response', () => (seen['slow'] = 'answered'));
  // Without pings, the client would not notice that the server is gone.
  const pings = setInterval(() => session.ping(() => {}), 500);
  session.on('close', () => clearInterval(pings));
}

if (process.argv[2] === 'server') serve();
else await runClient();
