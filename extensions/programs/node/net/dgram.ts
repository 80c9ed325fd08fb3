import real from 'node:dgram';
import { lookup } from '../dns/dns.ts';
import { patchedFunction } from '../internal/replaced-functions.ts';
import { withUnsupportedStubs, unsupported } from '../unsupported/unsupported.ts';
import { UdpHandle } from './udp-handle.ts';

/** The internal state of Node's socket, stored under a symbol. */
interface State {
  handle: object | null;
}

type Given = object & { readonly lookup?: unknown };

type RealSocket = new (options: Given, listener?: unknown) => real.Socket;

/** Finds one of Node's private symbols by its description. */
function findSymbol(owner: object, description: string): symbol | undefined {
  return Object.getOwnPropertySymbols(owner).find((each) => each.description === description);
}

const patchedLookup: typeof lookup = (...given) => patchedFunction('dns', 'lookup', lookup)(...given);

/** Simulates `dgram.Socket` by running Node's own class on a simulated UDP handle. */
export class Socket extends (Reflect.get(real, 'Socket') as RealSocket) {
  constructor(given: unknown, listener?: unknown) {
    const options = (typeof given === 'object' && given !== null ? given : { type: given }) as Given;
    super(options.lookup === undefined ? { ...options, lookup: patchedLookup } : options, listener);
    const state = Reflect.get(this, findSymbol(this, 'state symbol') ?? '') as State;
    // The real async id would differ between runs.
    Reflect.set(this, findSymbol(this, 'async_id_symbol') ?? '', 1);
    const { handle } = state;
    if (handle === null) return;
    state.handle = Object.assign(new UdpHandle(), nodePropertiesOf(handle));
    (handle as { close(): void }).close();
  }

  override bind(...given: unknown[]): this {
    const { fd } = Object(given[0]) as { fd?: unknown };
    if (fd !== undefined)
      unsupported(
        'dgram.Socket.bind with a descriptor',
        'Bind it to a port.',
        Reflect.get(Socket.prototype, 'bind'),
      );
    return (super.bind as (...values: unknown[]) => this)(...given);
  }
}

const realDescriptors = Object.entries(Object.getOwnPropertyDescriptors(real.Socket.prototype));

// Programs look up methods on this prototype, and may patch them.
Object.defineProperties(Socket.prototype, {
  ...Object.fromEntries(realDescriptors.map(([name, form]) => [name, { ...form, configurable: true }])),
  ...Object.getOwnPropertyDescriptors(Socket.prototype),
});

/** The properties that Node has set on a socket's handle. */
function nodePropertiesOf(handle: object): object {
  const keys = [...Object.getOwnPropertySymbols(handle), 'lookup'];
  return Object.fromEntries(keys.map((name) => [name, Reflect.get(handle, name) as unknown]));
}

const HINT = 'Programs can send datagrams to each other. Use these functions.';

/** The exports of the simulated `node:dgram`, which uses the simulated network. */
export const dgram = withUnsupportedStubs('dgram', real, HINT, {
  Socket,
  createSocket: (...given: ConstructorParameters<typeof Socket>) => new Socket(...given),
});
