import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { controller, handleHttpRequest, parseAddress, undelivered } from '../../../core/controller/index.ts';
import type {
  ControllerRequest,
  ControllerResponse,
  ControllerSettings,
  DiscoverySettings,
  Hint,
  HttpRequest,
  HttpResponse,
  Replicated,
} from '../../../core/controller/index.ts';
import { ELECTION, isLeader } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { Admission } from '../admission/admission.ts';
import { DiskHealth } from '../health/disk-health.ts';
import { statusOf } from '../metrics/controller-monitor.ts';
import type { ControllerMonitor } from '../metrics/controller-monitor.ts';
import { loadIdentity } from '../identity/identity-files.ts';
import type { IdentityFiles, LoadedIdentity } from '../identity/identity-files.ts';
import { KnownControllers } from '../identity/known-controllers.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { IdentityWatcher } from '../identity/identity-watcher.ts';
import { PeerNetwork } from '../peers/peer-network.ts';
import type { ConnectedPeer } from '../peers/peer-network.ts';
import { ProcessRuntime } from '../process/process-runtime.ts';
import { recordedProcess } from '../recording/recorded-process.ts';
import { RecordingFile } from '../recording/recording-file.ts';
import { backupOf } from '../recovery/backup-file.ts';
import { RELEASE } from '../release.ts';
import { StartError } from '../start-error.ts';
import { INCARNATIONS, StateFolder } from '../storage/state-folder.ts';
import { controllerApi } from '../web/controller-api.ts';
import { WebServer } from '../web/web-server.ts';
import type { HostAndPort } from '../web/web-server.ts';
import { ControllerLog } from './controller-log.ts';
import { CONTROLLER_STATE } from './controller-state.ts';
import type { ControllerTypes } from './controller-types.ts';
import { withCurrentEchoes } from './current-echoes.ts';
import { durableChanges } from './durable-changes.ts';
import { isJoinCheck } from './join-checks.ts';
import { INDEX_READ, LeaderReads } from './leader-reads.ts';
import { neededMembers, storedAddress } from './member-addresses.ts';

/** The address of an HTTPS listener for clients, and which API it serves. */
export interface WebListener extends HostAndPort {
  /** Whether the listener serves the whole API rather than only health checks. */
  readonly isComplete: boolean;
}

/**
 * The complete configuration of a controller on a real machine: settings, certificates, data directory and
 * listeners.
 */
export interface LiveControllerConfig {
  readonly settings: Omit<ControllerSettings, 'discovery'>;
  readonly discovery: Pick<DiscoverySettings, 'bootstrapExpect' | 'retry'>;
  /** The addresses of other controllers, which this one never stops trying to reach. */
  readonly seeds: readonly string[];
  readonly identity: IdentityFiles;
  /** The path of the configuration file, quoted for the commands in messages. */
  readonly file?: string;
  /** The directory that holds the controller's persistent state. */
  readonly dataDir: string;
  /** The address at which the controller listens for other controllers. */
  readonly listener: HostAndPort;
  /** The listeners at which the controller serves clients. */
  readonly web: readonly WebListener[];
  /** The trust domains, beside its own, whose certificates are those of clients. Default: none. */
  readonly additionalTrustDomains?: readonly string[];
  /** Warnings about the configuration, which the controller logs at startup. */
  readonly warnings?: readonly string[];
  /** The file to which the controller's steps are recorded. Default: no recording. */
  readonly record?: string;
  /** A digest of the running code, which is stored in recordings. */
  readonly code?: string;
}

/** How long a stopping leader waits for its leadership transfer, in milliseconds. */
const HANDOVER_MS = 3_000;

/**
 * How long to wait for a connection to a controller that is to be added, in milliseconds. `SEARCH_EVERY_MS`
 * is the polling interval.
 */
const SEARCH_MS = 5_000;
const SEARCH_EVERY_MS = 100;

/** How long a backup waits for the leader, and then again for missing entries, in milliseconds. */
const BACKUP_MS = 10_000;

/**
 * The node id to which the controller's discovery sends its lookups of other controllers. No real controller
 * has this id: the lookups are answered locally, with the peers that are currently connected.
 */
const DIRECTORY: NodeIndex = 0;

/**
 * One controller on this machine. It runs the same process as the simulator, with a real clock, disk and
 * sockets.
 *
 * The constructor only connects the parts, whose callbacks read each other later. `start` then calls `listen`
 * and `resume`. Between the two, `folder` is null: peer connections are closed, and requests to the process
 * are queued. `stop` also cleans up after a failed start, so it must work at each of these stages.
 */
export class RunningController {
  /** Resolves with the reason when the controller halts because continuing would be unsafe. */
  readonly halted: Promise<string>;
  private readonly config: LiveControllerConfig;
  private readonly identity: LoadedIdentity;
  private readonly known: KnownControllers;
  private readonly runtime: ProcessRuntime<ControllerTypes>;
  private readonly network: PeerNetwork;
  private readonly admission: Admission;
  private readonly health: DiskHealth<Replicated>;
  private readonly certificates: IdentityWatcher;
  private readonly log: ControllerLog;
  private readonly monitor: ControllerMonitor | undefined;
  private readonly recording: RecordingFile | null;
  /** The open data directory, or null until the controller has started. */
  private folder: StateFolder<ControllerTypes['Durable']> | null = null;
  private readonly leaderReads = new LeaderReads((to, message) => this.network.send(to, message));
  private web: readonly WebServer[] = [];

  private constructor(
    config: LiveControllerConfig,
    identity: LoadedIdentity,
    known: KnownControllers,
    write: (line: string) => void,
    monitor: ControllerMonitor | undefined,
  ) {
    this.monitor = monitor;
    monitor?.watch(() => {
      const { state } = this.runtime;
      return state === undefined
        ? null
        : statusOf(state.raft, this.network.heard(), this.certificates.secondsLeft);
    });
    monitor?.watchReleases(() => [{ id: identity.id, release: RELEASE }, ...this.network.peers()]);
    this.config = config;
    this.identity = identity;
    this.known = known;
    const { settings, discovery } = config;
    const { trustDomain: deployment } = identity;
    const log = new ControllerLog(
      { nameOf: (node) => known.nameOf(node), epoch: () => this.folder?.clock.epoch ?? 0 },
      write,
    );
    this.log = log;
    for (const warning of config.warnings ?? []) log.line('WARNING', 'config', warning);
    this.certificates = new IdentityWatcher(config.identity, identity, {
      onRenewed: (renewed, isTrustReduced) => {
        for (const server of [this.network, ...this.web]) server.renew(renewed, isTrustReduced);
      },
      log: (level, message) => {
        log.line(level, 'identity', message);
      },
    });
    // Without discovery, a controller that belongs to no cluster waits until an operator adds it.
    const discovers = config.seeds.length > 0 || discovery.bootstrapExpect > 0;
    const services = discovers ? [DIRECTORY] : [];
    this.admission = new Admission({
      joinsByReservation: true,
      howToJoin: 'with bootstrapExpect: 0, and use ctl add instead of ctl init',
      howToRecover: (ids) =>
        `run \`npx lockstep ctl recover --replaces ${ids} --config ${config.file ?? 'FILE'}\``,
      folder: () => this.folder,
      membership: () => {
        const { state } = this.runtime;
        if (state === undefined) return undefined;
        const { bootstrap, joining } = state.membership;
        return { raft: state.raft, bootstrap: bootstrap.durable, joined: joining.target.durable.cluster };
      },
      process: () => this.runtime,
      greetAgain: () => this.network.greetAgain(),
      disconnect: () => this.network.disconnect(),
      log: (level, message) => log.line(level, 'discovery', message),
    });
    this.network = new PeerNetwork(identity, settings.address, this.admission, {
      refused: (reason) => monitor?.onRefusal('ctrl', reason),
      crossesClusters: isJoinCheck,
      connected: (peer) => {
        known.add(peer.id);
        if (discovers) this.announcePeers([peer]);
      },
      message: (from, received) => {
        const message = received as ControllerTypes['Message'];
        this.leaderReads.onMessage(message);
        if ((message.kind === 'append' || message.kind === 'snapshot') && !this.health.accepts(from, message))
          return;
        if (message.kind === 'append') this.health.onAppend(from, message);
        if (message.kind === 'append-response') this.health.onAppendResponse(from, message);
        const clock = this.folder?.clock;
        if (clock === undefined) return;
        this.runtime.receive(from, withCurrentEchoes(message, clock.startedAt, clock.now()));
      },
      notice: (from, notice) => {
        this.health.onNotice(from, notice);
      },
      log: (message, level) => {
        log.line(level ?? 'INFO', 'mesh', message);
      },
    });
    this.health = new DiskHealth({
      raft: () => this.runtime.state?.raft,
      notify: this.network.notify.bind(this.network),
      notifyDuplicates: this.network.notifyDuplicates.bind(this.network),
      transferLeadership: (to) => {
        this.runtime.submit({ kind: 'operate', tag: 0, wish: { verb: 'transfer-leadership', to } });
      },
      onLostEntries: () => this.folder?.onLostEntries(this.runtime),
      committed: () => this.folder?.knowledge.committed,
      landmarks: this.admission.landmarks,
      onLostCommit: (leader) => this.admission.onLostCommit(leader),
      nameOf: (node) => known.nameOf(node),
      log: (level, message) => {
        log.line(level, 'storage', message);
      },
    });
    let halted: (reason: string) => void = () => {};
    this.halted = new Promise((settled) => {
      halted = settled;
    });
    const own = { ...settings, discovery: { ...discovery, deployment, seeds: [], services } };
    this.recording = openRecording(config.record, (message) => {
      log.line('WARNING', 'recording', message);
    });
    this.runtime = new ProcessRuntime<ControllerTypes>(
      this.recording === null
        ? controller(own)
        : recordedProcess<ControllerTypes>(controller(own), {
            name: identity.id,
            settings: own,
            code: config.code ?? '',
            changes: durableChanges,
            epoch: () => this.folder?.clock.epoch ?? 0,
            write: this.recording.write,
          }),
      {
        save: async (image) => {
          const seconds = await this.health.timeSave(() => this.folder?.save(image));
          monitor?.onSave(seconds);
        },
        clock: () => this.folder?.clock.now() ?? 0,
        send: (to, message) => {
          this.send(to, message);
        },
        note: (observation) => {
          log.note(observation);
        },
        delays: (timer) => timer === ELECTION && !this.admission.mayLead(),
        halted,
      },
    );
  }

  /**
   * Starts a controller, which resumes from its persistent state.
   *
   * @throws {StartError | StateFileError} with instructions for the operator
   */
  static async start(
    config: LiveControllerConfig,
    write: (line: string) => void,
    monitor?: ControllerMonitor,
  ): Promise<RunningController> {
    const identity = await loadIdentity(config.identity);
    const known = await KnownControllers.in(config.dataDir, identity.id);
    const started = new RunningController(config, identity, known, write, monitor);
    try {
      await started.listen();
      await started.resume();
    } catch (error) {
      await started.stop();
      throw error;
    }
    return started;
  }

  /**
   * Transfers leadership before a planned stop, so that no client has to wait for an election. Does nothing
   * on a follower.
   */
  async handOver(): Promise<void> {
    const { state } = this.runtime;
    if (state === undefined || !isLeader(state.raft)) return;
    const late = AbortSignal.timeout(HANDOVER_MS);
    const transfer = { kind: 'operate', tag: 0, wish: { verb: 'transfer-leadership', to: null } } as const;
    await Promise.race([this.request(transfer, late), new Promise((over) => (late.onabort = over))]);
  }

  /** Handles SIGHUP by reloading the certificates. */
  async onSighup(): Promise<void> {
    this.log.line('INFO', 'identity', 'SIGHUP: reading the certificates; other settings need a restart');
    await this.certificates.read();
  }

  async stop(): Promise<void> {
    this.runtime.stop();
    this.certificates.stop();
    await this.admission.marked;
    await Promise.all([this.network.close(), ...this.web.map((server) => server.close())]);
    await this.folder?.close();
    this.recording?.close();
  }

  /**
   * Opens the peer and web listeners. This comes first at startup, so that a second controller with the same
   * settings fails before it touches the state.
   */
  private async listen(): Promise<void> {
    const { listener, web, additionalTrustDomains = [] } = this.config;
    await this.network.listen(listener);
    for (const { isComplete, ...address } of web) {
      const api = controllerApi({
        request: (request, closed) => this.request(request, closed),
        nameOf: (node) => this.known.nameOf(node),
        epoch: () => this.folder?.clock.epoch ?? 0,
        addressOf: (node) => this.addressesOf(node)[0] ?? '',
        releaseOf: (node) => this.network.releaseOf(node),
        isComplete,
        find: (address, closed) => this.find(address, closed),
        backup: (closed) => this.backup(closed),
        hears: (node) => node === nodeNumber(this.identity.id) || this.network.heard().includes(node),
        knows: (id) => this.knows(id),
        trustDomain: this.identity.trustDomain,
        ...(this.monitor === undefined ? {} : { monitor: this.monitor }),
      });
      const server = await WebServer.listen(address, { ...this.identity, additionalTrustDomains }, api, {
        refused: (reason) => this.monitor?.onRefusal('web', reason),
        log: (message, level) => {
          this.log.line(level, 'web', message);
        },
      });
      this.web = [...this.web, server];
    }
  }

  private async resume(): Promise<void> {
    const { dataDir, seeds } = this.config;
    const { uri: owner, id } = this.identity;
    this.folder = await StateFolder.open(resolve(dataDir), owner, CONTROLLER_STATE, (message) => {
      this.log.line('WARNING', 'storage', message);
    });
    const { image } = this.folder.state;
    await this.admission.open(this.folder, image?.raft);
    const disk =
      image === null ? ({ kind: 'blank' } as const) : ({ kind: 'durable', durable: image } as const);
    this.runtime.start(nodeNumber(id), disk, randomInt(1, INCARNATIONS));
    this.runtime.observe((state) => state && this.admission.onState(state.raft));
    this.folder.watch(this.runtime);
    this.network.stayConnected(this.folder.addresses, () => {
      const { state } = this.runtime;
      const members = state === undefined ? [] : neededMembers(state);
      return { listed: seeds, members: members.map((node) => this.addressesOf(node)) };
    });
    for (const address of this.admission.beginInquiry()) this.network.reach(address);
    this.certificates.start();
  }

  /**
   * Returns the content of a backup, or null if no leader confirms in time that this controller is up to
   * date.
   */
  private async backup(closed: AbortSignal): Promise<Buffer | null> {
    const index = await this.readIndex(closed);
    if (index === null) return null;
    const state = await this.runtime.when(({ raft }) => raft.commit >= index, BACKUP_MS);
    return state === null
      ? null
      : backupOf(state.raft, this.identity, this.folder?.generation ?? null, this.admission.clusterIds());
  }

  /** Returns an index that covers every acknowledged write, or null if no leader confirms one in time. */
  private async readIndex(closed: AbortSignal): Promise<number | null> {
    const isReachable = (leader: NodeIndex): boolean => this.network.heard().includes(leader);
    const state = await this.runtime.when(
      ({ raft }) => isLeader(raft) || isReachable(raft.leader),
      BACKUP_MS,
    );
    if (state === null) return null;
    if (!isLeader(state.raft)) return this.leaderReads.readIndex(state);
    const response = await this.request(INDEX_READ, closed);
    return response.kind === 'answer' ? response.index : null;
  }

  /**
   * Connects to the controller at an address and returns its node id, or null if it does not respond in time.
   */
  private async find(address: string, closed: AbortSignal): Promise<NodeIndex | null> {
    if (address === this.config.settings.address) return nodeNumber(this.identity.id);
    if (parseAddress(address).kind === 'malformed') return null;
    this.network.reach(address);
    for (let waited = 0; waited < SEARCH_MS && !closed.aborted; waited += SEARCH_EVERY_MS) {
      const peer = this.network.peers().find((each) => each.address === address);
      if (peer !== undefined) return peer.node;
      const other = this.network.introduceOtherCluster(address);
      if (other !== undefined) {
        this.known.add(other.id);
        return other.node;
      }
      await new Promise((later) => setTimeout(later, SEARCH_EVERY_MS));
    }
    return null;
  }

  /** Returns the known addresses of a node. They differ if it has moved since it joined. */
  private addressesOf(node: NodeIndex): readonly string[] {
    const { state } = this.runtime;
    const addresses = [this.folder?.addresses.get(node)?.address, state && storedAddress(state, node)];
    return addresses.filter((address) => address !== undefined);
  }

  /** Returns whether the controller with this name is a member, or has connected before. */
  private knows(id: string): boolean {
    const members = this.runtime.state?.raft.configuration.members ?? [];
    return this.known.has(id) || members.some((member) => member.id === nodeNumber(id));
  }

  /** Sends a message of the controller's process, or responds to it here if no peer can. */
  private send(to: NodeIndex, message: ControllerTypes['Message']): void {
    if (to === DIRECTORY) {
      if (message.kind === 'lookup') this.announcePeers(this.network.peers());
    } else if (message.kind === 'heartbeat' && this.health.saves.staysSlow) {
      // Otherwise a preferred leader with a slow disk would get back the leadership that it has handed over.
      this.network.send(to, { ...message, preferred: false });
    } else if (message.kind === 'snapshot') {
      this.network.send(to, { ...message, landmarks: this.admission.landmarks.all });
    } else if (message.kind === 'forward' && !this.network.isConnected(to)) {
      this.runtime.receive(to, undelivered(message.request, to));
    } else {
      this.network.send(to, message);
    }
  }

  /**
   * Reports the connected peers to the controller's discovery protocol, in a message that looks like the
   * response to a lookup of other controllers.
   */
  private announcePeers(peers: readonly ConnectedPeer[]): void {
    const { trustDomain: deployment } = this.identity;
    const contacts = peers.map(({ node, address }): Hint => ({ node, address, deployment }));
    this.runtime.receive(DIRECTORY, { kind: 'lookup-answer', contacts });
  }

  /**
   * Responds to a health check that would otherwise wait for a save, or returns null. A balancer would take a busy
   * leader for dead, and then serve nobody. The response is still true, because the lease ends by the clock. A disk that
   * hangs gets no such help.
   */
  private healthDuringSave(request: HttpRequest): HttpResponse | null {
    const { state, isSaving } = this.runtime;
    const hangs = 1000 * this.health.saves.runningMs > this.config.settings.raft.leaderLeaseTimeout;
    if (!isSaving || hangs || state === undefined || this.folder === null) return null;
    return handleHttpRequest(state.raft, request, this.folder.clock.now());
  }

  private request(request: ControllerRequest, closed: AbortSignal): Promise<ControllerResponse> {
    const health = request.kind === 'http' ? this.healthDuringSave(request) : null;
    if (health !== null) return Promise.resolve(health);
    // Only a timer ends a status, and a list must not show one that has expired while the process was stalled.
    if (request.kind === 'list-controllers' || request.kind === 'list-members') this.runtime.fireDueTimers();
    if (this.runtime.isFull || closed.aborted)
      return Promise.resolve({ kind: 'refused', tag: 0, reason: 'BUSY', leader: null });
    return new Promise((resolveResponse) => {
      const id = this.runtime.request(request, resolveResponse);
      closed.addEventListener('abort', () => {
        this.runtime.forget(id);
      });
    });
  }
}

/**
 * Opens the recording file, or returns null if no path is given.
 *
 * @throws {StartError} if the file cannot be opened
 */
function openRecording(path: string | undefined, log: (message: string) => void): RecordingFile | null {
  if (path === undefined) return null;
  try {
    return new RecordingFile(path, (error) => {
      log(`recording stopped: ${error.message}`);
    });
  } catch (error) {
    throw new StartError(`cannot record into ${path}: ${(error as Error).message}`);
  }
}
