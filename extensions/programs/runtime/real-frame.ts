import { fileURLToPath } from 'node:url';

/** The source of a pattern for the start of an absolute path on any host: `/`, a drive, or a network share. */
export const REAL_ROOT = String.raw`(?:/|[A-Za-z]:[\\/]|\\\\)`;

const FRAME = new RegExp(
  String.raw`^\s*at (?:async )?(?:(?!file:|${REAL_ROOT})(.*?) \()?((file:)?${REAL_ROOT}.*):(\d+):(\d+)\)?$`,
);

/** A frame of a stack trace that names a file of the host. */
export interface RealFrame {
  /** The name of the function, if it has one. */
  readonly name: string | undefined;
  /** An absolute path. */
  readonly file: string;
  /** Whether the frame names the file by its URL. */
  readonly isUrl: boolean;
  readonly line: number;
  readonly column: number;
}

/** Parses a line of a stack trace. Returns null unless it has an absolute path, or a `file:` URL of this host. */
export function parseRealFrame(text: string): RealFrame | null {
  const [, name, place, scheme, line, column] = FRAME.exec(text) ?? [];
  if (place === undefined) return null;
  const isUrl = scheme !== undefined;
  try {
    return {
      name,
      file: isUrl ? fileURLToPath(place) : place,
      isUrl,
      line: Number(line),
      column: Number(column),
    };
  } catch {
    return null;
  }
}
