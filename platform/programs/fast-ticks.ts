import { AsyncResource } from 'node:async_hooks';

/** Holds the objects that pin the hidden class of ticks. They are never read, and only have to stay alive. */
const pinnedObjects: object[] = [];

/**
 * Keeps `process.nextTick` fast, which Node's streams call about ten times per request.
 *
 * Node 20 stores each tick as an object with computed keys. Once that object's hidden class changes, V8
 * permanently stops optimizing it, and a tick takes four times as long. The class changes when a full garbage
 * collection finds no live tick, or when an id is first stored as a double. Keeping one object of the same
 * shape alive, with doubles, prevents both. It must be created before many ticks have run.
 */
export function keepTicksFast(): void {
  const [id = '', trigger = ''] = Object.getOwnPropertySymbols(new AsyncResource('TickObject'));
  pinnedObjects.push({ [id]: 0.5, [trigger]: 0.5, callback: keepTicksFast, args: undefined });
}
