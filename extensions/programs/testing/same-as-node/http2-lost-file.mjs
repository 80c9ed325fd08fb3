// A file that is being sent is closed when its connection is lost.
import { once } from 'node:events';
import fs from 'node:fs';
import http2 from 'node:http2';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const folder = fs.mkdtempSync(`${tmpdir()}/lost-file-`);
const file = `${folder}/large`;
fs.writeFileSync(file, Buffer.alloc(2 ** 20));
const { ino } = fs.statSync(file);

function countDescriptors() {
  return Array.from({ length: 64 }, (_, fd) => fd).filter((fd) => {
    try {
      return fs.fstatSync(fd).ino === ino;
    } catch {
      return false;
    }
  }).length;
}

const ignore = () => {};
const server = http2
  .createServer()
  .on('stream', (stream) => stream.on('error', ignore).respondWithFile(file));
await once(server.listen(0, '127.0.0.1'), 'listening');
const socket = net.connect(server.address().port, '127.0.0.1');
const session = http2.connect('http://a', { createConnection: () => socket }).on('error', ignore);
await once(session.request().on('error', ignore), 'response');
await sleep(100);
console.log('while the client does not read', countDescriptors());
socket.resetAndDestroy();
await new Promise((resolve) => server.close(resolve));
for (let tries = 0; tries < 100 && countDescriptors() > 0; tries += 1) await sleep(20);
console.log('after the reset', countDescriptors());
fs.rmSync(folder, { recursive: true });
