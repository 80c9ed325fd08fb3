// What both ends of a TLS connection agree on for various options, and what a socket tells about that.
import { constants } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import tls from 'node:tls';
import { printResults, resultOf } from './outcomes.lib.mjs';

const [ec, rsa] = ['server', 'rsa']
  .map((name) => readFileSync(new URL(`certificates/${name}.pem`, import.meta.url)))
  .map((pem) => ({ key: pem, cert: pem }));
const OLD = { maxVersion: 'TLSv1.2' };
const PSK = { ...OLD, key: undefined, cert: undefined, ciphers: 'ECDHE-PSK-CHACHA20-POLY1305' };
const psk = Buffer.alloc(32, 1);

const kindOf = (value) => (value === null ? null : typeof value);

function detailsOf(socket) {
  return [
    ...[
      socket.getProtocol(),
      socket.getCipher()?.name,
      socket.isSessionReused(),
      socket.alpnProtocol,
      socket.authorized,
    ],
    ...[
      socket.getPeerCertificate()?.bits,
      socket.getCertificate()?.bits,
      socket.getFinished()?.length,
      socket.getSharedSigalgs()?.length > 0,
    ],
    ...[
      socket.getX509Certificate(),
      socket.getEphemeralKeyInfo(),
      socket.getPeerFinished(),
      socket.getCipher(),
    ].map(kindOf),
  ];
}

/** Returns the details of both ends, and what `inspect` finds; or `fails`. */
async function negotiate(serverOptions, clientOptions, { prepare, inspect } = {}) {
  const server = tls.createServer({ ...ec, ...serverOptions });
  prepare?.(server);
  const accepted = new Promise((resolve) =>
    server.on('secureConnection', resolve).on('tlsClientError', () => resolve(null)),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = tls.connect({
    ...server.address(),
    host: '127.0.0.1',
    ca: ec.cert,
    rejectUnauthorized: false,
    ...clientOptions,
  });
  client.on('OCSPResponse', (status) => console.log('status', String(status)));
  const [peer, isConnected] = await Promise.all([
    accepted,
    once(client, 'secureConnect').then(Boolean, () => false),
  ]);
  for (const socket of [client, peer]) socket?.on('error', () => {});
  const result =
    peer && isConnected ? [detailsOf(client), detailsOf(peer), await inspect?.(client, peer)] : 'fails';
  for (const socket of [client, peer]) socket?.destroy();
  server.close();
  return result;
}

const keyExchange = { inspect: (client) => client.getEphemeralKeyInfo() };
const withContext = { prepare: (server) => server.addContext('*.shop.test', ec) };

await printResults({
  secrets: () =>
    negotiate(
      {},
      {},
      {
        inspect: async (client, peer) => [
          [client.getFinished(), client.getPeerFinished()].map((each) => each.equals(peer.getPeerFinished())),
          [undefined, psk].map((context) =>
            client.exportKeyingMaterial(9, 'a', context).equals(peer.exportKeyingMaterial(9, 'a')),
          ),
          [511, 512, 16_384, 16_385].map((size) => client.setMaxSendFragment(size)),
          [false, true].map((isDetailed) => 'issuerCertificate' in client.getPeerCertificate(isDetailed)),
          client.getPeerX509Certificate().subject,
          await resultOf(() => peer.setServername('a')),
          await once(client.destroy(), 'close').then(() => [
            detailsOf(client),
            kindOf(client.getSession()),
            kindOf(client.getTLSTicket()),
          ]),
        ],
      },
    ),
  method: () => negotiate({ secureProtocol: 'TLSv1_2_method' }, { secureProtocol: 'TLS_method' }),
  oldMethod: () => negotiate({}, { secureProtocol: 'SSLv23_method' }),
  noNewest: () => negotiate({ secureOptions: constants.SSL_OP_NO_TLSv1_3 }, {}),
  noOldest: () => negotiate({ secureOptions: constants.SSL_OP_NO_TLSv1_2 }, OLD),
  serverOrder: () =>
    negotiate(
      { ...rsa, ciphers: 'AES256-SHA:AES128-SHA' },
      { ...OLD, ciphers: 'AES128-SHA:AES256-SHA' },
      keyExchange,
    ),
  clientOrder: () =>
    negotiate({ honorCipherOrder: false }, { ciphers: 'TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384' }),
  wrongKeyType: () => negotiate({}, { ...OLD, ciphers: 'ECDHE-RSA-AES128-GCM-SHA256' }),
  curve: () => negotiate({ ...rsa, ecdhCurve: 'secp384r1' }, OLD, keyExchange),
  noCurve: () => negotiate({ ecdhCurve: 'secp384r1' }, { ecdhCurve: 'X25519' }),
  name: () => negotiate(rsa, { servername: 'a.shop.test' }, withContext),
  otherName: () => negotiate(rsa, { servername: 'a.shop-test' }, withContext),
  nameRefused: () => negotiate({ SNICallback: (_name, done) => done(new Error('no')) }, { servername: 'a' }),
  protocol: () => negotiate({ ALPNCallback: ({ protocols }) => protocols[1] }, { ALPNProtocols: ['a', 'b'] }),
  noProtocol: () => negotiate({ ALPNCallback() {} }, { ALPNProtocols: ['a'] }),
  status: () =>
    negotiate(
      {},
      { requestOCSP: true },
      {
        prepare: (server) =>
          server.on('OCSPRequest', (own, _issuer, done) => done(null, Buffer.from(`${own.length}`))),
      },
    ),
  noStatus: () => negotiate({}, { requestOCSP: true }),
  ...Object.fromEntries(
    Object.entries({ key: psk, keyInObject: { psk }, wrongKey: Buffer.alloc(32), noKey: null }).map(
      ([name, key]) => [
        name,
        () =>
          negotiate(
            { ...PSK, pskCallback: (_socket, identity) => identity === 'ann' && key },
            { ...PSK, pskCallback: () => ({ psk, identity: 'ann' }) },
          ),
      ],
    ),
  ),
});

const unconnected = (options) => new tls.TLSSocket(new net.Socket(), { ca: ec.cert, ...options });
await printResults({
  earlySecret: () => unconnected().exportKeyingMaterial(1, 'a'),
  badContext: () => unconnected({ secureContext: {} }),
  badTrace: () => unconnected({ enableTrace: 1 }),
  badSession: () => unconnected().setSession(1),
  badRenegotiation: () => unconnected().renegotiate({}, 1),
  badAuthority: () => tls.createSecureContext({ ca: [1] }),
  ...Object.fromEntries(
    ['handshakeTimeout', 'SNICallback', 'pskCallback', 'pskIdentityHint'].map((name) => [
      name,
      () => void tls.createServer({ [name]: true }),
    ]),
  ),
  bothProtocols: () => void tls.createServer({ ALPNCallback() {}, ALPNProtocols: ['a'] }),
  noName: () => tls.createServer().addContext('', {}),
});
