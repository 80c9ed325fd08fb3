import pg from 'pg';

// With the argument `reconnect`, every statement has a new session, as after a pool's idle timeout.
const reconnects = process.argv[2] === 'reconnect';
const open = async () => {
  const client = new pg.Client({ pipeline: !reconnects });
  await client.connect();
  return client;
};

const client = await open();
await client.query('create table items (n serial, id uuid default gen_random_uuid(), note text)');
const insert = (session) => session.query('insert into items (note) values ($1)', ['inserted']);
if (reconnects) {
  for (let count = 0; count < 20; count += 1) {
    const session = await open();
    await insert(session);
    await session.end();
  }
} else await Promise.all(Array.from({ length: 20 }, () => insert(client)));
await client.end();

const copier = new pg.Client();
await copier.connect();
const copy = new pg.Query('copy items (note) from stdin');
copy.handleCopyInResponse = (connection) => {
  connection.sendCopyFromChunk(Buffer.from('copied\n'));
  connection.endCopyFrom();
};
copier.query(copy).on('end', () => copier.end());
