import type { REFUSED_OPTIONS } from '../refused-options.ts';

/** The options that some of Node's modules read. Each list has names that are separated by white space. */
export interface OptionGroup {
  /** Matches the ids of those modules. */
  readonly sources: RegExp;
  /** The options that Lockstep's code applies, or Node's own code on the simulated machine. */
  readonly simulated: string;
  /** The options that change only bytes on the wire, diagnostics or the use of memory, or that are for Windows or for Node itself. */
  readonly harmless?: string;
  /** The entries of `REFUSED_OPTIONS` that apply. */
  readonly apis?: readonly (keyof typeof REFUSED_OPTIONS)[];
  /** The options of a refused function, and those that the module's own code refuses when they matter. */
  readonly refused?: string;
}

/** The options of the modules that Lockstep simulates, as far as Node implements them in JavaScript. */
export const OPTION_TABLE: Readonly<Record<string, OptionGroup>> = {
  fs: {
    sources: /^(?:fs|internal\/fs\/.*)$/,
    simulated: `autoClose autoDestroy bigint bufferSize cwd decodeStrings dereference encoding end errorOnExist
      exclude fd filter flag flags flush followSymlinks force fs highWaterMark interval length limit
      maxDepth maxRetries mode offset persistent position preserveTimestamps recursive retryDelay
      signal start throwIfNoEntry type verbatimSymlinks withFileTypes`,
    harmless: `chunkSize windowsHandle`,
    apis: ['fs.readFile', 'fs.watch'],
  },
  net: {
    sources: /^(?:net)$/,
    simulated: `_handle allowHalfOpen autoDestroy autoSelectFamily autoSelectFamilyAttemptTimeout backlog
      blockList count decodeStrings emitClose enable exclusive family handle highWaterMark hints host
      initialDelay interval ipv6Only keepAlive keepAliveInitialDelay localAddress localPort lookup
      noDelay objectMode onread path pauseOnConnect port readable readableAll readableObjectMode
      reusePort signal timeout typeOfService writableAll writableObjectMode`,
    harmless: `manualStart pauseOnCreate`,
    apis: ['net.Socket'],
  },
  tls: {
    sources: /^(?:tls|internal\/tls\/.*)$/,
    simulated: `ALPNCallback ALPNProtocols SNICallback allowHalfOpen ca cert checkServerIdentity ciphers crl
      dhparam ecdhCurve handshakeTimeout highWaterMark honorCipherOrder host isServer keepAlive
      keepAliveInitialDelay key localAddress maxVersion minDHSize minVersion noDelay onread passphrase
      path pauseOnConnect pfx port pskCallback pskIdentityHint rejectUnauthorized requestCert
      requestOCSP secureContext secureOptions secureProtocol server servername session
      sessionIdContext sessionTimeout signal socket ticketKeys timeout`,
    harmless: `certificateCompression credentials enableTrace pipe singleUse`,
    apis: ['tls'],
    refused: `clientCertEngine privateKeyEngine privateKeyIdentifier`,
  },
  http2: {
    sources: /^(?:internal\/http2\/.*)$/,
    simulated: `ALPNCallback ALPNProtocols Http1IncomingMessage Http1ServerResponse Http2ServerRequest
      Http2ServerResponse allowHTTP1 allowHalfOpen autoDestroy connectionWindowSize createConnection decodeStrings
      endStream http1Options length maxOriginSetSize maxOutstandingPings maxOutstandingSettings offset onError origins
      parent peerMaxConcurrentStreams protocol remoteCustomSettings sendDate servername settings signal statCheck
      strictFieldWhitespaceValidation strictSingleValueFields unknownProtocolTimeout waitForTrailers`,
    harmless: `exclusive maxDeflateDynamicTableSize maxReservedRemoteStreams paddingStrategy silent validate`,
    apis: ['http2'],
    refused: `maxHeaderListPairs maxSendHeaderBlockLength maxSessionMemory streamResetBurst streamResetRate`,
  },
  dns: {
    sources: /^(?:dns|internal\/dns\/.*)$/,
    simulated: `all family hints order timeout tries ttl verbatim`,
    apis: ['dns.Resolver'],
  },
  'processes and threads': {
    sources: /^(?:child_process|internal\/(?:child_process|cluster\/.*|worker|locks))$/,
    simulated: `address addressType args argv argv0 callback cwd detached encoding env eval execArgv fd file gid
      id ifAvailable input killSignal maxBuffer mode name options port process resourceLimits
      serialization shell signal silent state stderr stdin stdio stdout steal timeout transferList uid
      workerData`,
    harmless: `envPairs keepOpen swallowErrors trackUnmanagedFds windowsHide windowsVerbatimArguments`,
    apis: ['child_process.fork'],
  },
  vm: {
    sources: /^(?:vm|internal\/vm)$/,
    simulated: `cachedData codeGeneration contextCodeGeneration contextName contextOrigin microtaskMode name
      origin parsingContext produceCachedData timeout`,
    harmless: `breakOnSigint columnOffset displayErrors filename lineOffset`,
    refused: `contextExtensions execution importModuleDynamically mode`,
  },
  crypto: {
    sources: /^(?:internal\/crypto\/(?:keygen|cipher|sig|random|keys|diffiehellman))$/,
    simulated: `add bigint checks context ctsMode depth divisorLength dsaEncoding format generator group hash
      hashAlgorithm ivLength keyLength length mgf1Hash mgf1HashAlgorithm modulusLength namedCurve
      oaepHash oaepLabel padding paramEncoding passphrase prime primeLength privateKey
      privateKeyEncoding publicExponent publicKey publicKeyEncoding rem safe saltLength type
      xtsStandard`,
    harmless: `disableEntropyCache`,
  },
  timers: {
    sources: /^(?:timers.*)$/,
    simulated: `ref signal`,
  },
  perf_hooks: {
    sources: /^(?:internal\/perf\/.*)$/,
    simulated: `depth detail duration end entryTypes figures highest histogram lowest resolution start startTime
      type`,
    apis: ['perf_hooks.monitorEventLoopDelay'],
  },
  zlib: {
    sources: /^(?:zlib)$/,
    simulated: `chunkSize decodeStrings defaultEncoding dictionary encoding finishFlush flush info level
      maxOutputLength memLevel objectMode params pledgedSrcSize rejectGarbageAfterEnd strategy
      windowBits writableObjectMode`,
  },
  http: {
    sources: /^(?:https|internal\/http\/(?:agent|client|server|incoming|outgoing))$/,
    simulated: `ALPNCallback ALPNProtocols IncomingMessage ServerResponse _agentKey _defaultAgent agent auth ca
      cert checkServerIdentity ciphers connectionsCheckingInterval createConnection crl defaultPort
      dhparam ecdhCurve encoding family headers headersTimeout highWaterMark honorCipherOrder host
      hostname httpValidation joinDuplicateHeaders keepAlive keepAliveInitialDelay keepAliveTimeout
      keepAliveTimeoutBuffer key localAddress maxHeaderSize maxVersion method minDHSize minVersion
      noDelay optimizeEmptyRequests passphrase path pfx port protocol pskCallback
      rejectNonStandardBodyWrites rejectUnauthorized requestOCSP requestTimeout requireHostHeader
      secureContext secureOptions secureProtocol servername session sessionIdContext setDefaultHeaders
      setHost shouldUpgradeCallback signal socket socketPath timeout uniqueHeaders`,
    harmless: `certificateCompression`,
    apis: ['http.Agent', 'tls'],
    refused: `clientCertEngine privateKeyEngine privateKeyIdentifier`,
  },
  dgram: {
    sources: /^(?:dgram)$/,
    simulated: `address ipv6Only lookup port receiveBlockList recvBufferSize reuseAddr reusePort sendBlockList
      sendBufferSize signal type`,
  },
};
