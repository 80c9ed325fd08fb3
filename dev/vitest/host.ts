/**
 * The condition of each test that needs Linux, as in `it.runIf(ON_LINUX)`: for real servers, `/proc`, signals,
 * file modes, symbolic links or a POSIX shell. On other hosts, such a test is counted as skipped.
 */
export const ON_LINUX = process.platform === 'linux';
