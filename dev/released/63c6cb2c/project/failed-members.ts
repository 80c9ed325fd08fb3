import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { createIdentities, startMember } from 'lockstep/raft';
import { plainStore, streamingStore } from './removing-stores.ts';

/**
 * Writes a backup and the folders of three members that hold keys 1 to 7. The removal of each key has failed: some
 * before the last snapshot and some after it, alone and among other commands. The arguments are the output folder, and
 * `plain` or `streaming`.
 */
const [folder = '.', kind] = process.argv.slice(2);
const names = ['a', 'b', 'c'];
function start(name: string) {
  const settings = {
    folder: `${folder}/${name}`,
    identity: { cert: `keys/${name}.pem`, key: `keys/${name}.key`, ca: 'keys/ca.pem' },
    members: { a: 'localhost:7401', b: 'localhost:7402', c: 'localhost:7403' },
    raft: { snapshotThreshold: 12, trailingLogs: 2, electionTimeout: '2s' as const },
    timeout: '1m' as const,
  };
  return kind === 'plain'
    ? startMember({ ...settings, machine: plainStore(1) })
    : startMember({ ...settings, machine: streamingStore(1) });
}

rmSync('keys', { recursive: true, force: true });
await createIdentities('keys', names);
const members = await Promise.all(names.map(start));
const [a] = members;
assert(a !== undefined);
const put = (key: number) => a.propose({ key: `key ${key}`, value: 'é'.repeat(key) });
const fail = (key: number) => assert.rejects(a.propose({ key: `key ${key}` }), { code: 'COMMAND_FAILED' });
for (let key = 1; key <= 4; key += 1) {
  await put(key);
  await fail(key);
}
await put(5);
await Promise.all([put(6), fail(5), put(7), fail(6)]);
await fail(7);
await a.backup(`${folder}/members.backup`);
await setTimeout(2000);
for (const member of members) await member.stop();
