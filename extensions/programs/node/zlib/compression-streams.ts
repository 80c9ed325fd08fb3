import { withoutThreads } from './zlib.ts';

/** A `CompressionStream` that works on the program's event loop instead of the thread pool. */
export const CompressionStream = withoutThreads(globalThis.CompressionStream);

/** A `DecompressionStream` that works on the program's event loop instead of the thread pool. */
export const DecompressionStream = withoutThreads(globalThis.DecompressionStream);
