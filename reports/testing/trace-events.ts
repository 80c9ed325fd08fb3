import type { Fault, TraceEvent } from '../../sim/index.ts';
import { withCauses } from '../failure/missing-causes.ts';

/** An event without its number. Its time is optional. */
export type Draft = { readonly e: string } & Readonly<Record<string, unknown>>;

/** Gives each event its position as its number and, by default, as its time. It infers their causes. */
export const traceOf = (drafts: readonly Draft[]): TraceEvent[] => [
  ...withCauses(drafts.map((draft, n) => ({ n, t: n, ...draft }))),
];

export const inject = (fault: Fault, ...effects: object[]): Draft => ({ e: 'fault', fault, effects });
export const timer = (node: string, ...effects: object[]): Draft => ({
  e: 'timer',
  node,
  timer: 'tick',
  effects,
});
export const send = (to: string, fate = 'sent', message: unknown = 'ping'): object => ({
  send: to,
  message,
  fate,
});

export function deliver(from: string, node: string, sentAt: number, ...effects: object[]): Draft {
  return { e: 'deliver', node, from, sentAt, message: 'ping', effects };
}
