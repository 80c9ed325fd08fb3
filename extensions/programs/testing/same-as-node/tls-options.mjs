// The result of a TLS handshake, or the error at each end, for cipher lists, pre-shared keys, callbacks and sessions.
import { constants } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import https from 'node:https';
import net from 'node:net';
import { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import tls from 'node:tls';
import { eventsOf, fieldsOf, identity, listen, next, printEach, socketPair } from './loopback.lib.mjs';
import { outcomeOf, printResults } from './outcomes.lib.mjs';

const [ec, rsa] = ['server', 'rsa'].map(identity);
const OLD = { maxVersion: 'TLSv1.2' };
const TRUST = { ca: rsa.cert, rejectUnauthorized: false };
/** OpenSSL 3.2 has renamed the alerts of SSLv3. */
const codeOf = ({ code, message }) => code?.replace('SSL/TLS', 'SSLV3') ?? message;
const summaryOf = (socket) => [
  socket.getProtocol(),
  socket.isSessionReused(),
  fieldsOf(socket.getPeerCertificate(), 'bits issuerCertificate'),
  fieldsOf(socket, 'authorized authorizationError servername alpnProtocol'),
];
const serverWith = (options) => tls.createServer({ ...ec, ca: rsa.cert, noDelay: true, ...options });

/** Connects to a server, and returns what `inspect` finds at each end, or that end's error. */
async function visit(server, options, inspect = summaryOf) {
  const address = await listen(server);
  const onServer = new Promise((resolve) => {
    server.once('tlsClientError', (error) => resolve(codeOf(error)));
    server.once('secureConnection', (socket) => {
      resolve(inspect(socket));
      socket.on('error', () => {}).end('a');
    });
  });
  const onClient = [];
  const client = tls.connect({ ...address, ...TRUST, ...options }, () => onClient.push(inspect(client)));
  if (options.onSession) client.on('session', options.onSession);
  await next(client.on('error', (error) => onClient.push(codeOf(error))).resume(), 'close');
  const result = [onClient, await onServer];
  server.close().removeAllListeners('tlsClientError').removeAllListeners('secureConnection');
  return result;
}
const handshake = ([serverOptions, ...others]) => visit(serverWith(serverOptions), ...others);

const cipherOf = (socket) => [socket.getCipher(), socket.getEphemeralKeyInfo(), socket.getCertificate().bits];
const both = serverWith({
  key: [rsa.key, ec.key],
  cert: [rsa.cert, ec.cert],
  honorCipherOrder: false,
  ecdhCurve: 'P-256',
});
await printEach(
  'ciphers',
  [
    'kRSA+AESGCM',
    'RSA+SHA1',
    'EECDH+aRSA+SHA',
    'aECDSA+CHACHA20',
    'AES128-SHA256',
    'AES256-SHA:AES128-SHA:+AES256-SHA',
    'AES256-SHA:-AES256-SHA:AES128-SHA',
    '!AES256-SHA:AES256-SHA:AES128-SHA',
    '+AES256-SHA:AES128-SHA:@SECLEVEL=1',
    'HIGH+AESGCM:!ECDHE:!AES256',
    'DHE',
  ],
  (ciphers) => visit(both, { ...OLD, ciphers }, cipherOf),
);

const DHE = { ...rsa, dhparam: 'auto', ciphers: 'DHE-RSA-AES128-GCM-SHA256' };
await printEach(
  'key exchange',
  [
    ...[2048, 2049].map((minDHSize) => [DHE, { ...OLD, ciphers: DHE.ciphers, minDHSize }, cipherOf]),
    [{ ecdhCurve: 'P-384:P-256' }, { ecdhCurve: 'X448:P-256' }, cipherOf],
    [{ ...rsa, ecdhCurve: 'P-384' }, { ...OLD, ecdhCurve: 'P-256' }, cipherOf],
    [{ ciphers: 'TLS_AES_128_GCM_SHA256' }, { ciphers: 'TLS_AES_256_GCM_SHA384' }],
    [{ ciphers: 'AES128-SHA' }, {}],
    [
      { ciphers: 'TLS_AES_128_GCM_SHA256', honorCipherOrder: false },
      { ciphers: 'TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256' },
      (socket) => socket.getCipher(),
    ],
    [{ key: undefined, cert: undefined }, OLD],
    [{ secureProtocol: 'TLS_method' }, { secureOptions: constants.SSL_OP_NO_TLSv1_2 }],
    [{ requestCert: true }, OLD],
    [{ requestCert: true }, { ...OLD, ...rsa }],
    [{}, ec],
    [{ key: [rsa.key, ec.key], cert: [rsa.cert, ec.cert] }, {}],
  ],
  handshake,
);

// `openssl pkcs12 -export` has made this file from the EC certificate and its authority.
const bundle = { pfx: readFileSync(new URL('certificates/server.pfx', import.meta.url)), passphrase: 'test' };
await printEach(
  'bundle',
  [
    [{ ...bundle, key: undefined, cert: undefined, requestCert: true }, bundle],
    [{ ...bundle, key: undefined, cert: undefined }, {}],
    [{ pfx: null }, { pfx: null, ciphers: null, cert: undefined }],
  ],
  handshake,
);

const psk = Buffer.alloc(32, 1);
const ANN = { psk, identity: 'ann' };
for (const version of [{ ...OLD, ciphers: 'ECDHE-PSK-CHACHA20-POLY1305' }, {}])
  await printEach(
    'pre-shared key',
    [
      [psk, ANN],
      [Buffer.alloc(32), ANN],
      [null, ANN],
      [undefined, ANN],
      [psk, null],
      [psk, undefined],
    ],
    async ([key, offer]) => {
      const hints = [];
      const server = serverWith({
        ...version,
        key: undefined,
        cert: undefined,
        pskIdentityHint: 'hint',
        pskCallback: () => key,
      });
      const options = {
        ...version,
        checkServerIdentity() {},
        pskCallback: (hint) => (hints.push(hint), offer),
      };
      return [await visit(server, options, (socket) => [summaryOf(socket), socket.getCipher().name]), hints];
    },
  );

const named = (SNICallback) => [{ ...rsa, SNICallback }, { servername: 'server' }];
await printEach(
  'callback',
  [
    named((_name, done) => done(null, null)),
    named((_name, done) => done(null, tls.createSecureContext({ ...ec, ca: [] }).context)),
    [
      { SNICallback: (_name, done) => done(null, tls.createSecureContext({ ...rsa, ca: [] })) },
      { servername: 'server' },
    ],
    [{ SNICallback: (_name, done) => done(new Error('unexpected')) }, {}],
    [{ ALPNCallback: ({ servername }) => servername }, { servername: 'b', ALPNProtocols: ['a', 'b'] }],
    [{ ALPNCallback() {} }, { ALPNProtocols: ['a'] }],
    [{ ALPNCallback() {} }, {}],
    [{ pskCallback: () => null }, { pskCallback: () => ANN }],
    [{}, { pskCallback: () => ANN }],
    [{ pskCallback: () => psk }, OLD],
    [rsa, { checkServerIdentity: (name) => new Error(name) }],
  ],
  handshake,
);

const patterned = serverWith(rsa);
patterned.addContext('*.shop', tls.createSecureContext({ ...ec, ca: [] }));
patterned.addContext('old.shop', { ...rsa, ca: [] });
await printEach('name', ['a.shop', 'a.b.shop', 'a.shops', 'old.shop'], (servername) =>
  visit(patterned, { servername }),
);

for (const version of [OLD, {}])
  await printEach(
    'session',
    [
      [0],
      [0, 'newSession', 'resumeSession'],
      [constants.SSL_OP_NO_TICKET, 'newSession'],
      [constants.SSL_OP_NO_TICKET, 'resumeSession'],
    ],
    async ([secureOptions, ...names]) => {
      const server = serverWith({ ...rsa, secureOptions });
      const [calls, sessions] = [[], []];
      for (const name of names) server.on(name, (...given) => (calls.push(name), given.at(-1)()));
      const keys = eventsOf(server, 'keylog');
      await visit(server, { ...version, onSession: (session) => sessions.push(session) });
      const first = [[...calls], keys.length, sessions.length];
      const checkServerIdentity = () => new Error('checked');
      return [
        first,
        await visit(server, { ...version, session: sessions[0], checkServerIdentity }, (socket) => [
          socket.isSessionReused(),
          socket.authorized,
        ]),
      ];
    },
  );

const gettersOf = (socket) =>
  [
    'getProtocol',
    'getCipher',
    'getFinished',
    'getTLSTicket',
    'isSessionReused',
    'getPeerCertificate',
    'getCertificate',
    'getPeerX509Certificate',
    'getSharedSigalgs',
  ].map((name) => String(JSON.stringify(socket[name]())));
await printEach(
  'unconnected',
  [
    {},
    { isServer: true },
    { isServer: true, requestCert: true, rejectUnauthorized: true },
    { allowHalfOpen: true, highWaterMark: 7, enableTrace: null },
    { pskCallback: 1 },
    { isServer: true, pskCallback() {}, pskIdentityHint: 1 },
    { session: 1 },
    { isServer: true, session: 1 },
  ],
  (options) => {
    const socket = new tls.TLSSocket(null, { ca: ec.cert, ...options });
    return [
      fieldsOf(
        socket,
        '_requestCert _rejectUnauthorized _secureEstablished _controlReleased allowHalfOpen encrypted',
      ),
      socket.readableHighWaterMark === 7,
      socket.ssl.getServername(),
      [socket._releaseControl(), socket._releaseControl()],
      gettersOf(socket),
      gettersOf(socket.destroy()),
      socket.renegotiate({}),
      String(socket.enableTrace()),
    ];
  },
);

const echo = serverWith().on('secureConnection', (socket) => socket.on('error', () => {}).pipe(socket));
const address = await listen(echo);
const connect = (options) => tls.connect({ ...address, ...TRUST, ...options });
await printEach(
  'connect',
  [
    { minDHSize: 0 },
    { minDHSize: '1' },
    { checkServerIdentity: 1 },
    { timeout: 9000 },
    { signal: AbortSignal.abort() },
    { ca: rsa.cert, rejectUnauthorized: undefined },
  ],
  async (options) => {
    const socket = connect(options);
    await once(socket, 'secureConnect');
    return fieldsOf(socket, 'timeout authorized remoteAddress _secureEstablished');
  },
);

await printResults({
  positional: () => text(tls.connect(address.port, address.host, TRUST).end('a')),
  lateWrite: (socket = connect()) => once(socket, 'secureConnect').then(() => text(socket.end('a'))),
  endAtOnce: () => text(connect().end()),
  large: async () => (await text(connect().end(Buffer.alloc(300_000)))).length,
  ownBuffer: () =>
    new Promise((callback) => connect({ onread: { buffer: Buffer.alloc(2), callback } }).write('abc')),
  async established() {
    const socket = connect({ servername: 'server' });
    await once(socket, 'secureConnect');
    return [
      socket.ssl.getServername(),
      socket.ssl.verifyError(),
      outcomeOf(() => socket.resetAndDestroy()),
      outcomeOf(() => socket.exportKeyingMaterial(1, 'a', 'b')),
      outcomeOf(() => socket.setMaxSendFragment(2 ** 31)),
      socket.renegotiate({}),
      codeOf(await new Promise((resolve) => socket.renegotiate({}, resolve))),
    ];
  },
  async connectingSocket() {
    const socket = connect({ socket: net.connect({ ...address, allowHalfOpen: true }), timeout: 9000 });
    const stateOf = () => fieldsOf(socket, 'connecting remoteAddress allowHalfOpen timeout');
    return [stateOf(), eventsOf(socket, 'connect'), await once(socket, 'secureConnect'), stateOf()];
  },
  async anyStream() {
    const plain = net.connect(address);
    return (
      await text(
        connect({ socket: Duplex.from({ readable: plain, writable: plain }) }).end(Buffer.alloc(200_000)),
      )
    ).length;
  },
  async startedByWrite() {
    const [client, peer] = await socketPair();
    new tls.TLSSocket(client, TRUST).end('a');
    return text(new tls.TLSSocket(peer, { ...ec, ca: [], isServer: true }));
  },
  async closedBelow() {
    const plain = net.connect(address);
    const socket = connect({ socket: plain });
    await once(socket, 'secureConnect');
    return next((plain.destroy(), socket), 'close');
  },
  async addedAuthority() {
    const secureContext = tls.createSecureContext({ ca: ec.cert });
    secureContext.context.addCACert(rsa.cert);
    return handshake([rsa, { secureContext, servername: 'server' }]);
  },
  async status() {
    const seen = [];
    const server = serverWith(rsa).on('OCSPRequest', (own, issuer, done) =>
      done(null, void seen.push(own.equals(issuer))),
    );
    return [await visit(server, { requestOCSP: true }), seen];
  },
  async plainPeer() {
    const [socket, peer] = await socketPair();
    peer.once('data', () => peer.write('no handshake'));
    return once(connect({ socket }).end('a'), 'secureConnect');
  },
  async failedStream() {
    const stream = new Duplex({ read() {}, write() {} });
    const socket = connect({ socket: stream });
    stream.destroy(new Error('broken'));
    return codeOf(await next(socket, 'error'));
  },
  async hostOfSocket() {
    const lookup = (_name, _options, done) => setImmediate(done, null, address.host, 4);
    const socket = net.connect({ ...(await listen(serverWith(rsa))), host: 'shop', family: 4, lookup });
    return new Promise((checkServerIdentity) => tls.connect({ ...TRUST, socket, checkServerIdentity }));
  },
  async references() {
    const [socket] = await socketPair();
    const secure = connect({ socket });
    return ['unref', 'ref'].map((name) => (secure[name](), socket._handle.hasRef()));
  },
  async changedIdentity() {
    const server = serverWith();
    server.setSecureContext({ ...rsa, ca: [] });
    return [
      await visit(server, {}),
      [null, 1].map((options) => outcomeOf(() => server.setSecureContext(options))),
    ];
  },
  noVersion: () => once(connect({ minVersion: 'TLSv1.3', ...OLD }), 'secureConnect'),
  context: () => tls.createSecureContext(1),
  classes: () =>
    [null, 1, echo].map((each) => [each instanceof tls.Server, each instanceof class extends tls.Server {}]),
  ticketKeys: () => serverWith({ ticketKeys: Buffer.alloc(48, 7) }).getTicketKeys()[0],
  sessionIdContext: () => [
    serverWith({ sessionIdContext: 'own' }).sessionIdContext,
    echo.sessionIdContext.length,
  ],
  async lenientEnvironment() {
    process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0';
    return text(tls.connect({ ...address, ca: rsa.cert }).end('a'));
  },
});

await printEach('https', [{}, { ALPNProtocols: ['own'] }, { ALPNCallback: () => 'own' }], async (options) => {
  const server = https.createServer({ ...ec, ca: [], ...options }, ({ socket }, response) =>
    response.end(`${socket.alpnProtocol} ${socket.isSessionReused()}`),
  );
  const target = { ...(await listen(server)), ...TRUST, ALPNProtocols: ['own', 'http/1.1'] };
  https.globalAgent = new https.Agent();
  const get = async () => text(await next(https.get(target), 'response'));
  const seen = [await get(), await get(), await get()];
  await once(https.globalAgent.createConnection(target.port, target.host, { ...TRUST }), 'secureConnect');
  net
    .connect(target)
    .on('error', () => {})
    .end('no handshake');
  return [seen, codeOf(await next(server, 'clientError'))];
});

Object.assign(tls, {
  DEFAULT_MAX_VERSION: 'TLSv1.2',
  DEFAULT_CIPHERS: 'ECDHE-RSA-AES256-SHA',
  DEFAULT_ECDH_CURVE: 'P-521',
});
console.log({ ...tls }.DEFAULT_ECDH_CURVE);
await printEach('defaults', [[rsa, {}, cipherOf]], handshake);
process.exit();
