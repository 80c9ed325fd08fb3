import { spawnSync } from 'node:child_process';

/**
 * The subnet of the test network. It is reserved for documentation (RFC 5737), so no real network uses it.
 */
const SUBNET = '192.0.2';

/** The name of the network namespace and bridge that connect the other namespaces. */
const SWITCH = 'switch';

/** The routing table, and the gateway that nobody has, to which the packets of silent connections go. */
const SINK = { table: '9', address: `${SUBNET}.250`, mac: '02:00:00:00:00:fa' };

/** A TCP connection of a machine with another one, as `ss` shows it. */
export interface ListedConnection {
  readonly state: string;
  readonly localPort: string;
  readonly peer: string;
  readonly peerPort: string;
  readonly bytesSent: number;
}

let created = 0;

/**
 * A test network with one Linux network namespace per machine, all connected to one virtual switch. The
 * host's own network is not involved.
 */
export class PrivateNetwork {
  private readonly prefix = `lockstep-${process.pid}-${(created += 1)}-`;
  private readonly machines: readonly string[];
  private readonly namespaces: string[] = [];

  private constructor(machines: readonly string[]) {
    this.machines = machines;
  }

  /**
   * Creates the network, or returns the reason as a string if this host does not allow network namespaces.
   */
  static create(machines: readonly string[]): PrivateNetwork | string {
    const network = new PrivateNetwork(machines);
    try {
      network.connect();
      return network;
    } catch (error) {
      network.remove();
      return `no network namespaces here: ${error instanceof Error ? error.message : String(error)}`;
    }
  }

  /** Returns the name of a machine's network namespace. */
  namespaceOf(machine: string): string {
    return `${this.prefix}${machine}`;
  }

  /** Returns the IP address at which the other machines reach a machine. */
  addressOf(machine: string): string {
    return `${SUBNET}.${this.machines.indexOf(machine) + 1}`;
  }

  /** Disconnects a machine from the switch, so that all packets from and to it are lost. */
  isolate(machine: string): void {
    ip('-n', this.namespaceOf(SWITCH), 'link', 'set', 'dev', machine, 'nomaster');
  }

  /** Reconnects an isolated machine to the switch. */
  rejoin(machine: string): void {
    ip('-n', this.namespaceOf(SWITCH), 'link', 'set', 'dev', machine, 'master', SWITCH);
  }

  /** Returns a machine's connections with other machines, including those that have closed in the last minute. */
  connectionsOf(machine: string): readonly ListedConnection[] {
    const text = ip('netns', 'exec', this.namespaceOf(machine), 'ss', '-HtanOi', 'dst', `${SUBNET}.0/24`);
    return [...text.matchAll(/^(\S+) +\d+ +\d+ +\S+:(\d+) +\S+\.(\d+):(\d+)(.*)$/gm)].map(
      ([, state = '', localPort = '', host, peerPort = '', details = '']) => ({
        state,
        localPort,
        peer: this.machines[Number(host) - 1] ?? '',
        peerPort,
        bytesSent: Number(/bytes_sent:(\d+)/.exec(details)?.[1] ?? 0),
      }),
    );
  }

  /** Drops all further packets of one connection, as a firewall does that has forgotten it. */
  silence(machine: string, { localPort, peer, peerPort }: ListedConnection): void {
    for (const [end, from, to] of [
      [machine, localPort, peerPort],
      [peer, peerPort, localPort],
    ] as const) {
      const namespace = this.namespaceOf(end);
      ip('-n', namespace, 'neighbour', 'replace', SINK.address, 'lladdr', SINK.mac, 'dev', 'peers');
      ip('-n', namespace, 'route', 'replace', 'default', 'via', SINK.address, 'table', SINK.table);
      ip('-n', namespace, 'rule', 'add', 'ipproto', 'tcp', 'sport', from, 'dport', to, 'table', SINK.table);
    }
  }

  /** Deletes the namespaces and the devices in them. */
  remove(): void {
    for (const namespace of this.namespaces.splice(0)) ip('netns', 'delete', namespace);
  }

  private connect(): void {
    const hub = this.add(SWITCH);
    ip('-n', hub, 'link', 'add', 'name', SWITCH, 'type', 'bridge');
    ip('-n', hub, 'link', 'set', 'dev', SWITCH, 'up');
    for (const machine of this.machines) {
      const namespace = this.add(machine);
      const end = ['peer', 'name', 'peers', 'netns', namespace];
      ip('-n', hub, 'link', 'add', 'name', machine, 'type', 'veth', ...end);
      ip('-n', hub, 'link', 'set', 'dev', machine, 'master', SWITCH, 'up');
      ip('-n', namespace, 'address', 'add', `${this.addressOf(machine)}/24`, 'dev', 'peers');
      ip('-n', namespace, 'link', 'set', 'dev', 'peers', 'up');
      ip('-n', namespace, 'link', 'set', 'dev', 'lo', 'up');
    }
  }

  private add(name: string): string {
    const namespace = this.namespaceOf(name);
    ip('netns', 'add', namespace);
    this.namespaces.push(namespace);
    return namespace;
  }
}

function ip(...argv: readonly string[]): string {
  const { error, status, stdout, stderr } = spawnSync('ip', argv, { encoding: 'utf8' });
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`ip ${argv.join(' ')}: ${stderr.trim()}`);
  return stdout;
}
