import { CopyNames } from '../databases/copy-names.ts';

/** Linux assigns no process id this high. It still fits into the name of an account of MySQL. */
const UNUSED_PID = 9_999_999;

/** Returns a name for a copy that a killed run has left behind. */
export const leftOverName = (): string =>
  new CopyNames().next().replace(`_${process.pid}_`, `_${UNUSED_PID}_`);
