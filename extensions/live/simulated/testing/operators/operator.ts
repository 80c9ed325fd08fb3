import { setTimeout as sleep } from 'node:timers/promises';
import type { Role } from '../deployment.ts';
import { check } from './checks.ts';
import type { Files } from './machine/shell.ts';
import { loseMember, recoverAll, revert, tryBackup } from './mistakes.ts';
import { run } from './remote-shell.ts';
import { NAMES } from './service.ts';
import type { Service } from './service.ts';
import { Site, isOlderCopy, newFolder, now } from './site.ts';
import type { Folder, Host } from './site.ts';
import type { Action } from './steps.ts';
import {
  CONTACT_SECONDS,
  RECENT_SECONDS,
  SERVICE_SECONDS,
  checkNotDisplaced,
  checkReplaced,
  checkSecondCluster,
  checkService,
  dials,
  within,
} from './watch.ts';

/** Performs an operator's actions, except those that docs/real-machines/repair.md says nobody can detect, and checks what the manual promises. */
export class Operator {
  readonly site = new Site();
  private readonly role: Role;
  private readonly clocks = new Map<string, number>();
  private backup: { readonly content: string; readonly cluster: number } | null = null;
  private stoppedAt = 0;

  constructor(role: Role) {
    this.role = role;
  }

  async perform(action: Action): Promise<void> {
    switch (action.kind) {
      case 'stop':
      case 'restart':
        await this.stop(action.on, action.kills);
        return action.kind === 'restart' ? this.startAll(action.on) : undefined;
      case 'start':
        return this.startAll(action.on);
      case 'found':
        return this.found(action);
      case 'copy':
        return this.copy(action);
      case 'wipe':
        return this.wipe(action);
      case 'add':
        return this.add(action);
      case 'clock':
        this.clocks.set(action.on, action.minutes);
        return run(action.on, 'setClock', action.minutes);
      case 'backup':
        return this.backUp(action.on);
      case 'recover':
      case 'restore':
        return this.recover(action);
      case 'upgrade':
        return this.upgrade(action);
      case 'lose-member':
        return loseMember(this, action);
      case 'try-backup':
        return tryBackup(
          this,
          NAMES[this.role].map(([name]) => name),
          action.losesLinks,
        );
      case 'recover-all':
        return recoverAll(this);
      case 'revert':
        return revert(this, action);
    }
  }

  /** Checks all that has been promised so far. Call it before anything that could excuse a violation. */
  async audit(): Promise<void> {
    await checkService(this.site, this.stoppedAt);
    await checkReplaced(this.site);
  }

  async stop(machines: readonly string[], kills = false): Promise<void> {
    if (!this.site.running().some(({ name }) => machines.includes(name))) return;
    await this.audit();
    const hosts = this.site.running().filter(({ name }) => machines.includes(name));
    for (const host of hosts) host.run = null;
    await Promise.all(hosts.map(({ name }) => (kills ? kill(name) : run(name, 'stop'))));
    this.stoppedAt = now();
  }

  async startAll(machines: readonly string[]): Promise<void> {
    for (const machine of machines) {
      const host = this.site.hosts.get(machine);
      if (host?.run === null) await this.start(host);
    }
  }

  private async start(host: Host, joins = true): Promise<void> {
    const { site } = this;
    const { folder, service } = host;
    const isOlder = isOlderCopy(folder);
    const serving = site.serving(Math.max(this.stoppedAt, now() - RECENT_SECONDS));
    // The manual forbids an older copy that cannot reach its serving cluster.
    if (isOlder && !dials(host, serving)) return;
    if (!isOlder) folder.starts = folder.family.starts += 1;
    const isSettled = site
      .running()
      .every(({ run: other }) => now() - (other?.since ?? 0) > CONTACT_SECONDS / 2);
    const holder = serving.find((other) => other.service.name === service.name);
    await run(host.name, 'setClock', this.clocks.get(host.name) ?? 0);
    await run(host.name, 'start', service, joins, site.version);
    host.run = { since: now(), servedAt: 0 };
    void site.writeThrough(host);
    if (holder !== undefined && isSettled) await checkNotDisplaced(site, holder);
    await checkReplaced(site, [host]);
    if (!isOlder) return;
    const hasHalted = await within(CONTACT_SECONDS, () => host.run === null);
    if (holder?.folder.family === folder.family && folder.cluster !== null)
      check('older-copy-halts', hasHalted, `${host.name} keeps running beside ${holder.name}`);
    if (hasHalted) return;
    // If no peer knew better, the copy has caught up and has become the member.
    if (!site.running().some((other) => other !== host && other.folder.family === folder.family))
      folder.starts = folder.family.starts += 1;
  }

  private async install(name: string, service: Service, folder: Folder, files: Files = {}): Promise<Host> {
    await run(name, 'replaceFolder', files);
    const host = { name, service, folder, run: null };
    this.site.hosts.set(name, host);
    return host;
  }

  private nameAt(index = 0): string {
    return NAMES[this.role][index]?.[0] ?? '';
  }

  private async expectNewCluster(): Promise<void> {
    const { wanted } = this.site;
    const holds = await within(SERVICE_SECONDS, () => wanted.acknowledged > 0);
    check('majority-serves', holds, `the new cluster ${wanted.number} does not serve`);
  }

  private async found({ on, names }: Extract<Action, { kind: 'found' }>): Promise<void> {
    await this.stop([...this.site.hosts.keys()]);
    const number = this.site.begin(on.length === 1 ? 'founded alone' : 'founded', []);
    const machines = Object.fromEntries(on.map((machine, at) => [this.nameAt(names[at]), machine]));
    for (const [name, machine] of Object.entries(machines))
      await this.start(await this.install(machine, { name, machines }, newFolder(number)), false);
    await this.expectNewCluster();
  }

  private async copy({ from, on }: Extract<Action, { kind: 'copy' }>): Promise<void> {
    const source = this.site.hosts.get(from);
    if (source === undefined) return;
    await this.stop([from, on]);
    const service = movedTo(on, source.service);
    await this.start(await this.install(on, service, { ...source.folder }, await run(from, 'readFolder')));
  }

  private async wipe({ from, on, isAlone, joins }: Extract<Action, { kind: 'wipe' }>): Promise<void> {
    const { site } = this;
    const source = site.hosts.get(from);
    if (source === undefined) return;
    const { name } = source.service;
    const wasMember = on === from && site.serving(now() - RECENT_SECONDS).includes(source);
    const splits = isAlone && !joins;
    await this.stop([on]);
    if (!splits) await this.prepareReplacement(name);
    // By then the others dial rarely, so the member has the time to start a cluster.
    if (isAlone) await sleep(3_000);
    site.maySplit ||= splits;
    const service = isAlone ? { name, machines: { [name]: on } } : movedTo(on, source.service);
    const host = await this.install(on, service, newFolder(null));
    await this.start(host, !splits);
    const hasRival = site.running().some((other) => other !== host && other.service.name === name);
    if (splits && wasMember && !hasRival) await checkSecondCluster(site, host);
  }

  private async add({ from, on, name: index }: Extract<Action, { kind: 'add' }>): Promise<void> {
    const machines = this.site.hosts.get(from)?.service.machines;
    if (machines === undefined) return;
    await this.stop([on]);
    await this.start(
      await this.install(on, movedTo(on, { name: this.nameAt(index), machines }), newFolder(null)),
    );
  }

  /** Removes a name from the wanted cluster as the manual says, unless another machine runs with it. */
  private async prepareReplacement(name: string): Promise<void> {
    const { site } = this;
    if (this.role !== 'controller' || site.running().some(({ service }) => service.name === name)) return;
    const from = now();
    await within(CONTACT_SECONDS, () => site.serving(from).length > 0);
    const [via] = site.serving(from);
    if (via !== undefined) await run(via.name, 'prepareReplacement', name);
  }

  private async upgrade({ on, accident }: Extract<Action, { kind: 'upgrade' }>): Promise<void> {
    const { site } = this;
    const host = site.hosts.get(on);
    const backup = accident === 'undone-restore' ? await run(on, 'backup') : null;
    if (host === undefined || !(await run(on, 'fail'))) return;
    // The member applies a few more writes, so that later damage to the end of its file does not reach the failure.
    await sleep(accident === null ? 3_000 : 6_000);
    const machines = site.running().map(({ name }) => name);
    await this.stop(machines);
    site.version += 1;
    if (backup !== null) {
      await run(on, 'restoreAndUndo', host.service, backup);
      return this.recover({ kind: 'recover', on, namesLast: false, isDamaged: false });
    }
    if (accident === 'flipped-bits') await run(on, 'damageUnnoticed', host.service, site.version);
    await this.startAll(machines);
    if (accident === 'flipped-bits') await run(on, 'lead');
  }

  private async backUp(machine: string): Promise<void> {
    const cluster = this.site.hosts.get(machine)?.folder.cluster ?? null;
    const content = cluster === null ? null : await run(machine, 'backup');
    if (cluster !== null && content !== null) this.backup = { content, cluster };
  }

  async recover({
    kind,
    on,
    namesLast,
    isDamaged,
  }: Extract<Action, { kind: 'recover' | 'restore' }>): Promise<void> {
    const { site } = this;
    const host = site.hosts.get(on);
    const backup = kind === 'restore' ? this.backup : null;
    if (host === undefined || (kind === 'restore' && backup === null)) return;
    await this.stop([on]);
    await this.audit();
    const { id, number } = site.wanted;
    const named = namesLast && id !== null ? [id] : [];
    if (isDamaged) await run(on, 'damage');
    await run(on, 'setClock', this.clocks.get(on) ?? 0);
    if (!(await run(on, 'recover', host.service, backup?.content ?? null, named))) return this.start(host);
    const sources = [host.folder.cluster ?? 0, backup?.cluster ?? 0].filter((each) => each > 0);
    const inherited = sources.flatMap((each) => [...(site.clusters[each]?.replaces ?? [])]);
    host.folder = newFolder(
      site.begin('recovered', [...sources, ...inherited, ...(named.length > 0 ? [number] : [])]),
    );
    const others = site.running();
    await this.start(host);
    await this.followRefusals(host);
    await this.expectNewCluster();
    await checkReplaced(site, others);
  }

  /** Waits until a recovered member serves. Whenever it refuses to, this recovers it again, as its message says. */
  private async followRefusals(host: Host): Promise<void> {
    const { site } = this;
    await within(SERVICE_SECONDS, () => site.wanted.acknowledged > 0 || Boolean(host.run?.refusal));
    const ids = host.run?.refusal;
    if (!ids) return;
    host.run = null;
    await run(host.name, 'stop');
    await run(host.name, 'recover', host.service, null, [ids]);
    const named = site.clusters
      .filter(({ id }) => ids.split(',').includes(id ?? ''))
      .map(({ number }) => number);
    host.folder = newFolder(site.begin('recovered', [...site.wanted.replaces, ...named]));
    await this.start(host);
    await this.followRefusals(host);
  }
}

function movedTo(machine: string, { name, machines }: Service): Service {
  const others = Object.entries(machines).filter(([, each]) => each !== machine);
  return { name, machines: { ...Object.fromEntries(others), [name]: machine } };
}

/** Ends a machine's process, and waits until its shell responds again. */
async function kill(machine: string): Promise<void> {
  await run(machine, 'kill').catch(() => undefined);
  while ((await run(machine, 'stop').catch(() => null)) === null) await sleep(200);
}
