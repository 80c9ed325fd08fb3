import { MINUTE, SECOND } from '../clock/micros.ts';
import type { Micros } from '../clock/micros.ts';
import type { FaultName } from '../faults/released-names.ts';
import { mapNodes } from '../faults/map-nodes.ts';
import type { Disk, Process, ProcessTypes, SettlingProcess } from '../process/process.ts';
import type { Monitor, PropertyFamily, PropertyInfo } from '../property/property.ts';
import { BUILT_IN } from '../property/built-in.ts';
import { withHeadlines } from '../property/headline.ts';
import type { Headline } from '../property/headline.ts';
import type { Stream } from '../random/stream.ts';
import type { Variation } from '../explain/variation.ts';
import { ANY_CLIENT } from '../service/client-waits.ts';
import type { ClientTerms } from '../service/client-waits.ts';
import { objectiveFamily } from '../service/objective-family.ts';
import { objectiveProperties, objectivesOf, readObjectives } from '../service/objectives.ts';
import type { Objectives, StatedObjectives } from '../service/objectives.ts';
import { streams } from '../random/streams.ts';
import { changeOf } from '../world/state/machine.ts';
import type { SearchDefaults, SearchSubject } from '../search/search-subject.ts';
import type { FaultLimits } from '../world/faults/fault-model.ts';
import type { RunSpec } from '../world/spec/run-spec.ts';
import type { NodeSpec } from '../world/spec/system.ts';
import type { WorldView } from '../world/spec/world-view.ts';
import type { Finding } from './results/finding.ts';
import { checkSettings } from './definition/check-definition.ts';
import { headlineReferenceError } from './definition/check-headlines.ts';
import { deliveryOfRequests } from './invariants/delivery.ts';
import { completionOfDeployment } from './invariants/deployment-steps.ts';
import type { DeploymentSteps } from './invariants/deployment-steps.ts';
import { withDeployment } from './generate/generate-deployment.ts';
import { drawnFaults, serviceFaults, sparesClients } from './generate/drawn-faults.ts';
import type { StatedFaults } from './generate/drawn-faults.ts';
import { withEpisodes } from './generate/generate-episodes.ts';
import { generateInput } from './generate/generate-input.ts';
import { withKnownHooks } from './invariants/known-hooks.ts';
import type { InputParts } from './input/input-parts.ts';
import { OwnInputs } from './definition/own-inputs.ts';
import type { ProgramHabits } from './generate/program-faults.ts';
import { defaultsBeside, settingsOf, smallerSettings } from './input/settings.ts';
import type { SettingValues, Settings, StatedSettings } from './input/settings.ts';
import { strictly } from './definition/strict-run.ts';
import type { SystemInput } from './input/system-input.ts';
import type { AnyForm, CommonScenario, SystemWithForm } from './definition/scenario-form.ts';
import type { KnownBugs } from './definition/system-module.ts';
import type { RunObserver, SystemRun } from './results/system-run.ts';
import type { SystemWords } from './results/system-words.ts';
import { recoveryNeededBy, withWorkloads } from './input/workload.ts';
import { configuring } from './definition/configured-system.ts';
import type { ConfiguredSystem } from './definition/configured-system.ts';
import { withConnectionFaults, withStartupFaults } from './generate/generate-service-faults.ts';
import { SLOWEST_DATA_CENTER, afterStartup, asService } from './generate/service-input.ts';
import type { Calibration } from './generate/service-input.ts';

/**
 * A node with options.
 *
 * ```ts
 * const ann: NodeDefinition = { process: client, group: 'client' };
 * ```
 */
export interface NodeDefinition {
  /** The node's state machine, or a program, server or mock. */
  readonly process: Process<ProcessTypes>;
  /** The next version of a pure process. Seeds then upgrade and downgrade the node, keeping its disk. */
  readonly next?: Process<ProcessTypes>;
  /**
   * `member` (default): a node of the cluster. `client`: its messages reach a member as requests, and responses return
   * as messages. `service`: outside the cluster, but exchanges plain messages with members.
   */
  readonly group?: NodeSpec<ProcessTypes>['group'];
  /** Disk content before the first start. Default: blank. */
  readonly disk?: Disk<ProcessTypes>;
  /** Whether the node runs from the start of the run. Otherwise a `start` fault powers it on. Default: true. */
  readonly autostart?: boolean;
}

/** The nodes of a system by name. */
type Nodes = Readonly<Record<string, Process<ProcessTypes> | NodeDefinition>>;

/** A part of a system, or a function that derives it from the run's settings. */
export type Given<S extends Settings, Part> = Part | ((settings: SettingValues<S>) => Part);

/** A monitor that checks nothing, and returns its findings at the end of the run. */
export interface RunFinder extends Monitor<ProcessTypes> {
  /** Returns the findings of the run, whatever its verdict. */
  found(): readonly Finding[];
}

/** All options of a system. `nodes`, `properties` and `requests` can be functions of the run's settings. */
export interface SystemTemplate<S extends Settings = Settings> {
  /** The nodes by name. Processes address them by their index in this object, from 0. */
  readonly nodes: Given<S, Nodes>;
  /** The properties to check: invariants from `always`, ready-made properties, and monitors. */
  readonly properties: Given<S, readonly PropertyFamily<ProcessTypes>[]>;
  /** The properties that summaries lead with. Default: all of them, if they are few. */
  readonly headlines?: readonly Headline[];
  /**
   * The workload: the requests that each node can be given, as JSON, by node name. The seed chooses which and when.
   * Default: none; nodes act on their timers.
   */
  readonly requests?: Given<S, Readonly<Record<string, readonly unknown[]>>>;
  /** Order of upgrades and migrations, such as `['expand', ['a', 'b'], 'contract']`. Default: any order. */
  readonly deployment?: DeploymentSteps;
  /**
   * The kinds of fault to inject: a list, or `{ except, also }` to change the default kinds, which `docs/systems.md`
   * lists.
   */
  readonly faults?: StatedFaults;
  /** The fault model: a fault that would exceed these limits is skipped. Default: no limits. */
  readonly atMost?: FaultLimits;
  /** Whether a restarted member still counts as down for {@link SystemTemplate.atMost}. Default: false. */
  isRecovering?(this: void, state: never): boolean;
  /** Default bounds for model checking; see `docs/explore.md`. */
  readonly explore?: SearchDefaults;
  /** Duration of fault injection, in microseconds. Default: 1 minute. */
  readonly chaos?: Micros;
  /** Duration of the fault-free phase at the end, in microseconds. Default: 10 s, or longer if a property needs it. */
  readonly recovery?: Micros;
  /**
   * Custom generator: the parts that it returns replace those of `input`. It must take all randomness from `random`.
   */
  generate?(random: Stream, input: InputParts): Partial<InputParts>;
  /**
   * Custom shrinker: returns simpler variants of a failed run's input, simplest first, each with the parts to replace.
   * It adds to the built-in shrinking of faults, requests, times and the network.
   */
  simplify?(input: InputParts): Iterable<Partial<InputParts>>;
  /**
   * The kinds of message that monitors name in `sendsOf` and `deliversOf`. Other kinds are discovered as they occur.
   */
  readonly messageKinds?: readonly string[];
  /** Formatters for messages, notes and states in reports. Default: reports show the raw data. */
  readonly words?: SystemWords;
  /** Custom keys of the system's scenario files. Default: none. */
  readonly settings?: S;
  /**
   * Whether a response counts as served. Default: every response of a process; a program's response unless it is an
   * error or has a status of 500 or more.
   */
  isServed?(this: void, answer: unknown): boolean;
  /** Service-level objectives: a run that misses one fails. A scenario file can override them. Default: none. */
  readonly objectives?: StatedObjectives;
  /** Creates an observer whose findings reports list under `warnings`, whatever the verdict. */
  findings?(view: WorldView<ProcessTypes>, settings: SettingValues<S>): RunFinder;
  /** Folder of the system's scenario files, relative to its module. */
  readonly scenarios?: string;
  /** Folder of the system's known bugs, relative to its module; see `docs/systems.md`. */
  readonly knownBugs?: string;
}

/**
 * A definition for {@link defineSystem} that does not depend on settings. Only `nodes` and `properties` are required.
 *
 * ```ts
 * const definition: SystemDefinition = {
 *   nodes: { a: member, b: member, ann: { process: client, group: 'client' } },
 *   properties: [always('at most one holder', oneHolder)],
 *   requests: { ann: [{ kind: 'lock' }, { kind: 'unlock' }] },
 * };
 * ```
 */
export interface SystemDefinition extends Omit<
  SystemTemplate,
  'nodes' | 'properties' | 'requests' | 'faults'
> {
  /** The kinds of fault to inject. Default: those that `docs/systems.md` lists. */
  readonly faults?: readonly FaultName[];
  /** The nodes by name. Processes address them by their index in this object, from 0. */
  readonly nodes: Nodes;
  /** The properties to check: invariants from `always`, ready-made properties, and monitors. */
  readonly properties: readonly PropertyFamily<ProcessTypes>[];
  /** The workload: the requests that each node can be given, as JSON, by node name. */
  readonly requests?: Readonly<Record<string, readonly unknown[]>>;
}

/**
 * The result of {@link defineSystem}: a system that the command and tests can run.
 *
 * ```ts
 * const result = run(lock.build(lock.generate(42)));
 * expect(result.verdict).toBe('passed');
 * ```
 */
export interface DefinedSystem {
  /** Node names, in order. */
  readonly nodes: readonly string[];
  /** The system's properties, without those that every run checks. */
  readonly properties: readonly PropertyInfo[];
  /** See {@link SystemDefinition.words}. */
  readonly words?: SystemWords;
  /**
   * Stack trace of the `defineSystem` call. Gates locate the module by it, so that the command can replay their runs.
   */
  readonly definedAt?: string;
  /** The processes that run programs, which must be loaded before a run. */
  readonly programs?: readonly SettlingProcess<ProcessTypes>[];
  /** See {@link SystemTemplate.requests}; with the default settings. */
  readonly requests?: Readonly<Record<string, readonly unknown[]>>;
  /** Adapts generated faults to the programs' behaviour. Called after they are loaded, before any run. */
  learn?(habits: ProgramHabits): void;
  /** Present for a service: a system with a database or an HTTP client. */
  readonly service?: {
    /** The input from which the fault-free run for the calibration takes its network and its requests. */
    sample(): SystemInput;
    /** Adapts generated runs to the service. Called after its programs are loaded, before any run. */
    calibrate(calibration: Calibration): void;
    /** Generates as for a system that is no service. */
    readonly uncalibrated: Pick<DefinedSystem, 'generate'>;
  };
  /** See {@link SystemTemplate.settings}. */
  readonly settings?: Settings;
  /** See {@link SystemTemplate.scenarios}. */
  readonly scenarios?: string;
  /** See {@link SystemTemplate.knownBugs}. */
  readonly knownBugs?: KnownBugs;
  /** The format of its scenario files, if that goes beyond the common keys. */
  readonly form?: AnyForm;
  /**
   * Creates the observer for {@link SystemTemplate.findings}. `whole` includes what is reported only for single runs.
   */
  observe?(input: SystemInput, whole: boolean): RunObserver<ProcessTypes>;
  /** Classifies client requests and responses. Default: {@link ANY_CLIENT}. */
  readonly clientTerms?: ClientTerms;
  /** Variants of a run with other settings, which `explain` tries. */
  variations?(input: SystemInput): readonly Variation[];
  /** See {@link SystemTemplate.objectives}. */
  readonly objectives?: Objectives;
  /** The formatters and number of clients of a run, where they depend on its input. */
  describe?(input: SystemInput): Pick<SystemRun<ProcessTypes>, 'words' | 'clients' | 'nodeNoun'>;
  /** The model checker's view of the system, with the settings of this input. Missing if it cannot be model-checked. */
  searchSubject?(input: SystemInput): SearchSubject;
  /** Node names in a run with this input. Default: {@link DefinedSystem.nodes}. */
  nodesOf?(input: SystemInput): readonly string[];
  /**
   * Generates the input of a run from a seed, as JSON. `chaos` overrides the duration of fault injection, in
   * microseconds; `stated` has a scenario's values for the system's settings.
   */
  generate(seed: number | string, chaos?: Micros, stated?: StatedSettings): SystemInput;
  /** The candidates of the custom shrinker; see {@link SystemDefinition.simplify}. */
  simplify(input: SystemInput): Iterable<SystemInput>;
  /**
   * Builds the run for an input; the same input gives the same run. The run throws if a process mutates a value.
   * `quick` skips that check, which takes up to half of the time.
   */
  build(input: SystemInput, quick?: boolean): RunSpec<ProcessTypes>;
}

/**
 * The argument of {@link defineSystem}. `properties` is optional for programs: without any property, invariant or
 * objective, they get the default ones.
 */
export type SystemParts<S extends Settings = Settings> = Omit<SystemTemplate<S>, 'properties'> &
  Partial<Pick<SystemTemplate<S>, 'properties'>>;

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
export function defineSystem<const S extends Settings = Settings>(parts: SystemParts<S>): DefinedSystem;
/** Defines a system with its own scenario file format. */
export function defineSystem<T extends ProcessTypes, S extends CommonScenario, I extends SystemInput, C>(
  parts: SystemWithForm<T, S, I, C>,
): DefinedSystem;
export function defineSystem(
  parts: SystemParts | SystemWithForm<ProcessTypes, CommonScenario, SystemInput, unknown>,
): DefinedSystem {
  if ('form' in parts) return systemWithForm(parts);
  const definition = { ...parts, properties: parts.properties ?? [] } as SystemTemplate;
  const { chaos = MINUTE, settings = {} } = definition;
  checkSettings(definition);
  const read = readObjectives(definition.objectives ?? {});
  if (typeof read === 'string') throw new TypeError(`defineSystem: ${read}`);
  const objectives = objectivesOf(read);
  const configured = configuring(definition);
  const standard = configured(settingsOf(settings, {}, () => streams(0).stream('generate/settings')));
  const faults = drawnFaults(definition.faults, definition.atMost);
  const { programs, names } = standard;
  const [program] = programs;
  let habits: ProgramHabits = { delays: [], syncing: [] };
  const own = new OwnInputs(definition, (input) => configured(input.settings).systemFor(input));
  const isService = standard.databases.length > 0 || programs.some(({ isClient }) => isClient === true);
  let learned: Calibration | null = null;
  const draw = (
    calibration: Calibration | null,
    seed: number | string,
    length = chaos,
    stated: StatedSettings = {},
  ): SystemInput => {
    const random = streams(seed);
    const values = settingsOf(settings, stated, (name) => random.stream(`generate/settings/${name}`));
    const system = configured(values);
    const { names: nodes, members, clients, requests, properties } = system;
    const recovery = Math.max(definition.recovery ?? 10 * SECOND, recoveryNeededBy(properties));
    const span = { chaos: length, recovery };
    const known = calibration?.habits ?? habits;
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
    const drawn = generateInput(seed, choices);
    const deployed = withDeployment(
      calibration === null ? drawn : asService(drawn, system, calibration),
      system,
      faults,
    );
    const asked = withWorkloads(deployed, properties, { nodes: system.nodes, habits: known });
    const { servers, databases } = system;
    const ofService = {
      ...{ servers, databases, calibration, general: faults },
      kinds: serviceFaults(definition.faults, calibration !== null),
      repeatable: nodes.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body }))),
    };
    const faulty = withConnectionFaults(withEpisodes(asked, { servers, faults, habits: known }), ofService);
    return {
      ...(calibration === null ? faulty : withStartupFaults(afterStartup(faulty, calibration), ofService)),
      ...(definition.settings !== undefined && { settings: values }),
      ...(objectives !== undefined && { objectives }),
    };
  };
  const generate: DefinedSystem['generate'] = (...given) => own.generated(draw(learned, ...given));
  const asked = FIRST_SEEDS.flatMap((seed) => generate(seed).plan.requests.map(({ body }) => body));
  const ofRequests =
    asked.length > 0 ? [...(program?.requestProperties?.(asked) ?? []), deliveryOfRequests] : [];
  // Some depend on the code of the programs, which is loaded later.
  const familiesOf = ({ properties, specs }: ConfiguredSystem): readonly PropertyFamily<ProcessTypes>[] => [
    ...properties,
    ...programs.flatMap(({ invariants = [] }) => invariants),
    ...new Set(programs.flatMap((process) => process.properties?.() ?? [])),
    ...ofRequests,
    ...(specs.some((spec) => changeOf(spec) !== null) ? [completionOfDeployment] : []),
  ];
  const words = { ...program?.words, ...definition.words };
  const { scenarios, knownBugs } = definition;
  const isServed = definition.isServed ?? program?.isServed;
  const clientTerms =
    isServed === undefined
      ? undefined
      : {
          ...ANY_CLIENT,
          isServed,
          ...(program?.runsAfter !== undefined && { runsAfter: program.runsAfter }),
          ...(program?.faultIn !== undefined && { faultIn: program.faultIn }),
        };
  const allProperties = (): readonly PropertyInfo[] => [
    ...familiesOf(standard).flatMap(({ properties }) => properties),
    ...objectiveProperties(objectives ?? {}),
  ];
  const { headlines = [] } = definition;
  const headlineError =
    headlines.length === 0
      ? null
      : headlineReferenceError(
          headlines,
          allProperties().map(({ id }) => id),
        );
  if (headlineError !== null) throw new TypeError(`defineSystem: ${headlineError}`);
  return {
    nodes: names,
    get properties() {
      return withHeadlines(allProperties(), headlines);
    },
    ...(Object.keys(words).length === 0 ? {} : { words }),
    definedAt: new Error('defined here').stack ?? '',
    ...(programs.length > 0 && {
      programs,
      requests: standard.requests,
      learn: (known) => {
        habits = known;
      },
    }),
    ...(isService && {
      service: {
        sample: () => own.generated({ ...draw(null, 'calibration', MINUTE), profile: SLOWEST_DATA_CENTER }),
        calibrate: (calibration) => {
          learned = calibration;
        },
        uncalibrated: { generate: (...given) => own.generated(draw(null, ...given)) },
      },
    }),
    ...(definition.settings !== undefined && {
      settings,
      nodesOf: (input) => configured(input.settings).names,
    }),
    ...(programs.length === 0 && { searchSubject: (input) => configured(input.settings).searchSubject() }),
    variations: (input) =>
      defaultsBeside(settings, input.settings ?? {}).map((values) => ({
        ...values,
        isDefault: true,
        input: { ...input, settings: { ...input.settings, [values.setting]: values.value } },
      })),
    ...(clientTerms !== undefined && { clientTerms }),
    ...(objectives !== undefined && { objectives }),
    ...(scenarios !== undefined && { scenarios }),
    ...(knownBugs !== undefined && { knownBugs: { folder: knownBugs, families: {} } }),
    ...(definition.findings !== undefined && {
      observe: (input) => observing((view) => definition.findings?.(view, input.settings ?? {})),
    }),
    generate,
    *simplify(input) {
      yield* own.simpler(input);
      for (const values of smallerSettings(settings, input.settings ?? {}))
        yield amongNodes({ ...input, settings: values }, configured(values).names);
    },
    build: (input, quick = false) => {
      const system = configured(input.settings);
      const families = familiesOf(system).map(withKnownHooks);
      const { objectives: promised, plan } = input;
      if (promised !== undefined) {
        const requests = asked.length > 0 || plan.requests.length > 0 ? plan.requests : null;
        families.push(objectiveFamily(promised, clientTerms ?? ANY_CLIENT, requests));
      }
      const spec = { ...input, system: system.systemFor(input), families };
      return quick ? spec : strictly(spec);
    },
  };
}

/** All of it follows from the input of a run, which its form makes from a scenario and a seed. */
function systemWithForm(
  parts: SystemWithForm<ProcessTypes, CommonScenario, SystemInput, unknown>,
): DefinedSystem {
  const { form, scenarios, knownBugs, clientTerms } = parts;
  const generate = (seed: number | string, chaos?: Micros): SystemInput =>
    form.inputOf(form.plainest, seed, { nodes: null, durationMicros: chaos ?? null });
  const everywhere = new Set(BUILT_IN.map(({ id }) => id));
  return {
    get nodes() {
      return parts.nodes(generate(0)).nodes.map(({ name }) => name);
    },
    properties: form.propertiesOf(form.plainest).filter(({ id }) => !everywhere.has(id)),
    form,
    ...(clientTerms !== undefined && { clientTerms }),
    ...(scenarios !== undefined && { scenarios }),
    ...(knownBugs !== undefined && { knownBugs }),
    generate,
    ...(parts.variations !== undefined && { variations: (input) => parts.variations?.(input) ?? [] }),
    simplify: () => [],
    build(input, quick = false) {
      const { seed, profile, plan, span } = input;
      const system = parts.nodes(input);
      const spec = { seed, system, profile, plan, span, families: parts.properties(input) };
      return quick ? spec : strictly(spec);
    },
    describe: (input) => ({
      ...(parts.words !== undefined && { words: parts.words(input) }),
      ...(parts.clients !== undefined && { clients: parts.clients(input) }),
      ...(parts.nodeNoun !== undefined && { nodeNoun: parts.nodeNoun(input) }),
    }),
    ...(parts.findings !== undefined && {
      observe: (input, whole) => parts.findings?.(input, whole) ?? { watches: [], findings: () => ({}) },
    }),
  };
}

function observing(
  finder: (view: WorldView<ProcessTypes>) => RunFinder | undefined,
): RunObserver<ProcessTypes> {
  let found: RunFinder | undefined;
  return {
    watches: [(view) => (found = finder(view)) ?? {}],
    findings() {
      const findings = found?.found() ?? [];
      return findings.length === 0 ? {} : { findings };
    },
  };
}

/** The input without what happens to nodes that there are no more. */
function amongNodes(input: SystemInput, names: readonly string[]): SystemInput {
  const node = (name: string): string | null => (names.includes(name) ? name : null);
  const faults = input.plan.faults.flatMap((timed) => {
    const fault = mapNodes(timed.fault, { node });
    return fault === null ? [] : [{ ...timed, fault }];
  });
  const requests = input.plan.requests.filter((request) => names.includes(request.node));
  return { ...input, plan: { ...input.plan, faults, requests } };
}

/** Their inputs show whether nodes are asked for anything, and most mistakes of a system's own generator. */
const FIRST_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** Whether a value is what {@link defineSystem} makes. */
export function isDefinedSystem(value: unknown): value is DefinedSystem {
  return typeof value === 'object' && value !== null && 'generate' in value && 'build' in value;
}
