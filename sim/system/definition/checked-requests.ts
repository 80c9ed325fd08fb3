/*
 * Types with which an editor finds mistakes in the option `requests`. They reject only what could never have worked.
 */

type Json = string | number | boolean | null | undefined | readonly Json[] | { readonly [key: string]: Json };

/** Requests whose types are known. Others, such as those of a generic function, are not checked. */
export type LiteralRequests = Readonly<Record<string, readonly Json[]>>;

/** The keys of a request to a program. */
type HttpKey = 'url' | 'method' | 'headers' | 'json' | 'body' | 'timeout' | 'expectedStatus' | 'as';
type CallKey = 'call' | 'with' | 'whenLoaded';

/** The word without one of its letters, for each letter. */
type Shortened<Word extends string, Before extends string = ''> = Word extends `${infer First}${infer Rest}`
  ? `${Before}${Rest}` | Shortened<Rest, `${Before}${First}`>
  : never;

type Variants<Word extends string> = Lowercase<Word> | Shortened<Lowercase<Word>>;

/** Names such as `a`, `node1` and `replicaB` belong to a series, whose other members look like misspellings. */
type IsInSeries<Name extends string> = Name extends `${string}${string}${infer Rest}`
  ? Rest extends ''
    ? true
    : LastOf<Rest> extends Uppercase<LastOf<Rest>>
      ? true
      : false
  : true;

type LastOf<Word extends string> = Word extends `${infer First}${infer Rest}`
  ? Rest extends ''
    ? First
    : LastOf<Rest>
  : '';

/**
 * The names of which `Key` is a misspelling. Any other unknown name may be right, because the type of an object forgets
 * the nodes that a spread has added to it.
 */
type MeantBy<Key, Name> = Key extends string
  ? Name extends string
    ? IsInSeries<Key> extends true
      ? never
      : [Variants<Key> & Variants<Name>] extends [never]
        ? never
        : Name
    : never
  : never;

type KeysOf<Request> = Request extends unknown
  ? string extends keyof Request
    ? never
    : RequiredKeys<Request>
  : never;

type RequiredKeys<Request> = {
  [K in keyof Request]-?: undefined extends Request[K] ? never : K;
}[keyof Request];

type Without<Request, Known> = [Exclude<KeysOf<Request>, Known>] extends [never]
  ? unknown
  : { readonly [K in Exclude<KeysOf<Request>, Known> & string]?: never };

/** A program rejects a request with an unknown key. */
type CheckedRequest<Request> = [Request] extends [{ readonly url: string } | { readonly call: string }]
  ? Without<Request, HttpKey | CallKey>
  : unknown;

/** The constraint on the requests of each node, given the types of the nodes and of the requests as they are written. */
export type CheckedRequests<Nodes, Requests> = string extends keyof Requests
  ? unknown
  : {
      readonly [Key in keyof Requests]: Key extends keyof Nodes
        ? Nodes[Key] extends { readonly settled: unknown }
          ? Requests[Key] extends readonly (infer Request)[]
            ? readonly CheckedRequest<Request>[]
            : unknown
          : unknown
        : [MeantBy<Key, keyof Nodes>] extends [never]
          ? unknown
          : { readonly 'there is no such node; did you mean': MeantBy<Key, keyof Nodes> };
    };
