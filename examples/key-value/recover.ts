import { createInterface } from 'node:readline/promises';
import { RaftError, recoverMember, restoreMember } from 'lockstep/raft';
import type { RecoveryPlan } from 'lockstep/raft';

/** Makes a stopped member of the store the only one of a new cluster: with its own data, or with that of a backup. */

const [name = 'a', backup] = process.argv.slice(2);
const settings = {
  folder: `data/${name}`,
  identity: { cert: `keys/${name}.pem`, key: `keys/${name}.key`, ca: 'keys/ca.pem' },
  members: { a: 'localhost:7001', b: 'localhost:7002', c: 'localhost:7003' },
};

async function confirm({ text }: RecoveryPlan): Promise<boolean> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await terminal.question(`${text}\nGo on? Type yes: `);
  terminal.close();
  return answer === 'yes';
}

try {
  const done = await (backup === undefined
    ? recoverMember(settings, confirm)
    : restoreMember(settings, backup, confirm));
  console.log(
    done === null ? 'Nothing was changed.' : `Done. Rename the folders of the others, then start ${name}.`,
  );
} catch (error) {
  if (!(error instanceof RaftError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
