import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { shardOf } from './shard.mjs';

/**
 * A task of a job. `report` is the output file of vitest's JSON reporter, from which the tests are counted.
 *
 * @typedef {import('./queue.mjs').Task & { report?: string }} JobTask
 */

/**
 * A named group of tasks, which `.ci/run NAME` runs.
 *
 * @typedef {object} Job
 * @property {string} name
 * @property {string} covers
 * @property {readonly string[]} [debian] the Debian packages that the job needs
 * @property {readonly string[]} [inputs] what it uses without importing or naming it: see `affected.mjs`. Default: `EVERY_PART`
 * @property {() => readonly JobTask[]} tasks
 */

/** The oldest supported release of Node. Its runs must equal those of the Node that runs the jobs. */
const OLDEST_NODE = '26.0.0';

/** The time limit of each task of the group `fresh`. */
const FRESH_SECONDS = 60 * Number(process.env['MINUTES'] ?? 5);

/**
 * How many seconds each task takes on two cores, beside other tasks. The queue orders the tasks by these times. Those of
 * long tasks are CPU times, and the round ones among them are estimates.
 *
 * @type {Readonly<Record<string, number>>}
 */
const SECONDS = {
  types: 28,
  lint: 93,
  format: 4,
  test: 276,
  'slow tests simulation': 291,
  'slow tests commands': 756,
  'slow tests documents': 580,
  'slow tests programs': 1180,
  package: 134,
  determinism: 191,
  'campaigns 1/2': 197,
  'campaigns 2/2': 176,
  'fresh chaos': FRESH_SECONDS,
  'fresh swarm': FRESH_SECONDS,
  'fresh scenarios': FRESH_SECONDS,
  'fresh controllers': FRESH_SECONDS,
  'fresh members': FRESH_SECONDS,
  'fresh operated-controllers': FRESH_SECONDS,
  'fresh operated-members': FRESH_SECONDS,
  'known bugs': 148,
  'bugs by seeds': 600,
  centre: 150,
  'correct changes': 1473,
  outputs: 153,
  'kept-cluster': 600,
  'kept-examples': 600,
  'versions 1/2': 138,
  'versions 2/2': 208,
  'build the last release': 25,
  'last release 1/2': 400,
  'last release 2/2': 400,
  'mixed cluster': 91,
  'install libraries': 84,
  'libraries databases': 384,
  'libraries others': 840,
  'libraries-servers': 200,
  'live bugs': 3600,
  'application vendure': 58,
  'application next': 32,
  'application node-red': 16,
  'application verdaccio': 15,
  pack: 25,
  'sources without a bundle': 20,
  'tarball with npm-11': 60,
  'git with npm-11': 60,
  'tarball with npm-12': 60,
  'git with npm-12': 60,
  'tarball with pnpm': 60,
  'git with pnpm': 60,
  'tarball with yarn': 60,
  'git with yarn': 60,
  'package on Node 26.0.0': 150,
  'peer versions': 140,
  'long tests manual': 625,
  'install Go for installed': 1,
  'long tests installed': 742,
  'long tests table': 162,
  'long tests found': 116,
  'install Go for benchmarks': 1,
  'long tests benchmarks': 600,
  'long tests search': 600,
  'long tests scenarios': 366,
  'long tests quiet-or-broken': 290,
  'long tests remedies': 104,
  'long tests check': 410,
  'long tests in-place': 885,
  'long tests since': 600,
  'long tests ordinary': 85,
  'install MySQL': 60,
  'tests on MySQL': 120,
  'long tests live': 403,
  'long tests clusters': 525,
  'long tests procedures': 753,
  'long tests deployment': 244,
  'servers 1/2': 124,
  'servers 2/2': 300,
  'long tests balancer': 600,
  'install MongoDB for mongodb': 9,
  'long tests mongodb': 600,
  'mongodb alone': 600,
  'mongodb members': 600,
  'install MongoDB for failover': 9,
  failover: 600,
  'install Go for go': 1,
  'long tests go': 657,
  'install Go for go-servers': 1,
  'long tests go-servers': 600,
  'install Go for consensus': 1,
  'long tests consensus': 600,
  'install Go for go-tests': 1,
  'long tests go-tests': 600,
  'install Go for oracle': 1,
  'long tests oracle': 600,
  'file systems': 600,
  'differential mariadb': 600,
  'differential postgres': 600,
  'differential redis': 600,
  'first screen cluster': 600,
  'first screen systems': 600,
  reports: 900,
  'long tests gates': 716,
  'long tests configurations': 517,
  'long tests examples': 700,
  'long tests secrets': 311,
  'long tests commands': 679,
  'long tests programs': 712,
  'long tests rest': 207,
  'C libraries': 10,
};

/** The scenarios that get more seeds than the others: they vary most, or need them to exercise their properties. */
const MIN_SEEDS = new Map([
  ['join-validation', 8],
  ['leaderless-warning', 8],
  ['changes-at-elections', 15],
  ['chaos', 8],
  ['contested-logs', 24],
  ['swarm', 8],
]);

/** The parts of Lockstep that the command runs only on request, as inputs of jobs. */
const CLUSTER = ['core', 'scenarios'];
const PROGRAMS = ['extensions/programs'];
const CHECK = [...PROGRAMS, 'extensions/check'];
const LIVE = [...PROGRAMS, 'extensions/live'];
export const EVERY_PART = [...CLUSTER, ...CHECK, ...LIVE];

const DATABASES = ['postgresql', 'redis-server'];
const ALL_DATABASES = [...DATABASES, 'mariadb-server-core'];

/**
 * The Debian packages for slow tests. `iproute2` creates the network namespaces in which tests isolate
 * controllers.
 */
const SERVERS = [...ALL_DATABASES, 'haproxy', 'pgbouncer', 'iproute2'];

/** The Debian packages that the long test files need. */
const LONG_TOOLS = [...SERVERS, 'chromium'];

/**
 * The groups of slow test files that have their own task, by path prefix. Tests of one subject share a process,
 * so that V8 optimises their code once. `core`, `sim` and `scenarios` use none of Node's API.
 */
const SLOW_TESTS = {
  simulation: ['core/', 'sim/', 'scenarios/'],
  commands: [
    'cli/',
    'runner/',
    'gates/',
    'reports/',
    'extensions/live/simulated/',
    'extensions/live/commands/',
    'extensions/programs/commands/',
  ],
  documents: ['dev/documents/', 'dev/released/'],
};

/**
 * The groups of long test files that have their own task, by path prefix. The longest prefix decides.
 * `compatibility-rest` runs all other files.
 */
const LONG_TESTS = {
  table: ['extensions/programs/compatibility/'],
  found: ['dev/found/', 'extensions/programs/databases/sqlite/'],
  'first-screen': ['dev/bench/first-screen/'],
  installed: ['dev/bundle/installed.', 'dev/released/installed.', 'gates/runners/runners.'],
  benchmarks: ['dev/documents/scripts.'],
  manual: ['dev/documents/manual.'],
  search: ['cli/commands/explore/'],
  scenarios: ['scenarios/'],
  'known-bugs': ['dev/known-bugs/'],
  'bugs-by-seeds': ['dev/known-bugs/by-seeds.'],
  'kept-tests': ['dev/known-bugs/kept-'],
  'correct-changes': ['dev/known-bugs/correct-'],
  outputs: ['dev/outputs/'],
  'quiet-or-broken': ['examples/quiet-or-broken.'],
  remedies: ['dev/reasons/', 'gates/hidden-failures.', 'extensions/programs/properties/undecided-programs.'],
  balancer: ['extensions/live/simulated/haproxy.', 'examples/failover/', 'dev/bench/failovers/gaps/'],
  deployment: ['scenarios/input/haproxy/sound-files.', 'dev/bench/deployments/'],
  live: ['extensions/live/'],
  procedures: ['extensions/live/procedures/'],
  'live-bugs': ['extensions/live/simulated/known-bugs.'],
  'mixed-cluster': ['dev/released/mixed-cluster.'],
  check: [
    'extensions/check/check.',
    'extensions/check/finding-kinds.',
    'extensions/check/spellings.',
    'extensions/check/experiments/',
    'dev/known-routes/',
  ],
  'in-place': ['extensions/check/in-place/'],
  since: ['dev/known-routes/since.'],
  ordinary: ['dev/ordinary-services/'],
  mongodb: [
    'extensions/programs/databases/mongodb/',
    'extensions/check/mongodb.',
    'extensions/check/in-place/mongodb.',
  ],
  failover: ['extensions/programs/databases/failover/'],
  go: [
    'extensions/programs/go/',
    'cli/commands/replay/go-',
    'extensions/programs/commands/go-test/',
    'dev/released/go-test.',
    'scenarios/input/configuration/go-syntax.',
    'examples/hashicorp-raft/',
  ],
  'go-servers': ['examples/etcd/', 'examples/nats/', 'dev/go-bugs/'],
  consensus: ['dev/consensus/'],
  'go-tests': ['dev/go-tests/'],
  oracle: ['dev/oracle/'],
  'file-systems': ['dev/file-systems/'],
  differential: ['postgres', 'mariadb', 'redis'].map(
    (server) => `extensions/programs/databases/${server}/differential.`,
  ),
  clusters: ['extensions/live/commands/', 'examples/key-value/'],
  gates: ['gates/'],
  configurations: ['gates/varied-configurations.', 'dev/documents/settings.'],
  examples: ['examples/'],
  secrets: ['dev/secrets/'],
  commands: ['cli/', 'runner/'],
  programs: ['extensions/programs/', 'extensions/check/'],
};

/**
 * The jobs of the CI gate, which must take at most 20 minutes in total on two cores.
 *
 * @type {readonly Job[]}
 */
export const GATE = [
  single('types', 'the type checker, on all code but the tests', 'npm run types'),
  single('lint', 'the lint rules, on source and tests', 'npm run lint'),
  single('format', 'the formatting of code and documents', 'npm run format:check'),
  {
    name: 'test',
    covers: 'the quick test files, as an ordinary user whose temporary folder is behind a link',
    tasks: () => [vitest('test', '.ci/as-user npm test --')],
  },
  {
    name: 'slow-tests',
    covers: 'the files *.slow.test.ts',
    debian: SERVERS,
    tasks: () => [
      slowTests('simulation'),
      slowTests('commands'),
      slowTests('documents'),
      slowTests(undefined),
    ],
  },
  single('package', 'the tarball, installed and used in an empty project', 'node .ci/package.mjs'),
  single(
    'determinism',
    `one seed, one run: twice, after other seeds, in threads, and with Node ${OLDEST_NODE}`,
    `node .ci/determinism.mjs ${OLDEST_NODE}`,
  ),
  {
    name: 'campaigns',
    covers: 'at least seeds 1..4 of each scenario, and seed 1 of the stress scenarios',
    tasks: gateCampaigns,
  },
];

/**
 * The long jobs. Each should take at most 25 minutes on two cores.
 *
 * @type {readonly Job[]}
 */
export const LONG = [
  {
    name: 'fresh-cluster',
    covers:
      'fresh seeds for five minutes each: of the default scenario, of swarm, and of all other scenarios',
    inputs: CLUSTER,
    tasks: freshTasks,
  },
  {
    name: 'fresh-live',
    inputs: LIVE,
    covers:
      'fresh seeds for five minutes each: of the real controller and of lockstep/raft, with and without an operator',
    tasks: () =>
      ['controllers', 'members', 'operated-controllers', 'operated-members'].map((system) =>
        task(
          `fresh ${system}`,
          `npm run -s sim -- --system extensions/live/simulated/testing/${system}.ts --jobs 1 --no-shrink --require-complete --seeds ${firstFreshSeed()}.. --for ${FRESH_SECONDS}s`,
        ),
      ),
  },
  {
    name: 'known-bugs',
    inputs: CLUSTER,
    covers: 'the stored scenario of each known bug fails with the bug, and passes without it',
    tasks: () => [longTestTask('known bugs', longTestFiles('known-bugs'))],
  },
  {
    name: 'bugs-by-seeds',
    inputs: CLUSTER,
    covers:
      'for ten minutes: 200 seeds find each known bug, and 60 default seeds those of the default scenario',
    tasks: () => [longTestTask('bugs by seeds', longTestFiles('bugs-by-seeds'))],
  },
  {
    ...single(
      'centre',
      "a copy without extensions/: the types, the README's hash and the quick tests",
      'node .ci/centre.mjs',
    ),
    inputs: CLUSTER,
  },
  {
    name: 'correct-changes',
    inputs: CLUSTER,
    covers: 'each known correct change of core passes 20 default seeds',
    tasks: () => [longTestTask('correct changes', longTestFiles('correct-changes'))],
  },
  {
    name: 'outputs',
    inputs: CLUSTER,
    covers:
      "a property notices the corruption of each field of a controller's responses, events and log lines",
    tasks: () => [longTestTask('outputs', longTestFiles('outputs'))],
  },
  {
    name: 'kept-tests',
    inputs: [...CLUSTER, ...PROGRAMS, 'examples'],
    covers: 'the kept tests of 20 known bugs and of the examples: red with the bug, and complete without it',
    debian: DATABASES,
    tasks: () =>
      longTestFiles('kept-tests').map((file) => longTestTask(basename(file, '.long.test.ts'), [file])),
  },
  {
    name: 'versions',
    inputs: PROGRAMS,
    covers: `each example finds its bug, with the same hash with Node ${OLDEST_NODE}`,
    debian: DATABASES,
    tasks: () =>
      shards(2, (shard) => task(`versions ${shard}`, `node .ci/programs.mjs ${shard} ${OLDEST_NODE}`)),
  },
  {
    name: 'last-release',
    covers:
      "what the last release fails among the examples and the found bugs does not pass, and its controller joins a cluster; needs git's history",
    debian: [...DATABASES, 'haproxy'],
    tasks: () => [
      task('build the last release', 'node .ci/last-release.mjs build'),
      ...shards(2, (shard) => ({
        ...task(`last release ${shard}`, `node .ci/last-release.mjs ${shard}`),
        after: ['build the last release'],
      })),
      {
        ...longTestTask('mixed cluster', longTestFiles('mixed-cluster')),
        after: ['build the last release'],
      },
    ],
  },
  libraries('databases', 'the database packages'),
  libraries('others', 'the packages without a database'),
  {
    ...single(
      'libraries-servers',
      "the database tests with conda-forge's newer servers; needs micromamba",
      'node .ci/conda-servers.mjs',
    ),
    inputs: PROGRAMS,
    debian: DATABASES,
  },
  {
    name: 'live-bugs',
    inputs: LIVE,
    covers: 'the known bugs of the real controller and of lockstep/raft, each found within 200 seeds',
    tasks: () => [longTestTask('live bugs', longTestFiles('live-bugs'))],
  },
  {
    name: 'applications',
    inputs: PROGRAMS,
    covers: 'four published applications, started by npm start: log in, create, read back, same hash twice',
    debian: DATABASES,
    tasks: () =>
      ['vendure', 'next', 'node-red', 'verdaccio'].map((name) =>
        task(`application ${name}`, `node .ci/applications.mjs ${name}`),
      ),
  },
  {
    name: 'installation',
    covers: `one tarball, and git, with each package manager, Node ${OLDEST_NODE} and other versions of the peers; the manual in a new project`,
    debian: DATABASES,
    inputs: [...EVERY_PART, 'examples', 'docs', '.md'],
    tasks: installationTasks,
  },
  longTests(
    'packages',
    'the table of compatible packages, and the bugs found in published ones',
    ['table', 'found'],
    PROGRAMS,
  ),
  {
    ...goTests('benchmarks', 'a short round of each benchmark in the manual'),
    name: 'compatibility-benchmarks',
    inputs: [...EVERY_PART, 'dev/bench', '.md'],
    debian: LONG_TOOLS,
  },
  longTests(
    'search',
    'exhaustive search, and the known bugs that it and the step rules find',
    ['search', 'scenarios'],
    CLUSTER,
  ),
  longTests(
    'warnings',
    'correct examples are silent, broken ones are not, and each reason of a verdict has its program',
    ['quiet-or-broken', 'remedies'],
  ),
  longTests('check', 'check on services with known wrong and correct routes', ['check'], CHECK),
  longTests(
    'in-place',
    'check --in-place with each test runner, framework and SQL database',
    ['in-place'],
    CHECK,
  ),
  longTests('ordinary', 'check on correct ordinary services, and on their broken twins', ['ordinary'], CHECK),
  longTests('since', 'check --since against the full check, on generated changes', ['since'], CHECK),
  {
    name: 'mysql',
    inputs: CHECK,
    covers:
      "check --in-place on conda-forge's MySQL: the adapter, and the protection of originals; needs micromamba",
    tasks: mysqlTasks,
  },
  longTests('live', 'controllers and replicated services, real and simulated', ['live', 'clusters']),
  longTests(
    'procedures',
    "the manual's repairs, recoveries and changes of members, with real processes under load",
    ['procedures'],
  ),
  longTests('deployment', "operators' files mean the same to the simulation as to the real HAProxy", [
    'deployment',
  ]),
  {
    name: 'servers',
    covers: 'standbys, PgBouncer, Sentinel and HAProxy: 50 seeds each, the same in two processes',
    debian: SERVERS,
    tasks: () => [
      task('servers 1/2', 'node .ci/servers.mjs 1..50 standby pgbouncer'),
      task('servers 2/2', 'node .ci/servers.mjs 1..50 sentinel haproxy'),
      longTestTask('long tests balancer', longTestFiles('balancer')),
    ],
  },
  {
    name: 'mongodb',
    inputs: CHECK,
    covers:
      "conda-forge's MongoDB: its tests, and 50 seeds that are the same in two processes; needs micromamba",
    tasks() {
      // The tests install the driver that the systems use.
      const tests = longTestTask('long tests mongodb', longTestFiles('mongodb'));
      const runs = [
        task('mongodb alone', 'node .ci/servers.mjs 1..50 mongodb'),
        task('mongodb members', 'node .ci/servers.mjs 1..10 mongodb-members'),
      ];
      return withMongodb('mongodb', tests, runs);
    },
  },
  {
    name: 'failover',
    inputs: PROGRAMS,
    covers: 'failovers of MongoDB, PostgreSQL and Sentinel against real clusters; needs micromamba and root',
    debian: SERVERS,
    tasks: () => withMongodb('failover', longTestTask('failover', longTestFiles('failover')), []),
  },
  {
    ...goTests(
      'go',
      'Go programs as nodes, their system calls against Linux, and the example on hashicorp/raft',
    ),
    debian: ['postgresql'],
  },
  goTests(
    'go-servers',
    'the real etcd and NATS, published bugs of their older versions, and two of seaweedfs/raft',
    PROGRAMS,
  ),
  goTests(
    'consensus',
    'membership changes and transfers: known bugs of our Raft, and published ones of hashicorp/raft',
  ),
  goTests(
    'go-tests',
    "the tests of eight packages of Go's standard library, under `lockstep go test`",
    PROGRAMS,
  ),
  goTests(
    'oracle',
    "the simulated controllers' failovers and check-config's rules, against the real hashicorp/raft",
  ),
  {
    name: 'file-systems',
    inputs: PROGRAMS,
    covers: 'power losses of the simulated disk against ext4, XFS and btrfs: 1,000 sequences; needs root',
    debian: ['e2fsprogs', 'xfsprogs', 'btrfs-progs'],
    tasks: () => [longTestTask('file systems', longTestFiles('file-systems'))],
  },
  {
    name: 'differential',
    inputs: PROGRAMS,
    covers: 'PostgreSQL, MariaDB and Redis against real servers: 2,000 fresh scripts each',
    debian: ALL_DATABASES,
    tasks: () =>
      longTestFiles('differential').map((file) =>
        longTestTask(`differential ${basename(dirname(file))}`, [file]),
      ),
  },
  {
    name: 'first-screen',
    inputs: [...CLUSTER, ...PROGRAMS, 'examples'],
    covers: "40 known bugs, the examples and the bugs found in packages: each shrunk failure's first screen",
    debian: DATABASES,
    tasks: () =>
      longTestFiles('first-screen').map((file) =>
        longTestTask(`first screen ${basename(file, '.long.test.ts')}`, [file]),
      ),
  },
  {
    name: 'reports',
    covers: "the report of each known bug's stored scenario is written, and has the right cross",
    inputs: [...CLUSTER, 'dev/report-scores', 'dev/known-bugs/scenarios'],
    tasks: () => [task('reports', 'npm run score-reports')],
  },
  longTests(
    'gates',
    'gates find the documented bugs, and unusual configurations pass',
    ['gates', 'configurations'],
    [...EVERY_PART, 'examples', '.md'],
  ),
  longTests(
    'examples',
    'each example finds its bug, and passes once corrected; no secret leaks',
    ['examples', 'secrets'],
    [...EVERY_PART, 'examples'],
  ),
  longTests(
    'commands',
    'commands, queues and upgrades in real processes; the rest of programs and check',
    ['commands', 'programs'],
    [...EVERY_PART, 'examples', '.md'],
  ),
  {
    name: 'compatibility-rest',
    inputs: [...EVERY_PART, 'examples', 'docs', '.md'],
    covers: 'all other files *.long.test.ts, and the arm64 builds of the C libraries',
    debian: [...LONG_TOOLS, 'gcc-aarch64-linux-gnu', 'libc6-dev-arm64-cross'],
    tasks: () => [
      longTestTask('long tests rest', longTestFiles(undefined)),
      vitest('C libraries', 'npx vitest run --project slow extensions/programs/databases/shared/clock/'),
    ],
  },
];

/**
 * @param {string} name
 * @param {string} command
 * @returns {JobTask}
 */
function task(name, command) {
  const seconds = SECONDS[name];
  if (seconds === undefined) throw new Error(`SECONDS in .ci/jobs.mjs lacks the task ${name}`);
  return { name, command, seconds };
}

/**
 * Returns a job that consists of one task.
 *
 * @param {string} name
 * @param {string} covers
 * @param {string} command
 * @returns {Job}
 */
function single(name, covers, command) {
  return { name, covers, tasks: () => [task(name, command)] };
}

/**
 * @param {number} count
 * @param {(shard: string) => JobTask} taskOf gets `1/2`, then `2/2`
 */
function shards(count, taskOf) {
  return Array.from({ length: count }, (_, index) => taskOf(`${index + 1}/${count}`));
}

/**
 * @param {string} name
 * @param {string} command one that takes vitest's options
 * @returns {JobTask}
 */
function vitest(name, command) {
  const report = `build/ci/${name.replace(/\W+/g, '-')}.json`;
  const options = `--maxWorkers=1 --reporter=dot --reporter=json --outputFile.json=${report}`;
  return { ...task(name, `${command} ${options}`), report };
}

/**
 * @param {string} name
 * @param {string} covers
 * @param {readonly (keyof typeof LONG_TESTS)[]} groups
 * @returns {Job}
 */
function longTests(name, covers, groups, inputs = EVERY_PART) {
  const tasks = () => groups.map((group) => longTestTask(`long tests ${group}`, longTestFiles(group)));
  return { name: `compatibility-${name}`, covers, debian: LONG_TOOLS, inputs, tasks };
}

/**
 * Returns the job of a group of long tests that need Go.
 *
 * @param {keyof typeof LONG_TESTS} group
 * @param {string} covers
 * @returns {Job}
 */
function goTests(group, covers, inputs = EVERY_PART) {
  return {
    name: group,
    inputs,
    covers: `${covers}; needs Go 1.27, or else micromamba`,
    tasks() {
      const prefix = `build/ci/${group}`;
      const install = task(
        `install Go for ${group}`,
        `go version | grep -F ' go1.27' || micromamba create -y -q -p "$PWD/${prefix}" -c conda-forge go-nocgo=1.27`,
      );
      const tests = longTestTask(`long tests ${group}`, longTestFiles(group));
      const command = `PATH="$PWD/${prefix}/bin:$PATH" ${tests.command}`;
      return [install, { ...tests, command, after: [install.name] }];
    },
  };
}

/**
 * @param {keyof typeof SLOW_TESTS | undefined} group undefined: the files in no group
 */
function slowTests(group) {
  const files = testFiles('*.slow.test.ts', SLOW_TESTS, group);
  return vitest(`slow tests ${group ?? 'programs'}`, `npm run -s test:slow -- ${files.join(' ')}`);
}

/** Returns the tasks of the job `installation`, which share one tarball. */
function installationTasks() {
  const { name, version } = JSON.parse(readFileSync('package.json', 'utf8'));
  const pack = task('pack', 'npm pack --silent --pack-destination build/ci');
  const tasks = [
    ...['npm-11', 'npm-12', 'pnpm', 'yarn'].flatMap((manager) =>
      ['tarball', 'git'].map((way) =>
        task(`${way} with ${manager}`, `node .ci/package-managers.mjs ${manager} ${way}`),
      ),
    ),
    task(`package on Node ${OLDEST_NODE}`, `node .ci/package.mjs ${OLDEST_NODE}`),
    task('peer versions', 'node .ci/peer-versions.mjs'),
    longTestTask('long tests manual', longTestFiles('manual')),
    ...goTests('installed', '').tasks(),
  ];
  return [
    pack,
    task('sources without a bundle', 'node .ci/sources.mjs'),
    ...tasks.map((each) => ({
      ...each,
      command: `export TARBALL="$PWD/build/ci/${name}-${version}.tgz"; ${each.command}`,
      after: [pack.name, ...(each.after ?? [])],
    })),
  ];
}

function mysqlTasks() {
  const prefix = '$PWD/build/ci/mysql';
  const install = task(
    'install MySQL',
    `micromamba create -y -q -p "${prefix}" -c conda-forge mysql-server=9`,
  );
  const files = 'extensions/check/in-place/databases/mariadb/ extensions/check/in-place/mariadb.';
  const command = `MYSQLD="${prefix}/bin/mysqld" npx vitest run --project slow --project long ${files}`;
  return [install, { ...vitest('tests on MySQL', command), after: [install.name] }];
}

/**
 * @param {string} name
 * @param {readonly string[]} files
 */
function longTestTask(name, files) {
  // Without file arguments, vitest would run every long test.
  if (files.length === 0) throw new Error(`${name}: no files`);
  return vitest(name, `npx vitest run --project long ${files.join(' ')}`);
}

/**
 * Returns the tasks of a job that needs MongoDB: its installation, then `first`, and then the `others`.
 *
 * @param {string} job
 * @param {JobTask} first
 * @param {readonly JobTask[]} others
 */
function withMongodb(job, first, others) {
  const prefix = `$PWD/build/ci/${job}`;
  const install = task(
    `install MongoDB for ${job}`,
    `micromamba create -y -q -p "${prefix}" -c conda-forge mongodb=8.0`,
  );
  const withServer = (/** @type {JobTask} */ each, /** @type {JobTask} */ before) => ({
    ...each,
    command: `PATH="$PATH:${prefix}/bin" ${each.command}`,
    after: [before.name],
  });
  return [install, withServer(first, install), ...others.map((each) => withServer(each, first))];
}

/** @param {string | undefined} group a key of {@link LONG_TESTS}; undefined: the files in no group */
function longTestFiles(group) {
  return testFiles('*.long.test.ts', LONG_TESTS, group);
}

/**
 * @param {string} pattern
 * @param {Record<string, readonly string[]>} groups the path prefixes of each group
 * @param {string | undefined} group undefined: the files in no group
 */
function testFiles(pattern, groups, group) {
  const prefixes = Object.entries(groups)
    .flatMap(([name, paths]) => paths.map((path) => ({ name, path })))
    .sort((a, b) => b.path.length - a.path.length);
  const groupOf = (/** @type {string} */ file) => prefixes.find(({ path }) => file.startsWith(path))?.name;
  const files = git('ls-files', '--cached', '--others', '--exclude-standard', pattern).split('\n');
  return files.filter((file) => groupOf(file) === group);
}

/**
 * @param {'databases' | 'others'} kind
 * @param {string} which
 * @returns {Job}
 */
function libraries(kind, which) {
  const install = task(
    'install libraries',
    'node extensions/programs/compatibility/install.mjs build/ci/libraries',
  );
  const runs = task(`libraries ${kind}`, `node .ci/libraries.mjs ${kind} ${OLDEST_NODE}`);
  return {
    name: `libraries-${kind}`,
    inputs: PROGRAMS,
    covers: `${which}: 50 seeds each, and five that are the same with Node ${OLDEST_NODE}`,
    ...(kind === 'databases' && { debian: ALL_DATABASES }),
    tasks: () => [install, { ...runs, after: [install.name] }],
  };
}

/** Returns the tasks of the job `fresh-cluster`. Each campaign runs as many seeds as its time allows. */
function freshTasks() {
  const others = scenarios().filter((name) => name !== 'chaos' && name !== 'swarm');
  const timed = (/** @type {string} */ name, /** @type {readonly string[]} */ names) => {
    const seconds = Math.floor(FRESH_SECONDS / names.length);
    const each = names.map((scenario) => `${scenario}:${range(firstFreshSeed(), 100_000)}:${seconds}`);
    return task(name, `node .ci/campaigns.mjs ${each.join(' ')}`);
  };
  return [timed('fresh chaos', ['chaos']), timed('fresh swarm', ['swarm']), timed('fresh scenarios', others)];
}

/**
 * Returns the gate's campaigns, in two tasks. There are only two, because V8 needs several seconds to optimise the
 * simulator in each process.
 */
function gateCampaigns() {
  const countOf = (/** @type {string} */ name) =>
    name.startsWith('stress') ? 1 : (MIN_SEEDS.get(name) ?? 4);
  const all = scenarios().map((name) => `${name}:${range(1, countOf(name))}`);
  return shards(2, (shard) =>
    task(`campaigns ${shard}`, `node .ci/campaigns.mjs ${shardOf(all, shard).join(' ')}`),
  );
}

/**
 * @param {number} first
 * @param {number} count
 */
function range(first, count) {
  return `${first}..${first + count - 1}`;
}

function scenarios() {
  return readdirSync('scenarios')
    .flatMap((file) => /^(.+)\.yaml$/.exec(file)?.[1] ?? [])
    .sort();
}

/** Derives the first seed from the commit hash, so that each commit tests different seeds. */
function firstFreshSeed() {
  return Number.parseInt(git('rev-parse', 'HEAD').slice(0, 12), 16);
}

/**
 * Runs git, and returns its output.
 *
 * @param {string[]} args
 */
export function git(...args) {
  return execFileSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 28 }).trim();
}
