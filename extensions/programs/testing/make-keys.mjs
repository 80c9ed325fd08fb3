import crypto from 'node:crypto';

const print = (bytes) => console.log(crypto.createHash('sha256').update(bytes).digest('hex'));
const data = Buffer.from('data');
const pem = { type: 'pkcs8', format: 'pem' };
const secret = { ...pem, cipher: 'aes-128-cbc', passphrase: 'secret' };
const { privateKey, publicKey } = crypto.generateKeyPairSync('rsa', { modulusLength: 1024 });
print(privateKey.export(pem));
print(crypto.publicEncrypt(publicKey, data));
const curve = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256', privateKeyEncoding: secret });
print(curve.privateKey);
print(crypto.sign('sha256', data, { key: curve.privateKey, passphrase: 'secret' }));
print(crypto.generateKeyPairSync('x25519').privateKey.export(pem));
print(crypto.generateKeySync('aes', { length: 128 }).export());
print(crypto.createDiffieHellman(512).generateKeys());
print(new crypto.ECDH('prime256v1').generateKeys());
print(crypto.Sign('sha256').update(data).sign({ key: curve.privateKey, passphrase: 'secret' }));
const { subtle } = crypto.webcrypto;
const keys = await Promise.all(
  [1, 2].map(() => subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify'])),
);
for (const each of keys) print(Buffer.from(await subtle.exportKey('pkcs8', each.privateKey)));
