import { once } from 'node:events';
import { connect } from 'node:net';
import pg from 'pg';

const CANCEL_REQUEST = 80877102;

/** Cancels statements in transactions. Returns the distinct outcomes of such a statement and of the next one. */
export async function cancelEach() {
  const client = new pg.Client('postgres://app@db/app');
  await client.connect();
  const outcomeOf = (...query) =>
    client.query(...query).then(
      () => 'ok',
      ({ code }) => code,
    );
  const packet = Buffer.alloc(16);
  [16, CANCEL_REQUEST, client.processID, client.secretKey].forEach((word, at) =>
    packet.writeInt32BE(word, at * 4),
  );
  const outcomes = new Set();
  for (let round = 0; round < 20; round += 1) {
    const [protocol, ...query] =
      round % 2 === 0 ? ['simple', 'select 1'] : ['extended', 'select $1::int', [1]];
    await client.query('begin');
    const first = outcomeOf(...query);
    await once(connect(5432, 'db').resume().end(packet), 'close');
    outcomes.add(`${protocol} ${await first} ${await outcomeOf('select 2')}`);
    await client.query('rollback');
  }
  return [...outcomes].sort();
}
