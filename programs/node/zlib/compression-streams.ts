import { withoutThreads } from './zlib.ts';

/** `CompressionStream`, without other threads. */
export const CompressionStream = withoutThreads(globalThis.CompressionStream);

/** `DecompressionStream`. */
export const DecompressionStream = withoutThreads(globalThis.DecompressionStream);
