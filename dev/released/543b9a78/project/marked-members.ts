import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { createIdentities, recoverMember, startMember } from 'lockstep/raft';
import { store } from '../../project/store.ts';

/**
 * Writes a folder of the member b with each kind of marker file. It also writes `unmarked`, a folder of b that holds key
 * 1, and `recovered`, the folder of a after a recovery of that cluster. The argument is the output folder.
 */
const [folder = '.'] = process.argv.slice(2);
const members = { a: 'localhost:7401', b: 'localhost:7402' };
const settingsOf = (name: string, path: string) => ({
  folder: `${folder}/${path}`,
  identity: { cert: `keys/${name}.pem`, key: `keys/${name}.key`, ca: 'keys/ca.pem' },
  members,
  learners: ['b'],
  machine: store,
  timeout: '1m' as const,
});
const copy = (from: string, to: string) => cpSync(`${folder}/${from}`, `${folder}/${to}`, { recursive: true });
const halted = ({ stopped }: { stopped: Promise<void> }) => stopped.catch(() => undefined);

async function writeThroughB(key: number): Promise<void> {
  const b = await startMember(settingsOf('b', 'unmarked'));
  await b.propose({ key: `key ${key}`, value: 'é'.repeat(key) });
  await setTimeout(1000);
  await b.stop();
}

rmSync('keys', { recursive: true, force: true });
await createIdentities('keys', ['a', 'b']);
const a = await startMember(settingsOf('a', 'recovered'));
await writeThroughB(1);
for (const path of ['lost-entries', 'last-save']) copy('unmarked', path);
await writeThroughB(1);
await halted(await startMember(settingsOf('b', 'lost-entries')));

const older = readFileSync(`${folder}/last-save/member.state`);
copy('unmarked', 'last-save');
const displaced = await startMember(settingsOf('b', 'last-save'));
writeFileSync(`${folder}/last-save/member.state`, older);
await halted(displaced);

const alone = { members: { b: members.b }, learners: [] };
await a.stop();
const split = await startMember({ ...settingsOf('b', 'second-cluster'), ...alone });
await split.propose({ key: 'stray', value: '' });
const again = await startMember(settingsOf('a', 'recovered'));
await halted(split);
await again.stop();

await recoverMember(settingsOf('a', 'recovered'), () => true);
const recovered = await startMember(settingsOf('a', 'recovered'));
copy('unmarked', 'replaced');
await halted(await startMember(settingsOf('b', 'replaced')));
await recovered.stop();
