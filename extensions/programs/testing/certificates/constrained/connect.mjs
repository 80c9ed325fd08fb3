import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:tls';

// `node connect.mjs CHAIN [CRL]` prints whether a client trusts a server with that chain.
const [chain, list] = process.argv.slice(2);
const pem = readFileSync(`${chain}.pem`);
const server = createServer({ cert: pem, key: pem }, (socket) => socket.resume()).listen(0, () => {
  const trust = {
    ca: readFileSync('trusted.pem'),
    crl: list && readFileSync(list),
    rejectUnauthorized: false,
  };
  const socket = connect({ host: 'localhost', port: server.address().port, ...trust }, () => {
    console.log(socket.authorizationError ?? 'authorized');
    process.exit();
  });
});
