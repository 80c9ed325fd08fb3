import { rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { createIdentities, startMember } from 'lockstep/raft';
import { streamingStore } from '../../ac490a1c/project/streaming-store.ts';

/**
 * Writes a backup with keys 1 to 7, and the folders of three members that hold keys 1 to 14. The folder of c was wiped
 * in between, and it has joined again. The argument is the output folder.
 */
const [folder = '.'] = process.argv.slice(2);
const names = ['a', 'b', 'c'];
const start = (name: string, join: boolean) =>
  startMember({
    folder: `${folder}/${name}`,
    identity: { cert: `keys/${name}.pem`, key: `keys/${name}.key`, ca: 'keys/ca.pem' },
    members: { a: 'localhost:7401', b: 'localhost:7402', c: 'localhost:7403' },
    raft: { snapshotThreshold: 5, trailingLogs: 2, electionTimeout: '2s' },
    timeout: '1m',
    join,
    machine: streamingStore,
  });

async function write(firstKey: number, join: boolean, backup?: string): Promise<void> {
  const members = await Promise.all(names.map((name) => start(name, join)));
  while (members.some(({ voters }) => voters.length < names.length)) await setTimeout(100);
  for (let key = firstKey; key < firstKey + 7; key += 1) {
    await members[0]?.propose({ key: `key ${key}`, value: 'é'.repeat(key) });
    await setTimeout(100);
  }
  if (backup !== undefined) await members[0]?.backup(backup);
  for (const member of members) await member.stop();
}

rmSync('keys', { recursive: true, force: true });
await createIdentities('keys', names);
await write(1, false, `${folder}/members.backup`);
rmSync(`${folder}/c`, { recursive: true });
await write(8, true);
