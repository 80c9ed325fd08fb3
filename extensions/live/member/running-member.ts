import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { ELECTION, isLeader } from '../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../core/raft/index.ts';
import { SECOND } from '../../../sim/index.ts';
import { Admission } from '../admission/admission.ts';
import { DiskHealth } from '../health/disk-health.ts';
import type { LoadedIdentity } from '../identity/identity-files.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { IdentityWatcher } from '../identity/identity-watcher.ts';
import { FetchChannel } from '../machines/fetch-channel.ts';
import type { HostPort, MachineHost } from '../machines/machine-host.ts';
import type { Batched } from '../machines/batch-machine.ts';
import { Outcomes } from '../machines/outcomes/outcomes.ts';
import type { OutcomePort } from '../machines/outcomes/outcome-port.ts';
import { PlainHost } from '../machines/plain-host.ts';
import { StreamingHost } from '../machines/streaming/streaming-host.ts';
import type { StreamingMachineTypes } from '../machines/streaming/streaming-machine.ts';
import { statusOf } from '../metrics/controller-monitor.ts';
import { memberAddresses } from '../peers/needed-peers.ts';
import { PeerNetwork } from '../peers/peer-network.ts';
import { ProcessRuntime } from '../process/process-runtime.ts';
import { backupOf } from '../recovery/backup-file.ts';
import { RELEASE } from '../release.ts';
import { INCARNATIONS, StateFolder } from '../storage/state-folder.ts';
import { toWireValue } from './wire-value.ts';
import { BootstrapLog } from './bootstrap-log.ts';
import { cannotStart } from './check-settings.ts';
import type { CheckedSettings } from './check-settings.ts';
import { LeaderRequests } from './leader-requests.ts';
import { Leadership } from './leadership.ts';
import { LogLimit } from './log-limit.ts';
import { deploymentOf, initialVoters, recoveryCall, removalText } from './member-deployment.ts';
import { MemberMessages } from './member-messages.ts';
import type { Message } from './member-messages.ts';
import { MemberNames } from './member-names.ts';
import { changeMember, transferLeadership } from './member-operations.ts';
import type { OperationPort } from './member-operations.ts';
import { MemberProcess, waitsFor } from './member-process.ts';
import type { EntrySource } from './member-process.ts';
import { memberState } from './member-state.ts';
import type { MemberDurable, MemberTypes } from './member-types.ts';
import { promotionWarning } from './promotion-warning.ts';
import { noLeaderError, refuseSoon } from './proposals.ts';
import { quorumGrace } from './quorum-grace.ts';
import { RaftError } from './raft-error.ts';
import type { AnyMemberSettings, MemberMetrics, RaftMember } from './raft-member.ts';
import { RequestQueues } from './request-queues.ts';
import { watch } from './watch.ts';
import { writeBackup } from './write-backup.ts';

/** How long a stopping member waits for its leadership transfer and pending requests, in milliseconds. */
const HANDOVER_MS = 3_000;

/** A Raft member on this machine. It runs the member process with a real clock, disk and sockets. */
export class RunningMember<M extends MachineTypes> implements RaftMember<M> {
  readonly name: string;
  readonly stopped: Promise<void>;
  leader: string | null = null;
  private readonly settings: AnyMemberSettings<M>;
  private readonly checked: CheckedSettings;
  private readonly identity: LoadedIdentity;
  private readonly names: MemberNames;
  private readonly bootstrapLog: BootstrapLog;
  private readonly health: DiskHealth<Batched<M>>;
  private readonly network: PeerNetwork;
  private readonly admission: Admission;
  private readonly messages: MemberMessages<M>;
  private readonly host: MachineHost<M>;
  private readonly outcomes: Outcomes;
  private readonly leadership = new Leadership({
    raft: () => this.raft,
    now: () => this.folder?.clock.now() ?? 0,
    isSuspended: () => !this.outcomes.canLead,
  });
  private readonly fetches: FetchChannel;
  private readonly certificates: IdentityWatcher;
  private readonly runtime: ProcessRuntime<MemberTypes<Batched<M>>>;
  private readonly requests: LeaderRequests<Batched<M>>;
  private readonly queues: RequestQueues<M>;
  private readonly timeout: number;
  private readonly counts = { saves: 0, saveSeconds: 0, refusedConnections: 0 };
  /** The open data directory, or null until the member has started. */
  private folder: StateFolder<MemberDurable<Batched<M>>> | null = null;
  /** The latest save, for which `release` waits before it closes the files. */
  private saving: Promise<void> = Promise.resolve();
  /** The one call of `release`, which a stop, a halt and a failed start share. It is null before that. */
  private closing: Promise<void> | null = null;
  /** The graceful stop, or null. It sets `end`, hands over leadership, awaits requests, and then closes. */
  private stopping: Promise<void> | null = null;
  /**
   * The error with which new requests are rejected once the member has stopped or halted. It is null while
   * the member runs.
   */
  private end: RaftError | null = null;
  /** Settles `stopped`. Whichever of `stopGracefully` and `halt` sets `end` calls it, after closing. */
  private settle: { resolve(): void; reject(error: RaftError): void } = { resolve() {}, reject() {} };

  private readonly warnOfPromoted: () => void;

  constructor(settings: AnyMemberSettings<M>, checked: CheckedSettings, identity: LoadedIdentity) {
    this.settings = settings;
    this.checked = checked;
    this.identity = identity;
    this.name = identity.id;
    this.stopped = new Promise((done, reject) => {
      this.settle = { resolve: done, reject };
    });
    const { log = () => {} } = settings;
    const { addresses, options, timeout } = checked;
    this.timeout = timeout;
    this.warnOfPromoted = promotionWarning(settings.learners ?? [], () => this.voters);
    this.names = new MemberNames(addresses.keys(), (node) => this.folder?.addresses.get(node)?.id);
    this.admission = new Admission({
      howToJoin: 'with the option join: true',
      howToRecover: recoveryCall,
      folder: () => this.folder,
      membership: () => {
        const { state } = this.runtime;
        return state && { raft: state.raft, bootstrap: state.bootstrap.durable, joined: 0 };
      },
      process: () => this.runtime,
      greetAgain: () => this.network.greetAgain(),
      disconnect: () => {
        this.host.abandon();
        this.network.disconnect();
      },
      onBlankContact: (node, knowsMember) => this.runtime.submit({ kind: 'contact', node, knowsMember }),
      log: (level, line) => (level === 'WARNING' ? this.warn(line) : log(line)),
    });
    this.network = new PeerNetwork(identity, addresses.get(identity.id) ?? '', this.admission, {
      refused: () => {
        this.counts.refusedConnections += 1;
      },
      connected: ({ node, id }) => {
        this.names.add(id);
        this.fetches.abandon(node);
        this.leadership.onConnected(node);
      },
      message: (from, message) => this.messages.receive(from, message as Message<M>),
      notice: (from, notice) => {
        if (notice.kind === 'suspended') this.leadership.onSuspended(from);
        if (notice.kind === 'get-failures' || notice.kind === 'failures')
          this.outcomes.earlier.onNotice(from, notice);
        this.health.onNotice(from, notice);
      },
      log: (line) => log(line),
    });
    this.health = new DiskHealth({
      raft: () => this.runtime.state?.raft,
      notify: this.network.notify.bind(this.network),
      notifyDuplicates: this.network.notifyDuplicates.bind(this.network),
      transferLeadership: (target) => this.runtime.submit(this.leadership.transferTo(target)),
      onLostEntries: () => this.folder?.onLostEntries(this.runtime),
      committed: () => this.folder?.knowledge.committed,
      landmarks: this.admission.landmarks,
      onLostCommit: (leader) => this.admission.onLostCommit(leader),
      nameOf: (node) => this.names.of(node),
      log: (_level, line) => log(line),
    });
    this.fetches = new FetchChannel(
      (to, message) => this.network.send(to, message),
      (from, request) => this.host.serve(from, request),
    );
    const { machine, machineVersion: version = 0 } = settings;
    const port = this.hostPort(log);
    this.host =
      'initial' in machine
        ? new PlainHost(machine, port)
        : new StreamingHost(machine, port as HostPort<M & StreamingMachineTypes>);
    const outcomePort: OutcomePort = {
      ...port,
      network: this.network,
      nameOf: (node) => this.names.of(node),
      storedFailures: (position) => this.host.storedFailures(position),
      handOver: () => {
        const transfer = this.leadership.transferAmong(this.network.heard());
        if (transfer !== null) this.runtime.submit(transfer);
      },
    };
    this.outcomes = new Outcomes(outcomePort, this.host);
    this.certificates = new IdentityWatcher(settings.identity, identity, {
      onRenewed: (renewed, isTrustReduced) => this.network.renew(renewed, isTrustReduced),
      log: (_level, line) => log(line),
    });
    const deployment = deploymentOf(settings, identity.trustDomain);
    this.bootstrapLog = new BootstrapLog({
      name: this.name,
      voters: initialVoters(settings),
      waitsFor: () => waitsFor(this.runtime.state),
      connected: () => this.network.peers().map(({ id }) => id),
      log,
    });
    const entries = {
      decide: (raft, request) => this.outcomes.decide(raft, request),
      statements: (raft) => this.outcomes.earlier.statements(raft),
    } satisfies EntrySource<MachineTypes> as EntrySource<Batched<M>>;
    this.runtime = new ProcessRuntime(new MemberProcess(options, this.host.machine, deployment, entries), {
      clock: () => this.folder?.clock.now() ?? 0,
      save: (image) => this.save(image),
      send: (to, message) => this.messages.send(to, message),
      delays: (timer) => timer === ELECTION && !(this.admission.mayLead() && this.leadership.mayCampaign()),
      note: (observation) => this.observe(observation),
      halted: (reason) => this.halt(reason),
    });
    this.requests = new LeaderRequests({
      self: nodeNumber(this.name),
      isSuspended: () => !this.outcomes.canLead,
      awaits: (voter) => this.outcomes.earlier.awaits(voter),
      isStalled: () => this.outcomes.earlier.stall !== null,
      whenFinal: (release) => this.outcomes.whenFinal(release),
      leader: () => this.runtime.state?.raft.leader ?? -1,
      request: (body, onResponse) =>
        this.runtime.request(
          body.kind === 'transfer' ? this.leadership.transferTo(body.target) : body,
          onResponse,
        ),
      forget: (request) => this.runtime.forget(request),
      send: (to, message) => this.network.send(to, message),
    });
    this.queues = new RequestQueues(this.requests, timeout, { self: nodeNumber(this.name), version });
    const { network, runtime, health, host, outcomes, fetches, requests } = this;
    this.messages = new MemberMessages({ network, runtime, health, host, outcomes, fetches, requests });
  }

  get voters(): readonly string[] {
    return this.names.inConfiguration(this.runtime.state?.raft, true);
  }

  get learners(): readonly string[] {
    return this.names.inConfiguration(this.runtime.state?.raft, false);
  }

  metrics(): MemberMetrics {
    return {
      ...statusOf(this.raft, this.network.heard(), this.certificates.secondsLeft),
      ...this.counts,
      suspension: this.outcomes.suspension ?? this.outcomes.earlier.stall,
      release: RELEASE,
    };
  }

  async start(): Promise<void> {
    try {
      // Listening comes first, so that a second member with the same settings fails before it touches the
      // state.
      await this.network.listen(this.checked.listen);
      this.folder = await this.openFolder();
    } catch (error) {
      await this.close();
      throw error;
    }
    const { image } = this.folder.state;
    if (image?.raft.removed === true) {
      await this.close();
      throw cannotStart(removalText(this.name, this.settings.folder));
    }
    const disk =
      image === null ? ({ kind: 'blank' } as const) : ({ kind: 'durable', durable: image } as const);
    this.runtime.start(nodeNumber(this.name), disk, randomInt(1, INCARNATIONS));
    this.bootstrapLog.start();
    this.outcomes.start();
    const limit = new LogLimit(this.host.logBytes);
    this.runtime.observe((state) => {
      if (state === null) return;
      this.outcomes.onDurable(state.raft);
      this.host.onDurable();
      this.admission.onState(state.raft);
      const base = limit.exceeded(state.raft);
      if (base !== null) this.runtime.submit({ kind: 'compact', base });
    });
    this.folder.watch(this.runtime, this.host.checkFiles.bind(this.host));
    const { addresses } = this.folder;
    this.network.stayConnected(addresses, () =>
      memberAddresses(this.raft, this.checked.addresses, addresses),
    );
    for (const address of this.admission.beginInquiry()) this.network.reach(address);
    this.certificates.start();
  }

  /** Reports a danger to the data that halts nobody. It is also a warning of the process, because a member need not have a log. */
  private warn(line: string): void {
    this.settings.log?.(line);
    process.emitWarning(`startMember: ${line}`);
  }

  private async openFolder(): Promise<StateFolder<MemberDurable<Batched<M>>>> {
    const path = resolve(this.settings.folder);
    const folder = await StateFolder.open(
      path,
      this.identity.uri,
      memberState<Batched<M>>(this.checked.options),
      (line) => this.warn(line),
    );
    const { image } = folder.state;
    try {
      await this.admission.open(folder, image?.raft);
      await this.host.open(folder.path, image === null ? null : { state: image.raft.snapshot.machine });
    } catch (error) {
      await folder.close();
      throw error;
    }
    return folder;
  }

  private async save(image: MemberDurable<Batched<M>>): Promise<void> {
    this.saving = this.host.save(image.raft.snapshot.machine, async () => {
      await this.folder?.save(image);
    });
    const seconds = await this.health.timeSave(() => this.saving);
    this.counts.saves += 1;
    this.counts.saveSeconds += seconds;
    const { options } = this.checked;
    const timeout = options.leaderLeaseTimeout + quorumGrace(options, seconds * SECOND);
    if (timeout !== this.raft.fixed.options.leaderLeaseTimeout)
      this.runtime.submit({ kind: 'quorum-timeout', timeout });
  }

  private hostPort(log: (line: string) => void): HostPort<M> {
    return {
      raft: () => this.raft,
      fetch: this.fetches.fetch,
      version: this.settings.machineVersion ?? 0,
      outcomes: () => this.outcomes,
      send: (to, offer) => this.network.send(to, { ...offer, landmarks: this.admission.landmarks.all }),
      isConnected: (peer) => this.network.isConnected(peer),
      receive: (from, offer) => this.runtime.receive(from, offer),
      isIdle: () => this.runtime.isIdle,
      resume: () => this.runtime.submit({ kind: 'resume' }),
      log,
      warn: (text) => this.warn(`${text} (docs/real-machines/raft.md)`),
      halt: (reason) => this.runtime.halt(reason),
    };
  }

  async propose(command: M['Command']): Promise<M['Result']> {
    if (this.end !== null) throw this.end;
    if (this.admission.refusal !== null) return refuseSoon(this.admission.refusal);
    return this.queues.commands.add(...toWireValue(command, 'command', this.settings));
  }

  async read(query: M['Query']): Promise<M['Answer']> {
    if (this.end !== null) throw this.end;
    if (this.admission.refusal !== null) return refuseSoon(this.admission.refusal);
    return this.queues.queries.add(...toWireValue(query, 'query', this.settings));
  }

  watch(query: M['Query'], onChange: (response: M['Answer']) => void): () => void {
    if (this.end !== null) throw this.end;
    const [own] = toWireValue(query, 'query', this.settings);
    const { log = () => {} } = this.settings;
    return watch<M>(
      {
        readIndex: (isOver) => this.queues.awaitReadIndex(() => this.end !== null || isOver()),
        observe: (observer) =>
          this.runtime.observe((state) => {
            if (this.outcomes.suspension === null) observer(state?.raft.replica ?? null);
          }),
        query: (state) => this.host.query(state, own),
        whenFinal: (release) => this.outcomes.whenFinal(release),
        log,
      },
      onChange,
    );
  }

  async remove(name: string, options: { readonly force?: boolean } = {}): Promise<void> {
    await changeMember(this.beginOperation(), 'remove', name, options.force === true);
  }

  async promote(name: string): Promise<void> {
    await changeMember(this.beginOperation(), 'promote', name);
    this.warnOfPromoted();
  }

  async demote(name: string): Promise<void> {
    await changeMember(this.beginOperation(), 'demote', name);
  }

  async transferLeadership(name?: string): Promise<void> {
    await transferLeadership(this.beginOperation(), name);
  }

  /** Starts the timeout of an operator's request, and returns the services that the request uses. */
  private beginOperation(): OperationPort<Batched<M>> {
    if (this.end !== null) throw this.end;
    const late = performance.now() + this.timeout;
    return {
      requests: this.requests,
      isLate: () => this.end !== null || performance.now() > late,
      raft: () => this.raft,
      voters: () => this.voters,
      confirmLeader: () => this.queues.readIndex(),
      when: (holds) => this.runtime.when(({ raft }) => holds(raft), this.timeout),
    };
  }

  async backup(file: string): Promise<void> {
    if (this.end !== null) throw this.end;
    const index = await this.queues.readIndex();
    const state = await this.runtime.when(({ raft }) => raft.commit >= index, this.timeout);
    if (state === null) throw noLeaderError();
    const generation = this.folder?.generation ?? null;
    const head = backupOf(state.raft, this.identity, generation, this.admission.clusterIds());
    await writeBackup(file, this.host.backup(head, state.raft.durable.snapshot.machine), () => this.end);
  }

  stop(): Promise<void> {
    this.stopping ??= this.stopGracefully();
    return this.stopping;
  }

  private async stopGracefully(): Promise<void> {
    if (this.end !== null) return this.close();
    this.end = new RaftError('STOPPED', `${this.name} has been stopped`);
    const late = new Promise((over) => setTimeout(over, HANDOVER_MS).unref());
    await Promise.race([this.handOver(), late]);
    await Promise.race([this.queues.idle(), late]);
    await this.close();
    this.settle.resolve();
  }

  /** Transfers leadership if this member is the leader, so that no client has to wait for an election. */
  private async handOver(): Promise<void> {
    const raft = this.runtime.state?.raft;
    if (raft === undefined || !isLeader(raft)) return;
    await new Promise((resolveResponse) => {
      this.runtime.request(this.leadership.transferTo(null), resolveResponse);
    });
  }

  private close(): Promise<void> {
    this.closing ??= this.release();
    return this.closing;
  }

  private async release(): Promise<void> {
    this.runtime.stop();
    this.host.abandon();
    this.fetches.abandon();
    this.certificates.stop();
    this.bootstrapLog.stop();
    this.outcomes.close();
    this.queues.close();
    await this.admission.marked;
    await this.network.close();
    await this.saving.catch(() => undefined);
    await this.host.close();
    await this.folder?.close();
  }

  private get raft(): RaftState<Batched<M>> {
    const { state } = this.runtime;
    if (state === undefined) throw new Error('a member is used only after its start');
    return state.raft;
  }

  private observe(observation: MemberTypes<M>['Note']): void {
    if (observation.kind === 'removed') {
      this.halt(removalText(this.name, this.settings.folder));
      return;
    }
    if (observation.kind === 'founding-mismatch') {
      const { from, expect } = observation;
      this.bootstrapLog.onMismatch(this.names.of(from), expect);
    }
    const leader = this.names.find(this.runtime.state?.raft.leader ?? -1);
    if (leader === this.leader) return;
    this.leader = leader;
    this.requests.leaderChanged();
    this.warnOfPromoted();
    this.settings.onLeader?.(leader);
  }

  private halt(reason: string): void {
    if (this.end !== null) return;
    const error = new RaftError('HALTED', reason);
    this.end = error;
    // `stopped` rejects only after the files are closed, because the program may then exit or reuse the
    // folder.
    const reject = (): void => {
      this.settle.reject(error);
    };
    this.close().then(reject, reject);
  }
}
