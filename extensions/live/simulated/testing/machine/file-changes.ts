import {
  copyFileSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { randomBelow } from '../api-client.ts';
import { ownDeployment } from '../deployment.ts';
import { observe } from '../observations.ts';
import { DATA } from './supervisor.ts';

/* What operators, their scripts and a failing disk do to the files of a member while it runs. */

const STATE_FILE = `${DATA}/${ownDeployment().role}.state`;

const filesNamed = (name: RegExp): readonly string[] =>
  readdirSync(DATA, { recursive: true, encoding: 'utf8' })
    .map((path) => join(DATA, path))
    .filter((path) => name.test(path));

const CHANGES = {
  'deleted-folder': () => rmSync(DATA, { recursive: true }),
  'moved-folder': () => renameSync(DATA, '/moved'),
  'deleted-state': () => rmSync(STATE_FILE),
  'emptied-state': () => truncateSync(STATE_FILE),
  'replaced-state': () => {
    copyFileSync(STATE_FILE, '/copy');
    renameSync('/copy', STATE_FILE);
  },
  'deleted-machine': () => rmSync(join(DATA, 'machine'), { recursive: true }),
};

/** A change after which the next start could not read further writes. Only a `StreamingMachine` has a folder `machine`. */
export type FileChange = keyof typeof CHANGES;

/** Changes the files of the running member, which must notice that. */
export function changeFiles(change: FileChange): void {
  observe({ kind: 'damaged', isCertain: true });
  CHANGES[change]();
}

/** Flips a bit in each snapshot file. The member notices that only if it reads one before it has written the next. */
export function damageSnapshots(): void {
  observe({ kind: 'damaged', isCertain: false });
  for (const path of filesNamed(/snapshot-\d+-\w+$/)) {
    const content = readFileSync(path);
    const at = randomBelow(content.length);
    content.writeUInt8(content.readUInt8(at) ^ (1 << randomBelow(8)), at);
    writeFileSync(path, content, { flag: 'r+', flush: true });
  }
}
