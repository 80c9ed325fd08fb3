import type { YieldNow } from '../../runner/host/slices.ts';

/** A `yieldNow` for tests, which never interrupts. */
export const noInterrupt: YieldNow = () => Promise.resolve();
