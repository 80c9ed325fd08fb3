import { AsyncResource } from 'node:async_hooks';

/** Names of Node's internal classes, by resource type. */
const CLASSES: Readonly<Record<string, string>> = {
  DERIVEBITSREQUEST: 'HKDFJob',
  DNSCHANNEL: 'ChannelWrap',
  FSEVENTWRAP: 'FSEvent',
  FSREQCALLBACK: 'FSReqCallback',
  FSREQPROMISE: 'FSReqPromise',
  GETADDRINFOREQWRAP: 'GetAddrInfoReqWrap',
  GETNAMEINFOREQWRAP: 'GetNameInfoReqWrap',
  KEYPAIRGENREQUEST: 'NidKeyPairGenJob',
  MESSAGEPORT: 'MessagePort',
  PBKDF2REQUEST: 'PBKDF2Job',
  PIPESERVERWRAP: 'Pipe',
  PIPEWRAP: 'Pipe',
  RANDOMBYTESREQUEST: 'RandomBytesJob',
  RANDOMPRIMEREQUEST: 'RandomPrimeJob',
  SCRYPTREQUEST: 'ScryptJob',
  SHUTDOWNWRAP: 'ShutdownWrap',
  SIGNREQUEST: 'SignJob',
  STATWATCHER: 'StatWatcher',
  TCPCONNECTWRAP: 'TCPConnectWrap',
  TCPSERVERWRAP: 'TCP',
  TCPWRAP: 'TCP',
  UDPWRAP: 'UDP',
  ZLIB: 'Zlib',
};

/** Details of a resource, available before construction completes because `init` hooks run during it. */
interface ResourceDetails {
  /** Whether the resource calls back more than once, as an interval does. */
  readonly repeats: boolean;
  /** The object that programs see as the resource, such as a timer. */
  readonly publicResource: object;
}

let next: ResourceDetails | null = null;

/** The async resource of a simulated operation that calls back later. */
export class SimulatedAsyncResource extends AsyncResource {
  readonly details: ResourceDetails | undefined;

  constructor(type: string, repeats: boolean, publicResource: object = placeholderFor(type)) {
    const details = { repeats, publicResource };
    next = details;
    super(type);
    next = null;
    this.details = details;
  }
}

/**
 * Creates the object that `async_hooks` shows a program as the resource of a simulated operation. It is
 * empty, but has the class name of Node's real resource of this type.
 */
function placeholderFor(type: string): object {
  const constructor = Object.defineProperty(() => undefined, 'name', { value: CLASSES[type] ?? type });
  return Object.create({ constructor }) as object;
}

/** The details of a simulated resource; null for any other. */
export function detailsOf(resource: object): ResourceDetails | null {
  return resource instanceof SimulatedAsyncResource ? (resource.details ?? next) : null;
}

/** The object that a program sees for a resource. */
export function publicResourceOf(resource: object): object {
  return detailsOf(resource)?.publicResource ?? resource;
}
