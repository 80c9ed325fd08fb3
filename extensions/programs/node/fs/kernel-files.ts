import { program } from '../../runtime/current.ts';
import { captureStack } from '../../runtime/origins.ts';
import { reportUnsimulated } from '../unsupported/unsupported.ts';

const KERNEL_FILE = /^\/(?:proc|sys)(?:\/|$)|^\/usr\/bin\/node$/;

/**
 * Reports that the project's own code uses a path of `/proc` or `/sys`, or Node's executable, which the simulated machine lacks. A package does
 * without, as it must on macOS.
 */
export function reportKernelFile(target: unknown): void {
  if (typeof target !== 'string' || !KERNEL_FILE.test(target)) return;
  const [caller] = program().sourceLocations?.locationsIn(captureStack()) ?? [];
  if (caller === undefined || caller.includes('node_modules/')) return;
  reportUnsimulated(
    `the file ${target.replace(/\/\d+\b/g, '/N')}`,
    'Linux may have it, so the program may have run other code than there. Use the modules os and process.',
  );
}
