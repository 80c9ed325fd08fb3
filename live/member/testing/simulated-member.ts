import { hostname } from 'node:os';
import type { Machine } from '../../../core/raft/index.ts';
import { startMember } from '../start-member.ts';

/**
 * The types of a test machine with one counter per process start. The counters are separate because a command
 * from an earlier start may still be applied at any time.
 */
interface Counter {
  readonly State: Readonly<Record<string, number>>;
  readonly Command: string;
  readonly Result: number;
  readonly Query: string;
  readonly Answer: number;
}

const counter: Machine<Counter> = {
  initial: {},
  apply(state, start) {
    const count = (state[start] ?? 0) + 1;
    return { state: { ...state, [start]: count }, result: count };
  },
  query: (state, start) => state[start] ?? 0,
};

/**
 * The counter values that this member has received since its start: first the initial read, then the result
 * of each increment.
 */
export const numbers: number[] = [];

const start = String(Math.random());
const name = hostname();
const members = { a: 'a:7001', b: 'b:7001', c: 'c:7001' };
const member = await startMember({
  machine: counter,
  folder: '/data',
  identity: { cert: 'own.pem', key: 'own.key', ca: 'ca.pem' },
  members,
  listen: '0.0.0.0:7001',
  timeout: 600_000,
  raft: { snapshotThreshold: 20, trailingLogs: 5 },
});
// Only one member increments, so the expected value of every result is known.
if (name === 'a') {
  numbers.push(await member.read(start));
  for (;;) {
    numbers.push(await member.propose(start));
    await new Promise((over) => setTimeout(over, 50));
  }
}
