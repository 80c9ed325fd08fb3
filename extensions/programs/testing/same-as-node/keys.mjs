// Keys, signatures and encryption work although their random parts come from the seed.
import crypto from 'node:crypto';
import { promisify } from 'node:util';

const data = Buffer.from('data');
const passphrase = 'secret';
const kinds = [
  ['rsa', { modulusLength: 1537 }],
  ['rsa-pss', { modulusLength: 1024, hashAlgorithm: 'sha256', saltLength: 20 }],
  ['ec', { namedCurve: 'P-256' }],
  ['ec', { namedCurve: 'secp521r1' }],
  ['ed25519'],
];
for (const [type, options] of kinds) {
  const { publicKey, privateKey } = crypto.generateKeyPairSync(type, options);
  const hash = type === 'ed25519' ? null : 'sha256';
  const signature = crypto.sign(hash, data, privateKey);
  const again = crypto.sign(hash, data, privateKey);
  const pem = { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase };
  const { privateKey: kept } = crypto.generateKeyPairSync(type, { ...options, privateKeyEncoding: pem });
  console.log(
    type,
    crypto.verify(hash, data, publicKey, signature),
    crypto.verify(hash, Buffer.from('other'), publicKey, signature),
    signature.equals(again),
    JSON.stringify(privateKey.asymmetricKeyDetails, (_name, value) => String(value?.n ?? value)),
    crypto.createPrivateKey({ key: kept, passphrase }).asymmetricKeyType,
  );
}

const { publicKey, privateKey } = await promisify(crypto.generateKeyPair)('rsa', { modulusLength: 1024 });
const hidden = crypto.publicEncrypt({ key: publicKey, oaepHash: 'sha256' }, data);
console.log(hidden.length, String(crypto.privateDecrypt({ key: privateKey, oaepHash: 'sha256' }, hidden)));
const signer = crypto.createSign('sha384');
signer.write('da');
signer.end('ta');
const key = { key: privateKey, padding: crypto.constants.RSA_PKCS1_PSS_PADDING };
const text = signer.sign(key, 'base64');
console.log(
  crypto
    .createVerify('sha384')
    .update(data)
    .verify({ ...key, key: publicKey }, text, 'base64'),
);

const [ann, bob] = [crypto.createECDH('prime256v1'), crypto.createECDH('prime256v1')];
ann.generateKeys();
console.log(ann.computeSecret(bob.generateKeys()).equals(bob.computeSecret(ann.getPublicKey())));
const [one, two] = [crypto.getDiffieHellman('modp5'), crypto.getDiffieHellman('modp5')];
one.generateKeys();
console.log(one.computeSecret(two.generateKeys()).equals(two.computeSecret(one.getPublicKey())));

const { subtle } = crypto.webcrypto;
const ecdsa = { name: 'ECDSA', namedCurve: 'P-384', hash: 'SHA-384' };
const pair = await subtle.generateKey(ecdsa, true, ['sign', 'verify']);
console.log(
  pair.privateKey.usages,
  await subtle.verify(ecdsa, pair.publicKey, await subtle.sign(ecdsa, pair.privateKey, data), data),
);
const wrong = [
  () => crypto.generateKeyPairSync('rsa', {}),
  () => crypto.generateKeyPair('ec', { namedCurve: 'none' }, () => {}),
  () => crypto.randomBytes(-1),
  () => crypto.pbkdf2('a', 'b', 1, Infinity, 'sha256', () => {}),
  () => crypto.randomBytes(8, 'not a function'),
];
for (const each of wrong)
  try {
    each();
  } catch ({ name, code, message }) {
    console.log(name, code, message);
  }
