import { expect, it } from 'vitest';
import { findWokenSession, processesOf } from './session-processes.ts';

it('resumes the woken sessions in the order in which they blocked, and then connected', () => {
  const woken = { wasWoken: true, pendingSignals: 2 };
  const states = [
    woken,
    woken,
    woken,
    { isAwaited: true },
    { ...woken, pendingSignals: 1 },
    { ...woken, wasWoken: false },
    woken,
    woken,
  ];
  const sessions = [30, 20, 20, 25, 1, 1, null, 1]
    .map((waitsSince, id) => ({ id, waitsSince, backend: { pid: id, isClosed: id === 7 } }))
    .reverse();
  const server = { machine: { processes: (pids: number[]) => pids.map((pid) => states[pid]) } };
  const order = Array.from({ length: 5 }, () => {
    const next = findWokenSession(server, sessions, 2);
    return next && Object.assign(next.session, { waitsSince: null }).id;
  });
  expect(order).toEqual([1, 2, 3, 0, null]);
  expect({
    withoutServer: processesOf(null, sessions),
    withoutBackend: processesOf(server, [{ backend: null }]),
  }).toEqual({ withoutServer: [], withoutBackend: [] });
});
