/** The error thrown when a state file cannot be used. `advice` tells the operator what to do. */
export class StateFileError extends Error {
  readonly advice: string;

  constructor(message: string, advice: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'StateFileError';
    this.advice = advice;
  }
}

/** The error thrown when a node's state has lost some of its content. */
export class DamagedStateFile extends StateFileError {}

/** How a node with an empty folder is started so that it cannot bootstrap a second cluster. */
export const AS_JOINING = '(a member with the option join: true, a controller without bootstrapExpect: 1)';

const ADVICE = `check the disk, and keep the files. If the other members have a leader, give the node's folder another name and start again ${AS_JOINING}: this node joins as a new member (a controller after \`ctl remove\`) and gets all data from them. If they cannot elect one, or there are none, recover the member whose last entry has the highest term, and then the highest index (\`ctl recover\` or recoverMember), which also reads the intact part of a damaged file, or restore a backup (docs/real-machines/repair.md)`;

/** Creates the error for a state file that is damaged at a byte position. */
export function damagedFile(path: string, position: number, cause?: unknown): DamagedStateFile {
  return new DamagedStateFile(`${path} is damaged at byte ${position}`, ADVICE, { cause });
}

/** Creates the error for a file that a node's state needs, but that is missing. */
export function missingFile(what: string, cause?: unknown): DamagedStateFile {
  return new DamagedStateFile(`${what} is missing`, ADVICE, { cause });
}

/** Creates the error for a data directory that looks intact, but lacks entries that its node has acknowledged. */
export function lostEntries(folder: string): DamagedStateFile {
  return new DamagedStateFile(
    `${folder} lacks writes that it has acknowledged: it is an older copy, or the disk has lost data`,
    ADVICE,
  );
}

/** Creates the error for a file that is no longer as its running node has left it. */
export function displacedFile(path: string): DamagedStateFile {
  return new DamagedStateFile(
    `${path} has been deleted or replaced while it was in use`,
    'find out what has changed it. If it was only moved, put it back and start again. Otherwise, replace this member, and do not start it from an older copy (docs/real-machines/repair.md)',
  );
}

/** Creates the error for a running node whose data directory is no longer locked. */
export function lostLock(folder: string, cause?: unknown): StateFileError {
  return new StateFileError(
    `the lock of ${folder} has been deleted or replaced while it was in use, and cannot be taken again`,
    'find out what has changed it, and make sure that no other process uses the folder. If the other files are unchanged, start again. Otherwise, replace this member (docs/real-machines/repair.md)',
    { cause },
  );
}

/** Describes the error for which a running node halts, with its advice if it has one. */
export function haltReason(error: unknown): string {
  if (error instanceof StateFileError) return `${error.message}: ${error.advice}`;
  return error instanceof Error ? error.message : String(error);
}
