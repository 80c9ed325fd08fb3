import { createIdentities, startMember } from 'lockstep/raft';

/* A user's program. It starts the three members in a folder, and prints the values of their first 15 keys. */
const [folder = '', module = '', port = ''] = process.argv.slice(2);
const names = ['a', 'b', 'c'];
const [machine] = Object.values(await import(module));
await createIdentities(`${folder}/keys`, names);
const members = await Promise.all(
  names.map((name) =>
    startMember({
      machine,
      folder: `${folder}/${name}`,
      identity: { cert: `${folder}/keys/${name}.pem`, key: `${folder}/keys/${name}.key`, ca: `${folder}/keys/ca.pem` },
      members: Object.fromEntries(names.map((each, at) => [each, `localhost:${port.split(',')[at]}`])),
      timeout: '1m',
    }),
  ),
);
const keys = Array.from({ length: 15 }, (_, at) => `key ${at + 1}`);
console.log(JSON.stringify(await Promise.all(members.map((member) => Promise.all(keys.map((key) => member.read(key)))))));
for (const member of members) await member.stop();
