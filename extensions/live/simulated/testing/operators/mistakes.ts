import { setTimeout as sleep } from 'node:timers/promises';
import { check } from './checks.ts';
import { run } from './remote-shell.ts';
import { streams } from './service.ts';
import type { Service } from './service.ts';
import { now } from './site.ts';
import type { Host, Site } from './site.ts';
import { MACHINES } from './steps.ts';
import type { Action } from './steps.ts';
import { CONTACT_SECONDS, SERVICE_SECONDS, within } from './watch.ts';

/*
 * Actions that would lose writes, and that running members can detect. Each begins with a cluster that serves, runs its
 * services outside the site's records, and checks them itself.
 */

/** The number of entries with which reverted members pass the end of an intact member's log. */
const OVERWRITES = 80;

/** The correct steps of an operator, with which a mistake begins and ends. */
export interface Steps {
  readonly site: Site;
  stop(machines: readonly string[], kills?: boolean): Promise<void>;
  startAll(machines: readonly string[]): Promise<void>;
  recover(action: Extract<Action, { kind: 'recover' | 'restore' }>): Promise<void>;
}

/** Returns the machines of the wanted cluster, if exactly those run, have different names, and all serve. */
async function servingHosts(site: Site): Promise<readonly Host[]> {
  const from = now();
  const allServe = await within(CONTACT_SECONDS, () => site.serving(from).length === site.running().length);
  const hosts = site.running();
  return allServe && new Set(hosts.map(({ service }) => service.name)).size === hosts.length ? hosts : [];
}

const namesOf = (hosts: readonly Host[]): string[] => hosts.map(({ name }) => name);

/** Returns the counter as a machine serves it, or null if it does not. The counter never has the expected value. */
async function read(machine: string): Promise<number | null> {
  const { swap } = await run(machine, 'swap', -2, 0);
  return swap && (swap.previous ?? 0);
}

/** Restores a backup on a spare machine with the name of no running member. The site notices if a member halts. */
export async function tryBackup(steps: Steps, names: readonly string[], losesLinks: boolean): Promise<void> {
  const { site } = steps;
  const hosts = await servingHosts(site);
  const spare = MACHINES.find((machine) => !site.hosts.has(machine));
  const name = names.find((each) => hosts.every(({ service }) => service.name !== each));
  const backup = hosts[0] && (await run(hosts[0].name, 'backup'));
  if (spare === undefined || name === undefined || !backup) return;
  const machines = Object.fromEntries(hosts.map((host) => [host.service.name, host.name]));
  const service: Service = { name, machines: { ...machines, [name]: spare } };
  await run(spare, 'replaceFolder', {});
  await run(spare, 'recover', service, backup, []);
  await run(spare, 'start', service, true, site.version);
  if (losesLinks) {
    await sleep(1_000);
    await steps.stop(namesOf(hosts), true);
  }
  await sleep(1000 * (losesLinks ? SERVICE_SECONDS : 1.5 * CONTACT_SECONDS));
  check('recovery-asks-first', (await read(spare)) === null, `${spare} serves a backup beside its cluster`);
  await run(spare, 'stop');
  await steps.startAll(namesOf(hosts));
}

/** Checks that two of three members serve while the third stays down. */
export async function loseMember(
  steps: Steps,
  { first, restarts, fails }: Extract<Action, { kind: 'lose-member' }>,
): Promise<void> {
  const { site } = steps;
  const names = namesOf(await servingHosts(site));
  const [lost = '', ...others] = [...names.slice(first), ...names.slice(0, first)];
  if (names.length !== 3) return;
  // A new member gets its vote soon after it serves.
  await sleep(3_000);
  if ((await run(lost, 'members')).length !== 3) return;
  for (const name of [lost, ...others.slice(0, restarts)]) {
    if (fails) void run(others.at(-1) ?? '', 'fail').catch(() => false);
    await steps.stop([name], true);
    if (name !== lost) await steps.startAll([name]);
    const from = now();
    const serves = await within(SERVICE_SECONDS / 2, () => site.serving(from).length === others.length);
    check('majority-serves', serves, `${others.join(' and ')} do not serve without ${lost}`);
  }
}

/** Recovers each member, as operators of other systems do. Then it recovers one again, as its refusal says. */
export async function recoverAll(steps: Steps): Promise<void> {
  const { site } = steps;
  const hosts = await servingHosts(site);
  const [first, ...others] = hosts;
  if (first === undefined || others.length === 0) return;
  await steps.stop(namesOf(hosts));
  for (const { name, service } of hosts) await run(name, 'recover', service, null, []);
  await Promise.all(hosts.map(({ name, service }) => run(name, 'start', service, true, site.version)));
  await sleep(1000 * CONTACT_SECONDS);
  const serving = (await Promise.all(namesOf(hosts).map(read))).filter((value) => value !== null);
  check('recovery-asks-first', serving.length <= 1, `${serving.length} recoveries of one cluster serve`);
  await Promise.all(hosts.map(({ name }) => run(name, 'stop')));
  for (const { name } of others) site.hosts.delete(name);
  await steps.recover({ kind: 'recover', on: first.name, namesLast: false, isDamaged: false });
}

/** Reverts disks. Once an intact member runs, nobody may serve without a write. */
export async function revert(
  steps: Steps,
  { count, lead, kills, compacts: isAsked }: Extract<Action, { kind: 'revert' }>,
): Promise<void> {
  const { site } = steps;
  const hosts = await servingHosts(site);
  const compacts = isAsked || streams();
  const [reverted, intact] = [hosts.slice(0, count), hosts.slice(count)];
  const [kept] = intact;
  if (kept === undefined) return;
  await steps.stop(namesOf(hosts));
  const images = await Promise.all(reverted.map(({ name }) => run(name, 'readFolder')));
  await steps.startAll(namesOf(hosts));
  const from = now();
  if (!(await within(SERVICE_SECONDS, () => site.serving(from).length === hosts.length))) return;
  const { acknowledged } = site.wanted;
  await sleep(4_000);
  await steps.stop(namesOf(hosts), kills);

  for (const [at, { name }] of reverted.entries()) await run(name, 'replaceFolder', images[at] ?? {});
  const start = ({ name, service }: Host) => run(name, 'start', { ...service, compacts }, true, site.version);
  await Promise.all(reverted.map(start));
  for (let left = compacts && count > 1 ? OVERWRITES : 0; left > 0; left -= 1)
    await read(hosts[0]?.name ?? '');
  await sleep(1000 * lead);
  await Promise.all(intact.map(start));
  await sleep(1000 * CONTACT_SECONDS);
  const expectWrites = async (machine: string): Promise<void> => {
    const value = await read(machine);
    check(
      'acknowledged-is-kept',
      (value ?? acknowledged) >= acknowledged,
      `${machine} reads ${value} after ${acknowledged} was acknowledged`,
    );
  };
  // Copies that have discarded their logs cannot tell, so the intact member halts in their place.
  await Promise.all(namesOf(compacts ? intact : hosts).map(expectWrites));
  await Promise.all(hosts.map(({ name }) => run(name, 'stop')));
  for (const { name } of reverted) site.hosts.delete(name);
  await steps.recover({ kind: 'recover', on: kept.name, namesLast: false, isDamaged: false });
}
