import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import type { Generation } from '../recovery/generation.ts';
import type { Knowledge } from './knowledge.ts';
import { readRecords, recordOf } from './records.ts';
import { StateFileError, damagedFile } from './state-file-error.ts';
import { isTornRecord } from './torn-record.ts';

/** The first record of a state file, which identifies its format and owner. */
interface FileHeader {
  readonly format: 'lockstep-state';
  readonly version: number;
  /** The URI of the node to which the state belongs. */
  readonly owner: string;
  /** The cluster's generation. It is omitted if the cluster has never been recovered or restored. */
  readonly generation?: Generation;
  /** Says that no release up to 0.3.0 has written the file. Those drop this field when they rewrite it. */
  readonly hasClusterIds?: true;
}

/** The version of a member's state file from which each command's outcome is stored with it. */
export const VERSION_WITH_OUTCOMES = 4;

/**
 * The latest version of the state file format. A controller's file has version 1, or 2 if it has a generation. Version 3
 * has added streaming machines.
 */
const VERSION = VERSION_WITH_OUTCOMES;

/** The functions that encode consecutive persistent states (images) as differences. */
export interface ImageChanges<Image> {
  /** Returns the difference between two states as plain data. For the first state, `before` is null. */
  between(before: Image | null, after: Image): unknown;
  /**
   * Applies a difference to a state, and returns the resulting state.
   *
   * @throws {TypeError} if the difference does not fit that state
   */
  applyChange(before: Image | null, change: unknown): Image;
  /** The format version that these states need. Default: 1. */
  readonly version?: number;
}

/** The path, owner and encoding of a state file. */
export interface StateFormat<Image> {
  /** The path of the state file, which error messages also name. */
  readonly path: string;
  readonly owner: string;
  readonly changes: ImageChanges<Image>;
}

/** The result of reading a state file. */
export interface FoundState<Image> {
  /** The last persistent state that the file holds completely. */
  readonly image: Image;
  readonly generation: Generation | null;
  readonly knowledge: Knowledge;
  /** Whether a release up to 0.3.0 has written the file's header. */
  readonly isLegacy: boolean;
  /** Whether the file has an older format version than its states need, so that they must be migrated. */
  readonly isOutdated: boolean;
  /** The size of the file's complete records in bytes. */
  readonly size: number;
  /** Whether the bytes after them are damaged records, rather than one that a crash has torn. */
  readonly isDamaged: boolean;
  /** The size in bytes of the header record and the first, whole state. */
  readonly wholeSize: number;
}

/** Returns the content of a state file that holds only this state. */
export function wholeFile<Image>(
  image: Image,
  { owner, changes }: StateFormat<Image>,
  generation: Generation | null,
  { isLegacy = false, knowledge }: { readonly isLegacy?: boolean; readonly knowledge?: Knowledge } = {},
): Buffer {
  const version = Math.max(generation === null ? 1 : 2, changes.version ?? 1);
  const header: FileHeader = {
    format: 'lockstep-state',
    version,
    owner,
    ...(generation && { generation }),
    ...(!isLegacy && { hasClusterIds: true }),
  };
  return Buffer.concat(
    [header, withKnowledge(changes.between(null, image), knowledge)].map((part) =>
      recordOf(toExactJson(part)),
    ),
  );
}

/** Returns the record that is appended to a state file to get from one state to the next. */
export function changeRecord<Image>(
  before: Image | null,
  after: Image,
  { changes }: StateFormat<Image>,
  knowledge?: Knowledge,
): Buffer {
  return recordOf(toExactJson(withKnowledge(changes.between(before, after), knowledge)));
}

/** Adds the fields of {@link Knowledge} that have changed to a difference. */
function withKnowledge(change: unknown, knows: Knowledge | undefined): unknown {
  return Object.keys(knows ?? {}).length === 0 ? change : { ...(change as object), knows };
}

/**
 * Parses a state file, which may end in a record torn by a crash.
 *
 * @throws {StateFileError} if it is damaged in any other way, or belongs to another owner
 */
export function readState<Image>(content: Buffer, format: StateFormat<Image>): FoundState<Image> {
  const found = readIntactPart(content, format);
  if (found.isDamaged) throw damagedFile(format.path, found.size);
  return found;
}

/**
 * Parses a state file up to its first torn or damaged record.
 *
 * @throws {StateFileError} if not even its first state is intact, or it belongs to another owner
 */
export function readIntactPart<Image>(content: Buffer, format: StateFormat<Image>): FoundState<Image> {
  const { path, owner, changes } = format;
  const { texts, ends } = readRecords(content);
  const [header, ...images] = texts;
  const [, wholeSize] = ends;
  const size = ends.at(-1) ?? 0;
  // The header and the first state cannot be torn, because they were synced before the file was renamed into
  // place.
  if (header === undefined || wholeSize === undefined) throw damagedFile(path, size);
  const found = fromExactJson(header) as FileHeader;
  validateHeader(path, owner, found);
  let image: Image | null = null;
  const knowledge: Knowledge = {};
  try {
    for (const text of images) {
      const change = fromExactJson(text);
      image = changes.applyChange(image, change);
      Object.assign(knowledge, (change as { readonly knows?: Knowledge } | null)?.knows);
    }
  } catch (error) {
    throw damagedFile(path, size, error);
  }
  const isDamaged = size < content.length && !isTornRecord(content, size);
  const isLegacy = found.hasClusterIds !== true;
  return {
    image: image as Image,
    generation: found.generation ?? null,
    knowledge,
    isLegacy,
    isOutdated: found.version < (changes.version ?? 1),
    size,
    wholeSize,
    isDamaged,
  };
}

/**
 * Validates the header record of a state file.
 *
 * @throws {StateFileError} if its format, version or owner is wrong
 */
function validateHeader(path: string, owner: string, header: FileHeader): void {
  if (header.format !== 'lockstep-state') throw damagedFile(path, 0);
  if (header.version > VERSION) {
    throw new StateFileError(
      `${path} has version ${header.version} of its format, and this program reads versions up to ${VERSION}`,
      'run the version of Lockstep that wrote it, or a newer one',
    );
  }
  if (header.owner !== owner) {
    throw new StateFileError(
      `${path} holds the state of ${header.owner}, not of ${owner}`,
      'give each member a folder of its own',
    );
  }
}
