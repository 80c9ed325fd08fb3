import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import type { Generation } from '../recovery/generation.ts';
import { readRecords, recordOf } from './records.ts';
import { StateFileError, damagedFile } from './state-file-error.ts';

/** The first record says what the file is. */
interface Title {
  readonly format: 'lockstep-state';
  readonly version: number;
  /** Whose state it is. */
  readonly owner: string;
  /** Absent: its cluster is as it was founded. */
  readonly generation?: Generation;
}

/**
 * The latest version of the format. A file has the lowest one whose programs understand all of it: 2 with a generation, 3 with a
 * streaming machine.
 */
const VERSION = 3;

/** How images are written as changes. */
export interface ImageChanges<Image> {
  /** What leads from one image to the next, as plain data. The first image is a change of null. */
  between(before: Image | null, after: Image): unknown;
  /** @throws {TypeError} if there is no such change of that image */
  applied(before: Image | null, change: unknown): Image;
  /** The version of the format that an image needs, and all that follow it. Absent: 1. */
  versionOf?(image: Image): number;
}

/** What a state file is about. */
export interface StateFormat<Image> {
  /** For messages. */
  readonly path: string;
  readonly owner: string;
  readonly changes: ImageChanges<Image>;
}

/** What a state file holds. */
export interface FoundState<Image> {
  /** The last image that it has completely. */
  readonly image: Image;
  readonly generation: Generation | null;
  /** The bytes up to there; what follows is a torn record. */
  readonly size: number;
  /** The bytes of the title and the first image. */
  readonly wholeSize: number;
}

/** A file that holds this image alone. */
export function wholeFile<Image>(
  image: Image,
  { owner, changes }: StateFormat<Image>,
  generation: Generation | null,
): Buffer {
  const version = Math.max(generation === null ? 1 : 2, changes.versionOf?.(image) ?? 1);
  const title: Title = { format: 'lockstep-state', version, owner, ...(generation && { generation }) };
  return Buffer.concat([title, changes.between(null, image)].map((part) => recordOf(toExactJson(part))));
}

/** What is added to a file for the next image. */
export function changeRecord<Image>(
  before: Image | null,
  after: Image,
  { changes }: StateFormat<Image>,
): Buffer {
  return recordOf(toExactJson(changes.between(before, after)));
}

/**
 * Reads a state file after a crash at any moment.
 *
 * @throws {StateFileError} if it is damaged in another way, or not this owner's
 */
export function readState<Image>(content: Buffer, format: StateFormat<Image>): FoundState<Image> {
  const { path, owner, changes } = format;
  const { texts, ends, isDamaged } = readRecords(content);
  const [title, ...images] = texts;
  const [, wholeSize] = ends;
  const size = ends.at(-1) ?? 0;
  // The title and the first image were durable before the file had its name.
  if (isDamaged || title === undefined || wholeSize === undefined) throw damagedFile(path, size);
  const found = fromExactJson(title) as Title;
  expectTitle(path, owner, found);
  let image: Image | null = null;
  try {
    for (const text of images) image = changes.applied(image, fromExactJson(text));
  } catch (error) {
    throw damagedFile(path, size, error);
  }
  return { image: image as Image, generation: found.generation ?? null, size, wholeSize };
}

/** @throws {StateFileError} */
function expectTitle(path: string, owner: string, title: Title): void {
  if (title.format !== 'lockstep-state') throw damagedFile(path, 0);
  if (title.version > VERSION) {
    throw new StateFileError(
      `${path} has version ${title.version} of its format, and this program reads versions up to ${VERSION}`,
      'run the version of Lockstep that wrote it, or a newer one',
    );
  }
  if (title.owner !== owner) {
    throw new StateFileError(
      `${path} holds the state of ${title.owner}, not of ${owner}`,
      'give each controller a folder of its own',
    );
  }
}
