import type { YieldNow } from '../../runner/host/slices.ts';

/** Without Ctrl-C. */
export const noInterrupt: YieldNow = () => Promise.resolve();
