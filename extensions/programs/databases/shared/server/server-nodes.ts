import type { Disk } from '../../../os/disk/disk.ts';
import { program as current } from '../../../runtime/current.ts';
import { ConfigurationError } from '../../../../../platform/programs/program-error.ts';
import { runRealWork } from '../../../runtime/real-work.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import { doubtKeptWrites } from '../kept-writes.ts';
import type { UnsyncedWrites } from '../kept-writes.ts';
import { toRunAbortError } from '../real-tasks.ts';
import { NetworkBridge } from './network-bridge.ts';
import type { ServerProtocol } from './network-bridge.ts';
import type { ServerProcess } from './server-process.ts';

/** Defines how to create and start a kind of real server that uses the simulated network. */
export interface ServerDefinition {
  /** Creates a server for a node whose disk is empty. */
  create(program: RunningProgram): Promise<ServerProcess>;
  /** Starts the server, or restarts it after a crash. `enqueue` schedules later work on it. `isFirst` is true for the node's first start in the run. */
  start(
    server: ServerProcess,
    program: RunningProgram,
    enqueue: (work: () => Promise<void>) => void,
    isFirst: boolean,
  ): Promise<ServerProtocol & ServerStatus>;
}

/** What a running server exposes. */
interface ServerStatus {
  readonly state?: unknown;
  /** Set once it has acknowledged a write before that was synced. */
  readonly unsynced?: UnsyncedWrites | undefined;
}

interface RunningServer {
  readonly server: ServerProcess;
  /** The simulated disk that represents the server's data. */
  readonly disk: Disk;
  protocol?: ServerStatus;
}

/**
 * Manages the nodes of one kind of server in the current run. A crash or a signal kills the server, but keeps
 * the data that it has written.
 */
export class ServerNodes {
  private readonly definition: ServerDefinition;
  private readonly running = new Map<string, RunningServer>();

  constructor(definition: ServerDefinition) {
    this.definition = definition;
  }

  /** Starts the server of the node that is currently executing. */
  start(): object {
    const program = current();
    program.release = () => {
      this.running.get(program.name)?.server.end();
      this.running.delete(program.name);
    };
    const before = this.running.get(program.name);
    const { disk } = program.files;
    if (before?.protocol?.unsynced !== undefined && before.disk !== disk && !disk.isNew)
      doubtKeptWrites(before.protocol.unsynced);
    let bridge: NetworkBridge | null = null;
    runRealWork(() => this.powerOn(program, (work) => bridge?.enqueue(work))).then(
      ({ server, protocol }) => {
        bridge = new NetworkBridge(server, program, protocol);
      },
      (error: Error) => program.termination.failRun(toRunAbortError(error)),
    );
    return {};
  }

  /** Returns the state that a node exposes to properties. */
  stateOf({ name }: RunningProgram): unknown {
    return this.running.get(name)?.protocol?.state;
  }

  private async powerOn(
    program: RunningProgram,
    enqueue: (work: () => Promise<void>) => void,
  ): Promise<{ server: ServerProcess; protocol: ServerProtocol }> {
    const { name, files } = program;
    const before = this.running.get(name);
    // A killed program keeps its disk, even a new one.
    const hasData = before !== undefined && (!files.disk.isNew || before.disk === files.disk);
    if (!hasData) before?.server.end();
    const server = hasData ? before.server : await this.definition.create(program);
    const running: RunningServer = { server, disk: files.disk };
    this.running.set(name, running);
    try {
      const protocol = await this.definition.start(server, program, enqueue, before === undefined);
      running.protocol = protocol;
      return { server, protocol };
    } catch (error) {
      if (!server.rounds.hasEnded) throw error;
      const errors = server.log.filter((line) => /ALERT|FATAL|ERROR|"s":"[EF]"/.test(line));
      const lines = errors.length > 0 ? errors : server.log.slice(-3);
      throw new ConfigurationError(`the server of ${name} does not start: ${lines.join('; ')}`);
    }
  }
}

/**
 * Returns the IP address of the node that an option names.
 *
 * @throws {ConfigurationError} if there is no such node
 */
export function addressOfNode({ name, kernel }: RunningProgram, option: string, node: string): string {
  const at = kernel.nodes.indexOf(node);
  if (at >= 0 && node !== name) return `10.0.0.${at + 1}`;
  const others = kernel.nodes.filter((each) => each !== name).join(', ');
  throw new ConfigurationError(
    `${name}: ${option} is '${node}', which is not another node. Other nodes: ${others}`,
  );
}
