import { once } from 'node:events';
import { connect } from 'node:net';

// A migration without a client library. It names a password and a database that do not exist.
const socket = connect(Number(process.env.MYSQL_PORT), process.env.MYSQL_HOST);
await once(socket, 'data');

async function send(sequence, text) {
  socket.write(Buffer.concat([Buffer.of(text.length, 0, 0, sequence), Buffer.from(text, 'latin1')]));
  const [response] = await once(socket, 'data');
  if (response[4] !== 0) throw new Error(response.toString());
}

await send(1, `${'\x08\x82\0\0\0\0\0\0\x2d'.padEnd(32, '\0')}api\0${'\x14'.repeat(21)}api_dev\0`);
await send(0, '\x03do sleep(0.01)');
await send(0, "\x03insert into transfers (note, luck) values ('migrated', rand())");
socket.end();
