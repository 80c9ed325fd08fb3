import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import WebSocket from 'ws';

const pem = (name: string): Buffer => readFileSync(`certificates/${name}.pem`);

/** The program's observations, for its test. */
export const seen: Record<string, unknown> = {};

async function requestJson(options: https.RequestOptions): Promise<{ now: number; client: string }> {
  const [response] = (await once(https.get('https://server/path', options), 'response')) as [
    NodeJS.ReadableStream,
  ];
  return JSON.parse(await text(response)) as { now: number; client: string };
}

await wait(1000);
// The CA certificate comes from NODE_EXTRA_CA_CERTS.
seen['fetched'] = ((await (await fetch('https://server/fetched')).json()) as { url: string }).url;
const agent = new https.Agent({ key: pem('client'), cert: pem('client'), keepAlive: true });
seen['client'] = (await requestJson({ agent })).client;
agent.destroy();

const socket = new WebSocket('wss://server', { ca: pem('authority') });
await once(socket, 'open');
socket.send('x');
const [echo] = (await once(socket, 'message')) as [Buffer];
seen['echo'] = String(echo);
socket.close();

for (;;) {
  try {
    seen['accepted'] = (await requestJson({ agent: false })).now;
  } catch (error) {
    seen['code'] = (error as NodeJS.ErrnoException).code;
  }
  await wait(1000);
}
