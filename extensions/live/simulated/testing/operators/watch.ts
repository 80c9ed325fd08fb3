import { setTimeout as sleep } from 'node:timers/promises';
import { check, checkServes } from './checks.ts';
import type { ServiceState } from './checks.ts';
import { now } from './site.ts';
import type { Host, Site } from './site.ts';

/** The time within which a cluster must serve, in seconds. It allows for redialing and several elections. */
export const SERVICE_SECONDS = 30;

/** The time within which two running services have greeted each other if either dials the other, in seconds. */
export const CONTACT_SECONDS = 10;

/** A service counts as serving for this long after a request that it has served was sent, in seconds. */
export const RECENT_SECONDS = 2.5;

/** Waits until a condition holds, for at most `seconds`. Returns whether it does. */
export async function within(seconds: number, holds: () => boolean): Promise<boolean> {
  for (const end = now() + seconds; !holds(); await sleep(250)) if (now() > end) return false;
  return true;
}

/** Returns whether a service dials one of the others, and is not refused for having the same name. */
export function dials({ service }: Host, others: readonly Host[]): boolean {
  const listed = Object.values(service.machines);
  return others.some((other) => other.service.name !== service.name && listed.includes(other.name));
}

/**
 * Says whether a service has served since `from`. It has yielded only if another cluster has served since shortly before,
 * and has the founder among its members.
 */
export function serviceState({ wanted, clusters }: Site, from: number, servedAt: number): ServiceState {
  if (servedAt > from) return 'serves';
  const rivals = clusters.filter((each) => each !== wanted && each.servedAt > from - CONTACT_SECONDS);
  const isListed = rivals.some(({ listed }) => wanted.yielded !== null && listed.has(wanted.yielded));
  return isListed ? 'yielded' : 'stopped';
}

async function awaitService(site: Site, from: number, servedAt: () => number): Promise<ServiceState> {
  await within(SERVICE_SECONDS, () => serviceState(site, from, servedAt()) !== 'stopped');
  return serviceState(site, from, servedAt());
}

/** Checks that the wanted cluster still serves, if it has done so since `stoppedAt`, the operator's last stop. */
export async function checkService(site: Site, stoppedAt: number): Promise<void> {
  const { wanted } = site;
  if (wanted.servedAt <= stoppedAt) return;
  const from = now() - RECENT_SECONDS;
  const state = await awaitService(site, from, () => wanted.servedAt);
  checkServes('majority-serves', state, `cluster ${wanted.number} has stopped serving`);
}

/** Checks that each service halts which dials a serving member of the cluster that has replaced its own. */
export async function checkReplaced(site: Site, hosts = site.running()): Promise<void> {
  const serving = site.serving(now() - RECENT_SECONDS);
  for (const host of hosts) {
    const isReplaced = (): boolean => site.wanted.replaces.has(host.folder.cluster ?? -1);
    if (!isReplaced() || !dials(host, serving)) continue;
    const holds = await within(CONTACT_SECONDS, () => host.run === null || !isReplaced());
    check(
      'replaced-cluster-stops',
      holds,
      `${host.name} still runs in the replaced cluster ${host.folder.cluster}`,
    );
  }
}

/** Checks that a member which has just begun a cluster alone stops, while its serving cluster dials its machine. */
export async function checkSecondCluster(site: Site, host: Host): Promise<void> {
  await within(CONTACT_SECONDS, () => host.run === null || site.isWanted(host));
  const from = now();
  if (!(await within(RECENT_SECONDS, () => site.wanted.servedAt > from))) return;
  // A member that another has joined is no longer alone.
  if (site.running().some((other) => other !== host && (other.folder.cluster ?? 0) === 0)) return;
  await within(CONTACT_SECONDS, () => host.run === null || host.folder.cluster !== 0);
  const serves = host.folder.cluster === 0 && (host.run?.servedAt ?? 0) > now() - RECENT_SECONDS;
  check('second-cluster-stops', !serves, `${host.name} keeps serving a second cluster`);
}

/** Checks that a member still serves some time after a second process with its name has started, unless it has yielded. */
export async function checkNotDisplaced(site: Site, holder: Host): Promise<void> {
  await sleep((1000 * CONTACT_SECONDS) / 2);
  const state = await awaitService(site, now(), () => holder.run?.servedAt ?? 0);
  checkServes('duplicate-displaces-nobody', state, `${holder.name} no longer serves`);
}
