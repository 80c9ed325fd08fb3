import type { ApiTable } from './table-types.ts';

/** Node's modules for the network. */
export const NETWORK_MODULES: ApiTable = {
  net: {
    pure: 'BlockList SocketAddress isIP isIPv4 isIPv6',
    simulated: `Server Socket Stream connect createConnection createServer getDefaultAutoSelectFamily
      getDefaultAutoSelectFamilyAttemptTimeout setDefaultAutoSelectFamily
      setDefaultAutoSelectFamilyAttemptTimeout`,
    refused: 'BoundSocket',
  },
  'net.BlockList': { pure: 'PRIVATE_RANGES isBlockList' },
  'net.BlockList.prototype': {
    pure: `addAddress addAddresses addCIDR addCIDRs addRange addSubnet check clear fromJSON removeAddress
      removeCIDR removeRange removeSubnet rules size toJSON`,
  },
  'net.SocketAddress': { pure: 'isSocketAddress parse' },
  'net.SocketAddress.prototype': { pure: 'address family flowlabel port toJSON' },
  'net.Server.prototype': {
    simulated: '[Symbol.asyncDispose] address close getConnections listen listening ref unref',
  },
  'net.Socket.prototype': {
    simulated: `address bufferSize bytesRead bytesWritten connect destroySoon end getTypeOfService
      localAddress localFamily localPort pause pending read readyState ref remoteAddress remoteFamily
      remotePort resetAndDestroy resume setKeepAlive setNoDelay setTimeout setTypeOfService unref`,
  },
  dgram: { simulated: 'Socket createSocket' },
  'dgram.Socket.prototype': {
    simulated: `[Symbol.asyncDispose] addMembership addSourceSpecificMembership address bind bindSync close
      connect connectSync disconnect dropMembership dropSourceSpecificMembership getRecvBufferSize
      getSendBufferSize getSendQueueCount getSendQueueSize ref remoteAddress send sendto setBroadcast
      setMulticastInterface setMulticastLoopback setMulticastTTL setRecvBufferSize setSendBufferSize setTTL
      unref`,
  },
  dns: {
    simulated: `Resolver getDefaultResultOrder getServers lookup lookupService promises resolve resolve4
      resolve6 resolveAny resolveCaa resolveCname resolveMx resolveNaptr resolveNs resolvePtr resolveSoa
      resolveSrv resolveTlsa resolveTxt reverse setDefaultResultOrder setServers`,
  },
  'dns.Resolver.prototype': {
    simulated: `cancel getServers resolve resolve4 resolve6 resolveAny resolveCaa resolveCname resolveMx
      resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa resolveTxt reverse setLocalAddress
      setServers`,
  },
  'dns.promises': {
    simulated: `Resolver getDefaultResultOrder getServers lookup lookupService resolve resolve4 resolve6
      resolveAny resolveCaa resolveCname resolveMx resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv
      resolveTlsa resolveTxt reverse setDefaultResultOrder setServers`,
  },
  'dns.promises.Resolver.prototype': {
    simulated: `resolve resolve4 resolve6 resolveAny resolveCaa resolveCname resolveMx resolveNaptr
      resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa resolveTxt reverse`,
  },
  http: {
    pure: `CloseEvent IncomingMessage METHODS MessageEvent OutgoingMessage STATUS_CODES isValidHeaderName
      isValidHeaderValue maxHeaderSize setMaxIdleHTTPParsers validateHeaderName validateHeaderValue
      websocketMask websocketUnmask`,
    simulated: 'Agent ClientRequest Server ServerResponse WebSocket createServer get globalAgent request',
    refused: 'setGlobalProxyFromEnv',
  },
  'http.Agent': { pure: 'defaultMaxSockets' },
  'http.Agent.prototype': {
    simulated: `addRequest createConnection createSocket destroy getName keepSocketAlive removeSocket
      reuseSocket`,
  },
  'http.ClientRequest.prototype': {
    pure: 'abort clearTimeout destroy onSocket path setNoDelay setSocketKeepAlive setTimeout',
  },
  'http.IncomingMessage.prototype': {
    pure: 'connection headers headersDistinct setTimeout signal trailers trailersDistinct',
  },
  'http.OutgoingMessage.prototype': {
    pure: `addTrailers appendHeader closed connection cork destroy end errored flushHeaders getHeader
      getHeaderNames getHeaders getRawHeaderNames hasHeader headersSent pipe removeHeader setHeader
      setHeaders setTimeout socket uncork writableCorked writableEnded writableFinished writableHighWaterMark
      writableLength writableNeedDrain writableObjectMode write`,
  },
  'http.Server.prototype': {
    simulated: '[Symbol.asyncDispose] close closeAllConnections closeIdleConnections setTimeout',
  },
  'http.ServerResponse.prototype': {
    simulated: `assignSocket detachSocket statusCode statusMessage writeContinue writeEarlyHints writeHead
      writeInformation writeProcessing`,
  },
  'http.CloseEvent.prototype': { pure: 'code reason wasClean' },
  https: { simulated: 'Agent Server createServer get globalAgent request' },
  'https.Agent.prototype': { simulated: 'addRequest createConnection getName keepSocketAlive' },
  'https.Server.prototype': {
    simulated: '[Symbol.asyncDispose] close closeAllConnections closeIdleConnections setTimeout',
  },
  tls: {
    pure: 'checkServerIdentity convertALPNProtocols getCiphers rootCertificates',
    simulated: `SecureContext Server TLSSocket connect createSecureContext createServer getCACertificates
      setDefaultCACertificates`,
    refused: 'getCertificateCompressionAlgorithms',
  },
  'tls.TLSSocket.prototype': {
    simulated: `disableRenegotiation enableTrace exportKeyingMaterial getCertificate getCipher
      getEphemeralKeyInfo getFinished getPeerCertificate getPeerFinished getPeerX509Certificate getProtocol
      getSession getSharedSigalgs getTLSTicket getX509Certificate isSessionReused renegotiate setKeyCert
      setMaxSendFragment setServername setSession`,
  },
  'tls.Server.prototype': { simulated: 'addContext getTicketKeys setSecureContext setTicketKeys' },
  http2: {
    pure: 'constants getDefaultSettings getPackedSettings getUnpackedSettings',
    simulated: `Http2ServerRequest Http2ServerResponse connect createSecureServer createServer
      performServerHandshake sensitiveHeaders`,
  },
  'http2.Http2ServerRequest.prototype': {
    simulated: `aborted authority complete connection headers httpVersion httpVersionMajor httpVersionMinor
      method rawHeaders rawTrailers read scheme setTimeout socket stream trailers url`,
  },
  'http2.Http2ServerResponse.prototype': {
    simulated: `addTrailers appendHeader connection cork destroy end finished flushHeaders getHeader
      getHeaderNames getHeaders hasHeader headersSent removeHeader sendDate setHeader setTimeout setTrailer
      socket statusCode statusMessage stream uncork writableCorked writableEnded writableFinished
      writableHighWaterMark writableLength writableNeedDrain write writeContinue writeEarlyHints writeHead
      createPushResponse writableObjectMode writeInformation`,
  },
};
