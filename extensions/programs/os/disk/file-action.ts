import type { TracedAction } from '../../../../sim/index.ts';
import { duration } from '../../../../sim/format/text/number-format.ts';
import { shortenContent } from '../../runtime/labels/short-text.ts';

/** A file operation, for the trace. Paths are absolute. */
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
  /** The second path of a rename or link. */
  readonly to?: string;
  /** The first characters of the data that was read or written. */
  readonly text?: string;
  /** The size of the data that was read or written, in bytes. */
  readonly size?: number;
  /** The number of bytes that a short write was given. */
  readonly requested?: number;
  /** Time since the file's last modification, in milliseconds. */
  readonly age?: number;
  /**
   * The name of another node that changes the same disk just after this operation in virtual time, although
   * the trace lists that change first.
   */
  readonly before?: string;
  /** The error code of a failed operation. */
  readonly code?: string;
}

/**
 * The number of content bytes that an action keeps. It exceeds what a report shows, even for shortened JSON.
 */
const KEPT_BYTES = 2000;

const READ_KINDS: ReadonlySet<FileAction['kind']> = new Set(['read', 'look', 'fail']);

/** Returns whether this kind of file action modifies the file system. */
export function isChange(kind: FileAction['kind']): boolean {
  return !READ_KINDS.has(kind);
}

/**
 * Builds the trace record of a file action, with the paths that it reads and changes. `mount` is the mount
 * point of its disk.
 */
export function tracedFileAction(did: FileAction, mount = ''): TracedAction {
  const { kind } = did;
  const file = did.file.slice(mount.length);
  const to = did.to?.slice(mount.length);
  if (READ_KINDS.has(kind)) return { did, reads: [file] };
  return {
    did,
    changes: to === undefined ? [file] : [file, to],
    ...(kind === 'rename' && { reads: [file] }),
  };
}

/** The size and leading text of file content, for an action. */
export function contentOf(data: Uint8Array): Pick<FileAction, 'text' | 'size'> {
  const text = Buffer.from(data.buffer, data.byteOffset, Math.min(data.length, KEPT_BYTES)).toString();
  return { size: data.length, ...(text.includes('\u0000') ? {} : { text }) };
}

const VERBS: Readonly<Record<Exclude<FileAction['kind'], 'fail'>, string>> = {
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

/** Describes a file operation as a verb phrase, which follows the node's name in a report. */
export function formatFileAction(action: FileAction): string {
  const { before } = action;
  return before === undefined
    ? describeAction(action)
    : `${describeAction(action)} (just before the change by ${before})`;
}

function describeAction({ kind, file, to, text, size = 0, requested, age, code = '' }: FileAction): string {
  const name = shortPath(file);
  if (kind === 'fail') {
    const known = FAILURES[code];
    return known === undefined ? `fails with ${code} at ${name}` : `${known} ${name}`;
  }
  if (requested !== undefined)
    return `writes only ${size} of ${requested} bytes to ${name}, without an error`;
  const other = to === undefined ? '' : ` to ${shortPath(to)}`;
  const content =
    text === undefined ? `${size} bytes` : text === '' ? 'nothing' : shortenContent(text.trim());
  const about = kind === 'read' || kind === 'write' ? `: ${content}` : '';
  const since = age === undefined ? '' : ` (changed ${duration(age)} before)`;
  return `${VERBS[kind]} ${name}${other}${about}${since}`;
}

/** Abbreviates long path components, such as digests. */
function shortPath(path: string): string {
  return path.replace(/[^/]{25,}/g, (name) => `${name.slice(0, 12)}…${name.slice(-8)}`);
}
