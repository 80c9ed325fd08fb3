import { hostname } from 'node:os';
import type { Machine } from '../../../core/raft/index.ts';
import { startMember } from '../start-member.ts';

/** Counts up, for each start of a member: a command of an earlier start may still be applied at any time. */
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

/** The numbers that this member was answered since its start: first what had been counted for it, then each that it has counted. */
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
// One member alone counts, so it knows what every answer has to be.
if (name === 'a') {
  numbers.push(await member.read(start));
  for (;;) {
    numbers.push(await member.propose(start));
    await new Promise((over) => setTimeout(over, 50));
  }
}
