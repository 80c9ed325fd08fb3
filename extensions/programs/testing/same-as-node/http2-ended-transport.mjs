// A response counts although its transport, which is no socket, ends in the same tick.
import http2 from 'node:http2';
import { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

/** SETTINGS, HEADERS with the status 200, and the last DATA. */
const RESPONSE = Buffer.from('000000040000000000' + '00000101040000000188' + '00000100010000000161', 'hex');
const ENDINGS = {
  end: (transport) => transport.push(null),
  destroy: (transport) => transport.destroy(),
};

for (const [name, finish] of Object.entries(ENDINGS)) {
  const transport = new Duplex({ read() {}, write: (_bytes, _encoding, done) => done() });
  const session = http2.connect('http://a', { createConnection: () => transport });
  const request = session.request();
  const seen = { status: null, body: '' };
  request.on('response', (headers) => {
    seen.status = headers[':status'];
    request.on('data', (data) => (seen.body += data));
  });
  await sleep(20);
  transport.push(RESPONSE);
  finish(transport);
  await sleep(20);
  console.log(name, seen, request.rstCode, session.destroyed, transport.destroyed);
}
