import { createIdentities, startMember } from 'lockstep/raft';
import { store } from './store.ts';

/** Writes the folders of three members that have taken a snapshot and some writes after it. */
const names = ['a', 'b', 'c'];
const members = { a: 'localhost:7401', b: 'localhost:7402', c: 'localhost:7403' };
await createIdentities('keys', names);
const running = await Promise.all(
  names.map((name) =>
    startMember({
      machine: store,
      folder: `members/${name}`,
      identity: { cert: `keys/${name}.pem`, key: `keys/${name}.key`, ca: 'keys/ca.pem' },
      members,
      raft: { snapshotThreshold: 5, trailingLogs: 2 },
    }),
  ),
);
const [first] = running;
for (let key = 1; key <= 7; key += 1) await first?.propose({ key: `key ${key}`, value: 'é'.repeat(key) });
for (const member of running) await member.stop();
