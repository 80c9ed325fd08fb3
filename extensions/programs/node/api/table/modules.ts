import type { ApiTable } from './table-types.ts';

/** Node's modules that mostly compute. */
export const MODULES: ApiTable = {
  events: {
    pure: `EventEmitter EventEmitterAsyncResource addAbortListener captureRejectionSymbol captureRejections
      defaultMaxListeners errorMonitor getEventListeners getMaxListeners init kMaxEventTargetListeners
      kMaxEventTargetListenersWarned listenerCount on once setMaxListeners usingDomains`,
  },
  'events.prototype': {
    pure: `addListener emit eventNames getMaxListeners listenerCount listeners off on once prependListener
      prependOnceListener rawListeners removeAllListeners removeListener setMaxListeners`,
  },
  'events.EventEmitterAsyncResource.prototype': {
    pure: 'asyncId asyncResource emit emitDestroy triggerAsyncId',
  },
  stream: {
    pure: `Duplex PassThrough Readable Stream Transform Writable addAbortSignal compose destroy duplexPair
      finished isDestroyed isDisturbed isErrored isReadable isWritable pipeline promises`,
    simulated: 'getDefaultHighWaterMark setDefaultHighWaterMark',
  },
  'stream.prototype': { pure: 'eventNames pipe' },
  'stream.Readable': { pure: 'ReadableState from fromWeb toWeb wrap' },
  'stream.Readable.prototype': {
    pure: `[Symbol.asyncDispose] [Symbol.asyncIterator] addListener closed compose destroy
      destroyed drop errored every filter find flatMap forEach isPaused iterator map off on pause pipe push
      read readable readableAborted readableBuffer readableDidRead readableEncoding readableEnded
      readableFlowing readableHighWaterMark readableLength readableObjectMode reduce removeAllListeners
      removeListener resume setEncoding some take toArray unpipe unshift wrap`,
  },
  'stream.Readable.ReadableState.prototype': {
    pure: `autoDestroy closeEmitted closed constructed dataEmitted decoder defaultEncoding destroyed
      emitClose emittedReadable encoding endEmitted ended errorEmitted errored flowing multiAwaitDrain
      needReadable objectMode paused pipesCount readableListening reading readingMore resumeScheduled sync`,
  },
  'stream.Writable': { pure: 'WritableState fromWeb toWeb writeKnownBuffer' },
  'stream.Writable.prototype': {
    pure: `[Symbol.asyncDispose] closed cork destroy destroyed end errored pipe setDefaultEncoding uncork
      writable writableAborted writableBuffer writableCorked writableEnded writableFinished
      writableHighWaterMark writableLength writableNeedDrain writableObjectMode write`,
  },
  'stream.Writable.WritableState.prototype': {
    pure: `afterWriteTickInfo allBuffers allNoop autoDestroy bufferProcessing buffered bufferedRequestCount
      closeEmitted closed constructed decodeStrings defaultEncoding destroyed emitClose ended ending
      errorEmitted errored finalCalled finished getBuffer needDrain objectMode prefinished sync writable
      writecb writing`,
  },
  'stream.Duplex': { pure: 'from fromWeb toWeb' },
  'stream.Duplex.prototype': {
    pure: `cork destroy destroyed end setDefaultEncoding uncork writable writableBuffer writableCorked
      writableEnded writableFinished writableHighWaterMark writableLength writableNeedDrain
      writableObjectMode write`,
  },
  'stream.promises': { pure: 'finished pipeline' },
  'stream.finished': { pure: 'finished' },
  assert: {
    pure: `Assert AssertionError deepEqual deepStrictEqual doesNotMatch doesNotReject doesNotThrow equal
      ifError match notDeepEqual notDeepStrictEqual notEqual notStrictEqual partialDeepStrictEqual rejects
      strictEqual throws`,
    simulated: 'fail ok strict',
  },
  'assert.AssertionError.prototype': { pure: 'toString' },
  'assert.strict': {
    pure: `Assert AssertionError deepEqual deepStrictEqual doesNotMatch doesNotReject
      doesNotThrow equal fail ifError match notDeepEqual notDeepStrictEqual notEqual notStrictEqual
      partialDeepStrictEqual rejects strictEqual throws`,
    simulated: 'ok strict',
  },
  'assert.strict.Assert.prototype': {
    pure: `deepEqual deepStrictEqual doesNotMatch doesNotReject doesNotThrow equal fail ifError match
      notDeepEqual notDeepStrictEqual notEqual notStrictEqual ok partialDeepStrictEqual rejects strictEqual
      throws`,
  },
  async_hooks: {
    pure: 'AsyncLocalStorage asyncWrapProviders',
    simulated: 'AsyncResource createHook executionAsyncId executionAsyncResource triggerAsyncId',
  },
  'async_hooks.AsyncLocalStorage': { pure: 'bind snapshot' },
  'async_hooks.AsyncLocalStorage.prototype': { pure: 'disable enterWith exit getStore name run withScope' },
  'async_hooks.AsyncResource': { pure: 'bind' },
  'async_hooks.AsyncResource.prototype': {
    simulated: 'asyncId bind emitDestroy runInAsyncScope triggerAsyncId',
  },
  buffer: {
    pure: `Blob Buffer atob btoa constants isAscii isLatin1 isUtf8 kMaxLength
      kStringMaxLength transcode`,
    simulated: 'File resolveObjectURL',
  },
  crypto: {
    pure: `Certificate Cipheriv Decipheriv KeyObject Verify X509Certificate checkPrimeSync
      constants createCipheriv createDecipheriv createHash createHmac createMac createPrivateKey
      createPublicKey createSecretKey createVerify getCipherInfo getCiphers getCurves getFips getHashes
      getMacs hash hkdfSync parsePKCS12 privateDecrypt privateEncrypt publicDecrypt secureHeapUsed
      timingSafeEqual`,
    simulated: `DiffieHellman DiffieHellmanGroup ECDH Hash Hmac Sign argon2 argon2Sync checkPrime
      createDiffieHellman createDiffieHellmanGroup createECDH createSign
      decapsulate diffieHellman fips generateKey generateKeyPair generateKeyPairSync generateKeySync
      generatePrime generatePrimeSync getDiffieHellman getRandomValues hkdf pbkdf2 pbkdf2Sync prng
      pseudoRandomBytes publicEncrypt randomBytes randomFill randomFillSync randomInt randomUUID randomUUIDv7
      rng scrypt scryptSync setFips sign subtle verify webcrypto`,
    refused: 'encapsulate setEngine',
  },
  'crypto.Certificate': { pure: 'exportChallenge exportPublicKey verifySpkac' },
  'crypto.Certificate.prototype': { pure: 'exportChallenge exportPublicKey verifySpkac' },
  'crypto.Cipheriv.prototype': { pure: 'final getAuthTag setAAD setAutoPadding update' },
  'crypto.Decipheriv.prototype': { pure: 'final setAAD setAuthTag setAutoPadding update' },
  'crypto.DiffieHellman.prototype': {
    pure: 'computeSecret getGenerator getPrime getPrivateKey getPublicKey setPrivateKey setPublicKey',
    simulated: 'generateKeys',
  },
  'crypto.DiffieHellmanGroup.prototype': {
    pure: 'computeSecret getGenerator getPrime getPrivateKey getPublicKey',
    simulated: 'generateKeys',
  },
  'crypto.ECDH': { pure: 'convertKey' },
  'crypto.ECDH.prototype': {
    pure: 'computeSecret getPrivateKey getPublicKey setPrivateKey setPublicKey',
    simulated: 'generateKeys',
  },
  'crypto.Hash.prototype': { pure: 'copy digest update' },
  'crypto.Hmac.prototype': { pure: 'digest update' },
  'crypto.KeyObject': { pure: 'from' },
  'crypto.KeyObject.prototype': { pure: 'equals toCryptoKey type' },
  'crypto.Sign.prototype': { pure: 'update', simulated: 'sign' },
  'crypto.Verify.prototype': { pure: 'update verify' },
  'crypto.X509Certificate.prototype': {
    pure: `ca checkEmail checkHost checkIP checkIssued checkPrivateKey extensions fingerprint fingerprint256
      fingerprint512 infoAccess issuer issuerCertificate issuerName keyUsage publicKey raw serialNumber
      signature signatureAlgorithm signatureAlgorithmOid subject subjectAltName subjectName tbs toJSON
      toLegacyObject toString validFrom validFromDate validTo validToDate verify version`,
  },
  diagnostics_channel: {
    pure: 'Channel',
    simulated: 'BoundedChannel boundedChannel channel hasSubscribers subscribe tracingChannel unsubscribe',
  },
  'diagnostics_channel.Channel.prototype': {
    pure: 'bindStore hasSubscribers publish runStores subscribe unbindStore unsubscribe withStoreScope',
  },
  'diagnostics_channel.BoundedChannel.prototype': {
    pure: 'hasSubscribers run subscribe unsubscribe withScope',
  },
  path: {
    pure: `basename delimiter dirname extname format isAbsolute join matchesGlob normalize parse sep
      toNamespacedPath`,
    simulated: 'posix relative resolve win32',
  },
  'path.win32': {
    pure: `basename delimiter dirname extname format isAbsolute join matchesGlob normalize parse sep
      toNamespacedPath`,
    simulated: 'posix relative resolve win32',
  },
  querystring: { pure: 'decode encode escape parse stringify unescape unescapeBuffer' },
  readline: {
    pure: `Interface clearLine clearScreenDown createInterface cursorTo emitKeypressEvents moveCursor
      promises`,
  },
  'readline.Interface.prototype': {
    pure: `[Symbol.asyncIterator] [Symbol.dispose] clearLine close columns getCursorPos getPrompt pause
      prompt question resume setPrompt setupHistoryManager write`,
  },
  'readline.promises': { pure: 'Interface Readline createInterface' },
  'readline.promises.Interface.prototype': { pure: 'question' },
  'readline.promises.Readline.prototype': {
    pure: 'clearLine clearScreenDown commit cursorTo moveCursor rollback',
  },
  'stream/consumers': { pure: 'arrayBuffer blob buffer bytes json text' },
  'stream/web': {
    pure: `ByteLengthQueuingStrategy CountQueuingStrategy ReadableByteStreamController ReadableStream
      ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController
      ReadableStreamDefaultReader ReadableStreamTee TextDecoderStream TextEncoderStream TransformStream
      TransformStreamDefaultController WritableStream WritableStreamDefaultController
      WritableStreamDefaultWriter`,
    simulated: 'CompressionStream DecompressionStream',
  },
  string_decoder: { pure: 'StringDecoder' },
  'string_decoder.StringDecoder.prototype': { pure: 'end lastChar lastNeed lastTotal text write' },
  url: {
    pure: `URL URLPattern URLSearchParams Url domainToASCII domainToUnicode format resolve resolveObject
      urlToHttpOptions`,
    simulated: 'fileURLToPath fileURLToPathBuffer parse pathToFileURL',
  },
  'url.Url.prototype': { pure: 'format parse parseHost resolve resolveObject' },
  util: {
    pure: `MIMEParams MIMEType TextDecoder TextEncoder aborted callbackify convertProcessSignalToExitCode
      diff format formatWithOptions inherits inspect isDeepStrictEqual isPartialDeepStrictEqual
      markPromiseAsHandled parseEnv promisify stripVTControlCharacters toUSVString
      transferableAbortController transferableAbortSignal types`,
    simulated: `debounce debug debuglog deprecate getCallSites getSystemErrorMap
      getSystemErrorMessage getSystemErrorName isArray
      parseArgs setTraceSigInt
      styleText throttle`,
  },
  'util.inspect': { pure: 'colors custom defaultOptions styles' },
  'util.promisify': { pure: 'custom' },
  'util.types': {
    pure: `isAnyArrayBuffer isArgumentsObject isArrayBuffer isArrayBufferView isAsyncFunction
      isBigInt64Array isBigIntObject isBigUint64Array isBooleanObject isBoxedPrimitive isCryptoKey isDataView
      isDate isExternal isFloat16Array isFloat32Array isFloat64Array isGeneratorFunction isGeneratorObject
      isInt16Array isInt32Array isInt8Array isKeyObject isMap isMapIterator isModuleNamespaceObject
      isNativeError isNumberObject isPromise isProxy isRegExp isSet isSetIterator isSharedArrayBuffer
      isStringObject isSymbolObject isTypedArray isUint16Array isUint32Array isUint8Array isUint8ClampedArray
      isWeakMap isWeakSet`,
  },
  'util.MIMEType': { pure: 'parse' },
  'util.MIMEType.prototype': { pure: 'essence params subtype toJSON toString type' },
  'util.MIMEParams.prototype': {
    pure: '[Symbol.iterator] delete entries get has keys set toJSON toString values',
  },
  zlib: {
    pure: `brotliCompressSync brotliDecompressSync codes constants deflateRawSync deflateSync gunzipSync
      gzipSync inflateRawSync inflateSync unzipSync zstdCompressSync zstdDecompressSync`,
    simulated: `BrotliCompress BrotliDecompress Deflate DeflateRaw Gunzip Gzip Inflate InflateRaw Unzip
      ZstdCompress ZstdDecompress brotliCompress brotliDecompress crc32 crc32c createBrotliCompress
      createBrotliDecompress createDeflate createDeflateRaw createGunzip createGzip createInflate
      createInflateRaw createUnzip createZstdCompress createZstdDecompress deflate deflateRaw
      getMaxZipContentSize gunzip gzip inflate inflateRaw setMaxZipContentSize unzip zstdCompress
      zstdDecompress`,
    refused: 'ZipBuffer ZipEntry ZipFile createZipArchive createZipArchiveSync zipFiles',
  },
  'zlib.Deflate.prototype': { pure: 'close flush params reset' },
  punycode: { pure: 'decode encode toASCII toUnicode ucs2 version' },
  'punycode.ucs2': { pure: 'decode encode' },
};
