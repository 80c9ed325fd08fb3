import { MINUTE, SECOND } from '../clock/micros.ts';
import type { Micros } from '../clock/micros.ts';
import type { FaultName } from '../plan/fault-name.ts';
import { mapNodes } from '../plan/map-nodes.ts';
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
import { changeOf } from '../world/machine.ts';
import type { SearchDefaults, SearchSubject } from '../search/search-subject.ts';
import type { FaultLimits } from '../world/fault-model.ts';
import type { RunSpec } from '../world/run-spec.ts';
import type { NodeSpec } from '../world/system.ts';
import type { WorldView } from '../world/world-view.ts';
import type { Finding } from './finding.ts';
import { checkSettings } from './check-definition.ts';
import { headlineReferenceError } from './check-headlines.ts';
import { deliveryOfRequests } from './delivery.ts';
import { completionOfDeployment } from './deployment-steps.ts';
import type { DeploymentSteps } from './deployment-steps.ts';
import { withDeployment } from './generate-deployment.ts';
import { drawnFaults, sparesClients } from './drawn-faults.ts';
import type { StatedFaults } from './drawn-faults.ts';
import { withEpisodes } from './generate-episodes.ts';
import { generateInput } from './generate-input.ts';
import { withKnownHooks } from './known-hooks.ts';
import type { InputParts } from './input-parts.ts';
import { OwnInputs } from './own-inputs.ts';
import type { ProgramHabits } from './program-faults.ts';
import { defaultsBeside, settingsOf, smallerSettings } from './settings.ts';
import type { SettingValues, Settings, StatedSettings } from './settings.ts';
import { strictly } from './strict-run.ts';
import type { SystemInput } from './system-input.ts';
import type { AnyForm, CommonScenario, SystemWithForm } from './scenario-form.ts';
import type { KnownBugs } from './system-module.ts';
import type { RunObserver, SystemRun } from './system-run.ts';
import type { SystemWords } from './system-words.ts';
import { recoveryNeededBy, withWorkloads } from './workload.ts';
import { configuring } from './configured-system.ts';
import type { ConfiguredSystem } from './configured-system.ts';

/**
 * A node that is more than its process.
 *
 * ```ts
 * const ann: NodeDefinition = { process: client, group: 'client' };
 * ```
 */
export interface NodeDefinition {
  readonly process: Process<ProcessTypes>;
  /** The next version of a pure process: seeds then upgrade the node to that, on the disk that it has, and take it back. */
  readonly next?: Process<ProcessTypes>;
  /**
   * `member`: a node of the cluster (if nothing is said). `client`: stands outside; what it sends to a member arrives there
   * as a request, and the member's response comes back as a message. `service`: stands outside, too, and is talked to as
   * members talk to each other.
   */
  readonly group?: NodeSpec<ProcessTypes>['group'];
  /** What its disk holds before the first start; absent: nothing. */
  readonly disk?: Disk<ProcessTypes>;
  /** Whether it is powered on at the start of the run: it is, if nothing is said. Otherwise a `start` fault does it. */
  readonly autostart?: boolean;
}

/** The nodes of a system by name. */
type Nodes = Readonly<Record<string, Process<ProcessTypes> | NodeDefinition>>;

/** A part of a system, or how it follows from the settings of a run. */
export type Given<S extends Settings, Part> = Part | ((settings: SettingValues<S>) => Part);

/** Observes one run, as a monitor does, and says at its end what is worth knowing of it, whatever the verdict is. */
export interface RunFinder extends Monitor<ProcessTypes> {
  found(): readonly Finding[];
}

/** All that can be said of a system. Its nodes, properties and requests may follow from the settings of a run. */
export interface SystemTemplate<S extends Settings = Settings> {
  /** The nodes by name. A process knows them by their position here, from 0. */
  readonly nodes: Given<S, Nodes>;
  /** What must hold: invariants made with `always`, and monitors. */
  readonly properties: Given<S, readonly PropertyFamily<ProcessTypes>[]>;
  /** The properties that summaries lead with. Default: all of them, if they are few. */
  readonly headlines?: readonly Headline[];
  /**
   * What each node may be asked for, by its name, as JSON. A seed draws what is asked when; it arrives at the node's process
   * as a request. Absent: nothing, the nodes work by themselves.
   */
  readonly requests?: Given<S, Readonly<Record<string, readonly unknown[]>>>;
  /** The order in which nodes get their next version and migrations run: `['expand', ['a', 'b'], 'contract']`. Absent: any. */
  readonly deployment?: DeploymentSteps;
  /**
   * The kinds of fault that a seed draws from: a list, or `{ except, also }`. Absent: all that a protocol can be expected to bear,
   * see `docs/systems.md`.
   */
  readonly faults?: StatedFaults;
  /** The fault model: a fault that would go beyond it does not strike. Absent: there are no limits. */
  readonly atMost?: FaultLimits;
  /** Whether a member that runs again still counts as down for {@link SystemTemplate.atMost}. Absent: none does. */
  isRecovering?(this: void, state: never): boolean;
  /** The bounds of a search of every order, see `docs/explore.md`. Absent: the usual ones. */
  readonly explore?: SearchDefaults;
  /** How long faults happen, in microseconds: a minute if nothing is said. */
  readonly chaos?: Micros;
  /** How long the run goes on after all faults have ended: 10 s if nothing is said, or what its properties need. */
  readonly recovery?: Micros;
  /**
   * Generates parts of a run's input: those that it returns replace the generated ones of `input`. Everything random comes from
   * `random`, which follows from the seed. Absent: all is generated as `docs/systems.md` says.
   */
  generate?(random: Stream, input: InputParts): Partial<InputParts>;
  /**
   * Ways to make the input of a failed run simpler, the simplest first, beside those that there are for faults, times, the number
   * of requests and the network. Each has the parts that are to be replaced. Absent: no more ways.
   */
  simplify?(input: InputParts): Iterable<Partial<InputParts>>;
  /** Kinds of message that monitors name in `sendsOf` and `deliversOf`. All others are found as they occur. */
  readonly messageKinds?: readonly string[];
  /** Words for messages, notes and states, for reports. Absent: reports show the plain data. */
  readonly words?: SystemWords;
  /** The keys that its scenario files have beside those of every system. Absent: none. */
  readonly settings?: S;
  /**
   * Whether a client got what it had asked for. Absent: with every answer, and of a program with those that are no error and have a
   * status below 500.
   */
  isServed?(this: void, answer: unknown): boolean;
  /** What clients are promised: a run that misses it fails. Scenario files can state it otherwise. Absent: nothing. */
  readonly objectives?: StatedObjectives;
  /** What is worth knowing of a run, whatever its verdict is: reports show it. Absent: nothing. */
  findings?(view: WorldView<ProcessTypes>, settings: SettingValues<S>): RunFinder;
  /** The folder of its scenario files, from the folder of the module. Absent: it has none of its own. */
  readonly scenarios?: string;
  /** The folder of its known bugs, from the folder of the module: see `docs/systems.md`. Absent: there are none. */
  readonly knownBugs?: string;
}

/**
 * The argument of {@link defineSystem}. All but nodes and properties has a default.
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
  /** See {@link SystemTemplate.faults}. */
  readonly faults?: readonly FaultName[];
  /** The nodes by name. A process knows them by their position here, from 0. */
  readonly nodes: Nodes;
  /** What must hold: invariants made with `always`, and monitors. */
  readonly properties: readonly PropertyFamily<ProcessTypes>[];
  /** See {@link SystemTemplate.requests}. */
  readonly requests?: Readonly<Record<string, readonly unknown[]>>;
}

/**
 * A system that the command and tests can run: what {@link defineSystem} makes.
 *
 * ```ts
 * const result = run(lock.build(lock.generate(42)));
 * expect(result.verdict).toBe('passed');
 * ```
 */
export interface DefinedSystem {
  /** The names of the nodes, in their order. */
  readonly nodes: readonly string[];
  /** What is checked, beside what every run is held to. */
  readonly properties: readonly PropertyInfo[];
  /** See {@link SystemDefinition.words}. */
  readonly words?: SystemWords;
  /** The stack of the call that defined it. Tests find the module by it, so that the command can repeat their runs. */
  readonly definedAt?: string;
  /** The processes that run programs, which have to be loaded before a run. Absent: there are none. */
  readonly programs?: readonly SettlingProcess<ProcessTypes>[];
  /** Has seeds generate faults that fit the programs. Called once they are loaded, before any run; absent: there are none. */
  learn?(habits: ProgramHabits): void;
  /** See {@link SystemTemplate.settings}. */
  readonly settings?: Settings;
  /** See {@link SystemTemplate.scenarios}. */
  readonly scenarios?: string;
  /** See {@link SystemTemplate.knownBugs}. */
  readonly knownBugs?: KnownBugs;
  /** What its scenarios say, where that is more than the keys of every system. */
  readonly form?: AnyForm;
  /**
   * Observes a run of this input for {@link SystemTemplate.findings}. `whole`: also for what is only reported of single runs.
   * Absent: the system has none.
   */
  observe?(input: SystemInput, whole: boolean): RunObserver<ProcessTypes>;
  /** What its clients ask for, and which answers serve them. Absent: {@link ANY_CLIENT}. */
  readonly clientTerms?: ClientTerms;
  /** The run with other settings, to see whether these would have helped. Absent: there are none. */
  variations?(input: SystemInput): readonly Variation[];
  /** See {@link SystemTemplate.objectives}. */
  readonly objectives?: Objectives;
  /** The words and the number of clients of a run, where they depend on its input. */
  describe?(input: SystemInput): Pick<SystemRun<ProcessTypes>, 'words' | 'clients' | 'nodeNoun'>;
  /** What a search needs of the system, with the settings of this input. Absent: it cannot be searched. */
  searchSubject?(input: SystemInput): SearchSubject;
  /** The names of the nodes of a run with this input. Absent: {@link DefinedSystem.nodes}. */
  nodesOf?(input: SystemInput): readonly string[];
  /**
   * What a seed decides, as plain data. `chaos`: how long faults happen, instead of what the system says. `stated`: what a scenario
   * says for the system's own keys.
   */
  generate(seed: number | string, chaos?: Micros, stated?: StatedSettings): SystemInput;
  /** The system's own simpler inputs; see {@link SystemDefinition.simplify}. */
  simplify(input: SystemInput): Iterable<SystemInput>;
  /**
   * The run that follows from that data. The same data gives the same run. It throws an error where a process changes a value in
   * place. `quick`: it does not look for that, which takes up to half of its time.
   */
  build(input: SystemInput, quick?: boolean): RunSpec<ProcessTypes>;
}

/** What a system needs: properties only where none of its nodes says what must hold, as `postgres({ invariants })` does. */
export type SystemParts<S extends Settings = Settings> = Omit<SystemTemplate<S>, 'properties'> &
  Partial<Pick<SystemTemplate<S>, 'properties'>>;

/**
 * Defines a system of your own, to be run with `lockstep --system FILE` if it is the file's default export, or by a test.
 * Kinds and digests of messages are derived from the messages.
 *
 * ```ts
 * export default defineSystem({
 *   nodes: { a: member, b: member, ann: { process: client, group: 'client' } },
 *   properties: [always('at most one holder', (world) => holdersIn(world).length <= 1)],
 * });
 * ```
 *
 * @throws {TypeError} if the definition makes no sense
 */
export function defineSystem<const S extends Settings = Settings>(parts: SystemParts<S>): DefinedSystem;
/** Defines a system whose scenarios say more than the keys of every system. */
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
  const generate = (seed: number | string, length = chaos, stated: StatedSettings = {}): SystemInput => {
    const random = streams(seed);
    const values = settingsOf(settings, stated, (name) => random.stream(`generate/settings/${name}`));
    const system = configured(values);
    const { names: nodes, members, clients, requests, properties } = system;
    const recovery = Math.max(definition.recovery ?? 10 * SECOND, recoveryNeededBy(properties));
    const span = { chaos: length, recovery };
    const habitsOrNone = programs.length > 0 ? habits : null;
    const choices = {
      nodes,
      members,
      clients,
      sparesClients: sparesClients(definition.faults),
      faults,
      requests,
      span,
      programs: habitsOrNone,
    };
    const deployed = withDeployment(generateInput(seed, choices), system, faults);
    const asked = withWorkloads(deployed, properties, { nodes: system.nodes, habits });
    const input = {
      ...withEpisodes(asked, { servers: system.servers, faults, habits }),
      ...(definition.settings !== undefined && { settings: values }),
      ...(objectives !== undefined && { objectives }),
    };
    return own.generated(input);
  };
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
      learn: (known) => {
        habits = known;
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
