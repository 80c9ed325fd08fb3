import { vi } from 'vitest';

/** Waits for something that another process or a socket causes. The timeout only ends a test that hangs. */
export async function eventually(isMet: () => unknown): Promise<void> {
  await vi.waitUntil(isMet, { interval: 2, timeout: 30_000 });
}
