import type { ToldAction } from '../../../sim/index.ts';
import { duration } from '../../../sim/format/text/number-format.ts';
import { shortContent } from '../../runtime/labels/short-text.ts';

/** What a program did with a file, for the trace. Paths are whole. */
export interface FileAction {
  readonly kind:
    | 'keep'
    | 'create'
    | 'empty'
    | 'read'
    | 'write'
    | 'resize'
    | 'touch'
    | 'look'
    | 'folder'
    | 'remove'
    | 'rename'
    | 'link'
    | 'fail';
  readonly file: string;
  /** The other name, where there are two. */
  readonly to?: string;
  /** The beginning of what was read or written. */
  readonly text?: string;
  /** How many bytes that were. */
  readonly size?: number;
  /** For how long it has not been changed, in milliseconds. */
  readonly age?: number;
  /** The node whose change comes a moment later, though the trace has it already. */
  readonly before?: string;
  /** Why it was not done. */
  readonly code?: string;
}

/** More than a report shows of a content, even if its JSON is shortened. */
const KEPT_BYTES = 2000;

const READING: ReadonlySet<FileAction['kind']> = new Set(['read', 'look', 'fail']);

/** Whether an action changes something. */
export function isChange(kind: FileAction['kind']): boolean {
  return !READING.has(kind);
}

/** An action as the trace has it, with what it depends on and what depends on it. `mount`: the folder at which its disk begins. */
export function tracedFileAction(did: FileAction, mount = ''): ToldAction {
  const { kind } = did;
  const file = did.file.slice(mount.length);
  const to = did.to?.slice(mount.length);
  if (READING.has(kind)) return { did, reads: [file] };
  return {
    did,
    changes: to === undefined ? [file] : [file, to],
    ...(kind === 'rename' && { reads: [file] }),
  };
}

/** Content of a file, as far as an action keeps it. */
export function contentOf(data: Uint8Array): Pick<FileAction, 'text' | 'size'> {
  const text = Buffer.from(data.buffer, data.byteOffset, Math.min(data.length, KEPT_BYTES)).toString();
  return { size: data.length, ...(text.includes('\u0000') ? {} : { text }) };
}

const WORDS: Readonly<Record<Exclude<FileAction['kind'], 'fail'>, string>> = {
  keep: 'still has not changed',
  create: 'creates',
  empty: 'empties',
  read: 'reads',
  write: 'writes',
  resize: 'resizes',
  touch: 'touches',
  look: 'stats',
  folder: 'creates the folder',
  remove: 'removes',
  rename: 'renames',
  link: 'links',
};

const FAILURES: Readonly<Record<string, string>> = {
  EEXIST: 'finds an existing',
  ENOENT: 'finds no',
};

/** What a program did with a file, following the name of its node. */
export function formatFileAction(action: FileAction): string {
  const { before } = action;
  return before === undefined ? inWords(action) : `${inWords(action)} (just before the change by ${before})`;
}

function inWords({ kind, file, to, text, size = 0, age, code = '' }: FileAction): string {
  const name = shortPath(file);
  if (kind === 'fail') {
    const known = FAILURES[code];
    return known === undefined ? `fails with ${code} at ${name}` : `${known} ${name}`;
  }
  const other = to === undefined ? '' : ` to ${shortPath(to)}`;
  const content = text === undefined ? `${size} bytes` : text === '' ? 'nothing' : shortContent(text.trim());
  const about = kind === 'read' || kind === 'write' ? `: ${content}` : '';
  const since = age === undefined ? '' : ` (changed ${duration(age)} before)`;
  return `${WORDS[kind]} ${name}${other}${about}${since}`;
}

/** A path with long names, such as digests, cut. */
function shortPath(path: string): string {
  return path.replace(/[^/]{25,}/g, (name) => `${name.slice(0, 12)}…${name.slice(-8)}`);
}
