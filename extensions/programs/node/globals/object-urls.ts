import buffer from 'node:buffer';
import { isRunning } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { webCrypto } from '../crypto/crypto.ts';

type Call = (given: never) => unknown;

/** A program's blobs, by their object URL. */
const blobs = new ProgramLocal(() => new Map<string, Blob>());

function replaceInPrograms(owner: object, name: string, simulated: Call): void {
  const value = new Proxy(Reflect.get(owner, name) as Call, {
    apply: (real, self, given: unknown[]) =>
      Reflect.apply(isRunning() ? simulated : real, self, given) as unknown,
  });
  Object.defineProperty(owner, name, { value });
}

let isPatched = false;

/** Makes the object URLs of programs follow from the seed. Node draws them from the real random generator. */
export function patchObjectUrls(): void {
  if (isPatched) return;
  isPatched = true;
  const create = URL.createObjectURL.bind(URL);
  const revoke = URL.revokeObjectURL.bind(URL);
  replaceInPrograms(URL, 'createObjectURL', (blob: buffer.Blob) => {
    // Node validates the argument.
    revoke(create(blob));
    const url = `blob:nodedata:${webCrypto.randomUUID()}`;
    blobs.get().set(url, blob);
    return url;
  });
  replaceInPrograms(URL, 'revokeObjectURL', (url: unknown) => void blobs.get().delete(String(url)));
  replaceInPrograms(buffer, 'resolveObjectURL', (url: unknown) => {
    const blob = blobs.get().get(String(url));
    return blob?.slice(0, blob.size, blob.type);
  });
}
