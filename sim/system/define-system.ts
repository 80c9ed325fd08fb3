import { findingsObserver } from '../runs/results/observers.ts';
import { definitionAudit } from './audit/definition-audit.ts';
import { HOUR } from '../primitives/clock/duration.ts';
import { MINUTE } from '../primitives/clock/micros.ts';
import type { Micros } from '../primitives/clock/micros.ts';
import { simplerClusterInputs } from '../consensus/acceptance/steps.ts';
import { operationsOf } from '../consensus/declaration.ts';
import { isPlannedOperation } from '../consensus/operations.ts';
import { afterCustomGenerator } from '../consensus/plans/cluster-inputs.ts';
import { isOwnRequest } from '../consensus/plans/declared-requests.ts';
import { withConsensusHeadlines } from '../consensus/properties/headlines.ts';
import type { Calibration, ProgramProfile } from '../runs/input/calibration.ts';
import {
  drawnFaults,
  excludesFault,
  hasPattern,
  isList,
  namesFault,
  serviceFaults,
  sparesClients,
  trialKinds,
} from '../runs/input/drawn-faults.ts';
import { differingDefaults, settingsOf, smallerSettings } from '../runs/input/settings.ts';
import type { DeclaredSettings, SettingValues, Settings, StatedSettings } from '../runs/input/settings.ts';
import { withNetwork } from '../runs/input/stated-network.ts';
import type { SystemInput } from '../runs/input/system-input.ts';
import {
  isIntenseSeed,
  recoveryNeededBy,
  withProfile,
  withShortRecovery,
  withWorkloads,
} from '../runs/input/workload.ts';
import { deliveryOfRequests } from '../checks/invariants/delivery.ts';
import { completionOfDeployment } from '../checks/invariants/deployment-steps.ts';
import { withKnownHooks } from '../checks/invariants/known-hooks.ts';
import type { ProcessTypes } from '../primitives/process/process.ts';
import { acceptedProperty, validateAcceptedProperties } from '../checks/property/accepted-failure.ts';
import type { AcceptedFailure } from '../checks/property/accepted-failure.ts';
import { SpecError } from '../world/spec/spec-check.ts';
import { BUILT_IN } from '../checks/property/built-in.ts';
import { withHeadlines } from '../checks/property/headline.ts';
import type { PropertyFamily, PropertyInfo } from '../checks/property/property.ts';
import { streams } from '../primitives/random/streams.ts';
import type { RunObserver } from '../runs/results/system-run.ts';
import { ANY_CLIENT } from '../checks/service/client-waits.ts';
import { objectiveFamily } from '../checks/service/objective-family.ts';
import { isObjectiveId, objectiveProperties } from '../checks/service/objectives.ts';
import { changeOf } from '../world/state/simulated-node.ts';
import { DEFAULT_DURATION, DEFAULT_RECOVERY, normalize } from './definition/normal-definition.ts';
import { headlineReferenceError } from './definition/check-headlines.ts';
import { createConfigurer } from './definition/configured-system.ts';
import type { ConfiguredSystem } from './definition/configured-system.ts';
import { CustomInputs } from './definition/custom-inputs.ts';
import type { CommonScenario, SystemWithForm } from './definition/scenario-form.ts';
import { strictly } from './definition/strict-run.ts';
import type { DefinedSystem, SystemParts } from './definition/system-definition.ts';
import { systemWithForm } from './definition/system-with-form.ts';
import { withDeployment } from './generate/generate-deployment.ts';
import { withEpisodes } from './generate/generate-episodes.ts';
import { profileFor } from './generate/unprofiled-nodes.ts';
import { generateInput } from './generate/generate-input.ts';
import { laggingReplicaFaults } from './generate/lagging-replica.ts';
import { TimerObserver } from './generate/observed-timers.ts';
import type { ObservedTimer } from '../runs/input/pacing-timers.ts';
import { withRounds } from './generate/rounds.ts';
import { faultsAmong, restrictToNodes } from './generate/present-nodes.ts';
import { serviceFaultsOf, withStatesOf } from './generate/service-faults.ts';
import { SLOWEST_DATA_CENTER, afterStartup, asService } from './generate/service-input.ts';
import type { Pattern } from '../runs/input/drawn-faults.ts';
import type { CheckedRequests, LiteralRequests } from './definition/checked-requests.ts';

/** The longest time for which a run waits for programs to recover, unless the system states its `recovery`. */
const MAX_RECOVERY = 60 * MINUTE;
/** How far such a wait may then move the clocks ahead. */
const MAX_CLOCK_JUMP = 24 * HOUR;

/** What an input is drawn for. */
interface Purpose {
  /** Null skips `asService` and the stages of the startup. */
  readonly calibration: Calibration | null;
  /** Leaves out the defaults that would change the plans of stored scenario files. */
  readonly isForFile: boolean;
  /** Leaves out the rounds, for which the processes would have to run first. */
  readonly isSample?: true;
}

/** A scenario file keeps its plan when its service gets faster or slower, and when Lockstep gains default faults. */
const FOR_FILE = { calibration: null, isForFile: true };

/**
 * Defines a system: nodes, workload, faults and properties. Export it by default to run it with
 * `--system FILE`, or pass it to `gate` in a test.
 *
 * ```ts
 * export default defineSystem({
 *   nodes: { a: member, b: member, ann: { process: client, group: 'client' } },
 *   properties: [always('at most one holder', (world) => holdersIn(world).length <= 1)],
 * });
 * ```
 *
 * @throws {TypeError} if the definition is invalid
 */
export function defineSystem<
  const S extends DeclaredSettings = Settings,
  Nodes = unknown,
  Requests extends LiteralRequests = LiteralRequests,
>(
  parts: SystemParts<S> & {
    readonly nodes: Nodes;
    readonly requests?: (Requests | object) & NoInfer<CheckedRequests<Nodes, Requests>>;
  },
): DefinedSystem;
/** Defines a system with its own scenario file format. */
export function defineSystem<
  T extends ProcessTypes,
  S extends CommonScenario = never,
  I extends SystemInput = SystemInput,
  C = unknown,
>(
  parts: SystemWithForm<T, S, I, C>,
  // Without a form, this signature does not match in its number of arguments, so errors are about the first one alone.
  ...none: [S] extends [never] ? [never] : []
): DefinedSystem;
export function defineSystem(
  parts: SystemParts | SystemWithForm<ProcessTypes, CommonScenario, SystemInput, unknown>,
  ..._none: readonly never[]
): DefinedSystem {
  if ('form' in parts) return systemWithForm(parts);
  const definition = normalize(parts);
  const { duration, settings = {}, diskModel, objectives, network } = definition;
  const configured = createConfigurer(definition);
  // The system when no setting is stated. A run gets its own from `configured(input.settings)`.
  const standard = configured(settingsOf(settings, {}, () => streams(0).stream('generate/settings')));
  const faults = drawnFaults(definition.faults, definition.atMost);
  const { programs, names } = standard;
  const [program] = programs;
  // The loader of programs sets `behavior` through `learn`, and then `currentCalibration` through
  // `calibrate`. Both affect what a seed generates, and `sampleRequests` is drawn before either is set.
  let behavior: ProgramProfile = { delays: [], syncing: [] };
  const isService = standard.databases.length > 0 || programs.some(({ isClient }) => isClient === true);
  const generator = serviceFaultsOf(programs);
  const systemFor: ConfiguredSystem['systemFor'] = (input) =>
    withStatesOf(generator, configured(input.settings).systemFor(input), input.plan);
  const own = new CustomInputs(definition, systemFor);
  let onBuild: ((nodes: ConfiguredSystem['specs']) => void) | null = null;
  let currentCalibration: Calibration | null = null;
  // A system that has chosen another length or limit, or has objectives, has not planned for minutes of outage.
  const lengthensOutages = (length: Micros): boolean =>
    namesFault(definition.faults, 'longOutage') ||
    (length === DEFAULT_DURATION &&
      (definition.recovery === 'auto' || definition.recovery === DEFAULT_RECOVERY) &&
      objectives === undefined);
  const timerObserver = new TimerObserver((values) => {
    const input = own.applyGenerator(draw({ ...FOR_FILE, isSample: true }, 'calibration', duration, values));
    return { system: systemFor(input), input };
  });
  const timersForRounds = (values: SettingValues = {}): readonly ObservedTimer[] => {
    const system = configured(values);
    // The members of a declared cluster get faults that are aimed at their roles.
    const isPlain = system.programs.length === 0 && system.cluster === null;
    const hasRounds = isPlain && system.members.length > 1 && hasPattern(definition.faults, 'rounds');
    return hasRounds ? timerObserver.timersWith(values) : [];
  };
  // Generates a seed's input in stages, each of which takes the result of the one before. `statedLength`
  // replaces the system's `duration`.
  const draw = (
    { calibration, isForFile, isSample }: Purpose,
    seed: number | string,
    statedLength?: Micros,
    stated: StatedSettings = {},
  ): SystemInput => {
    const length = statedLength ?? duration;
    const random = streams(seed);
    const values = settingsOf(settings, stated, (name) => random.stream(`generate/settings/${name}`));
    const system = configured(values);
    const { names: nodes, members, clients, requests } = system;
    const properties = system.properties.filter(
      (each) => !isForFile || !system.unplannedDefaults.includes(each),
    );
    const shortest = definition.recovery === 'auto' ? DEFAULT_RECOVERY : definition.recovery;
    const recovery = Math.max(shortest, recoveryNeededBy(properties));
    const wait =
      recovery === definition.recovery
        ? { maxRecovery: recovery }
        : { maxRecovery: MAX_RECOVERY, maxClockJump: MAX_CLOCK_JUMP };
    const span = { chaos: length, recovery, ...(programs.length > 0 && wait) };
    const profiled = calibration?.habits ?? behavior;
    const known = isForFile ? profiled : profileFor(profiled, system);
    const choices = {
      nodes,
      members,
      clients,
      sparesClients: sparesClients(definition.faults),
      faults,
      requests,
      span,
      programs: programs.length > 0 ? known : null,
    };
    const replicas = members.filter((name) => known.syncing.includes(name));
    const lag = laggingReplicaFaults(seed, { replicas, faults, chaos: length });
    const has = (pattern: Pattern): boolean =>
      (isForFile ? namesFault : hasPattern)(definition.faults, pattern);
    const independent = generateInput(seed, choices);
    const drawn = withRounds(
      lag === null ? independent : { ...independent, plan: { ...independent.plan, faults: lag } },
      {
        ...choices,
        network,
        // A custom generator may keep these faults, and replace the network.
        mayRedeliver: definition.generate === undefined && !excludesFault(definition.faults, 'redeliver'),
        timers: () => (isSample === true || !has('rounds') ? [] : timersForRounds(values)),
      },
    );
    const deployed = withDeployment(
      calibration === null ? drawn : asService(drawn, system, calibration),
      system,
      definition.isFaultless ? ['upgrade'] : faults,
    );
    const withRequests = withWorkloads(deployed, properties, {
      nodes: system.nodes,
      habits: known,
      isIntense: !isForFile && isIntenseSeed(seed),
    });
    const { servers, databases } = system;
    const { promptKinds } = behavior;
    // Objectives and the acceptance phase of a cluster need their traffic.
    const mayBeSparse = !isForFile && objectives === undefined && system.cluster === null;
    const workloads = properties.flatMap(({ workload }) => workload?.key ?? []);
    const ofService = {
      servers,
      databases,
      calibration,
      general: faults,
      connecting: known.connecting ?? [],
      outageTargets: hasPattern(definition.faults, 'powerOutage')
        ? [...known.syncing, ...(known.changing ?? [])]
        : [],
      instances: has('restartAll') ? system.instances : [],
      ...(has('pauseInCallback') && { clockRereads: known.clockRereads }),
      delays: known.delays,
      trialKinds: system.cluster === null ? trialKinds(definition.faults) : [],
      replicas: system.instances,
      hasOverload: has('overload'),
      hasLongOutages: has('longOutage'),
      // The members of a declared cluster get faults that are aimed at their roles.
      dependencies:
        system.cluster === null ? servers.filter((node) => known.dependencies?.includes(node)) : [],
      mayKill:
        serviceFaults(definition.faults, true).includes('kill') ||
        namesFault(definition.faults, 'longOutage'),
      mayLengthen: lengthensOutages(length),
      kinds: serviceFaults(definition.faults, calibration !== null),
      ...(mayBeSparse && promptKinds !== undefined && { sparseTraffic: { workloads, promptKinds } }),
      repeatable: nodes.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body }))),
    };
    const faulty = generator.withConnectionFaults(
      lag === null ? withEpisodes(withRequests, { servers, faults, habits: known }) : withRequests,
      ofService,
    );
    const started =
      calibration === null
        ? faulty
        : generator.withStartupFaults(afterStartup(faulty, calibration), ofService);
    const aimed = generator.withBlackhole(generator.withWindows?.(started, ofService) ?? started, ofService);
    const tried = generator.withTrials?.(aimed, ofService) ?? aimed;
    const mayEndEarly = calibration !== null && mayBeSparse && definition.recovery === 'auto';
    const whole = mayEndEarly ? withShortRecovery(tried, properties) : tried;
    const profile = { ...withNetwork(whole.profile, network), ...(programs.length > 0 && { diskModel }) };
    const input = {
      ...whole,
      // The profiled run may have had other settings, and so nodes that this one lacks.
      plan: { ...whole.plan, faults: faultsAmong(whole.plan.faults, nodes) },
      profile,
      ...(definition.settings !== undefined && { settings: values }),
      ...(objectives !== undefined && { objectives }),
    };
    if (isForFile || system.cluster === null) return input;
    return system.cluster.aim(input, {
      kinds: faults,
      isListed: isList(definition.faults),
      hasPattern: lag !== null,
      mayEndEarly: statedLength === undefined,
      statesLoss: network.loss !== undefined,
    });
  };
  const customized = (drawn: SystemInput): SystemInput =>
    afterCustomGenerator(drawn, own.applyGenerator(drawn));
  const generate: DefinedSystem['generate'] = (seed, length, stated, isForFile = false) =>
    customized(
      draw(isForFile ? FOR_FILE : { calibration: currentCalibration, isForFile }, seed, length, stated),
    );
  const sampleRequests = PROBE_SEEDS.flatMap((seed) =>
    customized(draw({ calibration: null, isForFile: false, isSample: true }, seed)).plan.requests.map(
      ({ body }) => body,
    ),
  ).filter((body) => !isPlannedOperation(body));
  const ofRequests =
    sampleRequests.length > 0
      ? [...(program?.requestProperties?.(sampleRequests) ?? []), deliveryOfRequests]
      : [];
  // The programs of other settings are loaded only by their first run, and later runs must check the same properties.
  const propertiesOfPrograms = (system: ConfiguredSystem): readonly PropertyFamily<ProcessTypes>[] =>
    system === standard
      ? [...new Set(programs.flatMap((process) => process.properties?.() ?? []))]
      : system.propertiesBeforeLoad;
  // Computed on demand, because some properties depend on the programs' code, which is loaded later.
  const familiesOf = (system: ConfiguredSystem): readonly PropertyFamily<ProcessTypes>[] => [
    ...system.properties.map((property) => withProfile(property, behavior)),
    ...system.programs.flatMap(({ invariants = [] }) => invariants),
    ...propertiesOfPrograms(system),
    ...generator.blackholeFamilies(namesFault(definition.faults, 'blackhole')),
    ...(generator.workFamilies ?? []),
    ...ofRequests,
    ...(system.specs.some((spec) => changeOf(spec) !== null) ? [completionOfDeployment] : []),
  ];
  const formatters = { ...program?.words, ...standard.cluster?.formatters, ...definition.words };
  const { scenarios, knownBugs } = definition;
  const { isServed: isServedAsStated } = definition;
  // A request that its client has abandoned counts against no objective.
  const isServed =
    isServedAsStated === undefined
      ? program?.isServed
      : (response: unknown) =>
          program?.isAbandoned?.(response) === true ? null : isServedAsStated(response);
  const clientTerms =
    isServed === undefined && definition.consensus?.operations === undefined
      ? undefined
      : {
          ...ANY_CLIENT,
          ...(isServed !== undefined && { isServed }),
          ...(standard.cluster !== null && { asks: (body: unknown) => (isOwnRequest(body) ? null : '') }),
          ...(program?.runsAfter !== undefined && { runsAfter: program.runsAfter }),
          ...(program?.faultIn !== undefined && { faultIn: program.faultIn }),
          ...(program?.operationIn !== undefined && { operationIn: program.operationIn }),
        };
  const allProperties = (): readonly PropertyInfo[] => [
    ...familiesOf(standard).flatMap(({ properties }) => properties),
    ...objectiveProperties(objectives ?? {}),
  ];
  // A system that has headlines has chosen what its summaries lead with.
  const withOwnMark = (info: PropertyInfo): PropertyInfo =>
    definition.headlines.length === 0 &&
    [...standard.listedProperties, ...programs.flatMap(({ invariants = [] }) => invariants)].some(
      ({ properties }) => properties.includes(info),
    )
      ? { ...info, isOwn: true }
      : info;
  const headlines = withConsensusHeadlines(definition.consensus, definition.headlines);
  const headlineError =
    headlines.length === 0
      ? null
      : headlineReferenceError(
          headlines,
          allProperties().map(({ id }) => id),
        );
  if (headlineError !== null) throw new TypeError(`defineSystem: ${headlineError}`);
  const observe = (input: SystemInput): RunObserver<ProcessTypes> =>
    findingsObserver((view) => definition.findings?.(view, input.settings ?? {}));
  return {
    nodes: names,
    ...(standard.cluster !== null && { symbols: standard.cluster.symbols }),
    ...(definition.consensus !== undefined && { operations: operationsOf(definition.consensus) }),
    get properties() {
      return withHeadlines(allProperties().map(withOwnMark), headlines);
    },
    ...(Object.keys(formatters).length === 0 ? {} : { words: formatters }),
    definedAt: new Error('defined here').stack ?? '',
    ...(programs.length > 0 && {
      programs,
      diskModel,
      requests: standard.requests,
      learn: (known) => {
        behavior = known;
      },
    }),
    ...(isService && {
      service: {
        sample: () =>
          own.applyGenerator({
            ...draw(FOR_FILE, 'calibration', MINUTE),
            profile: withNetwork(SLOWEST_DATA_CENTER, network),
          }),
        calibrate: (calibration) => {
          currentCalibration = calibration;
        },
      },
    }),
    ...(definition.settings !== undefined && {
      settings,
      nodesOf: (input) => configured(input.settings).names,
      onBuild: (listener) => {
        onBuild = listener;
      },
    }),
    ...(programs.length === 0 && { searchSubject: (input) => configured(input.settings).searchSubject() }),
    observeTimersWith: (loop) => void (timerObserver.loop = loop),
    variations: (input) =>
      differingDefaults(settings, input.settings ?? {}).map((values) => ({
        ...values,
        isDefault: true,
        input: { ...input, settings: { ...input.settings, [values.setting]: values.value } },
      })),
    ...(Object.keys(network).length > 0 && { network }),
    ...(clientTerms !== undefined && { clientTerms }),
    ...(objectives !== undefined && { objectives }),
    ...(scenarios !== undefined && { scenarios }),
    ...(knownBugs !== undefined && { knownBugs: { folder: knownBugs, families: {} } }),
    ...(definition.findings !== undefined && { observe }),
    audit(input, scope) {
      const phase = input.span.chaos - (input.calibration?.start ?? 0);
      return definitionAudit({
        definition,
        system: configured(input.settings),
        input,
        scope,
        hasRequests: sampleRequests.length > 0,
        timers: () => timersForRounds(input.settings),
        // An outage may already have lengthened the run.
        lengthensOutages: lengthensOutages(phase) || (phase > duration && lengthensOutages(duration)),
      });
    },
    generate,
    *simplify(input) {
      yield* simplerClusterInputs(input);
      yield* own.simpler(input);
      for (const values of smallerSettings(settings, input.settings ?? {}))
        yield restrictToNodes({ ...input, settings: values }, configured(values).names);
    },
    build: (input, quick = false) => {
      const system = configured(input.settings);
      onBuild?.(system.specs);
      const families = familiesOf(system).map(withKnownHooks);
      const { objectives: inputObjectives, plan } = input;
      if (inputObjectives !== undefined) {
        const requests = sampleRequests.length > 0 || plan.requests.length > 0 ? plan.requests : null;
        families.push(objectiveFamily(inputObjectives, clientTerms ?? ANY_CLIENT, requests));
      }
      const observed = definition.findings !== undefined && { observe: () => observe(input) };
      // The nodes and properties of other settings are unknown until a run has them.
      if (definition.settings === undefined) expectAcceptedProperties(definition.accept, families);
      // A search accepts nothing, so the order of events that it has found must fail too.
      const accepted = input.order === undefined && { accept: definition.accept };
      const spec = { ...input, system: systemFor(input), families, ...accepted, ...observed };
      return quick ? spec : strictly(spec);
    },
  };
}

/** @throws {SpecError} if an accepted failure names no property. A scenario or an option may add any objective. */
function expectAcceptedProperties(
  accept: readonly AcceptedFailure[],
  families: readonly PropertyFamily<ProcessTypes>[],
): void {
  const error = validateAcceptedProperties(
    accept.filter((each) => !isObjectiveId(acceptedProperty(each))),
    [BUILT_IN, ...families.map(({ properties }) => properties)].flat().map(({ id }) => id),
  );
  if (error !== null) throw new SpecError('accept', error);
}

/**
 * The seeds whose inputs are generated when a system is defined. They show whether it has requests, and
 * reveal most errors in a custom generator.
 */
const PROBE_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** Whether a value is a system that {@link defineSystem} returned. */
export function isDefinedSystem(value: unknown): value is DefinedSystem {
  return typeof value === 'object' && value !== null && 'generate' in value && 'build' in value;
}
