import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { HEAD, readRecords } from '../../../storage/records.ts';
import { pick, randomBelow } from '../api-client.ts';

/*
 * The fault `diskCorrupt` chooses among all bytes of a machine, so it mostly hits certificates, and hardly ever the end
 * of the log, which recovery treats specially. These functions aim at the data folder.
 */

const SECTOR_BYTES = 512;
const MAX_LOST_RECORDS = 4;

/** Flips a bit in a complete record: in the last one half of the time, and in a header half of the time. */
function flipBit(stateFile: string): void {
  const content = readFileSync(stateFile);
  const { ends } = readRecords(content);
  const record = pick([ends.length - 1, randomBelow(ends.length)]);
  const [start = 0, end = 0] = [ends[record - 1], ends[record]];
  const at = start + randomBelow(pick([HEAD, end - start]));
  content.writeUInt8(content.readUInt8(at) ^ (1 << randomBelow(8)), at);
  writeFileSync(stateFile, content, { flag: 'r+', flush: true });
}

/** Overwrites up to a sector of any file beside or below the state file with random bytes. */
function overwriteSector(stateFile: string): void {
  const folder = join(stateFile, '..');
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
  const path = pick(paths.filter((each) => statSync(each).isFile()));
  const content = readFileSync(path);
  const start = randomBelow(content.length);
  crypto.getRandomValues(content.subarray(start, start + 1 + randomBelow(SECTOR_BYTES)));
  writeFileSync(path, content, { flag: 'r+', flush: true });
}

/** Removes the last records, as an older copy of the folder would. The header and the first state stay. */
function loseRecords(stateFile: string): void {
  const content = readFileSync(stateFile);
  const { ends } = readRecords(content);
  const last = Math.max(1, ends.length - 2 - randomBelow(MAX_LOST_RECORDS));
  writeFileSync(stateFile, content.subarray(0, ends[last]), { flush: true });
}

/** The kinds of damage to a stopped member's data. Each takes the path of its state file. */
export const DAMAGES = { 'flipped-bit': flipBit, 'bad-sector': overwriteSector, 'lost-records': loseRecords };
