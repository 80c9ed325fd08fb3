import { createHmac } from 'node:crypto';

/** A kind of credential that ends with a signature. Who has one needs no secret, and a rotation invalidates it. */
interface SignedToken {
  /** The source of a pattern for the token up to its signature. Its group is the signed text. */
  readonly head: string;
  readonly signature: string;
  readonly sign: (signed: string, secret: string) => string;
}

const jwt = (algorithm: string, length: number): SignedToken => ({
  head: String.raw`(eyJ[\w-]{8,400}\.[\w-]+)\.`,
  signature: String.raw`[\w-]{${length}}(?![\w-])`,
  sign: (signed, secret) => createHmac(algorithm, secret).update(signed).digest('base64url'),
});

/** The signed tokens that are recognised, by the name that their marker has. Stored files have these names. */
export const SIGNED_TOKENS: ReadonlyMap<string, SignedToken> = new Map([
  ['hs256', jwt('sha256', 43)],
  ['hs384', jwt('sha384', 64)],
  ['hs512', jwt('sha512', 86)],
  [
    // The signed cookies of Express and its sessions.
    'cookie',
    {
      head: String.raw`s%3A([\w.~-]{1,400})\.`,
      signature: String.raw`(?:\w|%2[BF]){43}`,
      sign: (signed, secret) =>
        encodeURIComponent(createHmac('sha256', secret).update(signed).digest('base64').replace(/=+$/, '')),
    },
  ],
]);
