import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { addController, allVote, hosts, pick, retry, send } from '../api-client.ts';
import { RESTART_CODE, ownDeployment } from '../deployment.ts';
import { check, observe } from '../observations.ts';
import { DAMAGES } from './damage.ts';

/*
 * What surrounds the product on its machine: a service manager that always restarts it, a disk that can fail, and an
 * operator who follows the manual. Their progress is kept in files, because the machine can lose power at any time.
 */

/** What can happen to a member's data. */
export type DataLoss = keyof typeof DAMAGES | 'lost-folder';

const { role, grows } = ownDeployment();
const name = hostname();
const others = hosts.filter((host) => host !== name);

/** The product's data folder. */
export const DATA = '/data';
const OLD_DATA = '/data.old';
const STATE_FILE = `${DATA}/${role}.state`;
/** Names the {@link DataLoss} that happens before the next start. */
const PLANNED = '/planned';
/** Exists once a replaced controller has been added again. */
const ADDED = '/added';

/** Whether this machine has lost its first data folder. */
const isReplacement = (): boolean => existsSync(OLD_DATA);

/** Ends the process. A simulated machine restarts only a program that has failed. */
const restart = (): never => process.exit(RESTART_CODE);

function syncFolder(path: string): void {
  const folder = openSync(path, 'r');
  fsyncSync(folder);
  closeSync(folder);
}

/** Restarts the member with less data than it had, once the cluster is large enough to survive that. */
export async function loseData(loss: DataLoss): Promise<void> {
  await Promise.all(hosts.map(allVote));
  writeFileSync(PLANNED, loss, { flush: true });
  setImmediate(restart);
}

/** Follows the manual's procedure for a member that has lost its data. */
async function replace(): Promise<void> {
  if (role === 'controller')
    await retry(
      `the removal of ${name}`,
      () => send(pick(others), `DELETE /members/${name}`),
      ({ status, text }) => status === 200 || text.includes('NOT_A_MEMBER'),
    );
  // An empty folder stands for one that has been deleted.
  mkdirSync(DATA, { recursive: true });
  renameSync(DATA, OLD_DATA);
  syncFolder('/');
  observe({ kind: 'emptied' });
}

async function applyPlannedLoss(): Promise<void> {
  const loss = existsSync(PLANNED) && !isReplacement() ? readFileSync(PLANNED, 'utf8') : '';
  if (loss === 'lost-folder') await replace();
  if (!(loss in DAMAGES)) return;
  rmSync(PLANNED);
  for (const folder of ['/', DATA]) syncFolder(folder);
  // A power loss during the change may keep or undo it.
  observe({ kind: 'damaged', isCertain: false });
  DAMAGES[loss as keyof typeof DAMAGES](STATE_FILE);
  if (loss === 'flipped-bit') observe({ kind: 'damaged', isCertain: true });
}

function checkModes(): void {
  for (const path of [DATA, STATE_FILE].filter((each) => existsSync(each))) {
    const mode = statSync(path).mode & 0o777;
    check('data-is-private', (mode & 0o077) === 0, `${path} has the mode ${mode.toString(8)}`);
  }
}

/** Runs the product until it stops. `run` rejects if it halts or refuses to start. */
export async function supervise(run: () => Promise<unknown>): Promise<void> {
  checkModes();
  await applyPlannedLoss();
  if (role === 'controller' && grows && isReplacement() && !existsSync(ADDED))
    void addController(name, others).then(() => writeFileSync(ADDED, '', { flush: true }));
  try {
    await run();
  } catch (error) {
    const reason = (error as Error).message;
    console.error(reason);
    observe({ kind: 'halted', reason });
    // The operator acts only on a message that names the cause.
    if (/damaged|lacks writes|deleted or replaced/.test(reason)) await replace();
  }
  restart();
}
