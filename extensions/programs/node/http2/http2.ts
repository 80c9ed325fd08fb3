import assert from 'node:assert';
import { AsyncResource } from 'node:async_hooks';
import type nodeFs from 'node:fs';
import { STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { channelOfNode } from '../diagnostics/diagnostics-channel.ts';
import { FileHandle } from '../fs/file-handle.ts';
import { dateHeader } from '../http/http.ts';
import { nodeModule } from '../internal/node-source.ts';
import type { Require } from '../internal/node-source.ts';
import { fileBindings } from './file-pipe.ts';
import { http1Fallback } from './http1-fallback.ts';
import { nodeConstant, nodeHttp2 } from './protocol/node-http2.ts';
import { CALLBACKS } from './multiplexer.ts';
import type { Callbacks, SessionOptions } from './multiplexer.ts';
import { FAILURES, SessionHandle } from './session-handle.ts';
import { OWNER, kTimeout, streamBase } from './stream-base.ts';
import type { StreamHandle } from './stream-handle.ts';

/** The names of the error codes of RFC 9113, by number. */
const ERROR_NAMES = `NO_ERROR PROTOCOL_ERROR INTERNAL_ERROR FLOW_CONTROL_ERROR SETTINGS_TIMEOUT STREAM_CLOSED
  FRAME_SIZE_ERROR REFUSED_STREAM CANCEL COMPRESSION_ERROR CONNECT_ERROR ENHANCE_YOUR_CALM INADEQUATE_SECURITY
  HTTP_1_1_REQUIRED`
  .split(/\s+/)
  .map((name) => `NGHTTP2_${name}`);

/** The layout of a session's `fields`: offsets in bytes, and then the bits of the first byte. */
const FIELDS = {
  kBitfield: 0,
  kSessionPriorityListenerCount: 1,
  kSessionFrameErrorListenerCount: 2,
  kSessionMaxInvalidFrames: 4,
  kSessionMaxRejectedStreams: 8,
  kSessionUint8FieldCount: 16,
  kSessionRemoteSettingsIsUpToDate: 0,
  kSessionHasRemoteSettingsListeners: 1,
  kSessionHasPingListeners: 2,
  kSessionHasAltsvcListeners: 3,
};

/** Replaces Node's wrapper of a stream that has no native handle. Sessions use every socket as a stream here. */
function JSStreamSocket(stream: Duplex): Duplex {
  if ('_handle' in stream) return stream;
  for (const [name, value] of Object.entries({ _handle: null, ref() {}, unref() {} }))
    if (!(name in stream)) Object.defineProperty(stream, name, { value, writable: true });
  return stream.once('end', () => stream.end(() => stream.destroy()));
}

/** The substitutes for Node's internal modules, which all programs share. */
const MODULES = {
  _http_server: http1Fallback,
  assert,
  // The module itself would make the program track async contexts, which costs time.
  async_hooks: { AsyncResource },
  diagnostics_channel: { channel: channelOfNode },
  http: { STATUS_CODES, ...http1Fallback },
  'internal/async_hooks': {
    defaultTriggerAsyncIdScope: (_id: number, action: (...values: unknown[]) => void, ...values: unknown[]) =>
      action(...values),
    symbols: { async_id_symbol: Symbol('async_id_symbol'), owner_symbol: OWNER },
  },
  'internal/buffer': {},
  'internal/fs/promises': { FileHandle },
  'internal/http': { utcDate: dateHeader },
  'internal/js_stream_socket': JSStreamSocket,
  'internal/stream_base_commons': streamBase,
  'internal/timers': { kTimeout },
  'internal/url': { URL, getURLOrigin: (url: string) => new URL(url).origin },
};

/**
 * Creates the simulated `node:http2`. It evaluates Node's own JavaScript over the program's sockets, timers and files, and
 * replaces only the native code.
 */
export function http2Module(require: Require): object {
  const { constants, getDefaultSettings, getPackedSettings, getUnpackedSettings } = nodeHttp2();
  // Node stages these for its next call of the binding.
  let options: SessionOptions = {};
  let settings: Buffer;
  let callbacks: Callbacks;
  const http2 = {
    ...FIELDS,
    constants,
    nameForErrorCode: ERROR_NAMES,
    nghttp2ErrorString: (code: number) =>
      Object.values(FAILURES).find(({ errno }) => errno === code)?.message,
    setCallbackFunctions(...given: unknown[]): void {
      callbacks = Object.fromEntries(CALLBACKS.map((name, at) => [name, given[at]])) as Callbacks;
    },
    Http2Session: class extends SessionHandle {
      declare readonly [OWNER]: object;

      constructor(type: number) {
        super(type === nodeConstant('NGHTTP2_SESSION_SERVER'), options, callbacks);
      }

      protected override ownersSocket(): Duplex {
        return Reflect.get(this[OWNER], util.kSocket) as Duplex;
      }

      protected override stagedSettings(): Buffer {
        return settings;
      }
    },
  };
  const bindings = {
    ...fileBindings(require('fs') as typeof nodeFs),
    http2,
    stream_wrap: { ShutdownWrap: Object, streamBaseState: [] },
    uv: {},
  };
  const load = (id: string, modules: object = {}): object =>
    nodeModule(id, require, { modules: { ...MODULES, ...modules }, bindings }) as object;
  // The replaced functions would exchange their values with the binding through shared memory.
  const util = {
    ...(load('internal/http2/util') as { readonly kSocket: symbol }),
    getSessionState: (session: SessionHandle) => session.state(),
    getSettings: (session: SessionHandle, isRemote: boolean) => ({
      ...(isRemote ? session.remoteSettings : session.localSettings),
    }),
    getStreamState: (stream: StreamHandle) => stream.state(),
    remoteCustomSettingsToBuffer() {},
    updateOptionsBuffer: (given: SessionOptions) => (options = given),
    updateSettingsBuffer: (given: object) => (settings = getPackedSettings(given)),
  };
  const compat = load('internal/http2/compat', { 'internal/http2/util': util });
  const core = load('internal/http2/core', { 'internal/http2/util': util, 'internal/http2/compat': compat });
  return {
    ...load('http2', { 'internal/http2/core': core }),
    getDefaultSettings,
    getPackedSettings,
    getUnpackedSettings,
  };
}
