import type { ApiTable } from './table-types.ts';

/** The global object, and the classes of the web's standards. */
export const WEB_GLOBALS: ApiTable = {
  globalThis: {
    pure: `AbortController AggregateError Array ArrayBuffer AsyncDisposableStack BigInt BigInt64Array
      BigUint64Array Blob Boolean Buffer ByteLengthQueuingStrategy CloseEvent CountQueuingStrategy Crypto
      CryptoKey CustomEvent DOMException DataView DisposableStack Error ErrorEvent EvalError Event
      EventTarget Float16Array Float32Array Float64Array FormData Headers Infinity Int16Array Int32Array
      Int8Array Intl Iterator Map MessageEvent NaN Navigator Number Object Performance Promise Proxy
      QuotaExceededError RangeError ReadableByteStreamController ReadableStream ReadableStreamBYOBReader
      ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader ReferenceError
      RegExp Request Response Set SharedArrayBuffer Storage String SubtleCrypto SuppressedError Symbol
      SyntaxError TextDecoder TextDecoderStream TextEncoder TextEncoderStream TransformStream
      TransformStreamDefaultController TypeError URIError URL URLPattern URLSearchParams Uint16Array
      Uint32Array Uint8Array Uint8ClampedArray WeakMap WeakSet WritableStream WritableStreamDefaultController
      WritableStreamDefaultWriter atob btoa decodeURI decodeURIComponent encodeURI encodeURIComponent escape
      isFinite isNaN parseFloat parseInt queueMicrotask undefined unescape`,
    simulated: `AbortSignal Atomics BroadcastChannel CompressionStream Date DecompressionStream EventSource
      File FinalizationRegistry Function JSON Math MessageChannel MessagePort PerformanceEntry
      PerformanceMark PerformanceMeasure PerformanceObserver PerformanceObserverEntryList
      PerformanceResourceTiming Reflect Temporal WeakRef WebAssembly WebSocket clearImmediate clearInterval
      clearTimeout console crypto eval fetch global globalThis localStorage navigator performance process
      sessionStorage setImmediate setInterval setTimeout structuredClone`,
  },
  'globalThis.navigator': { simulated: 'hardwareConcurrency language languages locks platform userAgent' },
  'globalThis.Storage.prototype': { pure: 'clear getItem key length removeItem setItem' },
  'globalThis.Buffer': {
    pure: `alloc byteLength compare concat copyBytesFrom from isBuffer isEncoding of poolSize stringLength`,
    simulated: 'allocUnsafe allocUnsafeSlow',
  },
  'globalThis.Buffer.prototype': {
    pure: `asciiSlice asciiWrite base64Slice base64Write base64urlSlice base64urlWrite compare copy equals
      fill hexSlice hexWrite includes indexOf inspect lastIndexOf latin1Slice latin1Write offset parent
      readBigInt64BE readBigInt64LE readBigUInt64BE readBigUInt64LE readBigUint64BE readBigUint64LE
      readDoubleBE readDoubleLE readFloatBE readFloatLE readInt16BE readInt16LE readInt32BE readInt32LE
      readInt8 readIntBE readIntLE readUInt16BE readUInt16LE readUInt32BE readUInt32LE readUInt8 readUIntBE
      readUIntLE readUint16BE readUint16LE readUint32BE readUint32LE readUint8 readUintBE readUintLE slice
      subarray swap16 swap32 swap64 toJSON toLocaleString toString ucs2Slice ucs2Write utf8Slice utf8Write
      write writeBigInt64BE writeBigInt64LE writeBigUInt64BE writeBigUInt64LE writeBigUint64BE
      writeBigUint64LE writeDoubleBE writeDoubleLE writeFloatBE writeFloatLE writeInt16BE writeInt16LE
      writeInt32BE writeInt32LE writeInt8 writeIntBE writeIntLE writeUInt16BE writeUInt16LE writeUInt32BE
      writeUInt32LE writeUInt8 writeUIntBE writeUIntLE writeUint16BE writeUint16LE writeUint32BE
      writeUint32LE writeUint8 writeUintBE writeUintLE`,
  },
  'globalThis.URL': { pure: 'canParse parse', simulated: 'createObjectURL revokeObjectURL' },
  'globalThis.URL.prototype': {
    pure: `hash host hostname href origin password pathname port protocol search searchParams toJSON
      toString username`,
  },
  'globalThis.URLSearchParams.prototype': {
    pure: `[Symbol.iterator] append delete entries forEach get getAll has keys set size sort toString values`,
  },
  'globalThis.DOMException.prototype': { pure: 'code message name' },
  'globalThis.QuotaExceededError.prototype': { pure: 'quota requested' },
  'globalThis.AbortController.prototype': { pure: 'abort signal' },
  'globalThis.AbortSignal': { pure: 'abort any', simulated: 'timeout' },
  'globalThis.AbortSignal.prototype': { pure: 'aborted onabort reason throwIfAborted' },
  'globalThis.Event.prototype': {
    pure: `bubbles cancelBubble cancelable composed composedPath currentTarget defaultPrevented eventPhase
      initEvent isTrusted preventDefault returnValue srcElement stopImmediatePropagation stopPropagation
      target type`,
    simulated: 'timeStamp',
  },
  'globalThis.EventTarget.prototype': { pure: 'addEventListener dispatchEvent removeEventListener' },
  'globalThis.CustomEvent.prototype': { pure: 'detail' },
  'globalThis.TextEncoder.prototype': { pure: 'encode encodeInto encoding' },
  'globalThis.TextDecoder.prototype': { pure: 'decode encoding fatal ignoreBOM' },
  'globalThis.TransformStream.prototype': { pure: 'readable writable' },
  'globalThis.TransformStreamDefaultController.prototype': { pure: 'desiredSize enqueue error terminate' },
  'globalThis.WritableStream.prototype': { pure: 'abort close getWriter locked' },
  'globalThis.WritableStreamDefaultController.prototype': { pure: 'error signal' },
  'globalThis.WritableStreamDefaultWriter.prototype': {
    pure: 'abort close closed desiredSize ready releaseLock write',
  },
  'globalThis.ReadableStream': { pure: 'from' },
  'globalThis.ReadableStream.prototype': {
    pure: '[Symbol.asyncIterator] cancel getReader locked pipeThrough pipeTo tee values',
  },
  'globalThis.ReadableStreamDefaultReader.prototype': { pure: 'cancel closed read releaseLock' },
  'globalThis.ReadableStreamBYOBReader.prototype': { pure: 'cancel closed read releaseLock' },
  'globalThis.ReadableStreamBYOBRequest.prototype': { pure: 'respond respondWithNewView view' },
  'globalThis.ReadableByteStreamController.prototype': {
    pure: 'byobRequest close desiredSize enqueue error',
  },
  'globalThis.ReadableStreamDefaultController.prototype': { pure: 'close desiredSize enqueue error' },
  'globalThis.ByteLengthQueuingStrategy.prototype': { pure: 'highWaterMark size' },
  'globalThis.CountQueuingStrategy.prototype': { pure: 'highWaterMark size' },
  'globalThis.TextEncoderStream.prototype': { pure: 'encoding readable writable' },
  'globalThis.TextDecoderStream.prototype': { pure: 'encoding fatal ignoreBOM readable writable' },
  'globalThis.CompressionStream.prototype': { pure: 'readable writable' },
  'globalThis.DecompressionStream.prototype': { pure: 'readable writable' },
  'globalThis.BroadcastChannel.prototype': {
    simulated: 'close name onmessage onmessageerror postMessage ref unref',
  },
  'globalThis.MessagePort': { pure: 'defaultMaxListeners' },
  'globalThis.MessagePort.prototype': {
    simulated: `addListener close emit eventNames getMaxListeners hasRef listenerCount off on once onmessage
      onmessageerror postMessage ref removeAllListeners removeListener setMaxListeners start unref`,
  },
  'globalThis.Blob.prototype': {
    pure: 'arrayBuffer bytes size slice text type',
    simulated: 'stream textStream',
  },
  'globalThis.File.prototype': { pure: 'name', simulated: 'lastModified' },
  'globalThis.PerformanceEntry.prototype': { simulated: 'duration entryType name startTime toJSON' },
  'globalThis.PerformanceMark.prototype': { simulated: 'detail toJSON' },
  'globalThis.PerformanceMeasure.prototype': { simulated: 'detail toJSON' },
  'globalThis.PerformanceObserver': { pure: 'supportedEntryTypes' },
  'globalThis.PerformanceObserver.prototype': { simulated: 'disconnect observe takeRecords' },
  'globalThis.PerformanceObserverEntryList.prototype': {
    simulated: 'getEntries getEntriesByName getEntriesByType',
  },
  'globalThis.PerformanceResourceTiming.prototype': {
    simulated: `connectEnd connectStart contentEncoding contentType decodedBodySize deliveryType
      domainLookupEnd domainLookupStart duration encodedBodySize fetchStart finalResponseHeadersStart
      firstInterimResponseStart initiatorType name nextHopProtocol redirectEnd redirectStart
      renderBlockingStatus requestStart responseEnd responseStart responseStatus secureConnectionStart
      startTime toJSON transferSize workerStart`,
  },
  'globalThis.performance': {
    simulated: `clearMarks clearMeasures clearResourceTimings eventLoopUtilization getEntries
      getEntriesByName getEntriesByType mark markResourceTiming measure nodeTiming now
      onresourcetimingbufferfull setResourceTimingBufferSize timeOrigin timerify toJSON`,
  },
  'globalThis.URLPattern.prototype': {
    pure: 'exec hasRegExpGroups hash hostname password pathname port protocol search test username',
  },
  'globalThis.FormData.prototype': {
    pure: '[Symbol.iterator] append delete entries forEach get getAll has keys set values',
  },
  'globalThis.Headers.prototype': {
    pure: '[Symbol.iterator] append delete entries forEach get getSetCookie has keys set values',
  },
  'globalThis.Request.prototype': {
    pure: `arrayBuffer attribute blob body bodyUsed bytes cache clone credentials destination duplex
      formData headers integrity isHistoryNavigation isReloadNavigation json keepalive method mode redirect
      referrer referrerPolicy signal text textStream url`,
  },
  'globalThis.Response': { pure: 'error json redirect' },
  'globalThis.Response.prototype': {
    pure: `arrayBuffer blob body bodyUsed bytes clone formData headers json ok redirected status statusText
      text textStream type url`,
  },
  'globalThis.MessageEvent.prototype': { pure: 'data initMessageEvent lastEventId origin ports source' },
  'globalThis.CloseEvent.prototype': { pure: 'code reason wasClean' },
  'globalThis.ErrorEvent.prototype': { pure: 'colno error filename lineno message' },
  'globalThis.WebSocket.prototype': {
    simulated: `binaryType bufferedAmount close extensions onclose onerror onmessage onopen protocol
      readyState send url`,
  },
  'globalThis.crypto': { simulated: 'getRandomValues randomUUID subtle' },
  'globalThis.crypto.subtle': {
    simulated: `decapsulateBits decapsulateKey decrypt deriveBits deriveKey digest encrypt exportKey
      generateKey getPublicKey importKey sign unwrapKey verify wrapKey`,
    refused: 'encapsulateBits encapsulateKey',
  },
  'globalThis.CryptoKey.prototype': { pure: 'algorithm extractable type usages' },
  'globalThis.SubtleCrypto': { pure: 'supports' },
};
