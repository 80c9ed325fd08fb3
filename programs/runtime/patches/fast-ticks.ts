import { AsyncResource } from 'node:async_hooks';

/** It is never read: it only has to stay alive. */
const kept: object[] = [];

/**
 * Keeps `process.nextTick` quick, which Node's streams call about ten times for each request. Node 20 writes each tick as an object
 * with computed keys. V8 gives up optimising that for good once the object's hidden class has changed, and a tick takes four times as
 * long from then on. That happens when a full collection finds no tick alive, or when an id is first stored as a fraction. An object
 * of the same shape, with fractions, prevents both. It has to exist before many ticks have passed.
 */
export function keepTicksFast(): void {
  const [id = '', trigger = ''] = Object.getOwnPropertySymbols(new AsyncResource('TickObject'));
  kept.push({ [id]: 0.5, [trigger]: 0.5, callback: keepTicksFast, args: undefined });
}
