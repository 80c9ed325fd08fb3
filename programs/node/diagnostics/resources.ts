import { AsyncResource } from 'node:async_hooks';

/** The classes of what Node has inside, by the types of the resources. */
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

/** What is known of a resource before it is made: hooks hear of it while it is. */
interface Details {
  /** Whether it calls back more than once. */
  readonly repeats: boolean;
  /** What programs see in its place, such as a timer. */
  readonly shown: object;
}

let next: Details | null = null;

/** What hooks for asynchronous resources see of something that calls back later. */
export class LaterResource extends AsyncResource {
  readonly details: Details | undefined;

  constructor(type: string, repeats: boolean, shown: object = standInFor(type)) {
    const details = { repeats, shown };
    next = details;
    super(type);
    next = null;
    this.details = details;
  }
}

/** An object of a class that has the name of Node's own. */
function standInFor(type: string): object {
  const constructor = Object.defineProperty(() => undefined, 'name', { value: CLASSES[type] ?? type });
  return Object.create({ constructor }) as object;
}

/** What is known of a resource; null: it is none that calls back later. */
export function detailsOf(resource: object): Details | null {
  return resource instanceof LaterResource ? (resource.details ?? next) : null;
}

/** What a program sees in the place of a resource. */
export function shownFor(resource: object): object {
  return detailsOf(resource)?.shown ?? resource;
}
