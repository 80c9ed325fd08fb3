import { rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { createIdentities, recoverMember, startMember } from 'lockstep/raft';
import { store } from '../../project/store.ts';
import { streamingStore } from './streaming-store.ts';

/**
 * Writes a backup with keys 1 to 7, then the folders of three members that were recovered from one of them and hold keys 1 to 14.
 * Both have a snapshot and log entries after it. Arguments: the output folder, and `plain` or `streaming`.
 */
const [folder = '.', machine] = process.argv.slice(2);
const names = ['a', 'b', 'c'];
const settingsOf = (name: string) => ({
  folder: `${folder}/${name}`,
  identity: { cert: `keys/${name}.pem`, key: `keys/${name}.key`, ca: 'keys/ca.pem' },
  members: { a: 'localhost:7401', b: 'localhost:7402', c: 'localhost:7403' },
  raft: { snapshotThreshold: 5, trailingLogs: 2 },
});

async function write(firstKey: number, backup?: string): Promise<void> {
  const members = await Promise.all(
    names.map((name) =>
      machine === 'plain'
        ? startMember({ ...settingsOf(name), machine: store })
        : startMember({ ...settingsOf(name), machine: streamingStore }),
    ),
  );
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
await write(1, `${folder}/members.backup`);
await recoverMember(settingsOf('a'), () => true);
for (const name of ['b', 'c']) rmSync(`${folder}/${name}`, { recursive: true });
await write(8);
