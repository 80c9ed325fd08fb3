import { z } from 'zod';

/**
 * The schema of a seed. All schemas in this file are strict, so a missing or extra field in `--json` fails a
 * test.
 */
const seed = z.union([z.int().min(0), z.string().min(1)]);
const hash = z.string().regex(/^[0-9a-f]{16}$/);
const kind = z.enum(['always', 'eventually', 'sometimes']);
const status = z.enum(['held', 'violated', 'not-exercised']);
const count = z.int().min(0);

const share = z.strictObject({ n: count, right: count, share: z.number().min(0).max(1) });
const summary = z.strictObject({
  n: count,
  min: z.number(),
  p50: z.number(),
  p99: z.number(),
  max: z.number(),
  mean: z.number(),
});
const measures = z.record(
  z.string().regex(/^([a-z][A-Za-z0-9]*|answers with .+)$/),
  z.union([summary, share]),
);

const violation = z.strictObject({
  property: z.string(),
  atMs: z.number().min(0),
  node: z.string().nullable(),
  message: z.string(),
  versions: z.record(z.string(), z.enum(['old', 'next', 'unmigrated', 'migrating', 'migrated'])).optional(),
  clues: z.array(z.strictObject({ label: z.string(), lines: z.array(z.string()) })).optional(),
});
const accepted = z.strictObject({
  runs: count,
  endedRuns: count,
  failures: z.array(
    z.strictObject({ failure: z.string(), reason: z.string(), runs: count, firstSeed: seed.optional() }),
  ),
});
const plan = z.strictObject({ faults: count, shrunkFaults: count.optional(), skipped: count.optional() });
const files = z.strictObject({
  trace: z.string().optional(),
  report: z.string().optional(),
  page: z.string().optional(),
});
const kept = z.strictObject({
  scenario: z.string(),
  test: z.string(),
  command: z.string(),
  install: z.string().optional(),
});
const shrunk = z.strictObject({
  scenario: z.string(),
  seed,
  trace: z.string(),
  report: z.string(),
  faults: count,
  requests: count,
  nodes: count,
  clients: count,
  violation,
  runs: count,
  realMs: count,
  ending: z.enum(['nothing-left', 'out-of-time', 'out-of-work', 'interrupted']),
  robustness: z.strictObject({ runs: count, seeds: count, timings: count, percent: count }).optional(),
  kept: kept.optional(),
});
const property = z.strictObject({
  id: z.string(),
  requirements: z.array(z.string()),
  kind,
  status,
  exercised: count,
  excused: z
    .array(
      z.strictObject({
        effect: z.enum(['exempt', 'undecided']),
        cause: z.string(),
        checks: count,
        longestMs: z.number().min(0).optional(),
        seedOfLongest: z.union([z.number(), z.string()]).optional(),
      }),
    )
    .optional(),
  exemptions: z
    .array(
      z.strictObject({
        cause: z.string(),
        nodes: z.array(z.string()).min(1),
        seen: z.string(),
        atMs: z.number().min(0),
        durationMs: z.number().min(0),
        obligation: z.string(),
        deadlineMs: z.number().optional(),
      }),
    )
    .optional(),
});

const checklist = z.array(
  z.strictObject({
    title: z.string().min(1),
    property: z.string(),
    status: z.enum([...status.options, 'undecided']),
    figure: z.string(),
    exemption: z.string().optional(),
    supports: z.string().optional(),
    violations: z.array(z.strictObject({ property: z.string(), runs: z.int().min(1) })),
    measure: z.string().optional(),
    limit: z.number().optional(),
  }),
);

const outage = z.strictObject({
  fromMs: z.number().min(0),
  ms: z.number().min(0),
  fault: z
    .strictObject({ name: z.string().min(1), atMs: z.number().min(0), outlastedByMs: z.number().min(0) })
    .optional(),
});
const recovery = z.strictObject({
  fromMs: z.number().min(0),
  ms: z.number().min(0),
  complete: z.boolean(),
  fault: z.strictObject({ name: z.string().min(1), atMs: z.number().min(0) }),
});
const served = z.strictObject({
  asked: z.int().min(1),
  served: count,
  p50Ms: z.number().min(0).optional(),
  p99Ms: z.number().min(0).optional(),
});
const service = served.extend({
  reads: served.optional(),
  writes: served.optional(),
  outages: z.strictObject({ times: z.int().min(1), longest: outage, all: z.array(outage).min(1) }).optional(),
  recovery: recovery.optional(),
  worst: z
    .strictObject({
      clients: z.array(z.string()).min(1),
      withinMs: z.number().min(0),
      late: z.number().min(0).max(1),
      lateOfOthers: z.number().min(0).max(1),
    })
    .optional(),
  slowest: outage.extend({ client: z.string().min(1) }).optional(),
  clients: z
    .array(served.extend({ client: z.string().min(1) }))
    .min(2)
    .optional(),
});
const absence = z.strictObject({ server: z.string().min(1), times: z.int().min(1), ms: z.number().min(0) });
const remark = {
  key: z.string().min(1).optional(),
  isAssertion: z.literal(true).optional(),
  kind: z.string().min(1),
  text: z.string().min(1),
  times: z.int().min(1).optional(),
};
const nonMemberStatus = z.enum(['removed', 'never-joined']);

const outcomes = {
  tried: z.int().min(1),
  succeeded: count,
  failures: z.array(z.strictObject({ reason: z.string().min(1), first: z.string(), times: z.int().min(1) })),
};

const servedCount = z.strictObject({
  asked: count,
  served: count,
  excluded: z.record(z.string(), z.int().min(1)).optional(),
  causes: z
    .array(
      z.strictObject({
        cause: z.string().min(1),
        setting: z.string().min(1).optional(),
        times: z.int().min(1),
        firstSeed: z.union([z.int(), z.string()]).optional(),
      }),
    )
    .min(1)
    .optional(),
  failures: z
    .array(
      z.strictObject({
        reason: z.string().min(1),
        times: z.int().min(1),
        firstSeed: z.union([z.int(), z.string()]).optional(),
      }),
    )
    .min(1)
    .optional(),
});

const evidence = {
  observed: z.array(z.string()).optional(),
  undecided: z.array(z.string()).optional(),
  acceptable: z.array(z.string()).optional(),
  features: z
    .array(z.strictObject({ name: z.string().min(1), runs: count }))
    .min(1)
    .optional(),
  activity: z
    .array(
      z.strictObject({
        name: z.string().min(1),
        times: z.int().min(1),
        failed: count.optional(),
        maxMs: z.number().optional(),
        measure: z.string().min(1).optional(),
      }),
    )
    .min(1)
    .optional(),
  expectedService: z
    .strictObject({ condition: z.string(), expected: servedCount, inOutages: servedCount })
    .optional(),
  vacuous: z.array(z.string().min(1)).min(1).optional(),
  attempts: z
    .array(
      z.strictObject({
        kind: z.enum(['requests', 'operations', 'connections']),
        hasAuthenticated: z.literal(true).optional(),
        ...outcomes,
        alike: z
          .array(z.strictObject({ what: z.string().min(1), ...outcomes }))
          .min(1)
          .optional(),
      }),
    )
    .min(1)
    .optional(),
  programs: z
    .array(
      z.strictObject({
        node: z.string().min(1),
        starts: z.int().min(1),
        ends: count,
        runs: z.int().min(1),
        endedRuns: count,
        neverStarted: z.strictObject({ log: z.array(z.string()) }).optional(),
        lastError: z.strictObject({ message: z.string(), place: z.string().nullable() }).nullable(),
      }),
    )
    .min(1)
    .optional(),
};

/** The schema of the `--json` output of a run or a replay. */
export const runDocumentSchema = z.strictObject({
  ...evidence,
  schema: z.literal(1),
  scenario: z.string(),
  seed,
  verdict: z.enum(['passed', 'violated', 'incomplete', 'vacuous']),
  outcome: z.enum(['passed', 'violated', 'incomplete', 'vacuous']),
  complete: z.boolean(),
  virtualMs: z.number().min(0),
  events: count,
  hash,
  nodes: count,
  checklist,
  properties: z.array(property.extend({ undecided: z.string().optional() })),
  measures,
  violation: violation.optional(),
  plan,
  recheck: z
    .strictObject({
      property: z.string(),
      recordedSimulator: z.string().nullable(),
      simulator: z.string(),
      go: z.strictObject({ recorded: z.string(), current: z.string() }).optional(),
      runs: count,
      decided: count,
      reproduced: z.boolean(),
      failedIn: z
        .enum(['nearby', 'original', 'addedFault', 'largerClusters', 'otherLengths', 'variants', 'newPlans'])
        .optional(),
      withFaults: count,
      origin: z
        .strictObject({
          variants: count,
          addedFault: count,
          newPlans: count.optional(),
          largerClusters: count.optional(),
          maxNodes: count.optional(),
          otherLengths: count.optional(),
          decided: count,
          isServing: z.boolean(),
        })
        .optional(),
      newSeeds: z.strictObject({ command: z.string(), oneIn: count }).optional(),
      obstacle: z.string().optional(),
      otherProperty: z.string().optional(),
      before: z.strictObject({ failures: count, runs: count }).optional(),
    })
    .optional(),
  refusedRequests: z
    .array(
      z.strictObject({
        request: z.string(),
        reason: z.string(),
        found: z.string().min(1),
        remedy: z.string().min(1),
        atMs: z.number().min(0),
        times: z.int().min(1),
      }),
    )
    .min(1)
    .optional(),
  nonMembers: z
    .array(
      z.strictObject({
        node: z.string(),
        status: nonMemberStatus,
        found: z.string().min(1),
        remedy: z.string().min(1),
      }),
    )
    .min(1)
    .optional(),
  unservedOperations: z
    .strictObject({
      asked: z.int().min(1),
      unserved: z.int().min(1),
      reason: z.string(),
      times: z.int().min(1),
      unknownWrites: z.int().min(1).optional(),
    })
    .optional(),
  outage: outage.optional(),
  accepted: accepted.optional(),
  remarks: z
    .array(
      z.strictObject({
        ...remark,
        reason: z.string().min(1).optional(),
        remedy: z.string().min(1).optional(),
      }),
    )
    .min(1)
    .optional(),
  service: service.optional(),
  absences: z.array(absence).min(1).optional(),
  paused: z.array(absence).min(1).optional(),
  cutOff: z.array(absence).min(1).optional(),
  down: z
    .strictObject({
      servers: z.array(z.string()).min(1),
      hasMajority: z.boolean(),
      counts: z.strictObject({ running: z.number(), total: z.number() }).optional(),
    })
    .optional(),
  shrunk: shrunk.optional(),
  kept: kept.optional(),
  files,
});

/** The schema of the `--json` output of a campaign. */
export const campaignDocumentSchema = z.strictObject({
  ...evidence,
  schema: z.literal(1),
  scenario: z.string(),
  seeds: z.strictObject({ from: count, to: count, done: count }),
  verdict: z.enum(['passed', 'violated', 'incomplete', 'vacuous', 'interrupted']),
  outcome: z.enum(['passed', 'violated', 'incomplete', 'vacuous', 'interrupted']),
  complete: z.boolean(),
  end: z.enum(['interrupted', 'broken-off']).optional(),
  hash,
  eventsPerSecond: z.number().min(0),
  virtualPerReal: z.number().min(0),
  checklist,
  properties: z.array(
    property.extend({
      runs: count,
      undecidedRuns: count.optional(),
      firstUndecided: z.strictObject({ seed, reason: z.string(), remedy: z.string().optional() }).optional(),
    }),
  ),
  failures: z.array(
    z.strictObject({ seed, violation, events: count, plan, shrunk: shrunk.optional(), files }),
  ),
  moreFailures: count.optional(),
  accepted: accepted.optional(),
  distinct: z
    .array(
      z.strictObject({
        signature: z.string(),
        property: z.string(),
        failures: count,
        firstSeed: seed,
        seedsToConfirm: count,
      }),
    )
    .optional(),
  measures,
  seedsOfMax: z.record(z.string(), seed).optional(),
  page: z.string().optional(),
  skipped: z.strictObject({ items: count, runs: count }).optional(),
  refusedRequests: z
    .array(
      z.strictObject({ request: z.string(), reason: z.string(), times: count, runs: count, firstSeed: seed }),
    )
    .min(1)
    .optional(),
  nonMembers: z
    .array(z.strictObject({ status: nonMemberStatus, nodes: count, runs: count, firstSeed: seed }))
    .min(1)
    .optional(),
  unservedOperations: z
    .strictObject({ asked: count, unserved: count, runs: z.int().min(1), firstSeed: seed })
    .optional(),
  remarks: z
    .array(
      z.strictObject({
        ...remark,
        remedy: z.string().min(1).optional(),
        runs: z.int().min(1),
        firstSeed: seed,
      }),
    )
    .min(1)
    .optional(),
  outages: z.strictObject({ runs: z.int().min(1), longest: outage.extend({ seed }) }).optional(),
  recovery: recovery.extend({ seed }).optional(),
});

const listed = z.strictObject({
  id: z.string(),
  summary: z.string(),
  requirements: z.array(z.string()).optional(),
  kind: kind.optional(),
});

/** The schema of the output of `list --json`. */
export const listDocumentSchema = z.strictObject({
  schema: z.literal(1),
  scenarios: z.array(listed).optional(),
  properties: z.array(listed).optional(),
  mutants: z.array(listed).optional(),
});

const scalar = z.union([z.string(), z.number(), z.boolean(), z.null()]);

/** The schema of the output of `check-history --json`. */
export const historyDocumentSchema = z.strictObject({
  schema: z.literal(1),
  verdict: z.enum(['linearizable', 'not-linearizable', 'unknown', 'vacuous']),
  operations: count,
  ms: z.number().min(0),
  window: z
    .array(
      z.strictObject({
        process: z.union([z.string(), z.number()]),
        f: z.enum(['read', 'write', 'cas', 'get', 'put', 'append']),
        key: z.union([z.string(), z.number()]).optional(),
        value: z.union([scalar, z.tuple([scalar, scalar])]),
        result: z.boolean().optional(),
        type: z.enum(['ok', 'info']),
        invoked: z.int().min(1),
        answered: z.int().min(1).optional(),
        culprit: z.literal(true).optional(),
      }),
    )
    .min(1)
    .optional(),
  windowMayBeSmaller: z.literal(true).optional(),
  linearizableFrom: scalar.optional(),
  windowLinearizableFrom: scalar.optional(),
});

/** The schema of the `--json` output of an error. */
export const errorDocumentSchema = z.strictObject({
  schema: z.literal(1),
  error: z.strictObject({
    kind: z.enum([
      'usage',
      'system',
      'configuration',
      'scenario',
      'trace',
      'history',
      'output',
      'divergence',
      'nondeterminism',
      'interrupted',
      'internal',
    ]),
    message: z.string().min(1),
    file: z.string().optional(),
    line: z.int().min(1).optional(),
    column: z.int().min(1).optional(),
    errors: z
      .array(z.strictObject({ message: z.string().min(1), line: z.int().min(1), column: z.int().min(1) }))
      .min(1)
      .optional(),
  }),
});
