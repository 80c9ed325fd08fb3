/*
 * Forms a replica set of the real MongoDB servers on the given hosts. The first member is the primary, and the others
 * replicate from it. A failover is 5 s faster if one secondary replicates from the other.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { MongoClient } from 'mongodb';

const hosts = process.argv.slice(2).map((host) => `${host}:27017`);
const members = hosts.map((host, _id) => ({ _id, host }));
const connect = (host) => MongoClient.connect(`mongodb://${host}/?directConnection=true`);
const [primary, ...secondaries] = await Promise.all(hosts.map(connect));
const command = (client, document) => client.db('admin').command(document);

// A set of one elects its member at once, so the primary is known.
await command(primary, { replSetInitiate: { _id: 'rs0', members: members.slice(0, 1) } });
while (!(await command(primary, { hello: 1 })).isWritablePrimary) await sleep(200);
await command(primary, { replSetReconfig: { _id: 'rs0', version: 2, members }, force: true });

// A secondary chooses its source only when another member is ahead of it.
for (let isReady = false; !isReady;) {
  await primary
    .db('notes')
    .collection('first')
    .insertOne({}, { writeConcern: { w: 3 } });
  await sleep(2500);
  isReady = true;
  for (const secondary of secondaries) {
    const { myState, syncSourceHost } = await command(secondary, { replSetGetStatus: 1 });
    if (myState === 2 && syncSourceHost === hosts[0]) continue;
    isReady = false;
    if (myState === 2) await command(secondary, { replSetSyncFrom: hosts[0] });
  }
}

// The first request of a new oplog cursor takes up to 5 s. A secondary that loses its source meanwhile tries to kill
// that cursor, which delays the failover by 10 s. A simulated cluster is older than that at its fault, too.
await sleep(5000);
process.exit(0);
