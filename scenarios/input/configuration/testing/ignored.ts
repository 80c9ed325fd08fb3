/** Files with parts that OpenZiti ignores, each with the expected warning and its position. */
export const IGNORED: readonly {
  readonly what: string;
  readonly text: string;
  readonly at: readonly [line: number, column: number];
  readonly message: string;
}[] = [
  {
    what: 'a misspelt section',
    text: 'controler: {}',
    at: [1, 1],
    message: 'the unknown key controler is ignored; did you mean controller?',
  },
  {
    what: 'a section in capitals',
    text: 'RAFT: { electionTimeout: 5 }',
    at: [1, 1],
    message: 'the unknown key RAFT is ignored; did you mean raft?',
  },
  {
    what: 'a misspelt setting',
    text: 'cluster:\n  electionTimout: 5s',
    at: [2, 3],
    message: 'cluster: the unknown key electionTimout is ignored; did you mean electionTimeout?',
  },
  {
    what: 'a setting one level too high',
    text: 'controller:\n  base_timeout: 2s',
    at: [2, 3],
    message:
      'controller: the unknown key base_timeout is ignored; did you mean heartbeat: { base_timeout: … }?',
  },
  {
    what: 'a setting of a section that the file has under its newer name',
    text: 'electionTimeout: 5s\ncluster: {}',
    at: [1, 1],
    message: 'the unknown key electionTimeout is ignored; did you mean cluster: { electionTimeout: … }?',
  },
  {
    what: 'a key of a name that every object has',
    text: '__proto__: {}',
    at: [1, 1],
    message: 'the unknown key __proto__ is ignored',
  },
  {
    what: 'a section that OpenZiti no longer has',
    text: 'mgmt: { listener: "tls:127.0.0.1:10000" }',
    at: [1, 1],
    message: 'the unknown key mgmt is ignored',
  },
  {
    what: 'the name of a setting in the program, which is not its key',
    text: 'cluster: { peerDialer: {} }',
    at: [1, 12],
    message: 'cluster: the unknown key peerDialer is ignored; did you mean dialer?',
  },
  {
    what: 'the older name beside the newer one',
    text: 'raft: { electionTimeout: 9s }\ncluster: { electionTimeout: 5s }',
    at: [1, 1],
    message: 'raft is ignored in favour of cluster, which is its newer name',
  },
  {
    what: 'the older name, whatever it has',
    text: 'raft: { electionTimeout: 1000, bootstrapMembers: [a] }\ncluster: {}',
    at: [1, 1],
    message: 'raft is ignored in favour of cluster, which is its newer name',
  },
  {
    what: 'registries, which no controller queries',
    text: 'discovery: { registries: [tls:registry:1280] }',
    at: [1, 14],
    message: 'discovery: registries has no effect: a controller contacts only its seeds',
  },
  {
    what: 'a second document',
    text: 'raft: {}\n---\nraft: { electionTimeout: 1 }\n',
    at: [2, 1],
    message: 'only the first document of the file is read',
  },
  {
    what: 'a setting twice',
    text: 'cluster:\n  electionTimeout: 5s\n  electionTimeout: 6s',
    at: [2, 3],
    message:
      'cluster: the key electionTimeout is ignored: it appears again on line 3, and the last one counts',
  },
  {
    what: 'a section twice',
    text: 'raft: { electionTimeout: 1 }\nraft: {}',
    at: [1, 1],
    message: 'the key raft is ignored: it appears again on line 2, and the last one counts',
  },
  {
    what: 'a key twice in a section that is not looked into',
    text: 'events: { options: { a: 1, a: 2 } }',
    at: [1, 22],
    message: 'events.options: the key a is ignored: it appears again on line 1, and the last one counts',
  },
  {
    what: 'the older name beside db, with what is no longer valid',
    text: 'db: ctrl.db\nraft: { electionTimeout: 1000 }',
    at: [2, 1],
    message: 'OpenZiti ignores raft: since 1.4.0, it reads cluster instead',
  },
  {
    what: 'an address where OpenZiti does not look for it',
    text: 'cluster: { advertiseAddress: "tls:ctrl1:1280" }',
    at: [1, 12],
    message: 'cluster: OpenZiti ignores advertiseAddress: it reads ctrl.options.advertiseAddress',
  },
];
