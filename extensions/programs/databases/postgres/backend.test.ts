import { afterEach, expect, it, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { listenLocally } from '../shared/testing/local-socket.ts';
import { Backend } from './backend.ts';
import { wire } from './testing/wire-messages.ts';

afterEach(() => void vi.unstubAllEnvs().useRealTimers());

/** Connects to a mock server, which gives these responses and then closes the connection. */
async function backendWith(...responses: Buffer[]): Promise<Backend> {
  const path = await listenLocally((socket) =>
    socket.on('data', () => (responses.length === 0 ? socket.end() : socket.write(responses.shift() ?? ''))),
  );
  return Backend.open(path, {});
}

it.runIf(ON_LINUX)('returns the first value of each result, or throws', async () => {
  const rows = ['\0\0\0\x01a\0\0\0\0', '\0\0\0\0', '\xff\xff\xff\xff'].map((row) =>
    wire('T', `D\0\x02${row}`, 'Z'),
  );
  const backend = await backendWith(wire('K\0\0\0\x07'), ...rows, wire('Z'), wire('N', 'EMno\0', 'Z'));
  while (backend.messages.length === 0) await backend.waitForData(1000);
  expect(backend.pid).toBe(7);
  expect(backend.isReady).toBe(false);
  expect(await backend.isReadyWithin(0)).toBe(false);
  for (const value of ['a', '', null, null]) {
    expect(await backend.query('')).toEqual(value);
    expect(backend.isReady).toBe(true);
  }
  await expect(backend.query('')).rejects.toThrow(/^no$/);
  await expect(backend.query('')).rejects.toThrow('has exited');
  expect(backend.isReady).toBe(false);
});

it.runIf(ON_LINUX)('adds up the waits for one response', async () => {
  const backend = await backendWith(wire());
  vi.stubEnv('LOCKSTEP_SERVER_TIMEOUT', '2').useFakeTimers();
  for (const ms of [1000, 1000, 1])
    await Promise.all([backend.waitForData(ms), vi.advanceTimersByTimeAsync(ms)]);
  await expect(backend.waitForData(1)).rejects.toThrow('has not responded within 2 s');
});
