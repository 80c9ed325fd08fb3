import { readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gunzipSync, inflateSync } from 'node:zlib';

/** Made-up secrets, by where a project has them. */
export const CANARIES = {
  /** In `.env`, and sent in a header. */
  used: 'Zq7xK2mW9vB4nR8tY3pL6dF1gH5jC0sXaE',
  /** In `.env`, and read by nobody. */
  unused: 'Uw3eR7tY1uI5oP9aS2dF6gH0jK4lZ8xC',
  /** In a file that only the option `envFile` names, with characters that every format escapes. */
  escaped: 'Mn8b "V2c&X6z<L0k/J4h+G9f\\D3s é',
  /** In the query of a URL. */
  query: 'Qa1zW2sX3eD4cR5fV6tG',
  /** In the environment of the command. */
  shell: 'Pl9oK8iJ7uH6yG5tF4rD3eS2wA1q',
  /** In a key file that a program reads. No variable has it. */
  file: 'Ty6uJ7mI8kO9lP0nB5hG4vF3',
  /** A readable password in a source file. */
  password: 'Plum-harbor-velvet',
  /** A UUID in a source file, which serves as a session. */
  uuid: '7c9e6679-d425-40de-944b-e07fc1f90ae7',
  /** In the source of a program, and in no request of the system. */
  program: 'Hk2jL4mN6bV8cX1zQ3wE5rT7',
  /** In a CSV file, whose columns have no name of a secret. */
  table: 'Gd5fS3aP1oI9uY7tR2eW4qZ6',
  /** In a file outside the project, which only `cat` reads. */
  outside: 'Bv9cN7xM5zL3kJ1hG8fD6sA4',
} as const;

/** The length of the pieces that are searched for. A cut may leave a shorter one. */
const PIECE = 10;

/** Every piece of every canary, plain and encoded. This shares no code with the masking that it checks. */
const PIECES = Object.entries(CANARIES).flatMap(([name, value]) => {
  const shifted = ['', 'a', 'ab'].map((prefix) =>
    Buffer.from(prefix + value)
      .toString('base64')
      .slice(4, -4),
  );
  const texts = [value, value.toLowerCase(), encodeURIComponent(value), JSON.stringify(value).slice(1, -1)];
  const piecesOf = (text: string, length: number): string[] =>
    Array.from({ length: text.length - length + 1 }, (_, at) => text.slice(at, at + length));
  return [
    ...texts.flatMap((text) => piecesOf(text, PIECE)),
    ...shifted.flatMap((text) => piecesOf(text, 1.4 * PIECE)),
    ...piecesOf(Buffer.from(value).toString('hex'), 2 * PIECE),
    ...[',', ', '].flatMap((comma) => piecesOf(Buffer.from(value).join(comma), 5 * PIECE)),
  ].map((piece) => ({ name, piece }));
});

const ANY_PIECE = new RegExp(PIECES.map(({ piece }) => RegExp.escape(piece)).join('|'));

/** Returns a text, and the content of its compressed parts: origins, results of workers, and the data of pages. */
export function unpacked(text: string): readonly string[] {
  const parts = [
    ...Array.from(
      text.matchAll(/(?<![\w+/])eJ[\w+/]{40,}=*/g),
      ([packed]) =>
        () =>
          inflateSync(Buffer.from(packed, 'base64')),
    ),
    ...Array.from(
      text.matchAll(/H4sI[\w+/]{20,}=*/g),
      ([packed]) =>
        () =>
          gunzipSync(Buffer.from(packed, 'base64')),
    ),
  ];
  return [text, ...parts.flatMap((unpack) => unpacked(unpack().toString()))];
}

/** Describes the first canary in each part of a text. */
export function leaksIn(where: string, text: string): readonly string[] {
  return unpacked(text).flatMap((part) => {
    const found = ANY_PIECE.exec(part);
    if (found === null) return [];
    const name = PIECES.find(({ piece }) => piece === found[0])?.name;
    return [`${where} has ${name}: ${part.slice(Math.max(0, found.index - 60), found.index + 60)}`];
  });
}

/** The files in and below a folder, without links. */
export function filesBelow(folder: string, root = folder): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesBelow(path, root) : entry.isFile() ? [relative(root, path)] : [];
  });
}

/** Describes the canaries in the names and contents of a project's files, apart from those that `isExempt` selects. */
export function leaksInFiles(folder: string, isExempt: (path: string) => boolean): readonly string[] {
  return filesBelow(folder)
    .filter((path) => !isExempt(path))
    .flatMap((path) => leaksIn(path, `${path}\n${readFileSync(join(folder, path), 'utf8')}`));
}
