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

/**
 * Serializes settings.
 *
 * @throws if one is out of range
 */
export function packSettings(settings: Partial<Settings>): Buffer {
  return nodeHttp2().getPackedSettings(settings);
}

/** Applies a SETTINGS payload to the previous settings. */
export function applySettings(payload: Buffer, before: Settings): Settings {
  return { ...before, ...(nodeHttp2().getUnpackedSettings(payload) as Partial<Settings>) };
}
