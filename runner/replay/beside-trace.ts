import { resolve } from 'node:path';
import { ProtectedFiles } from '../files/inputs.ts';

/** The path of a file that is made from a trace: never that of the trace itself, whatever links there are. */
export function besideTrace(file: string, ending: string, directory: string): string {
  const path = `${file.replace(/\.jsonl$/, '')}.${ending}`;
  const free = new ProtectedFiles([file], directory).spared(resolve(directory, path));
  return free === resolve(directory, path) ? path : free;
}
