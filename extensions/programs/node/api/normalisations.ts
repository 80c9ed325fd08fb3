/** What programs deliberately see in the same way on every machine and in every version of Node, for the manual. */
export const NORMALISATIONS: Readonly<Record<string, string>> = {
  'the machine':
    'It is Linux on x64, with one processor and no terminal. `navigator.userAgent` has no version.',
  'memory and CPU time':
    'Memory statistics are constant, CPU time is zero, and `Buffer.allocUnsafe` returns fixed bytes.',
  'garbage collection': 'A `WeakRef` keeps its target, and a `FinalizationRegistry` never calls back.',
  randomness:
    'Random numbers, UUIDs, new keys, and the random parts of signatures and encryption follow from the seed.',
  'language and time zone': "They are `en-US` and UTC, unless the program's environment sets others.",
  '`Blob.stream`': 'It yields one chunk.',
  '`fetch`': 'Its default headers and its keep-alive timeout do not depend on the version.',
  '`node:http2`':
    'Only its initial settings and the encoding of frames are fixed. The rest follows the running Node, so hashes can differ between versions.',
  '`node:sqlite`': 'It always has the same version of SQLite.',
  TypeScript:
    "It runs with enums and decorators, so `process.features.typescript` is `transform`. Only `node app.ts` follows Node's own type stripping.",
  'stack traces': "They have only the program's own frames, with paths on the simulated machine.",
  warnings: 'Experimental features give no warning, and neither do most recent deprecations.',
};
