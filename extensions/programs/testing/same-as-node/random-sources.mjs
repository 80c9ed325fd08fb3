// Less common sources of randomness and of the current time.
import crypto from 'node:crypto';
import { printOutcomes } from './outcomes.lib.mjs';

printOutcomes({
  'a prime with a rest': () => crypto.generatePrimeSync(48, { add: 30n, rem: 7n, bigint: true }) % 30n,
  'a step that is too long': () => crypto.generatePrimeSync(8, { add: 2n ** 40n }),
  'the class of a group': () => crypto.getDiffieHellman('modp14').constructor === crypto.DiffieHellmanGroup,
  'a method without its object': () => globalThis.crypto.randomUUID.call({}),
  'the date of a file': () => Math.abs(new File([], 'a').lastModified - Date.now()) < 60_000,
  'the time of an event': () => new Event('a').timeStamp <= performance.now(),
  'a copy of the variables': () => structuredClone(process.env).NODE_NO_WARNINGS,
});
