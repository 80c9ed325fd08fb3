import { CopyNames } from '../databases/copy-names.ts';

/** No system assigns this process id. */
const UNUSED_PID = 2 ** 30;

/** Returns a name for a copy that a killed run has left behind. */
export const leftOverName = (): string =>
  new CopyNames().next().replace(`_${process.pid}_`, `_${UNUSED_PID}_`);
