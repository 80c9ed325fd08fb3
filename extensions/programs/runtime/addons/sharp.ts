import type * as Fs from 'node:fs';
import { posix } from 'node:path';
import { unsupported } from '../../node/unsupported/unsupported.ts';
import { program } from '../current.ts';

/** An image as sharp describes it to its addon. */
interface Input {
  readonly file?: string;
  readonly textFontfile?: string;
}

/** The fields of sharp's options that name files. */
interface Options {
  readonly input?: Input;
  readonly boolean?: Input | null;
  readonly join?: readonly Input[];
  readonly joinChannelIn?: readonly Input[];
  readonly composite?: readonly { readonly input: Input }[];
  readonly fileOut?: string;
  readonly formatOut?: string;
  readonly withIccProfile?: string;
}

type Callback = (error: unknown, ...results: unknown[]) => void;

/** Output formats by file extension. With any other, sharp keeps the format of the input. */
const FORMATS: readonly (readonly [RegExp, string])[] = [
  [/^\.jpe?g$/, 'jpeg'],
  [/^\.png$/, 'png'],
  [/^\.webp$/, 'webp'],
  [/^\.gif$/, 'gif'],
  [/^\.tiff?$/, 'tiff'],
  [/^\.(?:avif|hei[cf])$/, 'heif'],
  [/^\.(?:dzi|zip|szi|v|vips)$/, 'dz'],
];

const BUILT_IN_PROFILE = /^(?:|srgb|p3|cmyk)$/;

function refuse(what: string): never {
  const hint =
    "Replace the package with a module of your own: program(…, { replace: { sharp: './mock.js' } }).";
  return unsupported(`sharp with ${what}`, hint, withSimulatedFiles);
}

function outputFormat({ fileOut = '', formatOut = 'input' }: Options): string {
  const extension = posix.extname(fileOut).toLowerCase();
  const named = formatOut === 'input' ? FORMATS.find(([pattern]) => pattern.test(extension))?.[1] : formatOut;
  return named === 'dz' && fileOut !== '' ? refuse('tiles or a vips file as output') : (named ?? formatOut);
}

/**
 * Rewrites the arguments of sharp's native calls to use buffers instead of file paths, which the addon would
 * open on the real machine.
 */
export function withSimulatedFiles(args: readonly unknown[]): readonly unknown[] {
  const [options, callback] = args as readonly [Options, Callback];
  const fs = program().loader?.Module._load('node:fs') as typeof Fs;
  let missing: Error | null = null;
  const read = ({ file, ...input }: Input): object => {
    if (input.textFontfile !== undefined) refuse('a font file');
    if (file === undefined) return input;
    if (fs.existsSync(file)) return { ...input, buffer: fs.readFileSync(file) };
    missing ??= new Error(`Input file is missing: ${file}`);
    return { ...input, buffer: Buffer.alloc(1) };
  };
  const { input, boolean, join, joinChannelIn, composite, fileOut = '', withIccProfile = '' } = options;
  if (!BUILT_IN_PROFILE.test(withIccProfile)) refuse('an ICC profile in a file');
  const inMemory = {
    ...options,
    ...(input && { input: read(input) }),
    ...(boolean && { boolean: read(boolean) }),
    ...(join && { join: join.map(read) }),
    ...(joinChannelIn && { joinChannelIn: joinChannelIn.map(read) }),
    ...(composite && { composite: composite.map((layer) => ({ ...layer, input: read(layer.input) })) }),
    fileOut: '',
    formatOut: outputFormat(options),
  };
  const done: Callback = (error, data, info) => {
    if (missing !== null || error) callback(missing ?? error);
    // Only `pipeline` has two results.
    else if (fileOut === '' || info === undefined) callback(error, data, info);
    else fs.writeFile(fileOut, data as Uint8Array, (failure) => callback(failure, info));
  };
  return [inMemory, done];
}
