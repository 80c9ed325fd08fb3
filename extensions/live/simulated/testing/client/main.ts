import { addController, allVote, hosts, retry, send } from '../api-client.ts';
import type { ApiResponse } from '../api-client.ts';
import { ownDeployment } from '../deployment.ts';
import { observe } from '../observations.ts';
import { readBack, write } from './ledger.ts';

/* The operator and the clients of the cluster. They use only its ports. A run's plan calls the exported functions. */

export { readBack, write };
export { expectService, expectStableLeader } from './availability.ts';
export { writeAndBackUp } from './backups.ts';
export { expectNoAcknowledgement } from './lost-files.ts';
export { useRegister } from './register.ts';
export { crowd } from './strangers.ts';
export { visitApi, visitPeerPort } from './visitors.ts';

async function initAndAdd(): Promise<void> {
  const [first = '', ...others] = hosts;
  await retry(
    'init',
    () => send(first, 'POST /init'),
    ({ status }) => status === 200 || status === 409,
  );
  for (const name of others) await addController(name, hosts.slice(0, hosts.indexOf(name)));
}

const { role, grows } = ownDeployment();
const formed = role === 'controller' && grows ? initAndAdd() : Promise.resolve();

/** Requests that a member becomes the leader. */
export const transferTo = (host: string): Promise<ApiResponse> => send(host, `POST /leader?to=${host}`);

/** Sends many writes to one member at once. */
export async function burst(host: string, length: number): Promise<void> {
  await Promise.all(Array.from({ length }, () => write(host)));
}

/** Writes a command of the next version, and deploys that version everywhere as soon as the response has arrived. */
export async function writeAndUpgrade(host: string): Promise<void> {
  await write(host, 'new-put');
  await Promise.all(hosts.map((each) => send(each, 'POST /upgrade')));
}

/** Deploys the next version on each machine as soon as that runs. */
export async function upgradeEach(): Promise<void> {
  await Promise.all(hosts.map((host) => retry(`the upgrade of ${host}`, () => send(host, 'POST /upgrade'))));
}

const appliedIn = ({ text }: ApiResponse): number =>
  Number(/^lockstep_raft_applied_index (\d+)/m.exec(text)?.[1]);

/** Ends the run: waits until each member works, and then reads back what was written. */
export async function audit(): Promise<void> {
  await formed;
  const onEach = <Result>(step: (host: string) => Promise<Result>) => Promise.all(hosts.map(step));
  await onEach(allVote);
  await onEach((host) => retry(`a write through ${host}`, () => write(host)));
  const applies = (index: number) => (host: string) =>
    retry(
      `${host} to apply entry ${index}`,
      () => send(host, 'GET /metrics'),
      (metrics) => appliedIn(metrics) >= index,
    );
  const indexes = (await onEach(applies(1))).map(appliedIn);
  await onEach(applies(Math.max(...indexes)));
  await onEach((host) => retry(`the health checks of ${host}`, () => send(host, 'GET /raft-checks')));
  await readBack();
  observe({ kind: 'audited' });
}
