import { resolve } from 'node:path';
import { ProtectedFiles } from '../files/protected-files.ts';

/** Returns the path for a file derived from a trace. It is never the trace itself, even through links. */
export function besideTrace(file: string, ending: string, directory: string): string {
  const path = `${file.replace(/\.jsonl$/, '')}.${ending}`;
  const free = new ProtectedFiles([file], directory).unprotectedPath(resolve(directory, path));
  return free === resolve(directory, path) ? path : free;
}
