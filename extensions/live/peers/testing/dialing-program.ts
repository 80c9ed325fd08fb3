import { lookup as resolve } from 'node:dns/promises';
import { createServer } from 'node:net';
import type { LookupFunction } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { startAttempt } from '../dial-attempt.ts';
import type { AttemptHost } from '../dial-attempt.ts';
import { DialedAddress } from '../dialed-address.ts';

/* A simulated machine that accepts connections, and dials a name with the addresses of several others. */

const PORT = 7001;

createServer((socket) => socket.on('error', () => undefined)).listen(PORT);

/** Returns whether TCP connects within four rounds of the dialer to a name that has the addresses of these machines. */
export async function connects(...machines: readonly string[]): Promise<boolean> {
  const addresses = await Promise.all(machines.map((machine) => resolve(machine)));
  const lookup: LookupFunction = (_host, _options, done) => process.nextTick(done, null, addresses);
  let isConnected = false;
  const onConnect = (): boolean => {
    isConnected = true;
    return false;
  };
  const dialed = new DialedAddress({ host: 'name', port: PORT }, (plan) =>
    startAttempt({ ...plan, lookup, onConnect }, {} as AttemptHost),
  );
  for (let round = 0; round < 4; round += 1) {
    dialed.dial(true);
    await sleep(400);
  }
  return isConnected;
}
