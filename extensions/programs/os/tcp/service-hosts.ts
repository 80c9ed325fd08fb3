import type { HostOutbox, NodeIndex, ProcessTypes } from '../../../../sim/index.ts';

/** A process that programs can also reach under host names other than its node's name. */
export interface Hosted {
  isAt(host: string): boolean;
}

/** Returns the first node that mocks a host name, or null if none does. */
export function serviceAt(out: HostOutbox<ProcessTypes>, host: string): NodeIndex | null {
  const node = out.nodes.findIndex((_, at) =>
    (out.peer?.(at).process as Partial<Hosted> | undefined)?.isAt?.(host),
  );
  return node < 0 ? null : node;
}

/** The host name patterns and ports under which a mock service is reached. */
export class Hosts {
  /** The service's ports. Each accepts both plain and TLS connections. */
  readonly ports: Set<number>;
  private readonly names: RegExp[] = [];

  /**
   * @param hosts names such as `api.example.com`, `*.example.com` or `minio:9000`
   * @throws {TypeError} if one is not a valid host name
   */
  constructor(hosts: readonly string[], defaultPorts: readonly number[] = [80, 443]) {
    this.ports = new Set(defaultPorts);
    for (const host of hosts) {
      const [, name, port] = /^([\w*-]+(?:\.[\w*-]+)*)(?::(\d{1,5}))?$/.exec(host) ?? [];
      if (name === undefined || Number(port ?? 1) < 1 || Number(port) > 65_535)
        throw new TypeError(`host must be a name such as 'api.example.com' or 'minio:9000', not '${host}'`);
      if (port !== undefined) this.ports.add(Number(port));
      this.names.push(new RegExp(`^${name.replaceAll('.', '\\.').replaceAll('*', '.+')}\\.?$`, 'i'));
    }
  }

  has(host: string): boolean {
    return this.names.some((name) => name.test(host));
  }
}
