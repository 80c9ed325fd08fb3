import { randomUUID } from 'node:crypto';
import {
  BroadcastChannel,
  getEnvironmentData,
  receiveMessageOnPort,
  setEnvironmentData,
} from 'node:worker_threads';
import type { SeenCredentials } from './seen-credentials.ts';

const KEY = 'lockstep credentials';

/** What a thread inherits from the one that starts it. */
interface Inherited {
  readonly channel: string;
  readonly values: string[];
}

/**
 * Shares the credentials that a thread sees with the other threads of its command, because one runs a seed and another
 * reports it. Returns a function that takes in what the others have seen so far.
 */
export function shareCredentials(seen: SeenCredentials, isNewCommand: boolean): () => void {
  const inherited = isNewCommand ? undefined : (getEnvironmentData(KEY) as Inherited | undefined);
  const shared = inherited ?? { channel: randomUUID(), values: [] };
  setEnvironmentData(KEY, shared);
  for (const value of shared.values) seen.add(value);
  const channel = new BroadcastChannel(shared.channel);
  channel.unref();
  let received: unknown;
  const receive = (value: unknown): void => seen.add(String((received = value)));
  channel.onmessage = ({ data }) => receive(data);
  seen.onNew = (value) => {
    shared.values.push(value);
    if (value !== received) channel.postMessage(value);
  };
  return () => {
    // @ts-expect-error Node takes a channel here, but its types do not.
    for (let next; (next = receiveMessageOnPort(channel)) !== undefined;) receive(next.message);
  };
}
