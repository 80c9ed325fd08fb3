import { nodeHttp2 } from './node-http2.ts';

/** The HTTP/2 SETTINGS of an endpoint. */
export interface Settings {
  readonly headerTableSize: number;
  readonly enablePush: boolean;
  readonly initialWindowSize: number;
  readonly maxFrameSize: number;
  readonly maxConcurrentStreams: number;
  readonly maxHeaderListSize: number;
  readonly maxHeaderSize: number;
  readonly enableConnectProtocol: boolean;
  readonly customSettings?: Readonly<Record<string, number>>;
}

const UNLIMITED = 2 ** 32 - 1;

/** The initial settings, until an endpoint sends others. */
export const INITIAL_SETTINGS: Settings = {
  headerTableSize: 4096,
  enablePush: true,
  initialWindowSize: 65_535,
  maxFrameSize: 16_384,
  maxConcurrentStreams: UNLIMITED,
  maxHeaderListSize: UNLIMITED,
  maxHeaderSize: UNLIMITED,
  enableConnectProtocol: false,
};

/** Applies a SETTINGS payload to the previous settings. Of the custom ones, it keeps those with a wanted id. */
export function applySettings(
  payload: Buffer,
  before: Settings,
  isWanted: (id: number) => boolean,
): Settings {
  const { customSettings, ...standard } = nodeHttp2().getUnpackedSettings(payload) as Partial<Settings>;
  const custom = Object.entries({ ...before.customSettings, ...customSettings }).filter(([id]) =>
    isWanted(Number(id)),
  );
  return { ...before, ...standard, ...(custom.length > 0 && { customSettings: Object.fromEntries(custom) }) };
}
