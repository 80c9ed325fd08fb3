import type { ANYTHING } from '../../../sim/index.ts';
import type * as today from '../../../sim/index.ts';
import type * as consensus from '../../../sim/consensus/declared-cluster.ts';
import * as fc from 'fast-check';

type Micros$1 = number;
declare const MILLISECOND: Micros$1;
declare const SECOND: Micros$1;
declare const MINUTE: Micros$1;

declare const HOUR: Micros$1;
declare const LONGEST_DURATION: Micros$1;
declare const DURATION_PATTERN = "\\+?((\\d+(\\.\\d*)?|\\.\\d+)(h|ms|m|s|us|\u00B5s|\u03BCs|ns))+";
declare function parseDuration(text: string): Micros$1 | null;
type Duration = `${number}${'us' | 'ms' | 's' | 'm' | 'min' | 'h'}` | `${number}${'m' | 'min'}${number}s` | `${number}h${number}${'m' | 'min'}`;
declare function readDuration(text: unknown): Micros$1 | null;
declare function microsOfText(option: string, text: unknown, min?: Micros$1): Micros$1;
declare function microsOf(option: string, value: unknown, unit?: Micros$1): Micros$1;
declare function formatDuration(micros: Micros$1): string;
declare function moment(micros: Micros$1): string;

type NodeIndex = number;
interface ProcessTypes {
    readonly State: unknown;
    readonly Durable: unknown;
    readonly Message: unknown;
    readonly Request: unknown;
    readonly Response: unknown;
    readonly Note: unknown;
}
type Disk$1<T extends ProcessTypes> = {
    readonly kind: 'durable';
    readonly durable: T['Durable'];
} | {
    readonly kind: 'blank';
} | {
    readonly kind: 'corrupt';
    readonly damaged?: T['Durable'];
};
type Input$1<T extends ProcessTypes> = {
    readonly kind: 'receive';
    readonly from: NodeIndex;
    readonly message: T['Message'];
} | {
    readonly kind: 'timer';
    readonly timer: number;
    readonly name?: string;
} | {
    readonly kind: 'request';
    readonly id: number;
    readonly body: T['Request'];
};
interface Outbox$1<T extends ProcessTypes> {
    readonly send: (to: NodeIndex, message: T['Message']) => void;
    readonly save: (durable: T['Durable']) => void;
    readonly setTimer: (timer: number, min: Micros$1, max: Micros$1) => void;
    readonly clearTimer: (timer: number) => void;
    readonly respond: (request: number, body: T['Response']) => void;
    readonly note: (observation: T['Note']) => void;
    readonly halt: (reason: string) => void;
}
interface Process<T extends ProcessTypes> {
    readonly timers: readonly string[];
    readonly start: (self: NodeIndex, disk: Disk$1<T>, incarnation: number, now: Micros$1, out: Outbox$1<T>) => T['State'];
    readonly step: (state: T['State'], input: Input$1<T>, now: Micros$1, out: Outbox$1<T>) => T['State'];
}
declare class UnseenState {
    toJSON(): object;
}
declare class HiddenState {
    toJSON(): object;
}
interface NamedOutbox<T extends ProcessTypes> extends Outbox$1<T> {
    readonly setTimer: (timer: number | string, min: Micros$1 | Duration, max: Micros$1 | Duration) => void;
    readonly clearTimer: (timer: number | string) => void;
}
interface NamedProcess<T extends ProcessTypes> extends Process<T> {
    readonly start: (self: NodeIndex, disk: Disk$1<T>, incarnation: number, now: Micros$1, out: NamedOutbox<T>) => T['State'];
    readonly step: (state: T['State'], input: Input$1<T>, now: Micros$1, out: NamedOutbox<T>) => T['State'];
}

declare const ACTOR: NodeRef;
declare const PEER: NodeRef;
interface AwaitedState {
    readonly state: string;
    readonly delay?: Micros$1;
    readonly within?: Micros$1;
}
declare function isParticipant(ref: unknown): boolean;

type NodeRef = string;
interface LinkRef {
    readonly from: NodeRef;
    readonly to: NodeRef;
}
type Version = 'old' | 'next';
type MicrosRange = readonly [min: Micros$1, max: Micros$1];
type FaultTrigger = {
    readonly on: 'save';
    readonly n: number;
    readonly of?: 'change';
} | {
    readonly on: 'saved';
    readonly n: number;
} | {
    readonly on: 'send';
    readonly n: number;
    readonly message?: string;
    readonly phase?: SessionPhase;
    readonly statement?: string;
};
type SessionPhase = 'connect' | 'begin' | 'transaction' | 'commit' | 'statement';
declare const SESSION_PHASES: readonly ['connect', 'begin', 'transaction', 'commit', 'statement'];
type Fault = {
    readonly kind: 'isolate';
    readonly node: NodeRef;
    readonly clients?: boolean;
    readonly only?: 'connection' | 'session' | 'dns';
    readonly when?: FaultTrigger;
    readonly for?: Micros$1;
} | {
    readonly kind: 'partition';
    readonly groups: readonly (readonly NodeRef[])[];
    readonly oneWay?: boolean;
    readonly for?: Micros$1;
} | {
    readonly kind: 'cut';
    readonly link: LinkRef;
    readonly for?: Micros$1;
} | {
    readonly kind: 'flap';
    readonly target: NodeRef | LinkRef;
    readonly up: Micros$1;
    readonly down: Micros$1;
    readonly for?: Micros$1;
} | {
    readonly kind: 'heal';
    readonly target: 'all' | NodeRef | LinkRef;
} | {
    readonly kind: 'slow';
    readonly target: NodeRef | LinkRef;
    readonly latency: MicrosRange;
    readonly for?: Micros$1;
} | {
    readonly kind: 'lossy';
    readonly target: NodeRef | LinkRef;
    readonly loss: number;
    readonly for?: Micros$1;
} | {
    readonly kind: 'duplicate';
    readonly target: NodeRef | LinkRef;
    readonly rate: number;
    readonly for?: Micros$1;
} | {
    readonly kind: 'clog';
    readonly link: LinkRef;
    readonly for: Micros$1;
} | {
    readonly kind: 'blackhole';
    readonly node: NodeRef;
} | {
    readonly kind: 'abandon';
    readonly node: NodeRef;
} | {
    readonly kind: 'crash';
    readonly node: NodeRef;
    readonly signal?: 'SIGTERM' | 'SIGKILL';
    readonly stays?: 'down';
    readonly when?: FaultTrigger;
    readonly for?: Micros$1;
} | {
    readonly kind: 'restart';
    readonly node: NodeRef;
    readonly version?: Version;
} | {
    readonly kind: 'start';
    readonly node: NodeRef;
} | {
    readonly kind: 'pause';
    readonly node: NodeRef;
    readonly for: Micros$1;
    readonly clock?: 'stopped';
    readonly when?: {
        readonly on: 'clock';
        readonly n: number;
    };
} | {
    readonly kind: 'drift';
    readonly node: NodeRef;
    readonly ppm: number;
} | {
    readonly kind: 'diskSlow';
    readonly node: NodeRef;
    readonly latency: MicrosRange;
    readonly for?: Micros$1;
} | {
    readonly kind: 'diskFull';
    readonly node: NodeRef;
    readonly for?: Micros$1;
} | {
    readonly kind: 'syncError';
    readonly node: NodeRef;
    readonly for?: Micros$1;
} | {
    readonly kind: 'diskWipe';
    readonly node: NodeRef;
    readonly for: Micros$1;
} | {
    readonly kind: 'diskCorrupt';
    readonly node: NodeRef;
    readonly for: Micros$1;
};
type ArmableFault = WithTrigger<Fault>;
type AnyTrigger = NonNullable<ArmableFault['when']>;
type WithTrigger<F> = F extends unknown ? ('when' extends keyof F ? F : never) : never;
interface TimedFault {
    readonly at: Micros$1;
    readonly after?: AwaitedState;
    readonly fault: Fault;
}
interface TimedRequest {
    readonly at: Micros$1;
    readonly after?: AwaitedState;
    readonly node: NodeRef;
    readonly body: unknown;
}
interface FaultPlan {
    readonly faults: readonly TimedFault[];
    readonly requests: readonly TimedRequest[];
    readonly skipped?: readonly SkippedItem[];
}
interface SkippedItem {
    readonly what: TimedFault | TimedRequest;
    readonly why: 'absent' | 'late';
}
type StrikePoint = FaultTrigger;

type DiskModel = 'linux' | 'ext4' | 'xfs' | 'btrfs' | 'posix';
declare const DISK_MODELS: readonly DiskModel[];
declare const DEFAULT_DISK_MODEL: DiskModel;

interface DiskCondition {
    readonly isFull: boolean;
    readonly failsSyncs?: boolean;
    readonly latency: MicrosRange;
}
interface ProgramTiming {
    readonly statementLatency?: MicrosRange;
    readonly handlerLatency?: MicrosRange;
    readonly ackDelay?: Micros$1;
    readonly maxOpenCalls?: number;
    readonly diskModel?: DiskModel;
}
interface PeerCondition<T extends ProcessTypes> {
    readonly process: Process<T>;
    readonly isReached: boolean;
    readonly isPoweredOff?: boolean;
    readonly latency: MicrosRange;
    readonly loss: number;
    readonly clock: Micros$1;
    readonly disk: DiskCondition;
}
type DiskMoment = 'save' | 'saved' | 'change';
interface NodeVersion {
    readonly isMigration: boolean;
    installed: Version;
    running: Version;
    isChanging: boolean;
}
interface HostServices<T extends ProcessTypes> {
    readonly powerLosses: number;
    readonly version: NodeVersion | null;
    readonly statedRequests: readonly unknown[];
    readonly sparesMocks?: boolean;
    readonly profile: ProgramTiming;
    readonly followsFault: () => boolean;
    readonly isRecovering: () => boolean;
    readonly wake: (node: NodeIndex) => void;
    readonly peer: (node: NodeIndex) => PeerCondition<T>;
    readonly changed: () => void;
    takeCrash(moment: DiskMoment, handled: readonly string[]): {
        readonly signal?: string;
    } | null;
    readonly reach: (phase: SessionPhase, client: NodeIndex, matches?: (pattern: string) => boolean) => 'connection' | 'session' | null;
    readonly takePause: (where: () => string) => Micros$1;
    readonly isDnsDown: () => boolean;
    readonly event: number;
    readonly tell: (action: () => TracedAction) => void;
    readonly isTraced?: boolean;
}
interface HostOutbox<T extends ProcessTypes> extends NamedOutbox<T>, Partial<HostServices<T>> {
    readonly nodes: readonly string[];
    readonly disk: DiskCondition;
    readonly keep: (durable: T['Durable'], moment?: 'save' | 'saved') => void;
}
interface TracedAction {
    readonly did?: unknown;
    readonly reads?: readonly string[];
    readonly changes?: readonly string[];
    readonly on?: string;
    readonly of?: string;
    readonly since?: number;
    readonly stack?: readonly string[];
}
type ToldAction = TracedAction;

type StateFields = Readonly<Record<string, string>>;
type ClockFormat = (local: Micros$1) => string;
interface Subsystem {
    readonly includes: (data: unknown) => boolean;
    readonly timers: readonly string[];
    readonly state?: (state: unknown, time: ClockFormat) => StateFields | undefined;
    readonly details?: (state: unknown, time: ClockFormat) => StateFields | undefined;
}

interface Clue {
    readonly label: string;
    readonly lines: readonly string[];
}

interface WorldView<T extends ProcessTypes> {
    readonly now: Micros$1;
    readonly events: number;
    readonly nodeCount: number;
    readonly name: (node: NodeIndex) => string;
    readonly isMember: (node: NodeIndex) => boolean;
    readonly isUp: (node: NodeIndex) => boolean;
    readonly isPaused: (node: NodeIndex) => boolean;
    readonly savingSince: (node: NodeIndex) => Micros$1;
    readonly state: (node: NodeIndex) => T['State'] | undefined;
    readonly durable: (node: NodeIndex) => T['Durable'] | undefined;
    readonly localClock: (node: NodeIndex) => Micros$1;
    readonly trueTimeOf: (node: NodeIndex, local: Micros$1) => Micros$1;
    readonly driftPpm: (node: NodeIndex) => number;
    readonly starts: (node: NodeIndex) => number;
    readonly version?: (node: NodeIndex) => VersionState | undefined;
    readonly sources?: () => readonly string[];
    readonly link: (from: NodeIndex, to: NodeIndex) => LinkView;
    readonly heldUpUntil: (from: NodeIndex, to: NodeIndex) => Micros$1;
    readonly conditionVersion: number;
    readonly recoveryFrom: Micros$1;
    readonly plannedEnd?: Micros$1;
    readonly latestEnd?: Micros$1;
    readonly maxClockJump?: Micros$1;
    readonly inspect?: <R>(work: () => R) => R;
}
type Inspect = NonNullable<WorldView<ProcessTypes>['inspect']>;
type VersionState = Version | 'unmigrated' | 'migrating' | 'migrated';
interface LinkView {
    readonly cut: boolean;
    readonly clogged: boolean;
    readonly loss: number;
    readonly latency: MicrosRange;
}

interface Violation {
    readonly property: string;
    readonly atMicros: Micros$1;
    readonly node: string | null;
    readonly others: readonly string[];
    readonly message: string;
    readonly expected: string;
    readonly seen: string;
    readonly cause?: string;
    readonly protects?: string;
    readonly remedy?: string;
    readonly pattern?: string;
    readonly signature?: string;
    readonly event: number;
    readonly evidence?: readonly number[];
    readonly subject?: readonly string[];
    readonly since?: Micros$1;
    readonly request?: number;
    readonly versions?: Readonly<Record<string, VersionState>>;
    readonly clues?: readonly Clue[];
}

interface ReportFormatters {
    readonly message?: (message: unknown) => string | undefined;
    readonly request?: (body: unknown) => string | undefined;
    readonly isRoutine?: (message: unknown) => boolean;
    readonly isAnswer?: (message: unknown) => boolean;
    readonly joined?: (messages: readonly unknown[]) => readonly unknown[];
    readonly note?: (note: unknown) => string | undefined;
    readonly logLine?: (note: unknown) => string | undefined;
    readonly story?: () => Narrator;
    readonly isFault?: (note: unknown) => boolean;
    readonly mark?: (note: unknown) => 'warning' | 'offline' | 'online' | 'join' | 'failed-join' | undefined;
    readonly action?: (action: unknown) => string | undefined;
    readonly hasFailed?: (action: unknown) => boolean;
    readonly timer?: (name: string) => string | undefined;
    readonly state?: (state: unknown) => Readonly<Record<string, string>> | undefined;
    readonly label?: (state: unknown) => string | undefined;
    readonly operator?: (state: unknown, now: number) => OperatorAnswers | undefined;
    subsystem?(violation: Violation, lastStep?: {
        readonly before: unknown;
        readonly after: unknown;
    }, read?: {
        readonly state: unknown;
        readonly paths: readonly (readonly string[])[];
    }): Subsystem | undefined;
}
interface Narrator {
    readonly entries: (logged: unknown, node: string, at: Micros$1) => readonly StoryEntry[];
    readonly onReset?: (node: string, at: Micros$1) => void;
    readonly roleOf?: (node: string) => string | undefined;
    readonly unfinished?: (at: Micros$1) => readonly StoryEntry[];
}
interface StoryEntry {
    readonly text: string;
    readonly node?: string;
    readonly once?: string;
    readonly mark?: 'warning' | 'offline' | 'online' | 'join' | 'failed-join';
    readonly isDetail?: boolean;
}
type OperatorAnswers = Readonly<Record<string, string | Readonly<Record<string, string>>>>;
type SystemWords = ReportFormatters;

interface Obstacle {
    readonly nodes: readonly NodeIndex[];
    readonly what: string;
    readonly isFinal?: boolean;
}
interface Goal {
    readonly name: string;
    readonly description: string;
    readonly within: Micros$1;
}
type AcceptanceResult = {
    readonly kind: 'reached';
    readonly step: string;
    readonly goal: Goal;
    readonly since: Micros$1;
} | {
    readonly kind: 'missed';
    readonly step: string;
    readonly goal: Goal;
    readonly since: Micros$1;
    readonly obstacle: Obstacle;
    readonly evidence?: readonly number[];
} | {
    readonly kind: 'completed' | 'skipped';
    readonly step: string;
};

interface Headline {
    readonly title: string;
    readonly property: string;
    readonly figure?: string;
    readonly measure?: string;
    readonly measureIfExempt?: string;
    readonly compared?: readonly string[];
    readonly situation?: string;
    readonly related?: readonly (string | {
        readonly property: string;
        readonly figure: string;
    })[];
}
interface HeadlineRole {
    readonly title: string;
    readonly position: number;
    readonly kind: 'main' | 'related';
    readonly figure?: string;
    readonly measure?: string;
    readonly measureIfExempt?: string;
    readonly compared?: readonly string[];
    readonly situation?: string;
}
declare function withHeadlines(properties: readonly PropertyInfo[], headlines: readonly Headline[]): readonly PropertyInfo[];
declare function propertiesUnder(headline: Headline): readonly string[];

interface Summary {
    readonly n: number;
    readonly min: number;
    readonly p50: number;
    readonly p99: number;
    readonly max: number;
    readonly mean: number;
}
interface Share {
    readonly n: number;
    readonly right: number;
    readonly share: number;
}
type Measure = Summary | Share;
interface Observation {
    readonly value: number;
    readonly at: Micros$1;
    readonly event: number;
    readonly isOpen?: true;
}
interface MeasuredSoFar {
    readonly measure: Measure;
    readonly lowest?: Observation;
    readonly highest?: Observation;
    readonly open?: Observation;
}
type MeasureLimits = {
    readonly [S in 'max' | 'p99' | 'p50' | 'mean' | 'min' | 'share']?: number;
};
declare function isShare(measure: Measure): measure is Share;
declare function shareOf(right: number, n: number): Share | null;

type ExcuseDefinition = {
    readonly cause: string;
} & ({
    readonly effect: 'exempt';
} | {
    readonly effect: 'undecided';
    readonly remedy: string;
});
type Excuse = ExcuseDefinition & {
    readonly isDefined: true;
};
declare function defineExcuse<const D extends ExcuseDefinition>(definition: D): D & {
    readonly isDefined: true;
};
interface ExcusedChecks {
    readonly effect: Excuse['effect'];
    readonly cause: string;
    readonly checks: number;
}
declare function sumOfExcused(all: readonly ExcusedChecks[]): readonly ExcusedChecks[];

interface Obligations {
    readonly required: readonly string[];
    readonly expected?: readonly string[];
    readonly faults?: readonly number[] | 'some';
    readonly operations?: readonly number[];
    readonly definition?: DefinitionScope;
}
interface DefinitionScope {
    readonly generatesFaults: boolean;
    readonly requests: 'generated' | 'listed' | 'omitted';
    readonly doubts?: readonly ObligationResult[];
}
interface ObligationResult {
    readonly id: string;
    readonly isMet: boolean;
    readonly reason: string;
    readonly remedy?: string;
    readonly isRequired?: true;
    readonly isFinal?: true;
    readonly needsCampaign?: true;
    readonly isWarning?: true;
    readonly property?: string;
}

type PropertyKind = 'always' | 'eventually' | 'sometimes';
type PropertyTier = 'documented' | 'guarantee' | 'lemma' | 'conformance';
interface PropertyInfo {
    readonly id: string;
    readonly sentence: string;
    readonly precondition?: string;
    readonly requirements: readonly string[];
    readonly kind: PropertyKind;
    readonly tier?: PropertyTier;
    readonly ruleFile?: string;
    readonly onlyIfNamed?: boolean;
    readonly bounds?: Readonly<Record<string, number>>;
    readonly objective?: {
        readonly measure: string;
        readonly limits: MeasureLimits;
    };
    readonly measureDescriptions?: Readonly<Record<string, string>>;
    readonly headline?: HeadlineRole;
    readonly uncheckedHeadlines?: Readonly<Record<string, string>>;
}
interface Monitor<T extends ProcessTypes> {
    readonly parts?: readonly Monitor<T>[];
    readonly stepsOf?: readonly string[];
    readonly onStep?: (node: NodeIndex, before: T['State'] | undefined, after: T['State'], input: Input$1<T> | null) => void;
    readonly onSaving?: (node: NodeIndex, image: T['Durable']) => void;
    readonly onDurable?: (node: NodeIndex, before: T['Durable'] | undefined, after: T['Durable']) => void;
    readonly sendsOf?: readonly string[];
    readonly onSend?: (from: NodeIndex, to: NodeIndex, payload: T['Message'] | T['Request'] | T['Response']) => void;
    readonly onLost?: (from: NodeIndex, to: NodeIndex) => void;
    readonly deliversOf?: readonly string[];
    readonly onDeliver?: (from: NodeIndex, to: NodeIndex, payload: T['Message'] | T['Response'], sentAt: Micros$1) => void;
    readonly onRequest?: (node: NodeIndex, id: number, body: T['Request'], origin: NodeIndex, sentAt: Micros$1) => void;
    readonly onRespond?: (node: NodeIndex, id: number, body: T['Response'], origin: NodeIndex) => void;
    readonly onNote?: (node: NodeIndex, note: T['Note']) => void;
    readonly onTimerSet?: (node: NodeIndex, timer: number, min: Micros$1, max: Micros$1) => void;
    readonly onTimerClear?: (node: NodeIndex, timer: number) => void;
    readonly onTimer?: (node: NodeIndex, timer: number) => void;
    readonly onStart?: (node: NodeIndex, disk: Disk$1<T>) => void;
    readonly onStop?: (node: NodeIndex, reason: string | null) => void;
    readonly onFault?: (fault: Fault, ended: boolean) => void;
    readonly onArmed?: (fault: ArmableFault, planned: Fault) => void;
    readonly onFaultSkipped?: (planned: Fault) => void;
    readonly onWaitEnd?: (position: number, bound: TimedFault | TimedRequest) => void;
    readonly onPlannedRequest?: (position: number) => void;
    readonly onStateMissed?: (planned: TimedFault | TimedRequest) => void;
    readonly onAcceptance?: (result: AcceptanceResult) => void;
    readonly onConditions?: () => void;
    readonly onWake?: () => void;
    readonly overtime?: (end: Micros$1) => Micros$1;
    readonly excuses?: (property: PropertyInfo, violation: ViolationDetail) => boolean;
    readonly excuseFor?: (property: PropertyInfo, violation: ViolationDetail) => Excuse | null;
    readonly clues?: (property: PropertyInfo, node: NodeIndex | null, violation?: ViolationDetail) => readonly Clue[];
    readonly onEnd?: () => void;
}
interface Reporter {
    readonly exercise: (property: string, times?: number) => void;
    readonly counter?: (property: string) => Counter;
    readonly violate: (property: string, violation: ViolationDetail) => void;
    readonly measure: (name: string, value: number) => void;
    readonly measureOpen?: (name: string, soFar: number) => void;
    readonly share: (name: string, right: number, n: number) => void;
    readonly onMeasure?: (name: string, listener: (observation: Observation) => void) => void;
    readonly measured?: (name: string) => MeasuredSoFar | null;
    readonly wakeAt: (at: Micros$1) => void;
    readonly neverStarts?: (node: NodeIndex) => void;
    readonly nothingToCheck?: (property: string) => void;
    readonly couldNotFail?: (property: string, reason: string | null) => void;
    readonly obligation?: (result: ObligationResult) => void;
    readonly excuse?: (property: string, excuse: Excuse, seen?: string) => void;
    readonly undecided?: (property: string, reason: string) => void;
    readonly exempt?: (property: string, settings: string) => void;
    readonly probe?: (node: NodeIndex, body: unknown) => void;
    readonly moveClocks?: (jump: ClockJump) => void;
}
interface ClockJump {
    readonly by: Micros$1;
    readonly checked: readonly string[];
    readonly stall: {
        readonly property: string;
        readonly violation: ViolationDetail;
    };
}
interface Counter {
    readonly add: () => void;
}
declare function counterOf(report: Reporter, property: string): Counter;
type Watch<T extends ProcessTypes> = (view: WorldView<T>, report: Pick<Reporter, 'wakeAt'>) => Monitor<T>;
interface ViolationDetail {
    readonly node: NodeIndex | null;
    readonly others?: readonly NodeIndex[];
    readonly message: string;
    readonly expected: string;
    readonly seen: string;
    readonly cause?: string;
    readonly protects?: string;
    readonly remedy?: string;
    readonly pattern?: string;
    readonly evidence?: readonly number[];
    readonly subject?: readonly string[];
    readonly since?: Micros$1;
    readonly request?: number;
    readonly clues?: readonly Clue[];
    readonly more?: () => Pick<ViolationDetail, 'remedy' | 'pattern' | 'evidence'>;
    readonly onAccepted?: () => void;
    readonly partsOf?: (node: NodeIndex) => readonly (readonly string[])[];
}
interface PropertyFamily<T extends ProcessTypes> {
    readonly name: string;
    readonly properties: readonly PropertyInfo[];
    readonly isAlwaysOn?: boolean;
    readonly measuresFor?: readonly string[];
    readonly monitor: (view: WorldView<T>, report: Reporter, selected: ReadonlySet<string>) => Monitor<T>;
}

interface ReportedOperation {
    readonly id: number;
    readonly status: 'begun' | 'served' | 'failed';
}

interface SettlingProcess<T extends ProcessTypes> extends Process<T> {
    readonly clock: 'synchronised';
    readonly machine?: string;
    readonly isClient?: boolean;
    readonly takesCalls?: boolean;
    readonly takesPaths?: boolean;
    readonly instanceOf?: string;
    readonly hasUserState?: boolean;
    readonly statesBefore?: (this: void, state: unknown) => readonly unknown[];
    readonly peersInBackoff?: (this: void, state: unknown) => readonly NodeIndex[];
    readonly pausesInStep?: boolean;
    readonly isDatabase?: boolean;
    defaultProperties?(this: void, system: {
        readonly requests: readonly unknown[];
        readonly hasDatabase: boolean;
    }): readonly PropertyFamily<ProcessTypes>[];
    readonly change?: (this: void) => 'upgrade' | 'migration' | null;
    readonly words?: ReportFormatters;
    readonly digestOf?: (this: void, payload: unknown) => number;
    readonly properties?: (this: void) => readonly PropertyFamily<ProcessTypes>[];
    readonly sources?: (this: void) => readonly string[];
    readonly invariants?: readonly PropertyFamily<ProcessTypes>[];
    readonly isServed?: (this: void, answer: unknown) => boolean | null;
    readonly isAbandoned?: (this: void, response: unknown) => boolean;
    readonly runsAfter?: (this: void, note: unknown) => boolean | undefined;
    readonly faultIn?: (this: void, note: unknown) => string | undefined;
    readonly operationIn?: (this: void, note: unknown) => ReportedOperation | undefined;
    readonly requestProperties?: (this: void, requests: readonly unknown[]) => readonly PropertyFamily<ProcessTypes>[];
    readonly start: (self: NodeIndex, disk: Disk$1<T>, incarnation: number, now: Micros$1, out: HostOutbox<T>) => T['State'];
    readonly step: (state: T['State'], input: Input$1<T>, now: Micros$1, out: HostOutbox<T>) => T['State'];
    readonly goesOn: (this: void, state: T['State']) => boolean;
    readonly settled: (state: T['State']) => T['State'];
}
declare function isSettling<T extends ProcessTypes>(process: Process<T>): process is SettlingProcess<T>;

interface Participants {
    readonly actor: NodeIndex;
    readonly peer?: NodeIndex;
}
type StateDefinition<T extends ProcessTypes> = {
    readonly label: string;
    readonly stepsOf?: readonly string[];
} & ({
    readonly kind: 'message';
    readonly message: string;
    readonly matches?: (message: T['Message']) => boolean;
} | {
    readonly kind: 'step';
    readonly reachedBy: (before: T['State'], after: T['State']) => NodeIndex | null;
} | {
    readonly kind: 'condition';
    readonly holds: (view: WorldView<T>) => Participants | null;
});
declare function messageState<T extends ProcessTypes>(message: string): StateDefinition<T>;

interface StoredKinds {
    readonly suspend: 'pause';
    readonly upgrade: 'restart';
    readonly downgrade: 'restart';
    readonly reset: 'isolate';
    readonly terminate: 'isolate';
    readonly dns: 'isolate';
    readonly kill: 'crash';
}
type FaultKey = Fault['kind'] | keyof StoredKinds;
type FaultOf<K extends FaultKey> = Extract<Fault, {
    readonly kind: K extends keyof StoredKinds ? StoredKinds[K] : K;
}>;
declare function faultKey(fault: Fault): FaultKey;
declare function phaseOf(fault: Fault): SessionPhase | undefined;

interface ProgramProfile {
    readonly delays: readonly Micros$1[];
    readonly syncing: readonly string[];
    readonly silent?: readonly string[];
    readonly functions?: ReadonlyMap<string, readonly string[]>;
    readonly changing?: readonly string[];
    readonly connecting?: readonly string[];
    readonly dependencies?: readonly string[];
    readonly listening?: readonly string[];
    readonly clockRereads?: ReadonlyMap<string, number>;
    readonly promptKinds?: readonly string[];
}
interface Calibration {
    readonly start: Micros$1;
    readonly serviceTime: Micros$1;
    readonly starts: boolean;
    readonly phases: ReadonlyMap<string, readonly SessionPhase[]>;
    readonly habits: ProgramProfile;
    readonly writeGaps?: readonly WriteGap[];
}
interface WriteGap {
    readonly node: string;
    readonly statement: string;
    readonly at: Micros$1;
    readonly times: number;
}
type ProgramHabits = ProgramProfile;

type FaultName = Fault['kind'] | 'suspend';
type FaultWord = FaultName | 'upgrade' | 'downgrade';
declare function faultName(fault: Fault): FaultName;
declare function faultWord(fault: Fault): FaultWord;

interface Endpoint {
    readonly name: NodeRef;
    readonly member: boolean;
}
interface LinkCondition {
    readonly cut?: true;
    readonly clogged?: true;
    readonly loss?: number;
    readonly duplicate?: number;
    readonly latency?: MicrosRange;
}
interface LinksEffect {
    readonly kind: 'links';
    readonly links: (nodes: readonly Endpoint[]) => readonly LinkRef[];
    readonly condition: LinkCondition;
    readonly cycle?: {
        readonly up: Micros$1;
        readonly down: Micros$1;
    };
}
type FaultEffect = LinksEffect | {
    readonly kind: 'heal';
    readonly target: NodeRef | LinkRef;
} | {
    readonly kind: 'crash';
    readonly node: NodeRef;
    readonly signal: string | undefined;
} | {
    readonly kind: 'start';
    readonly node: NodeRef;
} | {
    readonly kind: 'deploy';
    readonly node: NodeRef;
    readonly version: Version;
} | {
    readonly kind: 'pause';
    readonly node: NodeRef;
    readonly for: Micros$1;
    readonly stopsClock: boolean;
} | {
    readonly kind: 'drift';
    readonly node: NodeRef;
    readonly ppm: number;
} | {
    readonly kind: 'slowDisk';
    readonly node: NodeRef;
    readonly latency: MicrosRange;
} | {
    readonly kind: 'fullDisk';
    readonly node: NodeRef;
} | {
    readonly kind: 'failingDisk';
    readonly node: NodeRef;
} | {
    readonly kind: 'loseDisk';
    readonly node: NodeRef;
    readonly disk: 'blank' | 'corrupt';
    readonly for: Micros$1;
} | {
    readonly kind: 'endConnection';
    readonly node: NodeRef;
    readonly signal: string;
};
declare function isLinkOf(target: NodeRef | LinkRef, { from, to }: LinkRef): boolean;

interface FieldValues {
    readonly node: NodeRef;
    readonly link: LinkRef;
    readonly target: NodeRef | LinkRef;
    readonly targetOrAll: NodeRef | LinkRef;
    readonly groups: readonly (readonly NodeRef[])[];
    readonly duration: Micros$1;
    readonly period: Micros$1;
    readonly latency: MicrosRange;
    readonly share: number;
    readonly ppm: number;
    readonly flag: boolean;
    readonly trigger: FaultTrigger;
}
type FieldType = keyof FieldValues;
interface ValueField<T extends FieldType = FieldType> {
    readonly type: T;
    readonly doc: string;
    readonly optional?: boolean;
    readonly on?: 'clock';
}
type SpecialField<V> = {
    readonly type: 'choice';
    readonly values: readonly (V & string)[];
    readonly doc: string;
} | {
    readonly type: 'phase';
} | {
    readonly type: 'selector';
    readonly values: readonly (V & string)[];
} | {
    readonly type: 'constant';
    readonly value: V & string;
};
type FaultField = ValueField | SpecialField<string>;

interface FaultText {
    readonly duration: (micros: Micros$1) => string;
    readonly range: (range: MicrosRange) => string;
    readonly share: (fraction: number) => string;
    readonly target: (target: NodeRef | LinkRef) => string;
    readonly lasting: (micros: Micros$1 | undefined) => string;
    readonly downtime: (micros: Micros$1 | undefined) => string;
    readonly trigger: (when: AnyTrigger | undefined) => string;
}
type FaultProblem = readonly [path: string, problem: string];
interface Descriptor<F extends Fault = Fault, Fields = Readonly<Record<string, FaultField>>> {
    readonly kind: F['kind'];
    readonly scope: 'any' | 'versions' | 'programs';
    readonly isRepair?: true;
    readonly fields: Fields;
    readonly syntax: 'flat' | 'nested' | 'nestedLink';
    readonly doc: string;
    readonly noun: readonly [singular: string, plural: string];
    readonly label: string;
    readonly describe: (fault: F, text: FaultText) => string;
    readonly effect: (fault: F) => FaultEffect;
    readonly simpler: (fault: F) => Iterable<Fault>;
    readonly check?: (fault: F) => FaultProblem | null;
    readonly normalize?: (fault: F) => F | null;
}

declare const FAULTS: Readonly<Record<FaultKey, Descriptor>>;
declare const FAULT_KINDS: readonly FaultName[];
declare const FAULT_KEYS: readonly FaultKey[];
declare function isFaultKey(name: string): name is FaultKey;
declare function descriptorOf(fault: Fault): Descriptor;
declare function fieldsOf(key: FaultKey): readonly (readonly [name: string, field: FaultField])[];
declare function effectOf(fault: Fault): FaultEffect;
declare function stoppedNode(fault: Fault): NodeRef | null;
declare function endsConnection(fault: Fault): boolean;

type FieldDraws = {
    readonly [T in FieldType]: () => FieldValues[T] | undefined | null;
};
declare function isValueField(field: FaultField): field is ValueField;
declare function propertiesOf(fault: Fault): Readonly<Record<string, unknown>>;
declare function buildFault<K extends FaultKey>(key: K, values: Partial<FaultOf<K>>): FaultOf<K>;
declare function buildFault(key: FaultKey, values: Readonly<Record<string, unknown>>): Fault;
declare function drawFault(key: FaultKey, draws: FieldDraws): Fault | null;

type DeploymentSteps = readonly (string | readonly string[])[];
declare const DEPLOYMENT_COMPLETES = "deployment-completes";

type Routine<Result = void> = Generator<'stop' | undefined, Result, undefined>;
interface AcceptanceControls<T extends ProcessTypes> {
    readonly view: WorldView<T>;
    request(node: NodeIndex, body: T['Request']): () => T['Response'] | undefined;
    readonly arrivedBy: (kind: string) => Micros$1;
    readonly fault: (fault: Fault) => void;
    readonly start: (node: NodeIndex) => void;
    readonly report: (result: AcceptanceResult) => void;
}
interface AcceptancePhase<T extends ProcessTypes> {
    readonly routine: Routine;
    readonly skipsRecovery?: boolean;
    readonly observer?: Monitor<T>;
}

interface FaultLimits {
    readonly down?: number;
    readonly clientsDown?: number;
    readonly crashes?: number;
    readonly lostDisks?: number;
}
interface FaultModel<State = unknown> extends FaultLimits {
    readonly isRecovering?: (this: void, state: State) => boolean;
}

interface NodeSpec<T extends ProcessTypes> {
    readonly name: string;
    readonly group: 'member' | 'client' | 'service';
    readonly process: Process<T>;
    readonly next?: Process<T>;
    readonly disk: Disk$1<T>;
    readonly autostart: boolean;
}
declare function withProcesses<T extends ProcessTypes>(node: NodeSpec<T>, changed: (process: Process<T>) => Process<T>): NodeSpec<T>;
interface NetworkProfile {
    readonly latency: MicrosRange;
    readonly clientLatency?: MicrosRange;
    readonly regions?: Readonly<Record<string, readonly string[]>>;
    readonly distances?: readonly {
        readonly between: readonly string[];
        readonly latency: MicrosRange;
    }[];
    readonly loss: number;
    readonly lossEndsWithFaults?: boolean;
    readonly duplicate: number;
    readonly order: 'any' | 'fifo';
    readonly bandwidth?: number;
}
interface DiskProfile {
    readonly latency: MicrosRange;
    readonly groupCommit?: boolean;
}
interface ClockProfile {
    readonly driftPpm: number;
}
interface WorldProfile extends ProgramTiming {
    readonly network: NetworkProfile;
    readonly disk: DiskProfile;
    readonly clocks: ClockProfile;
}
interface System<T extends ProcessTypes> {
    readonly nodes: readonly NodeSpec<T>[];
    readonly deployment?: readonly (readonly string[])[];
    readonly requests?: readonly unknown[];
    readonly sparesMocks?: boolean;
    readonly messageKinds: readonly string[];
    readonly kindOf: (payload: T['Message'] | T['Request'] | T['Response']) => number;
    readonly digestOf: (payload: T['Message'] | T['Request'] | T['Response']) => number;
    readonly sizeOf?: (payload: T['Message'] | T['Request'] | T['Response']) => number;
    readonly refusalOf?: (request: T['Request']) => T['Message'] | undefined;
    readonly stateParts?: StateParts<T>;
    readonly propertyServedBy?: (subject: string) => string | undefined;
    readonly resolve: (symbol: NodeRef, view: WorldView<T>) => readonly NodeIndex[];
    readonly symbols?: readonly NodeRef[];
    readonly states?: ReadonlyMap<string, StateDefinition<T>>;
    readonly faultModel?: FaultModel<T['State']>;
    readonly instances?: readonly (readonly string[])[];
    readonly roles?: readonly NodeRef[];
    roleChange?(node: NodeIndex, before: T['State'] | undefined, after: T['State']): {
        readonly role: string | null;
        readonly term?: string;
    } | undefined;
    translate(node: NodeRef, body: unknown, view: WorldView<T>): {
        readonly node: NodeIndex;
        readonly body: T['Request'];
    } | null;
    readonly acceptance?: (controls: AcceptanceControls<T>) => AcceptancePhase<T>;
    readonly progress?: (view: WorldView<T>) => number;
    readonly sources?: () => readonly string[];
    readonly pending?: (view: WorldView<T>) => string | null;
}
interface StateParts<T extends ProcessTypes> {
    readonly names: readonly string[];
    readonly changed: (before: T['State'], after: T['State']) => number;
}
interface RunSpan {
    readonly chaos: Micros$1;
    readonly recovery: Micros$1;
    readonly maxRecovery?: Micros$1;
    readonly maxClockJump?: Micros$1;
    readonly stall?: Micros$1;
    readonly eventsPerSecond?: number;
}

interface NodeMapping {
    readonly node: (ref: NodeRef) => NodeRef | null;
    readonly link?: (ref: LinkRef) => LinkRef | null;
}
declare function mapNodes(fault: Fault, mapping: NodeMapping): Fault | null;
declare function nodesOfFault(fault: Fault): readonly NodeRef[];

type OrderedStep = (Interruptible & {
    readonly kind: 'deliver';
    readonly from: string;
    readonly message: string;
    readonly sent?: number;
    readonly n?: number;
}) | (Interruptible & {
    readonly kind: 'timer';
    readonly timer: string;
}) | (Interruptible & {
    readonly kind: 'request';
    readonly body: unknown;
}) | (Interruptible & {
    readonly kind: 'start';
}) | {
    readonly kind: 'crash';
    readonly node: string;
};
interface Interruptible {
    readonly node: string;
    readonly crashAtSave?: number;
}
type EventOrder = readonly OrderedStep[];

interface AcceptedFailure {
    readonly failure: string;
    readonly reason: string;
}
interface AcceptedResult extends AcceptedFailure {
    readonly first?: {
        readonly atMicros: Micros$1;
        readonly message: string;
        readonly endsRun?: true;
    };
}

interface RunSpec<T extends ProcessTypes> {
    readonly seed: number | string;
    readonly system: System<T>;
    readonly profile: WorldProfile;
    readonly plan: FaultPlan;
    readonly span: RunSpan;
    readonly order?: EventOrder;
    readonly families: readonly PropertyFamily<T>[];
    readonly properties?: readonly string[];
    readonly accept?: readonly AcceptedFailure[];
    readonly watch?: Watch<T> | readonly Watch<T>[];
    readonly trace?: TraceSink;
    readonly words?: ReportFormatters;
}
interface TraceSink {
    readonly event: (record: TraceEvent) => boolean;
}
interface TraceEvent {
    readonly n: number;
    readonly t: Micros$1;
    readonly e: string;
    readonly [field: string]: unknown;
}
interface PropertyResult {
    readonly id: string;
    readonly requirements: readonly string[];
    readonly kind: PropertyKind;
    readonly status: 'held' | 'violated' | 'not-exercised';
    readonly exercised: number;
    readonly undecided?: string;
    readonly remedy?: string;
    readonly excused?: readonly ExcusedChecks[];
    readonly exemption?: string;
    readonly couldNotFail?: string;
    readonly isWaived?: true;
}
interface WorldCounts {
    readonly sent: number;
    readonly delivered: number;
    readonly lost: number;
    readonly duplicated: number;
    readonly dropped: number;
    readonly timers: number;
    readonly saves: number;
    readonly crashes: number;
    readonly restarts: number;
    readonly requests: number;
    readonly responses: number;
    readonly faults: Readonly<Record<string, number>>;
}
interface RunResult {
    readonly verdict: 'passed' | 'violated';
    readonly virtualMicros: Micros$1;
    readonly events: number;
    readonly hash: string;
    readonly outcomeHash?: string;
    readonly properties: readonly PropertyResult[];
    readonly measures: Readonly<Record<string, Measure>>;
    readonly violation: Violation | null;
    readonly accepted?: readonly AcceptedResult[];
    readonly counts: WorldCounts;
    readonly stalled?: true;
    readonly neverStarted?: string;
    readonly skippedSteps?: readonly number[];
    readonly monitorObligations?: readonly ObligationResult[];
    readonly waitingFor: string | null;
}

declare const SEARCH_LIMIT: {
    readonly effect: "undecided";
    readonly cause: "at the limit of the search for an order of the operations";
    readonly remedy: "To decide it, make the history shorter, as with --duration.";
} & {
    readonly isDefined: true;
};

declare class Stream {
    constructor(seed: string);
    restart(seed: string): void;
    int(min: number, max: number): number;
    chance(p: number): boolean;
    pick<A>(items: readonly A[]): A;
    weighted<A>(items: readonly (readonly [item: A, weight: number])[]): A;
    shuffle<A>(items: readonly A[]): A[];
}

interface Streams {
    readonly stream: (name: string) => Stream;
    readonly redraw: (seed: number | string) => void;
}
declare function streams(seed: number | string): Streams;

declare function digestOfText(text: string): number;
declare function continuedDigest(before: number, text: string): number;
declare function digestWith(before: number, code: number): number;

interface KeptPlan {
    readonly faults: ReadonlySet<number>;
    readonly requests?: ReadonlySet<number>;
}

declare class Additions<T extends ProcessTypes> {
    node(spec: NodeSpec<T>): NodeIndex;
    start(node: NodeIndex): void;
    fault(fault: Fault): void;
    request(node: NodeIndex, body: T['Request']): void;
}

interface RunningStep {
    readonly isRunning: () => boolean;
    readonly node: () => string | null;
    readonly abort: (error: Error) => void;
}
declare class World<T extends ProcessTypes> {
    step(): boolean;
    readonly view: WorldView<T>;
    readonly additions: Additions<T>;
    readonly hideInspections: (hide: Inspect) => void;
    constructor(spec: RunSpec<T>, random?: Streams);
    get unsettled(): boolean;
    get runningStep(): RunningStep;
    get waitingFor(): string | null;
    get hasPrograms(): boolean;
    programOf(node: string): SettlingProcess<T> | null;
    branchOff(seed: string, kept?: KeptPlan): void;
    endNow(): void;
    settle(): void;
    result(): RunResult;
    observations(): ReadonlyMap<string, readonly number[]>;
}

declare class SpecError extends Error {
    readonly path: string;
    constructor(path: string, problem: string);
}

interface ClientWait {
    readonly client: NodeIndex;
    readonly what: string;
    readonly from: Micros$1;
    readonly after: number;
    until: Micros$1;
    isServed: boolean;
}

interface ClientTerms {
    readonly asks: (request: unknown) => string | null;
    readonly isServed: (response: unknown) => boolean | null;
    readonly areAllPlanned?: boolean;
    readonly runsAfter?: (this: void, note: unknown) => boolean | undefined;
    readonly faultIn?: (this: void, note: unknown) => string | undefined;
    readonly operationIn?: (this: void, note: unknown) => ReportedOperation | undefined;
}
declare const ANY_CLIENT: ClientTerms;
interface Span {
    readonly from: Micros$1;
    readonly until: Micros$1;
}
declare class ClientWaits implements Monitor<ProcessTypes> {
    servedFrom: Micros$1;
    readonly onSend?: (from: NodeIndex) => void;
    readonly onDeliver?: (from: NodeIndex, to: NodeIndex) => void;
    readonly onNote?: (node: NodeIndex, note: unknown) => void;
    constructor(view: WorldView<ProcessTypes>, terms: ClientTerms, hasPlannedRequests: boolean, changed?: (wait: ClientWait) => void, { countsSegments }?: {
        countsSegments?: boolean | undefined;
    });
    onRequest(node: NodeIndex, id: number, body: unknown, origin: NodeIndex, sentAt: Micros$1): void;
    onRespond(_node: NodeIndex, id: number, body: unknown, origin: NodeIndex): void;
    onStop(node: NodeIndex): void;
    has(wait: ClientWait): boolean;
    get all(): readonly ClientWait[];
}
declare function outagesIn(waits: readonly ClientWait[], end: Micros$1): readonly Span[];
declare function waitedIn(waits: readonly ClientWait[], end: Micros$1, bound: Micros$1, within: Span): Micros$1;
declare function joined(spans: readonly Span[]): readonly Span[];
declare function lengthOf({ from, until }: Span): Micros$1;
declare function overlapOf(a: Span, b: Span): Micros$1;

interface Branch {
    readonly after: number;
    readonly seed: string;
    readonly until: Micros$1;
    readonly kept?: KeptPlan;
}
declare class BranchedRun<T extends ProcessTypes> {
    constructor(world: World<T>, branch: Branch);
    get view(): WorldView<T>;
    get hasPrograms(): boolean;
    get runningStep(): RunningStep;
    get unsettled(): boolean;
    step(): boolean;
    settle(): void;
}

interface Features {
    readonly drawn: readonly string[];
    readonly all: readonly string[];
}
interface Activity {
    readonly name: string;
    readonly plural?: string;
    readonly times: number;
    readonly failed?: number;
    readonly maxMs?: number;
    readonly measure?: string;
    readonly remark?: string;
}
interface ServedCount {
    readonly asked: number;
    readonly served: number;
    readonly excluded?: Readonly<Partial<Record<ExclusionCause, number>>>;
    readonly failures?: readonly FailedRequests[];
    readonly causes?: readonly ExplainedRequests[];
}
interface ExplainedRequests {
    readonly cause: string;
    readonly setting?: string;
    readonly times: number;
    readonly firstSeed?: number | string;
}
interface FailedRequests {
    readonly reason: string;
    readonly times: number;
    readonly firstSeed?: number | string;
}
type ExclusionCause = 'pending' | 'queueFull' | 'neverArrived';
interface ExpectedService {
    readonly condition: string;
    readonly expected: ServedCount;
    readonly inOutages: ServedCount;
}

type MeasureObjectives = Readonly<Record<string, MeasureLimits>>;
type LimitedStatistic = keyof MeasureLimits;
interface MeasureLimit {
    readonly measure: string;
    readonly statistic: LimitedStatistic;
    readonly limit: number;
}
declare function isLowerLimit(statistic: LimitedStatistic): boolean;
declare function limitsOf({ objective }: PropertyInfo): readonly MeasureLimit[];
declare function statisticOf(measure: Measure | undefined, statistic: LimitedStatistic): number | undefined;
declare function meets({ statistic, limit }: MeasureLimit, value: number): boolean;
declare function withMeasuresCheckedAtEnd<T extends ProcessTypes>(family: PropertyFamily<T>): PropertyFamily<T>;

interface Objectives {
    readonly served?: number;
    readonly outage?: Micros$1;
    readonly recovery?: Micros$1;
    readonly p50?: Micros$1;
    readonly p95?: Micros$1;
    readonly p99?: Micros$1;
    readonly measures?: MeasureObjectives;
}
type ServiceObjective = Exclude<keyof Objectives, 'measures'>;
type StatedObjectives = {
    readonly [K in ServiceObjective]?: number | string;
} & {
    readonly measures?: Readonly<Record<string, {
        readonly [S in LimitedStatistic]?: number | string;
    }>>;
};
declare function objectiveId(key: ServiceObjective): string;
declare function isObjective({ id, objective }: Pick<PropertyInfo, 'id' | 'objective'>): boolean;
declare function isObjectiveId(id: string): boolean;
declare function objectiveProperties(stated?: {
    readonly [K in ServiceObjective]?: unknown;
} & Pick<Objectives, 'measures'>): readonly PropertyInfo[];
declare function objectivesOf(ofSystem?: Objectives, stated?: Objectives, ids?: 'all' | readonly string[]): Objectives | undefined;
declare const SHARE_EXPECTED = "a share such as 99%, 99.5 % or 0.995";
declare const SHARE_PATTERN = "(\\d{1,3}([.,]\\d{1,6})?\\s?%|0?[.,]\\d{1,8}|[01]([.,]0{1,8})?)";
declare function parseShare(text: string): number | null;
declare function readObjectives(stated: unknown): Objectives | string;

type Range = readonly [min: number, max: number];
interface SettingBase {
    readonly summary: string;
}
interface NumberSetting extends SettingBase {
    readonly kind: 'count' | 'duration' | 'share';
    readonly default: number | Range;
    readonly from?: number;
    readonly to?: number;
}
interface ChoiceSetting<W extends string = string> extends SettingBase {
    readonly kind: 'choice';
    readonly of: readonly W[];
    readonly default: NoInfer<W>;
}
interface FlagSetting extends SettingBase {
    readonly kind: 'flag';
    readonly default: boolean;
}
interface TextSetting extends SettingBase {
    readonly kind: 'text';
    readonly default: string;
}
type Setting = NumberSetting | ChoiceSetting | FlagSetting | TextSetting;
type Settings = Readonly<Record<string, Setting>>;
interface DurationSetting extends SettingBase {
    readonly kind: 'duration';
    readonly default: Time | readonly [min: Time, max: Time];
    readonly from?: Time;
    readonly to?: Time;
}
type Time = number | Duration;
type DeclaredSettings = Readonly<Record<string, Setting | DurationSetting>>;
type SettingValues<S extends DeclaredSettings = Settings> = {
    readonly [K in keyof S]: ValueOf<S[K]>;
};
type ValueOf<S extends Setting | DurationSetting> = S extends {
    readonly kind: 'choice';
    readonly of: readonly (infer W)[];
} ? W : S extends NumberSetting | DurationSetting ? number : S extends FlagSetting ? boolean : S extends TextSetting ? string : number | boolean | string;
type StatedSettings = Readonly<Record<string, number | string | boolean | Range>>;
declare function drawnFrom([min, max]: Range, stream: Stream, kind?: Setting['kind']): number;

interface SystemInput {
    readonly seed: number | string;
    readonly profile: WorldProfile;
    readonly plan: FaultPlan;
    readonly span: RunSpan;
    readonly order?: EventOrder;
    readonly calibration?: Pick<Calibration, 'start' | 'serviceTime'>;
    readonly settings?: SettingValues;
    readonly objectives?: Objectives;
    readonly acceptanceSteps?: readonly string[];
    readonly features?: Features;
}

interface Trial {
    readonly input: SystemInput;
    readonly branch: Branch | null;
}
interface TrialOutcome {
    readonly waits: readonly ClientWait[];
    readonly end: Micros$1;
    readonly strikes: ReadonlyMap<Micros$1, InjectionState>;
    readonly bound?: Readonly<Record<'fault' | 'request', ReadonlyMap<number, TimedFault | TimedRequest>>>;
}
interface InjectionState {
    readonly after: number;
    readonly roles: ReadonlyMap<string, string>;
}

interface Baseline {
    readonly start: Micros$1;
    readonly outage: Micros$1;
    readonly answer: Micros$1;
}
interface Disturbance extends Span {
    readonly kind: 'outage' | 'late';
    readonly isStart: boolean;
    readonly clients: readonly NodeIndex[];
    readonly orUntil?: Micros$1;
}

interface Variation {
    readonly setting: string;
    readonly value: number | string | boolean;
    readonly isTime: boolean;
    readonly isDefault: boolean;
    readonly input: SystemInput;
}

type TrialSearch<R> = Generator<Trial, R, TrialOutcome>;
interface Part {
    readonly kind: 'fault' | 'request';
    readonly position: number;
    readonly at: Micros$1;
    readonly bound?: TimedFault | TimedRequest;
}
type Roles = Readonly<Record<string, string>>;
interface Explained {
    readonly input: SystemInput;
    readonly variations: readonly Variation[];
}

declare const MOST_PARTS = 4;
interface Cause extends Disturbance {
    readonly because: 'parts' | 'chance' | 'no-fault' | 'unknown';
    readonly parts: readonly Part[];
    readonly roles: readonly Roles[];
    readonly since: Micros$1 | null;
    readonly again: {
        readonly times: number;
        readonly of: number;
    };
    readonly left: number;
    readonly remedies: readonly Variation[];
}

declare class Explainer {
    usual: Baseline | null;
    disturbances: readonly Disturbance[];
    readonly causes: Map<Disturbance, Cause>;
    constructor(explained: Explained, terms: ClientTerms);
    search(): TrialSearch<void>;
    look(known: TrialOutcome | null): TrialSearch<boolean>;
}

declare class TrialWatch {
    constructor(input: SystemInput, terms: ClientTerms, system: System<ProcessTypes>, isWhole: boolean);
    get watches(): readonly Watch<ProcessTypes>[];
    outcome(end: Micros$1): TrialOutcome;
}

interface FaultPeriod extends Span {
    readonly name: string;
}
interface OpenPeriod extends FaultPeriod {
    until: Micros$1;
}
declare class FaultPeriods implements Monitor<ProcessTypes> {
    readonly all: OpenPeriod[];
    readonly onNote?: (node: NodeIndex, note: unknown) => void;
    constructor(view: WorldView<ProcessTypes>, { runsAfter, faultIn }: ClientTerms);
    onFault(fault: Fault, ended: boolean): void;
    onStop(node: NodeIndex): void;
    onStart(node: NodeIndex): void;
}

interface LaterRestarts {
    readonly from: Micros$1;
    readonly armedAt: readonly Micros$1[];
}
declare function withoutRestarts<I extends {
    readonly plan: FaultPlan;
}>(input: I, restarts: LaterRestarts | undefined): I;

declare const TRACE_SCHEMA = 1;
interface FailureRate {
    readonly failures: number;
    readonly runs: number;
}
interface TraceHeader {
    readonly schema: typeof TRACE_SCHEMA;
    readonly lockstep: string;
    readonly scenario: string;
    readonly substitute?: string;
    readonly seed: number | string;
    readonly plan: FaultPlan;
    readonly configuration: unknown;
    readonly codeDigest: string;
    readonly nearby?: FailureRate;
    readonly origin?: string;
    readonly obligations?: Obligations;
    readonly accept?: readonly AcceptedFailure[];
}
interface TraceFooter {
    readonly verdict: RunResult['verdict'];
    readonly events: number;
    readonly hash: string;
    readonly measures: Readonly<Record<string, Measure>>;
    readonly violation: Violation | null;
    readonly headerDigest: string;
}
interface TraceText {
    readonly lineCount: number;
    readonly line: (index: number) => string;
}
interface TraceEvents {
    readonly count: number;
    readonly at: (index: number) => TraceEvent | undefined;
}
interface Trace {
    readonly header: TraceHeader;
    readonly events: TraceEvents;
    readonly footer: TraceFooter;
    readonly headerDigest: string;
}
type TracedResult = Pick<RunResult, 'verdict' | 'events' | 'hash' | 'measures' | 'violation'>;

type AttemptKind = 'requests' | 'operations' | 'connections';
interface Outcomes {
    readonly tried: number;
    readonly succeeded: number;
    readonly failures: readonly FailedAttempts[];
}
interface Attempts extends Outcomes {
    readonly kind: AttemptKind;
    readonly alike?: readonly AlikeAttempts[];
    readonly hasAuthenticated?: true;
}
interface AlikeAttempts extends Outcomes {
    readonly what: string;
}
interface FailedAttempts {
    readonly reason: string;
    readonly first: string;
    readonly times: number;
}
declare class OutcomeCounter {
    succeed(times?: number): void;
    fail(reason: string, first?: string, times?: number): void;
    add({ succeeded, failures }: Outcomes): void;
    get outcomes(): Outcomes;
}
declare class AttemptCounter {
    hasAuthenticated: boolean;
    constructor(kind: AttemptKind);
    succeed(times?: number): void;
    fail(reason: string, first?: string, times?: number): void;
    of(what: string): OutcomeCounter;
    add(attempts: Attempts): void;
    get attempts(): Attempts | null;
}

interface Outage {
    readonly from: Micros$1;
    readonly length: Micros$1;
    readonly fault?: OutageFault;
}
interface OutageFault {
    readonly name: string;
    readonly at: Micros$1;
    readonly outlastedBy: Micros$1;
}
interface Recovery {
    readonly fault: string;
    readonly at: Micros$1;
    readonly from: Micros$1;
    readonly length: Micros$1;
    readonly isComplete: boolean;
}

interface Finding {
    readonly kind: string;
    readonly key?: string;
    readonly subjects: readonly string[];
    readonly text: string;
    readonly reason?: string;
    readonly remedy?: string;
    readonly times?: number;
    readonly isAssertion?: true;
}
declare const PROGRAM_ENDED = "program-ended";
declare const UNDECIDED = "undecided";
declare const UNENDED_OUTAGE = "unended-outage";
interface FindingSection {
    readonly title: string;
    readonly inShort: string;
    readonly entries: readonly (readonly [
        label: string,
        finding: Pick<Finding, 'text' | 'reason' | 'remedy'>
    ])[];
}
interface RunAccount {
    readonly summary: readonly Finding[];
    readonly sections: readonly FindingSection[];
    readonly facts: Readonly<Record<string, readonly (readonly string[])[]>>;
    readonly clients?: readonly string[];
    readonly documents: {
        readonly findings: object;
        readonly facts: object;
    };
}
interface RunCounts {
    readonly refused?: readonly {
        readonly verb: string;
        readonly code: string;
        readonly times: number;
    }[];
    readonly nonMembers?: readonly {
        readonly status: 'removed' | 'never-joined';
        readonly nodes: number;
    }[];
    readonly unserved?: {
        readonly asked: number;
        readonly unserved: number;
    };
    readonly outage?: Outage;
    readonly recovery?: Recovery;
    readonly activity?: readonly Activity[];
    readonly expectedService?: ExpectedService;
}
declare const SLOW_RECOVERY = "slow-recovery";

type ReportText = (layout: ReportLayout, measures: Readonly<Record<string, Measure>>) => readonly string[];
interface ReportLayout {
    readonly paint: Paint;
    readonly columns: (layout: readonly Column[], rows: readonly (readonly Cell[])[], paintTitle: Ink) => readonly string[];
    readonly wrapped: (text: string, width: number) => readonly string[];
}
type Ink = (text: string) => string;
interface Paint {
    readonly bold: Ink;
    readonly dim: Ink;
    readonly red: Ink;
    readonly green: Ink;
    readonly yellow: Ink;
    readonly cyan: Ink;
}
type Cell = string | {
    readonly text: string;
    readonly paint: Ink;
};
interface Column {
    readonly title: string;
    readonly align: 'left' | 'right';
    readonly maxWidth?: number;
}

interface RunFacts {
    readonly service?: ServiceLevel;
    readonly down?: DownServers;
    readonly absences?: readonly Absence[];
    readonly paused?: readonly Absence[];
    readonly cutOff?: readonly Absence[];
}
interface ServiceLevel extends ServedOperations {
    readonly reads?: ServedOperations;
    readonly writes?: ServedOperations;
    readonly outages?: {
        readonly times: number;
        readonly longest: Outage;
        readonly all: readonly Outage[];
    };
    readonly recovery?: Recovery;
    readonly worst?: WorstClients;
    readonly slowest?: SlowestOperation;
    readonly clients?: readonly ServedClient[];
}
interface ServedClient extends ServedOperations {
    readonly client: string;
}
interface SlowestOperation {
    readonly client: string;
    readonly from: Micros$1;
    readonly took: Micros$1;
}
interface ServedOperations {
    readonly asked: number;
    readonly served: number;
    readonly p50?: Micros$1;
    readonly p99?: Micros$1;
}
interface WorstClients {
    readonly clients: readonly string[];
    readonly within: Micros$1;
    readonly late: number;
    readonly lateOfOthers: number;
}
interface Absence {
    readonly server: string;
    readonly times: number;
    readonly length: Micros$1;
}
interface DownServers {
    readonly servers: readonly string[];
    readonly hasMajority: boolean;
    readonly counts?: {
        readonly running: number;
        readonly total: number;
    };
}

interface SystemRun<T extends ProcessTypes> {
    readonly scenario: string;
    readonly substitute?: string;
    readonly seed: number | string;
    readonly plan: FaultPlan;
    readonly clients?: number;
    readonly nodeNoun?: string;
    readonly properties: readonly PropertyInfo[];
    readonly configuration: unknown;
    readonly nearby?: FailureRate;
    readonly origin?: string;
    readonly obligations?: Obligations;
    readonly words?: ReportFormatters;
    readonly spec: () => RunSpec<T>;
    readonly observe?: (whole: boolean) => RunObserver<T>;
}
interface RunObserver<T extends ProcessTypes> {
    readonly watches: readonly Watch<T>[];
    readonly findings: (result: RunResult) => RunFindings;
}
interface RunFindings {
    readonly operator?: ReportText;
    readonly findings?: readonly Finding[];
    readonly isRoutine?: true;
    readonly obligations?: readonly ObligationResult[];
    readonly features?: Features;
    readonly initialMembers?: number;
    readonly latency?: MicrosRange;
    readonly duration?: Micros$1;
    readonly counts?: RunCounts;
    readonly service?: ServiceLevel;
    readonly waits?: readonly ClientWait[];
    readonly account?: () => RunAccount;
    readonly programs?: readonly ProgramRecord[];
    readonly attempts?: readonly Attempts[];
    readonly repairingRestarts?: LaterRestarts;
}
interface ProgramRecord {
    readonly node: string;
    readonly starts: number;
    readonly ends: number;
    readonly lastError: {
        readonly message: string;
        readonly place: string | null;
    } | null;
    readonly neverStarted?: {
        readonly log: readonly string[];
    };
}

declare function clientObserver({ requests }: Pick<FaultPlan, 'requests'>, terms: ClientTerms | undefined, whole: boolean): RunObserver<ProcessTypes>;

declare function formatOutageFault({ name, at }: Pick<OutageFault, 'name' | 'at'>): string;

declare function objectiveFamily(objectives: Objectives, terms: ClientTerms, requests: readonly TimedRequest[] | null): PropertyFamily<ProcessTypes>;

interface RequestWithResponse<Response = unknown> {
    readonly node: string;
    readonly request: unknown;
    readonly response: Response;
    readonly askedAt: Micros$1;
    readonly answeredAt: Micros$1;
}
declare class ResponseLog {
    readonly all: RequestWithResponse[];
    constructor(view: WorldView<ProcessTypes>);
    get unanswered(): readonly unknown[];
    evidence(isViolated: (responses: readonly RequestWithResponse[]) => boolean): readonly number[];
    hooks(changed: (node: number) => void): Pick<Monitor<ProcessTypes>, 'onRequest' | 'onRespond'>;
}
type AnsweredRequest<Response = unknown> = RequestWithResponse<Response>;

interface StateView<State> {
    readonly now: Micros$1;
    readonly nodes: readonly string[];
    readonly state: (node: string) => State | undefined;
    readonly clock: (node: string) => Micros$1;
}

interface InvariantDetails {
    readonly seen: string;
    readonly expected?: string;
    readonly cause?: string;
    readonly nodes?: readonly string[];
    readonly subject?: readonly string[];
}
interface InvariantView<State, Response = unknown> extends StateView<State> {
    readonly responses: readonly RequestWithResponse<Response>[];
}
interface InvariantWithMemory<State, Memory, Response = Parsed$2> {
    readonly initial: Memory;
    readonly remember: (this: void, world: InvariantView<State, Response>, memory: Memory) => Memory;
    readonly holds: (this: void, world: InvariantView<State, Response>, memory: Memory) => InvariantResult;
}
type InvariantResult = boolean | InvariantDetails | null;
type Invariant = Pick<InvariantWithMemory<unknown, unknown, unknown>, 'holds'> & Partial<InvariantWithMemory<unknown, unknown, unknown>>;
type Parsed$2 = ReturnType<typeof JSON.parse>;
declare function always$1<State = unknown, Response = Parsed$2>(sentence: string, holds: (world: InvariantView<State, Response>) => boolean | InvariantDetails | null): PropertyFamily<ProcessTypes>;
declare function always$1<State, Memory, Response = Parsed$2>(sentence: string, invariant: InvariantWithMemory<State, Memory, Response>): PropertyFamily<ProcessTypes>;
interface Condition {
    readonly declaredBy: string;
    readonly sentence: string;
    readonly invariant: Invariant;
    readonly resultError: TypeError;
}
interface ConditionMonitor {
    readonly evaluate: (node: NodeIndex | null, isSame?: boolean) => ViolationDetail | null;
    readonly responseHooks: (changed: (node: NodeIndex) => void) => ReturnType<ResponseLog['hooks']>;
    readonly hasReadTime: () => boolean;
    readonly onlyHidden: () => readonly string[];
    readonly whyCannotFail: () => string | null;
    readonly noteStep: (node: NodeIndex, before: unknown, after: unknown) => void;
    readonly fieldObligations: () => readonly ObligationResult[];
}
declare function conditionMonitor({ declaredBy, sentence, invariant, resultError }: Condition, view: WorldView<ProcessTypes>, exercise: () => void): ConditionMonitor;
declare function propertyIdOf(sentence: string): string;

type FaultOption = FaultKey | 'clientCrash' | 'startup';
type StatedFault = FaultOption | Pattern;
type Pattern = 'powerOutage' | 'restartAll' | 'pauseInCallback' | 'longOutage' | 'overload';
interface FaultSelection {
    readonly except?: readonly StatedFault[];
    readonly also?: readonly StatedFault[];
}
type StatedFaults = readonly StatedFault[] | FaultSelection;

type Bound = number | 'any';
interface SearchBounds {
    readonly requests?: Bound;
    readonly crashes?: Bound;
    readonly timers?: Bound | Readonly<Record<string, Bound>>;
    readonly duplicates?: Bound;
}
type BoundName = keyof SearchBounds | `timers.${string}` | 'within';
interface SearchDefaults extends SearchBounds {
    readonly within?: (this: void, state: never, node: string) => boolean;
}
interface SearchSubject {
    readonly nodes: readonly SearchedNode[];
    readonly invariants: readonly (Invariant & {
        readonly id: string;
    })[];
    readonly faultModel: FaultModel;
    readonly defaults: SearchDefaults;
    readonly statesFifo?: boolean;
    readonly label?: (state: unknown) => string | undefined;
}
interface SearchedNode extends NodeSpec<ProcessTypes> {
    readonly requests: readonly unknown[];
    readonly mayCrash: boolean;
}
declare function boundsOf({ nodes, defaults, faultModel }: SearchSubject, given: SearchBounds): Required<SearchBounds>;
declare function validateBounds(bounds: SearchBounds, timers: readonly string[]): string | null;
declare const complaintAboutBounds: typeof validateBounds;

declare function withKnownHooks(family: PropertyFamily<ProcessTypes>): PropertyFamily<ProcessTypes>;

interface LookAlike {
    readonly offset: number;
    readonly name: string;
    readonly plain: string;
}
declare function lookAlikeIn(text: string): LookAlike | null;

declare function isFrozenWrite(error: unknown): error is TypeError;

interface ImpureCall {
    readonly name: string;
    readonly remedy: string;
    readonly at: Error;
}
type StepObserver = <S>(step: () => S, called: (call: ImpureCall) => void) => S;
declare function strictly<T extends ProcessTypes>(spec: RunSpec<T>, observe?: StepObserver): RunSpec<T>;

declare class LocatedError extends Error {
    readonly places: string;
    readonly remedy: string | undefined;
    readonly source: string | undefined;
    readonly frames: readonly string[];
    constructor(places: string, thrown: Error, hint?: string, source?: string, frames?: readonly string[]);
}

declare class ImpureProcessError extends Error {
    readonly kind: 'call' | 'change';
    constructor(kind: 'call' | 'change', message: string, cause: Error);
}

interface Failing<C, F> {
    readonly candidate: C;
    readonly failure: F;
}
type Search<C, F> = Generator<C, Failing<C, F>, Failing<C, F> | null>;
type Pass<C, F> = (from: Failing<C, F>) => Search<C, F>;
declare function firstOf<C, F>(from: Failing<C, F>, candidates: Iterable<C>): Search<C, F>;
declare function inTurn<C, F>(...passes: readonly Pass<C, F>[]): Pass<C, F>;
declare function followedBy<C, F>(pass: Pass<C, F>, next: Pass<C, F>): Pass<C, F>;
declare function repeated<C, F>(pass: Pass<C, F>, rounds?: number): Pass<C, F>;
declare function redrawn<C, F>(pass: Pass<C, F>, draws: (candidate: C) => Iterable<C>): Pass<C, F>;
declare function eachTried<C, F>(of: (from: Failing<C, F>) => Iterable<C>): Pass<C, F>;

declare class Shrinker<C, F> {
    constructor(start: Failing<C, F>, pass: Pass<C, F>, keyOf: (candidate: C) => string);
    get best(): Failing<C, F>;
    get attempts(): number;
    get next(): C | null;
    upcoming(): Generator<C>;
    tell(failure: F | null): void;
}

interface SystemModule<T extends ProcessTypes, S, C> {
    readonly properties: readonly PropertyInfo[];
    readonly catalogue: ScenarioCatalogue;
    readonly knownBugs?: KnownBugs;
    readonly configuration?: NodeConfiguration<S>;
    readonly readScenario: (file: string, text: string) => Reading<S>;
    readonly open: (scenario: S, changes: ScenarioChoices) => SystemScenario<T, C> | string;
    readonly complaintAbout: (header: TraceHeader) => string | null;
    readonly runOf: (header: TraceHeader) => SystemRun<T> | string;
}
interface ScenarioCatalogue {
    readonly standard: string;
    readonly names: readonly string[];
    readonly list: () => readonly CatalogueEntry[];
    readonly textOf: (name: string) => string | undefined;
    readonly pathOf: (name: string) => string;
}
interface CatalogueEntry {
    readonly id: string;
    readonly summary: string;
    readonly requirements: readonly string[];
}
interface KnownBugs {
    readonly folder: string;
    readonly families: Readonly<Record<string, readonly string[]>>;
}
interface NodeConfiguration<S> {
    readonly settingsOf: (file: string, text: string, environment?: Variables) => Reading<NodeSettings>;
    readonly applied: (scenario: S, file: string, text: string, environment?: Variables) => Reading<S> & RunDependentFindings<S>;
    readonly targetOf?: (file: string, text: string) => string;
    readonly separatorOf?: (target: string) => string | undefined;
}
interface RunDependentFindings<S> {
    readonly findingsIn?: (scenario: S, choices: ScenarioChoices) => readonly FileDiagnostic[];
}
type Variables = Readonly<Record<string, string | undefined>>;
interface NodeSettings {
    readonly settings: unknown;
    readonly lines: readonly SettingLine[];
    readonly start?: ServerStart;
    readonly purpose?: {
        readonly isMet: boolean;
        readonly summary: string;
    };
}
interface ServerStart {
    readonly outcome: 'refused' | 'alone' | 'cluster';
    readonly summary: string;
    readonly reasons: readonly string[];
}
interface SettingLine {
    readonly name: string;
    readonly value: string;
    readonly stated: boolean;
}
type Reading<V> = ReadFile<V> | {
    readonly mistakes: readonly FileDiagnostic[];
};
interface ReadFile<V> {
    readonly value: V;
    readonly ignored?: readonly FileDiagnostic[];
    readonly noEffect?: string;
}
interface FileDiagnostic {
    readonly message: string;
    readonly line: number;
    readonly column: number;
    readonly incomplete?: true;
    readonly rulesOut?: readonly string[];
}
interface ScenarioChoices {
    readonly nodes: number | null;
    readonly durationMicros: Micros$1 | null;
    readonly properties: readonly string[] | null;
}
interface SystemScenario<T extends ProcessTypes, C> {
    readonly name: string;
    readonly properties: readonly PropertyInfo[];
    readonly required: readonly string[];
    readonly seeds?: readonly (number | string)[];
    readonly generate: (seed: number | string) => SystemRun<T>;
    readonly reduce: (seed: number | string, violation: Violation) => Reduction<T, C>;
}
interface Reduction<T extends ProcessTypes, C> {
    readonly start: C;
    readonly specOf: (candidate: C) => RunSpec<T>;
    readonly runOf: (candidate: C) => SystemRun<T>;
    readonly isSame: (violation: Violation) => boolean;
    readonly search: (failing: Failing<C, Violation>) => Shrinker<C, Violation>;
    readonly fileOf: (candidate: C) => string | null;
}
type FileMistake = FileDiagnostic;

interface CommonScenario {
    readonly name: string;
    readonly summary: string;
    readonly requirements?: readonly string[];
    readonly seed?: number | string;
    readonly properties?: 'all' | readonly string[];
    readonly shrunkWith?: {
        readonly simulator: string;
        readonly property: string;
        readonly go?: string;
        readonly nearby?: FailureRate;
        readonly origin?: string;
    };
}
interface ChosenInput<I extends SystemInput> {
    readonly input: I;
    readonly selected: readonly string[] | null;
}
interface ScenarioForm<S extends CommonScenario, I extends SystemInput, C> {
    readonly plainest: S;
    readonly extendsSystem?: string;
    readonly read: (file: string, text: string) => Reading<S>;
    readonly complaintAbout: (scenario: S, choices: ScenarioChoices) => string | null;
    readonly propertiesOf: (scenario: S) => readonly PropertyInfo[];
    readonly groupsOf?: (property: PropertyInfo) => readonly (string | undefined)[];
    readonly propertiesIn: (input: I) => readonly PropertyInfo[];
    readonly required: (scenario: S, chosen: readonly string[] | null) => readonly string[];
    readonly scopeOf?: (scenario: S) => DefinitionScope | undefined;
    readonly inputOf: (scenario: S, seed: number | string, choices: Pick<ScenarioChoices, 'nodes' | 'durationMicros'>, quick?: boolean) => I;
    readonly reduce: (scenario: S, input: I, violation: Violation, directory: string, simulator?: string) => InputReduction<I, C>;
    readonly configurationOf: (chosen: ChosenInput<I>) => unknown;
    readonly inputIn: (header: TraceHeader) => ChosenInput<I> | string;
    readonly editing?: {
        print(scenario: S): string;
        schema(): object;
        readonly synonyms?: Readonly<Record<string, string>>;
        readonly optionKeys?: {
            readonly nodes: string;
            readonly config: string;
        };
        adjusted?(scenario: S): readonly AdjustedSetting[];
        review?(scenario: S): ConfigurationReview;
        readonly effects?: Readonly<Record<string, readonly string[]>>;
    };
    readonly configuration?: NodeConfiguration<S>;
}
interface ConfigurationReview {
    readonly errors: readonly string[];
    readonly warnings: readonly string[];
}
interface AdjustedSetting {
    readonly key: string;
    readonly value: string | null;
}
type AnyForm = ScenarioForm<CommonScenario, SystemInput, unknown>;
interface InputReduction<I extends SystemInput, C> {
    readonly name: string;
    readonly start: C;
    readonly inputOf: (candidate: C) => I;
    readonly withPlanOf?: (candidate: C, input: I) => C;
    readonly withSizeOf?: (candidate: C, other: I) => C | null;
    readonly isSame: (violation: Violation) => boolean;
    readonly search: (failing: Failing<C, Violation>) => Shrinker<C, Violation>;
    readonly fileOf: (candidate: C, nearby?: FailureRate) => string | null;
}
interface SystemWithForm<T extends ProcessTypes, S extends CommonScenario, I extends SystemInput, C> {
    readonly form: ScenarioForm<S, I, C>;
    readonly nodes: (input: I) => System<T>;
    readonly properties: (input: I) => readonly PropertyFamily<T>[];
    readonly accept?: readonly AcceptedFailure[];
    readonly words?: (input: I) => ReportFormatters;
    readonly clients?: (input: I) => number;
    readonly nodeNoun?: (input: I) => string;
    readonly findings?: (input: I, whole: boolean) => RunObserver<T>;
    readonly clientTerms?: ClientTerms;
    readonly variations?: (input: I) => readonly Variation[];
    readonly scenarios?: string;
    readonly knownBugs?: KnownBugs;
}

interface ConsensusOperations {
    readonly addVoter?: (this: void, member: string) => object;
    readonly addLearner?: (this: void, member: string) => object;
    readonly promote?: (this: void, member: string) => object;
    readonly demote?: (this: void, member: string) => object;
    readonly remove?: (this: void, member: string) => object;
    readonly rejoin?: (this: void, member: string) => object;
    readonly replace?: (this: void, member: string, spare: string) => object;
    readonly transfer?: (this: void, member: string) => object;
    readonly stepDown?: (this: void) => object;
    readonly snapshot?: (this: void) => object;
}
type OperationKind = keyof ConsensusOperations;
declare const OPERATION_KINDS: readonly OperationKind[];
declare function namesMember(kind: OperationKind): boolean;
interface PlannedOperation {
    readonly '@operation': OperationKind;
    readonly member?: NodeRef;
}
declare function plannedOperation(kind: OperationKind, member: NodeRef): PlannedOperation;
declare function isPlannedOperation(body: unknown): body is PlannedOperation;

type MemberState = ReturnType<typeof JSON.parse>;
type Ordinal = number | bigint | string;
type Names = readonly string[] | null | undefined;
interface Consensus {
    readonly role: (this: void, state: MemberState) => string | null | undefined;
    readonly term: (this: void, state: MemberState) => Ordinal | null | undefined;
    readonly applied?: (this: void, state: MemberState) => object | null | undefined;
    readonly vote?: (this: void, state: MemberState) => string | null | undefined;
    log?(this: void, state: MemberState): readonly {
        readonly index: Ordinal;
        readonly term: Ordinal;
    }[] | null | undefined;
    configuration?(this: void, state: MemberState): {
        readonly voters: Names;
        readonly learners?: Names;
        readonly oldVoters?: Names;
    } | null | undefined;
    readonly electionTimeout?: Micros$1 | Duration;
    readonly write?: (this: void, serial: number) => object;
    readonly operations?: ConsensusOperations;
}
type ParsedConsensus = Consensus & {
    readonly electionTimeout?: Micros$1;
};

interface InputParts<Body = unknown> {
    readonly network: NetworkProfile;
    readonly disk: DiskProfile;
    readonly clocks: ClockProfile;
    readonly faults: readonly TimedFault[];
    readonly requests: readonly (TimedRequest & {
        readonly body: Body;
    })[];
    readonly chaos: Micros$1;
    readonly settings?: SettingValues;
}

interface StatedNetwork {
    readonly latency?: string;
    readonly clientLatency?: string;
    readonly loss?: string | number;
    readonly duplicate?: string | number;
    readonly order?: NetworkProfile['order'];
}

interface Audit {
    readonly watches?: readonly Watch<ProcessTypes>[];
    readonly results: (result: RunResult, findings: readonly Finding[]) => readonly ObligationResult[];
}

interface NodeDefinition {
    readonly process: Process<ProcessTypes>;
    readonly next?: Process<ProcessTypes>;
    readonly group?: NodeSpec<ProcessTypes>['group'];
    readonly disk?: Disk$1<ProcessTypes>;
    readonly autostart?: boolean;
}
type Nodes = Readonly<Record<string, Process<ProcessTypes> | NodeDefinition>>;
type Given<S extends DeclaredSettings, Part> = Part | ((settings: SettingValues<S>) => Part);
interface RunFinder extends Monitor<ProcessTypes> {
    readonly found: () => readonly Finding[];
}
interface SystemTemplate<S extends DeclaredSettings = Settings> {
    readonly nodes: Given<S, Nodes>;
    readonly properties: Given<S, readonly PropertyFamily<ProcessTypes>[]>;
    readonly defaultProperties?: boolean | 'auto';
    readonly accept?: readonly AcceptedFailure[];
    readonly consensus?: Consensus;
    readonly headlines?: readonly Headline[];
    readonly requests?: Given<S, Readonly<Record<string, readonly unknown[]>>>;
    readonly deployment?: DeploymentSteps;
    readonly faults?: StatedFaults | 'none';
    readonly network?: StatedNetwork;
    readonly diskModel?: DiskModel;
    readonly atMost?: FaultLimits;
    readonly isRecovering?: (this: void, state: never) => boolean;
    readonly explore?: SearchDefaults;
    readonly duration?: Duration | Micros$1;
    readonly chaos?: Duration | Micros$1;
    readonly recovery?: Duration | Micros$1 | 'auto';
    readonly generate?: (random: Stream, input: InputParts) => Partial<InputParts>;
    readonly simplify?: (input: InputParts) => Iterable<Partial<InputParts>>;
    readonly messageKinds?: readonly string[];
    readonly words?: ReportFormatters;
    readonly settings?: S;
    readonly isServed?: (this: void, answer: unknown) => boolean;
    readonly objectives?: StatedObjectives;
    readonly findings?: (view: WorldView<ProcessTypes>, settings: SettingValues<S>) => RunFinder;
    readonly scenarios?: string;
    readonly knownBugs?: string;
}
interface SystemDefinition extends Omit<SystemTemplate, 'nodes' | 'properties' | 'requests' | 'faults'> {
    readonly faults?: readonly FaultName[];
    readonly nodes: Nodes;
    readonly properties: readonly PropertyFamily<ProcessTypes>[];
    readonly requests?: Readonly<Record<string, readonly unknown[]>>;
}
interface DefinedSystem {
    readonly nodes: readonly string[];
    readonly symbols?: readonly string[];
    readonly operations?: readonly string[];
    readonly properties: readonly PropertyInfo[];
    readonly words?: ReportFormatters;
    readonly definedAt?: string;
    readonly programs?: readonly SettlingProcess<ProcessTypes>[];
    readonly onBuild?: (listener: (nodes: readonly NodeSpec<ProcessTypes>[]) => void) => void;
    readonly requests?: Readonly<Record<string, readonly unknown[]>>;
    readonly diskModel?: DiskModel;
    readonly network?: Partial<NetworkProfile>;
    readonly learn?: (habits: ProgramProfile) => void;
    readonly service?: {
        sample(): SystemInput;
        calibrate(calibration: Calibration): void;
        readonly uncalibrated: Pick<DefinedSystem, 'generate'>;
    };
    readonly settings?: Settings;
    readonly scenarios?: string;
    readonly knownBugs?: KnownBugs;
    readonly form?: AnyForm;
    readonly observe?: (input: SystemInput, whole: boolean) => RunObserver<ProcessTypes>;
    readonly audit?: (input: SystemInput, scope: DefinitionScope) => Audit;
    readonly obligations?: (input: SystemInput, result: RunResult) => readonly ObligationResult[];
    readonly clientTerms?: ClientTerms;
    readonly variations?: (input: SystemInput) => readonly Variation[];
    readonly objectives?: Objectives;
    readonly describe?: (input: SystemInput) => Pick<SystemRun<ProcessTypes>, 'words' | 'clients' | 'nodeNoun'>;
    readonly searchSubject?: (input: SystemInput) => SearchSubject;
    readonly nodesOf?: (input: SystemInput) => readonly string[];
    readonly generate: (seed: number | string, chaos?: Micros$1, stated?: StatedSettings) => SystemInput;
    readonly forFile?: (generate: () => SystemInput) => SystemInput;
    readonly simplify: (input: SystemInput) => Iterable<SystemInput>;
    readonly build: (input: SystemInput, quick?: boolean) => RunSpec<ProcessTypes>;
}
type SystemParts<S extends DeclaredSettings = Settings> = Omit<SystemTemplate<S>, 'properties'> & Partial<Pick<SystemTemplate<S>, 'properties'>>;

type Json = string | number | boolean | null | undefined | readonly Json[] | {
    readonly [key: string]: Json;
};
type LiteralRequests = Readonly<Record<string, readonly Json[]>>;
type HttpKey = 'url' | 'method' | 'headers' | 'json' | 'body' | 'timeout' | 'expectedStatus' | 'as';
type CallKey = 'call' | 'with' | 'whenLoaded';
type Shortened<Word extends string, Before extends string = ''> = Word extends `${infer First}${infer Rest}` ? `${Before}${Rest}` | Shortened<Rest, `${Before}${First}`> : never;
type Variants<Word extends string> = Lowercase<Word> | Shortened<Lowercase<Word>>;
type IsInSeries<Name extends string> = Name extends `${string}${string}${infer Rest}` ? Rest extends '' ? true : LastOf<Rest> extends Uppercase<LastOf<Rest>> ? true : false : true;
type LastOf<Word extends string> = Word extends `${infer First}${infer Rest}` ? Rest extends '' ? First : LastOf<Rest> : '';
type MeantBy<Key, Name> = Key extends string ? Name extends string ? IsInSeries<Key> extends true ? never : [Variants<Key> & Variants<Name>] extends [never] ? never : Name : never : never;
type KeysOf<Request> = Request extends unknown ? string extends keyof Request ? never : RequiredKeys<Request> : never;
type RequiredKeys<Request> = {
    [K in keyof Request]-?: undefined extends Request[K] ? never : K;
}[keyof Request];
type Without<Request, Known> = [Exclude<KeysOf<Request>, Known>] extends [never] ? unknown : {
    readonly [K in Exclude<KeysOf<Request>, Known> & string]?: never;
};
type CheckedRequest<Request> = [Request] extends [{
    readonly url: string;
} | {
    readonly call: string;
}] ? Without<Request, HttpKey | CallKey> : unknown;
type CheckedRequests<Nodes, Requests> = string extends keyof Requests ? unknown : {
    readonly [Key in keyof Requests]: Key extends keyof Nodes ? Nodes[Key] extends {
        readonly settled: unknown;
    } ? Requests[Key] extends readonly (infer Request)[] ? readonly CheckedRequest<Request>[] : unknown : unknown : [MeantBy<Key, keyof Nodes>] extends [never] ? unknown : {
        readonly 'there is no such node; did you mean': MeantBy<Key, keyof Nodes>;
    };
};

declare function defineSystem<const S extends DeclaredSettings = Settings, Nodes = unknown, Requests extends LiteralRequests = LiteralRequests>(parts: SystemParts<S> & {
    readonly nodes: Nodes;
    readonly requests?: (Requests | object) & NoInfer<CheckedRequests<Nodes, Requests>>;
}): DefinedSystem;
declare function defineSystem<T extends ProcessTypes, S extends CommonScenario = never, I extends SystemInput = SystemInput, C = unknown>(parts: SystemWithForm<T, S, I, C>, ...none: [S] extends [never] ? [never] : []): DefinedSystem;
declare function isDefinedSystem(value: unknown): value is DefinedSystem;

declare const REQUESTS_DELIVERED = "requests-delivered";

interface WorkloadRun {
    readonly nodes: readonly {
        readonly name: string;
        readonly process: Process<ProcessTypes>;
    }[];
    readonly chaos: Micros$1;
    readonly habits: ProgramProfile;
    readonly isIntense?: boolean;
    readonly planned: readonly TimedRequest[];
}
interface Workload {
    readonly key: string;
    readonly repeats?: boolean;
    readonly requests: (random: Stream, run: WorkloadRun) => readonly TimedRequest[];
    writesAt?(receivers: readonly string[], nodes: WorkloadRun['nodes']): ((serial: number) => unknown) | undefined;
}
interface PropertyWithWorkload extends PropertyFamily<ProcessTypes> {
    readonly workload?: Workload;
    readonly recovery?: Micros$1;
    readonly monitor: (view: WorldView<ProcessTypes>, report: Reporter, selected: ReadonlySet<string>, profile?: ProgramProfile) => Monitor<ProcessTypes>;
}

declare function requestsForObjectives(requests: readonly TimedRequest[], objectives?: Objectives): readonly TimedRequest[];

declare const BASIC_STEPS: readonly string[];
declare const OPERATION_STEPS: ("addLearner" | "addVoter" | "demote" | "promote" | "rejoin" | "remove" | "replace" | "stepDown" | "transfer")[];
declare function withoutFaultSteps(input: SystemInput): SystemInput;

declare const LEADER: NodeRef;

interface LeaderClaim {
    readonly node: NodeIndex;
    readonly leader: NodeIndex;
    readonly term: number | bigint;
    readonly cluster?: number;
}
declare class TermLeaders {
    constructor(nameOf: (node: NodeIndex) => string);
    add({ node, leader, term, cluster }: LeaderClaim): ViolationDetail | null;
}

interface Attention {
    readonly refused: readonly RefusedRequest[];
    readonly nonMembers: readonly NonMember$1[];
    readonly unserved?: UnservedOperations;
    readonly outage?: Outage;
    readonly remarks?: readonly Remark[];
}
interface Remark {
    readonly kind: string;
    readonly text: string;
    readonly remedy?: string;
    readonly times?: number;
}
interface UnservedOperations {
    readonly asked: number;
    readonly unserved: number;
    readonly reason: string;
    readonly times: number;
    readonly unknownWrites?: number;
}
interface RefusedRequest {
    readonly verb: string;
    readonly request: string;
    readonly code: string;
    readonly found: string;
    readonly remedy: string;
    readonly at: Micros$1;
    readonly times: number;
}
interface NonMember$1 {
    readonly node: string;
    readonly status: 'removed' | 'never-joined';
    readonly found: string;
    readonly remedy: string;
}

declare function inputShrinker(start: Failing<SystemInput, Violation>, simpler?: (input: SystemInput) => Iterable<SystemInput>, admits?: (candidate: SystemInput, start: SystemInput) => boolean): Shrinker<SystemInput, Violation>;

declare function run<T extends ProcessTypes>(spec: RunSpec<T>): RunResult;
declare function createWorld<T extends ProcessTypes>(spec: RunSpec<T>, random?: Streams): World<T>;

declare function digestOfPayload(payload: unknown): number;

type FigurePart = {
    readonly kind: 'text';
    readonly text: string;
} | {
    readonly kind: 'checks' | 'limit' | 'plural';
} | {
    readonly kind: 'statistic';
    readonly measure: string;
    readonly statistic: keyof Summary;
    readonly upTo?: 'max';
} | {
    readonly kind: 'invalid';
    readonly text: string;
};
declare function parseFigure(figure: string): readonly FigurePart[];

declare function summarise(values: readonly number[]): Summary | null;

declare const NO_CRASH: PropertyInfo;
declare const NO_STORM: PropertyInfo;
declare const BUILT_IN: readonly PropertyInfo[];

declare const WORLD_FIDELITY = "world-fidelity";
declare function worldFidelity<T extends ProcessTypes>(profile: WorldProfile): PropertyFamily<T>;

type Sliced<Result, Known = undefined> = Generator<Known | undefined, Result>;
declare function atOnce<Result>(work: Sliced<Result, unknown>): Result;

declare function parseTrace(source: string | TraceText): Trace;
declare function parseInSlices(source: string | TraceText): Sliced<Trace>;

declare class TraceError extends Error {
    readonly line: number;
    readonly column: number;
    readonly expected: string;
    readonly found: string;
    constructor(line: number, column: number, expected: string, found: string);
}

declare class TraceWriter implements TraceSink {
    constructor(header: TraceHeader, line: (text: string) => void);
    event(record: TraceEvent): boolean;
    finish(result: TracedResult): void;
}

declare function traceLine(record: object): string;

interface Divergence {
    readonly line: number;
    readonly expected: string;
    readonly seen: string;
}
interface Replay {
    readonly divergence: Divergence | null;
    readonly result: RunResult;
}
interface ReplayInProgress<T extends ProcessTypes> {
    readonly world: World<T>;
    readonly finish: () => Replay;
}
declare function replayTrace<T extends ProcessTypes>(trace: Trace, specOf: (header: TraceHeader) => RunSpec<T>): Replay;
declare function beginReplay<T extends ProcessTypes>(trace: Trace, specOf: (header: TraceHeader) => RunSpec<T>): ReplayInProgress<T>;

interface FailureShare {
    readonly after: number;
    readonly runs: number;
    readonly failed: number;
}
declare class DecisiveEventSearch {
    constructor(last: number);
    get next(): number | null;
    tell(failed: boolean): void;
    get runsAfterNext(): number;
    get isCertain(): boolean;
    get rise(): readonly [before: FailureShare, after: FailureShare];
    get curve(): readonly FailureShare[];
}

declare class RepeatedDraws {
    readonly came: {
        readonly name: string;
        readonly key: string;
    }[];
    constructor(seed: number | string);
    set(key: string, value: number | boolean): void;
    next(now: () => number): Streams;
}

interface SeenStep {
    readonly key: string;
    readonly event: number;
}
declare class ChosenSteps<T extends ProcessTypes> {
    readonly seen: SeenStep[];
    constructor(seed: number | string);
    whole(spec: RunSpec<T>): World<T> | null;
    some(spec: RunSpec<T>, keys: ReadonlySet<string>, happened: Set<string>): World<T>;
}

declare function fewestNeeded<I>(items: readonly I[]): Generator<readonly I[], readonly I[], boolean>;

type StatePath = readonly string[];

type EventMask = ReadonlyMap<NodeIndex, number>;
declare function witnessSearch(nodeCount: number, last: number): Generator<readonly EventMask[], readonly number[], readonly boolean[]>;

declare class StateLog<T extends ProcessTypes> {
    readonly watch: Watch<T>;
    lastChange(node: NodeIndex, path: StatePath): number;
    before(node: NodeIndex, event: number): T['State'] | undefined;
}
declare class VeiledTrial<T extends ProcessTypes> {
    isSame: boolean;
    makers: readonly number[];
    readonly watch: Watch<T>;
    constructor(family: PropertyFamily<T>, violation: Violation, mask: EventMask, log: StateLog<T>);
}

declare function calmerProfiles(profile: WorldProfile): Generator<WorldProfile>;

interface ListOf<C, A> {
    readonly read: (candidate: C) => readonly A[];
    readonly write: (candidate: C, items: readonly A[]) => C;
}
declare function fewerItems<C, F, A>(list: ListOf<C, A>): Pass<C, F>;
declare function farFewerItems<C, F, A>(list: ListOf<C, A>): Pass<C, F>;

declare function kindOfFailure<T extends ProcessTypes>(violation: Violation, { system }: RunSpec<T>): string;

declare function nearbyInput<I extends SystemInput>(input: I, number: number): I;

declare function intervalsOf(input: SystemInput): Micros$1[];
declare function withIntervals<I extends SystemInput>(input: I, intervals: readonly Micros$1[]): I;
declare function retimed<I extends SystemInput>(input: I, seed: number | string, percent: number): I;
declare function prolonged<I extends SystemInput>(input: I, factor: number): I;
declare function roundDuration(micros: number): Micros$1;

declare function isShrunk(name: string): boolean;
declare function shrunkTitle(name: string, seed: number | string, violation: Violation): {
    readonly name: string;
    readonly summary: string;
};

declare function signatureOf({ property, node, message, evidence, pattern, signature, }: Pick<Violation, 'property' | 'node' | 'message' | 'evidence' | 'pattern' | 'signature'>): string;
declare function withCause<V extends Pick<Violation, 'message' | 'cause' | 'pattern'>>(violation: V): V;

declare function simplerFaults(timed: TimedFault, end: Micros$1): Generator<TimedFault>;
declare function simplerWaits<Item extends {
    readonly after?: AwaitedState;
}>(item: Item): Generator<Item>;

declare function rounderTimes(micros: Micros$1): Generator<Micros$1>;
declare function smallerNumbers(value: number, min: number): Generator<number>;

type ProcessName = string | number;
type History<Input, Output> = readonly HistoryEvent<Input, Output>[];
type HistoryEvent<Input, Output> = {
    readonly kind: 'invoke';
    readonly process: ProcessName;
    readonly input: Input;
} | {
    readonly kind: 'ok';
    readonly process: ProcessName;
    readonly output: Output;
} | {
    readonly kind: 'fail';
    readonly process: ProcessName;
} | {
    readonly kind: 'info';
    readonly process: ProcessName;
};
interface Operation<Input, Output> {
    readonly process: ProcessName;
    readonly input: Input;
    readonly output?: Output;
    readonly invokedAt: number;
    readonly answeredAt?: number;
}
declare class HistoryError extends Error {
    readonly position: number;
    constructor(position: number, message: string);
}

interface SequentialModel<State, Input, Output> {
    readonly name: string;
    readonly partition?: (input: Input) => string | number;
    readonly initial: State;
    readonly step: (state: State, input: Input, output: Output | undefined) => State | undefined;
    readonly keyOf?: (state: State) => string | number;
    readonly observes?: (input: Input, output: Output | undefined) => boolean;
    readonly isTotal?: (input: Input, output: Output | undefined) => boolean;
    readonly overwrites?: (input: Input, output: Output | undefined) => boolean;
    readonly kindOf?: (input: Input, output: Output | undefined) => string | number;
    readonly leadsTo?: (state: State, input: Input, output: Output) => boolean;
    readonly beginning?: (input: Input) => State | undefined;
    readonly finds?: (input: Input, output: Output) => State | undefined;
    readonly anything?: State;
}

interface BadWindow<Input, Output> {
    readonly key: string | number;
    readonly operations: readonly Operation<Input, Output>[];
    readonly culprit: Operation<Input, Output>;
    readonly fromStart: boolean;
    readonly mayBeSmaller?: true;
}

interface LinearizabilityOptions<State = never> {
    readonly steps?: number;
    readonly initial?: State;
}
type LinearizabilityVerdict = 'linearizable' | 'not-linearizable' | 'unknown';
interface LinearizabilityResult<Input, Output, State = unknown> {
    readonly verdict: LinearizabilityVerdict;
    readonly operations: number;
    readonly window?: BadWindow<Input, Output>;
    readonly otherInitial?: State;
    readonly windowInitial?: State;
}
declare function checkLinearizability<State, Input, Output>(model: SequentialModel<State, Input, Output>, history: History<Input, Output>, options?: LinearizabilityOptions<NoInfer<State>>): LinearizabilityResult<Input, Output, State>;
declare function checkInSlices<State, Input, Output>(of: SequentialModel<State, Input, Output>, history: History<Input, Output>, { initial, steps }?: LinearizabilityOptions<NoInfer<State>>): Sliced<LinearizabilityResult<Input, Output, State>, LinearizabilityVerdict>;

interface WatchOptions<State = never> {
    readonly stepsPerAnswer?: number;
    readonly initial?: State;
}
declare class LinearizabilityWatch<State, Input, Output> {
    constructor(model: SequentialModel<State, Input, Output>, { initial, stepsPerAnswer }?: WatchOptions<NoInfer<State>>);
    get verdict(): LinearizabilityVerdict;
    get window(): BadWindow<Input, Output> | null;
    invoke(process: ProcessName, input: Input): number;
    ok(id: number, output: Output): LinearizabilityVerdict;
    fail(id: number): LinearizabilityVerdict;
    info(id: number): void;
}

type Scalar = string | number | boolean | null;
type ScalarState = Scalar | typeof ANYTHING;

type RegisterInput = {
    readonly kind: 'read';
    readonly key?: string | number;
} | {
    readonly kind: 'write';
    readonly key?: string | number;
    readonly value: Scalar;
};
type RegisterOutput = Scalar;
declare const register: SequentialModel<ScalarState, RegisterInput, RegisterOutput>;

type CompareAndSetInput = RegisterInput | {
    readonly kind: 'compare-and-set';
    readonly key?: string | number;
    readonly from: Scalar;
    readonly to: Scalar;
};
type CompareAndSetOutput = Scalar;
declare const compareAndSetRegister: SequentialModel<ScalarState, CompareAndSetInput, CompareAndSetOutput>;

type KeyValueInput = {
    readonly kind: 'get';
    readonly key: string | number;
} | {
    readonly kind: 'put';
    readonly key: string | number;
    readonly value: Scalar;
} | {
    readonly kind: 'append';
    readonly key: string | number;
    readonly value: string;
};
type KeyValueOutput = Scalar;
declare const keyValueStore: SequentialModel<ScalarState, KeyValueInput, KeyValueOutput>;

type Need = 'now' | 'times' | 'incarnation' | 'id' | 'responses';
interface Assumptions {
    readonly needs: readonly Need[];
    readonly unlike: readonly (readonly [number, number])[] | null;
}

interface Coverage {
    readonly labels: readonly string[];
    readonly messages: readonly string[];
    readonly timers: readonly string[];
}
declare class CoverageSet {
    constructor(subject: SearchSubject);
    get coverage(): Coverage;
    readonly watch: Watch<ProcessTypes>;
    addState(state: unknown): void;
    addMessage(payload: unknown): void;
    addTimer(node: number, timer: number): void;
    addAll(coverage: Coverage): void;
    clear(): void;
}
declare function missedBy(searched: Coverage, seeds: Coverage, { nodes }: SearchSubject): Coverage;

interface SeenMemory {
    readonly log: Int32Array;
    readonly table: Int32Array;
}
declare function wordsWithin(bytes: number): {
    readonly log: number;
    readonly table: number;
};

interface StateRange {
    readonly depth: number;
    readonly from: number;
    readonly to: number;
}

interface SearchSetup {
    readonly bounds: Required<SearchBounds>;
    readonly seed: number | string;
    readonly reduces: boolean;
    readonly memory: SeenMemory;
    readonly cacheBytes: number;
}
type SearchTask = {
    readonly assumptions: Assumptions;
} & ({
    readonly kind: 'first';
} | {
    readonly kind: 'walks';
    readonly from: number;
    readonly to: number;
} | ({
    readonly kind: 'expand';
} & StateRange));
interface TaskResult {
    readonly found: Int32Array;
    readonly moves: number;
    readonly order: EventOrder | null;
    readonly exercised: readonly boolean[];
    readonly boundsReached: readonly BoundName[];
    readonly coverage: Coverage;
    readonly alike: readonly (readonly number[])[];
}
type SearchTaskResponse = TaskResult | {
    readonly corrected: Assumptions;
};
declare class SearchWorker {
    constructor(subject: SearchSubject, setup: SearchSetup);
    answer(task: SearchTask): SearchTaskResponse;
}
type TaskAnswer = SearchTaskResponse;

interface SearchParameters {
    readonly strategy: 'both' | 'breadth' | 'walks';
    readonly depth: number;
    readonly shortened: (order: EventOrder) => EventOrder;
}
interface SearchProgress {
    readonly states: number;
    readonly transitions: number;
    readonly depth: number;
    readonly isComplete: boolean;
    readonly isFull: boolean;
    readonly walks: number;
    readonly alike: readonly (readonly string[])[];
    readonly needs: readonly Need[];
    readonly neverExercised: readonly string[];
    readonly found: {
        readonly order: EventOrder;
        readonly by: 'breadth' | 'walk';
        readonly isShortest: boolean;
    } | null;
}
declare class OrderSearch {
    constructor(subject: SearchSubject, { memory, reduces }: SearchSetup, options: SearchParameters);
    get progress(): SearchProgress;
    get reached(): Coverage & {
        readonly bounds: readonly BoundName[];
    };
    round(): readonly SearchTask[];
    take(task: SearchTask, result: SearchTaskResponse): boolean;
}
type SearchCourse = SearchParameters;

declare class SearchError extends Error {
    readonly isImpure: boolean;
    constructor(message: string, isImpure?: boolean);
}

declare function shortened(input: SystemInput, violationOf: (input: SystemInput) => Violation | null): EventOrder;

declare const OUT_OF_MEMORY = "out of memory";
declare class RunawayError extends Error {
    readonly detail: {
        readonly expected: string;
        readonly seen: string;
        readonly cause: string;
        readonly remedy: string;
        readonly clues: readonly Clue[];
    };
    constructor(message: string, detail: RunawayError['detail']);
}

declare function overInTime(fault: Fault, left: Micros$1): Fault;

interface Senders {
    readonly nodes: WorkloadRun['nodes'];
    readonly requests: Readonly<Record<string, readonly unknown[]>>;
    readonly properties: readonly PropertyWithWorkload[];
}

interface Latitude {
    readonly kinds: readonly FaultOption[];
    readonly isListed: boolean;
    readonly hasPattern: boolean;
    readonly mayEndEarly: boolean;
    readonly statesLoss: boolean;
}

interface Surroundings extends Senders {
    readonly nodes: readonly NodeSpec<ProcessTypes>[];
    readonly isServed: ((response: unknown) => boolean) | undefined;
}
declare class DeclaredCluster {
    readonly symbols: readonly NodeRef[];
    constructor(declared: ParsedConsensus, surroundings: Surroundings);
    get formatters(): ReportFormatters;
    withProperties(own: readonly PropertyFamily<ProcessTypes>[]): readonly PropertyFamily<ProcessTypes>[];
    extend(system: System<ProcessTypes>, input: SystemInput): System<ProcessTypes>;
    responseAudit(): Audit;
    aim(input: SystemInput, latitude: Latitude): SystemInput;
}

interface BareDuration {
    readonly option: string;
    readonly micros: Micros$1;
}

type Optional = 'isRecovering' | 'generate' | 'simplify' | 'isServed' | 'findings' | 'scenarios' | 'knownBugs';
interface Parsed$1 {
    readonly consensus: ParsedConsensus | undefined;
    readonly faults: StatedFaults;
    readonly network: Partial<NetworkProfile>;
    readonly atMost: FaultLimits | undefined;
    readonly duration: Micros$1;
    readonly recovery: Micros$1 | 'auto';
    readonly settings: Settings | undefined;
    readonly objectives: Objectives | undefined;
}
type NormalDefinition = Required<Omit<SystemTemplate, keyof Parsed$1 | Optional | 'chaos'>> & {
    readonly [K in Optional]: SystemTemplate[K] | undefined;
} & Parsed$1 & {
    readonly isFaultless: boolean;
    readonly bareDurations: readonly BareDuration[];
};

interface ConfiguredSystem {
    readonly nodes: readonly {
        readonly name: string;
        readonly process: Process<ProcessTypes>;
    }[];
    readonly specs: readonly NodeSpec<ProcessTypes>[];
    readonly deployment: readonly (readonly string[])[];
    readonly names: readonly string[];
    readonly members: readonly string[];
    readonly clients: readonly string[];
    readonly servers: readonly string[];
    readonly instances: readonly (readonly string[])[];
    readonly databases: readonly string[];
    readonly programs: readonly SettlingProcess<ProcessTypes>[];
    readonly cluster: DeclaredCluster | null;
    readonly requests: Readonly<Record<string, readonly unknown[]>>;
    readonly properties: readonly PropertyWithWorkload[];
    readonly listedProperties: readonly PropertyFamily<ProcessTypes>[];
    readonly advisoryProperties: readonly PropertyFamily<ProcessTypes>[];
    readonly propertiesBeforeLoad: readonly PropertyFamily<ProcessTypes>[];
    readonly systemFor: (input: SystemInput) => System<ProcessTypes>;
    readonly searchSubject: () => SearchSubject;
}

declare function maxBurst(serviceTime: Micros$1): number;

interface ServiceChoices {
    readonly servers: readonly string[];
    readonly databases: readonly string[];
    readonly general: readonly FaultOption[];
    readonly kinds: readonly FaultOption[];
    readonly calibration: Calibration | null;
    readonly connecting: readonly string[];
    readonly outageTargets?: readonly string[];
    readonly instances?: readonly (readonly string[])[];
    readonly clockRereads?: ProgramProfile['clockRereads'];
    readonly delays?: readonly Micros$1[];
    readonly hasOverload?: boolean;
    readonly hasLongOutages?: boolean;
    readonly dependencies?: readonly string[];
    readonly mayKill?: boolean;
    readonly mayLengthen?: boolean;
    readonly sparseTraffic?: {
        readonly workloads: readonly string[];
        readonly promptKinds: readonly string[];
    };
    readonly repeatable: readonly Omit<TimedRequest, 'at'>[];
}
interface ServiceFaultGenerator {
    readonly withConnectionFaults: (input: SystemInput, choices: ServiceChoices) => SystemInput;
    readonly withStartupFaults: (input: SystemInput, choices: ServiceChoices) => SystemInput;
    readonly withWindows?: (input: SystemInput, choices: ServiceChoices) => SystemInput;
    readonly withBlackhole: (input: SystemInput, choices: ServiceChoices) => SystemInput;
    readonly blackholeFamilies: (isNamed: boolean) => readonly PropertyFamily<ProcessTypes>[];
}
interface WithServiceFaults {
    readonly serviceFaults: ServiceFaultGenerator;
}

declare const index_d$2_ACTOR: typeof ACTOR;
declare const index_d$2_ANYTHING: typeof ANYTHING;
declare const index_d$2_ANY_CLIENT: typeof ANY_CLIENT;
type index_d$2_Absence = Absence;
type index_d$2_AcceptedFailure = AcceptedFailure;
type index_d$2_AcceptedResult = AcceptedResult;
type index_d$2_Activity = Activity;
type index_d$2_AdjustedSetting = AdjustedSetting;
type index_d$2_AlikeAttempts = AlikeAttempts;
type index_d$2_AnsweredRequest<Response = unknown> = AnsweredRequest<Response>;
type index_d$2_AnyForm = AnyForm;
type index_d$2_ArmableFault = ArmableFault;
type index_d$2_AttemptCounter = AttemptCounter;
declare const index_d$2_AttemptCounter: typeof AttemptCounter;
type index_d$2_AttemptKind = AttemptKind;
type index_d$2_Attempts = Attempts;
type index_d$2_Attention = Attention;
type index_d$2_AwaitedState = AwaitedState;
declare const index_d$2_BASIC_STEPS: typeof BASIC_STEPS;
declare const index_d$2_BUILT_IN: typeof BUILT_IN;
type index_d$2_BadWindow<Input, Output> = BadWindow<Input, Output>;
type index_d$2_Bound = Bound;
type index_d$2_BoundName = BoundName;
type index_d$2_Branch = Branch;
type index_d$2_BranchedRun<T extends ProcessTypes> = BranchedRun<T>;
declare const index_d$2_BranchedRun: typeof BranchedRun;
type index_d$2_Calibration = Calibration;
type index_d$2_CatalogueEntry = CatalogueEntry;
type index_d$2_Cause = Cause;
type index_d$2_Cell = Cell;
type index_d$2_ChosenInput<I extends SystemInput> = ChosenInput<I>;
type index_d$2_ChosenSteps<T extends ProcessTypes> = ChosenSteps<T>;
declare const index_d$2_ChosenSteps: typeof ChosenSteps;
type index_d$2_ClientTerms = ClientTerms;
type index_d$2_ClientWait = ClientWait;
type index_d$2_ClientWaits = ClientWaits;
declare const index_d$2_ClientWaits: typeof ClientWaits;
type index_d$2_ClockFormat = ClockFormat;
type index_d$2_ClockProfile = ClockProfile;
type index_d$2_Clue = Clue;
type index_d$2_Column = Column;
type index_d$2_CommonScenario = CommonScenario;
type index_d$2_CompareAndSetInput = CompareAndSetInput;
type index_d$2_CompareAndSetOutput = CompareAndSetOutput;
type index_d$2_Consensus = Consensus;
type index_d$2_ConsensusOperations = ConsensusOperations;
type index_d$2_Counter = Counter;
type index_d$2_Coverage = Coverage;
type index_d$2_CoverageSet = CoverageSet;
declare const index_d$2_CoverageSet: typeof CoverageSet;
declare const index_d$2_DEFAULT_DISK_MODEL: typeof DEFAULT_DISK_MODEL;
declare const index_d$2_DEPLOYMENT_COMPLETES: typeof DEPLOYMENT_COMPLETES;
declare const index_d$2_DISK_MODELS: typeof DISK_MODELS;
declare const index_d$2_DURATION_PATTERN: typeof DURATION_PATTERN;
type index_d$2_DecisiveEventSearch = DecisiveEventSearch;
declare const index_d$2_DecisiveEventSearch: typeof DecisiveEventSearch;
type index_d$2_DefinedSystem = DefinedSystem;
type index_d$2_DeploymentSteps = DeploymentSteps;
type index_d$2_Descriptor<F extends Fault = Fault, Fields = Readonly<Record<string, FaultField>>> = Descriptor<F, Fields>;
type index_d$2_DiskModel = DiskModel;
type index_d$2_DiskMoment = DiskMoment;
type index_d$2_DiskProfile = DiskProfile;
type index_d$2_Disturbance = Disturbance;
type index_d$2_Divergence = Divergence;
type index_d$2_DownServers = DownServers;
type index_d$2_Duration = Duration;
type index_d$2_EventOrder = EventOrder;
type index_d$2_Excuse = Excuse;
type index_d$2_ExcusedChecks = ExcusedChecks;
type index_d$2_ExpectedService = ExpectedService;
type index_d$2_Explainer = Explainer;
declare const index_d$2_Explainer: typeof Explainer;
declare const index_d$2_FAULTS: typeof FAULTS;
declare const index_d$2_FAULT_KEYS: typeof FAULT_KEYS;
declare const index_d$2_FAULT_KINDS: typeof FAULT_KINDS;
type index_d$2_FailedAttempts = FailedAttempts;
type index_d$2_Failing<C, F> = Failing<C, F>;
type index_d$2_FailureRate = FailureRate;
type index_d$2_FailureShare = FailureShare;
type index_d$2_Fault = Fault;
type index_d$2_FaultEffect = FaultEffect;
type index_d$2_FaultField = FaultField;
type index_d$2_FaultKey = FaultKey;
type index_d$2_FaultLimits = FaultLimits;
type index_d$2_FaultName = FaultName;
type index_d$2_FaultPeriods = FaultPeriods;
declare const index_d$2_FaultPeriods: typeof FaultPeriods;
type index_d$2_FaultPlan = FaultPlan;
type index_d$2_FaultSelection = FaultSelection;
type index_d$2_FaultText = FaultText;
type index_d$2_FaultTrigger = FaultTrigger;
type index_d$2_FaultWord = FaultWord;
type index_d$2_Features = Features;
type index_d$2_FieldDraws = FieldDraws;
type index_d$2_FieldType = FieldType;
type index_d$2_FieldValues = FieldValues;
type index_d$2_FileDiagnostic = FileDiagnostic;
type index_d$2_FileMistake = FileMistake;
type index_d$2_Finding = Finding;
type index_d$2_FindingSection = FindingSection;
type index_d$2_Given<S extends DeclaredSettings, Part> = Given<S, Part>;
declare const index_d$2_HOUR: typeof HOUR;
type index_d$2_Headline = Headline;
type index_d$2_HeadlineRole = HeadlineRole;
type index_d$2_HiddenState = HiddenState;
declare const index_d$2_HiddenState: typeof HiddenState;
type index_d$2_History<Input, Output> = History<Input, Output>;
type index_d$2_HistoryError = HistoryError;
declare const index_d$2_HistoryError: typeof HistoryError;
type index_d$2_HistoryEvent<Input, Output> = HistoryEvent<Input, Output>;
type index_d$2_HostOutbox<T extends ProcessTypes> = HostOutbox<T>;
type index_d$2_ImpureCall = ImpureCall;
type index_d$2_ImpureProcessError = ImpureProcessError;
declare const index_d$2_ImpureProcessError: typeof ImpureProcessError;
type index_d$2_Ink = Ink;
type index_d$2_InputParts<Body = unknown> = InputParts<Body>;
type index_d$2_InputReduction<I extends SystemInput, C> = InputReduction<I, C>;
type index_d$2_InvariantDetails = InvariantDetails;
type index_d$2_InvariantView<State, Response = unknown> = InvariantView<State, Response>;
type index_d$2_InvariantWithMemory<State, Memory, Response = Parsed$2> = InvariantWithMemory<State, Memory, Response>;
type index_d$2_KeyValueInput = KeyValueInput;
type index_d$2_KeyValueOutput = KeyValueOutput;
type index_d$2_KnownBugs = KnownBugs;
declare const index_d$2_LONGEST_DURATION: typeof LONGEST_DURATION;
type index_d$2_LaterRestarts = LaterRestarts;
type index_d$2_LimitedStatistic = LimitedStatistic;
type index_d$2_LinearizabilityOptions<State = never> = LinearizabilityOptions<State>;
type index_d$2_LinearizabilityResult<Input, Output, State = unknown> = LinearizabilityResult<Input, Output, State>;
type index_d$2_LinearizabilityVerdict = LinearizabilityVerdict;
type index_d$2_LinearizabilityWatch<State, Input, Output> = LinearizabilityWatch<State, Input, Output>;
declare const index_d$2_LinearizabilityWatch: typeof LinearizabilityWatch;
type index_d$2_LinkCondition = LinkCondition;
type index_d$2_LinkRef = LinkRef;
type index_d$2_LinkView = LinkView;
type index_d$2_ListOf<C, A> = ListOf<C, A>;
type index_d$2_LocatedError = LocatedError;
declare const index_d$2_LocatedError: typeof LocatedError;
declare const index_d$2_MILLISECOND: typeof MILLISECOND;
declare const index_d$2_MINUTE: typeof MINUTE;
declare const index_d$2_MOST_PARTS: typeof MOST_PARTS;
type index_d$2_Measure = Measure;
type index_d$2_MeasureLimit = MeasureLimit;
type index_d$2_MicrosRange = MicrosRange;
type index_d$2_Monitor<T extends ProcessTypes> = Monitor<T>;
declare const index_d$2_NO_CRASH: typeof NO_CRASH;
declare const index_d$2_NO_STORM: typeof NO_STORM;
type index_d$2_NamedOutbox<T extends ProcessTypes> = NamedOutbox<T>;
type index_d$2_NamedProcess<T extends ProcessTypes> = NamedProcess<T>;
type index_d$2_Narrator = Narrator;
type index_d$2_NetworkProfile = NetworkProfile;
type index_d$2_NodeConfiguration<S> = NodeConfiguration<S>;
type index_d$2_NodeDefinition = NodeDefinition;
type index_d$2_NodeIndex = NodeIndex;
type index_d$2_NodeRef = NodeRef;
type index_d$2_NodeSettings = NodeSettings;
type index_d$2_NodeSpec<T extends ProcessTypes> = NodeSpec<T>;
type index_d$2_NodeVersion = NodeVersion;
declare const index_d$2_OPERATION_KINDS: typeof OPERATION_KINDS;
declare const index_d$2_OPERATION_STEPS: typeof OPERATION_STEPS;
declare const index_d$2_OUT_OF_MEMORY: typeof OUT_OF_MEMORY;
type index_d$2_Objectives = Objectives;
type index_d$2_ObligationResult = ObligationResult;
type index_d$2_Obligations = Obligations;
type index_d$2_Operation<Input, Output> = Operation<Input, Output>;
type index_d$2_OperationKind = OperationKind;
type index_d$2_OperatorAnswers = OperatorAnswers;
type index_d$2_OrderSearch = OrderSearch;
declare const index_d$2_OrderSearch: typeof OrderSearch;
type index_d$2_OrderedStep = OrderedStep;
type index_d$2_Outage = Outage;
declare const index_d$2_PEER: typeof PEER;
declare const index_d$2_PROGRAM_ENDED: typeof PROGRAM_ENDED;
type index_d$2_Paint = Paint;
type index_d$2_Part = Part;
type index_d$2_Participants = Participants;
type index_d$2_Pass<C, F> = Pass<C, F>;
type index_d$2_PeerCondition<T extends ProcessTypes> = PeerCondition<T>;
type index_d$2_PlannedOperation = PlannedOperation;
type index_d$2_Process<T extends ProcessTypes> = Process<T>;
type index_d$2_ProcessName = ProcessName;
type index_d$2_ProcessTypes = ProcessTypes;
type index_d$2_ProgramHabits = ProgramHabits;
type index_d$2_ProgramProfile = ProgramProfile;
type index_d$2_ProgramRecord = ProgramRecord;
type index_d$2_ProgramTiming = ProgramTiming;
type index_d$2_PropertyFamily<T extends ProcessTypes> = PropertyFamily<T>;
type index_d$2_PropertyInfo = PropertyInfo;
type index_d$2_PropertyKind = PropertyKind;
type index_d$2_PropertyResult = PropertyResult;
type index_d$2_PropertyTier = PropertyTier;
type index_d$2_PropertyWithWorkload = PropertyWithWorkload;
declare const index_d$2_REQUESTS_DELIVERED: typeof REQUESTS_DELIVERED;
type index_d$2_ReadFile<V> = ReadFile<V>;
type index_d$2_Reading<V> = Reading<V>;
type index_d$2_Recovery = Recovery;
type index_d$2_Reduction<T extends ProcessTypes, C> = Reduction<T, C>;
type index_d$2_RefusedRequest = RefusedRequest;
type index_d$2_RegisterInput = RegisterInput;
type index_d$2_RegisterOutput = RegisterOutput;
type index_d$2_Remark = Remark;
type index_d$2_RepeatedDraws = RepeatedDraws;
declare const index_d$2_RepeatedDraws: typeof RepeatedDraws;
type index_d$2_Replay = Replay;
type index_d$2_ReplayInProgress<T extends ProcessTypes> = ReplayInProgress<T>;
type index_d$2_ReportFormatters = ReportFormatters;
type index_d$2_ReportLayout = ReportLayout;
type index_d$2_ReportText = ReportText;
type index_d$2_Reporter = Reporter;
type index_d$2_RequestWithResponse<Response = unknown> = RequestWithResponse<Response>;
type index_d$2_RunAccount = RunAccount;
type index_d$2_RunCounts = RunCounts;
type index_d$2_RunFacts = RunFacts;
type index_d$2_RunFinder = RunFinder;
type index_d$2_RunFindings = RunFindings;
type index_d$2_RunObserver<T extends ProcessTypes> = RunObserver<T>;
type index_d$2_RunResult = RunResult;
type index_d$2_RunSpan = RunSpan;
type index_d$2_RunSpec<T extends ProcessTypes> = RunSpec<T>;
type index_d$2_RunawayError = RunawayError;
declare const index_d$2_RunawayError: typeof RunawayError;
type index_d$2_RunningStep = RunningStep;
declare const index_d$2_SEARCH_LIMIT: typeof SEARCH_LIMIT;
declare const index_d$2_SECOND: typeof SECOND;
declare const index_d$2_SESSION_PHASES: typeof SESSION_PHASES;
declare const index_d$2_SHARE_EXPECTED: typeof SHARE_EXPECTED;
declare const index_d$2_SHARE_PATTERN: typeof SHARE_PATTERN;
declare const index_d$2_SLOW_RECOVERY: typeof SLOW_RECOVERY;
type index_d$2_Scalar = Scalar;
type index_d$2_ScalarState = ScalarState;
type index_d$2_ScenarioCatalogue = ScenarioCatalogue;
type index_d$2_ScenarioChoices = ScenarioChoices;
type index_d$2_ScenarioForm<S extends CommonScenario, I extends SystemInput, C> = ScenarioForm<S, I, C>;
type index_d$2_Search<C, F> = Search<C, F>;
type index_d$2_SearchBounds = SearchBounds;
type index_d$2_SearchCourse = SearchCourse;
type index_d$2_SearchDefaults = SearchDefaults;
type index_d$2_SearchError = SearchError;
declare const index_d$2_SearchError: typeof SearchError;
type index_d$2_SearchParameters = SearchParameters;
type index_d$2_SearchProgress = SearchProgress;
type index_d$2_SearchSetup = SearchSetup;
type index_d$2_SearchSubject = SearchSubject;
type index_d$2_SearchTask = SearchTask;
type index_d$2_SearchTaskResponse = SearchTaskResponse;
type index_d$2_SearchWorker = SearchWorker;
declare const index_d$2_SearchWorker: typeof SearchWorker;
type index_d$2_SequentialModel<State, Input, Output> = SequentialModel<State, Input, Output>;
type index_d$2_ServedClient = ServedClient;
type index_d$2_ServedCount = ServedCount;
type index_d$2_ServedOperations = ServedOperations;
type index_d$2_ServerStart = ServerStart;
type index_d$2_ServiceChoices = ServiceChoices;
type index_d$2_ServiceLevel = ServiceLevel;
type index_d$2_SessionPhase = SessionPhase;
type index_d$2_Setting = Setting;
type index_d$2_SettingLine = SettingLine;
type index_d$2_SettingValues<S extends DeclaredSettings = Settings> = SettingValues<S>;
type index_d$2_Settings = Settings;
type index_d$2_SettlingProcess<T extends ProcessTypes> = SettlingProcess<T>;
type index_d$2_Share = Share;
type index_d$2_Shrinker<C, F> = Shrinker<C, F>;
declare const index_d$2_Shrinker: typeof Shrinker;
type index_d$2_SkippedItem = SkippedItem;
type index_d$2_Sliced<Result, Known = undefined> = Sliced<Result, Known>;
type index_d$2_SlowestOperation = SlowestOperation;
type index_d$2_Span = Span;
type index_d$2_SpecError = SpecError;
declare const index_d$2_SpecError: typeof SpecError;
type index_d$2_StateDefinition<T extends ProcessTypes> = StateDefinition<T>;
type index_d$2_StateFields = StateFields;
type index_d$2_StateLog<T extends ProcessTypes> = StateLog<T>;
declare const index_d$2_StateLog: typeof StateLog;
type index_d$2_StateParts<T extends ProcessTypes> = StateParts<T>;
type index_d$2_StateView<State> = StateView<State>;
type index_d$2_StatedNetwork = StatedNetwork;
type index_d$2_StatedObjectives = StatedObjectives;
type index_d$2_StatedSettings = StatedSettings;
type index_d$2_StepObserver = StepObserver;
type index_d$2_StoryEntry = StoryEntry;
type index_d$2_Stream = Stream;
declare const index_d$2_Stream: typeof Stream;
type index_d$2_Streams = Streams;
type index_d$2_StrikePoint = StrikePoint;
type index_d$2_Subsystem = Subsystem;
type index_d$2_Summary = Summary;
type index_d$2_System<T extends ProcessTypes> = System<T>;
type index_d$2_SystemDefinition = SystemDefinition;
type index_d$2_SystemInput = SystemInput;
type index_d$2_SystemModule<T extends ProcessTypes, S, C> = SystemModule<T, S, C>;
type index_d$2_SystemParts<S extends DeclaredSettings = Settings> = SystemParts<S>;
type index_d$2_SystemRun<T extends ProcessTypes> = SystemRun<T>;
type index_d$2_SystemScenario<T extends ProcessTypes, C> = SystemScenario<T, C>;
type index_d$2_SystemWithForm<T extends ProcessTypes, S extends CommonScenario, I extends SystemInput, C> = SystemWithForm<T, S, I, C>;
type index_d$2_SystemWords = SystemWords;
declare const index_d$2_TRACE_SCHEMA: typeof TRACE_SCHEMA;
type index_d$2_TaskAnswer = TaskAnswer;
type index_d$2_TermLeaders = TermLeaders;
declare const index_d$2_TermLeaders: typeof TermLeaders;
type index_d$2_TimedFault = TimedFault;
type index_d$2_TimedRequest = TimedRequest;
type index_d$2_ToldAction = ToldAction;
type index_d$2_Trace = Trace;
type index_d$2_TraceError = TraceError;
declare const index_d$2_TraceError: typeof TraceError;
type index_d$2_TraceEvent = TraceEvent;
type index_d$2_TraceEvents = TraceEvents;
type index_d$2_TraceFooter = TraceFooter;
type index_d$2_TraceHeader = TraceHeader;
type index_d$2_TraceSink = TraceSink;
type index_d$2_TraceText = TraceText;
type index_d$2_TraceWriter = TraceWriter;
declare const index_d$2_TraceWriter: typeof TraceWriter;
type index_d$2_TracedAction = TracedAction;
type index_d$2_Trial = Trial;
type index_d$2_TrialOutcome = TrialOutcome;
type index_d$2_TrialWatch = TrialWatch;
declare const index_d$2_TrialWatch: typeof TrialWatch;
declare const index_d$2_UNDECIDED: typeof UNDECIDED;
declare const index_d$2_UNENDED_OUTAGE: typeof UNENDED_OUTAGE;
type index_d$2_UnseenState = UnseenState;
declare const index_d$2_UnseenState: typeof UnseenState;
type index_d$2_UnservedOperations = UnservedOperations;
type index_d$2_Variables = Variables;
type index_d$2_Variation = Variation;
type index_d$2_VeiledTrial<T extends ProcessTypes> = VeiledTrial<T>;
declare const index_d$2_VeiledTrial: typeof VeiledTrial;
type index_d$2_Version = Version;
type index_d$2_VersionState = VersionState;
type index_d$2_Violation = Violation;
type index_d$2_ViolationDetail = ViolationDetail;
declare const index_d$2_WORLD_FIDELITY: typeof WORLD_FIDELITY;
type index_d$2_Watch<T extends ProcessTypes> = Watch<T>;
type index_d$2_WatchOptions<State = never> = WatchOptions<State>;
type index_d$2_WithServiceFaults = WithServiceFaults;
type index_d$2_Workload = Workload;
type index_d$2_WorkloadRun = WorkloadRun;
type index_d$2_World<T extends ProcessTypes> = World<T>;
declare const index_d$2_World: typeof World;
type index_d$2_WorldCounts = WorldCounts;
type index_d$2_WorldProfile = WorldProfile;
type index_d$2_WorldView<T extends ProcessTypes> = WorldView<T>;
type index_d$2_WorstClients = WorstClients;
type index_d$2_WriteGap = WriteGap;
declare const index_d$2_atOnce: typeof atOnce;
declare const index_d$2_beginReplay: typeof beginReplay;
declare const index_d$2_boundsOf: typeof boundsOf;
declare const index_d$2_buildFault: typeof buildFault;
declare const index_d$2_calmerProfiles: typeof calmerProfiles;
declare const index_d$2_checkInSlices: typeof checkInSlices;
declare const index_d$2_checkLinearizability: typeof checkLinearizability;
declare const index_d$2_clientObserver: typeof clientObserver;
declare const index_d$2_compareAndSetRegister: typeof compareAndSetRegister;
declare const index_d$2_complaintAboutBounds: typeof complaintAboutBounds;
declare const index_d$2_conditionMonitor: typeof conditionMonitor;
declare const index_d$2_continuedDigest: typeof continuedDigest;
declare const index_d$2_counterOf: typeof counterOf;
declare const index_d$2_createWorld: typeof createWorld;
declare const index_d$2_defineExcuse: typeof defineExcuse;
declare const index_d$2_defineSystem: typeof defineSystem;
declare const index_d$2_descriptorOf: typeof descriptorOf;
declare const index_d$2_digestOfPayload: typeof digestOfPayload;
declare const index_d$2_digestOfText: typeof digestOfText;
declare const index_d$2_digestWith: typeof digestWith;
declare const index_d$2_drawFault: typeof drawFault;
declare const index_d$2_drawnFrom: typeof drawnFrom;
declare const index_d$2_eachTried: typeof eachTried;
declare const index_d$2_effectOf: typeof effectOf;
declare const index_d$2_endsConnection: typeof endsConnection;
declare const index_d$2_farFewerItems: typeof farFewerItems;
declare const index_d$2_faultKey: typeof faultKey;
declare const index_d$2_faultName: typeof faultName;
declare const index_d$2_faultWord: typeof faultWord;
declare const index_d$2_fewerItems: typeof fewerItems;
declare const index_d$2_fewestNeeded: typeof fewestNeeded;
declare const index_d$2_fieldsOf: typeof fieldsOf;
declare const index_d$2_firstOf: typeof firstOf;
declare const index_d$2_followedBy: typeof followedBy;
declare const index_d$2_formatDuration: typeof formatDuration;
declare const index_d$2_formatOutageFault: typeof formatOutageFault;
declare const index_d$2_inTurn: typeof inTurn;
declare const index_d$2_inputShrinker: typeof inputShrinker;
declare const index_d$2_intervalsOf: typeof intervalsOf;
declare const index_d$2_isDefinedSystem: typeof isDefinedSystem;
declare const index_d$2_isFaultKey: typeof isFaultKey;
declare const index_d$2_isFrozenWrite: typeof isFrozenWrite;
declare const index_d$2_isLinkOf: typeof isLinkOf;
declare const index_d$2_isLowerLimit: typeof isLowerLimit;
declare const index_d$2_isObjective: typeof isObjective;
declare const index_d$2_isObjectiveId: typeof isObjectiveId;
declare const index_d$2_isParticipant: typeof isParticipant;
declare const index_d$2_isPlannedOperation: typeof isPlannedOperation;
declare const index_d$2_isSettling: typeof isSettling;
declare const index_d$2_isShare: typeof isShare;
declare const index_d$2_isShrunk: typeof isShrunk;
declare const index_d$2_isValueField: typeof isValueField;
declare const index_d$2_joined: typeof joined;
declare const index_d$2_keyValueStore: typeof keyValueStore;
declare const index_d$2_kindOfFailure: typeof kindOfFailure;
declare const index_d$2_lengthOf: typeof lengthOf;
declare const index_d$2_limitsOf: typeof limitsOf;
declare const index_d$2_lookAlikeIn: typeof lookAlikeIn;
declare const index_d$2_mapNodes: typeof mapNodes;
declare const index_d$2_maxBurst: typeof maxBurst;
declare const index_d$2_meets: typeof meets;
declare const index_d$2_messageState: typeof messageState;
declare const index_d$2_microsOf: typeof microsOf;
declare const index_d$2_microsOfText: typeof microsOfText;
declare const index_d$2_missedBy: typeof missedBy;
declare const index_d$2_moment: typeof moment;
declare const index_d$2_namesMember: typeof namesMember;
declare const index_d$2_nearbyInput: typeof nearbyInput;
declare const index_d$2_nodesOfFault: typeof nodesOfFault;
declare const index_d$2_objectiveFamily: typeof objectiveFamily;
declare const index_d$2_objectiveId: typeof objectiveId;
declare const index_d$2_objectiveProperties: typeof objectiveProperties;
declare const index_d$2_objectivesOf: typeof objectivesOf;
declare const index_d$2_outagesIn: typeof outagesIn;
declare const index_d$2_overInTime: typeof overInTime;
declare const index_d$2_overlapOf: typeof overlapOf;
declare const index_d$2_parseDuration: typeof parseDuration;
declare const index_d$2_parseFigure: typeof parseFigure;
declare const index_d$2_parseInSlices: typeof parseInSlices;
declare const index_d$2_parseShare: typeof parseShare;
declare const index_d$2_parseTrace: typeof parseTrace;
declare const index_d$2_phaseOf: typeof phaseOf;
declare const index_d$2_plannedOperation: typeof plannedOperation;
declare const index_d$2_prolonged: typeof prolonged;
declare const index_d$2_propertiesOf: typeof propertiesOf;
declare const index_d$2_propertiesUnder: typeof propertiesUnder;
declare const index_d$2_propertyIdOf: typeof propertyIdOf;
declare const index_d$2_readDuration: typeof readDuration;
declare const index_d$2_readObjectives: typeof readObjectives;
declare const index_d$2_redrawn: typeof redrawn;
declare const index_d$2_register: typeof register;
declare const index_d$2_repeated: typeof repeated;
declare const index_d$2_replayTrace: typeof replayTrace;
declare const index_d$2_requestsForObjectives: typeof requestsForObjectives;
declare const index_d$2_retimed: typeof retimed;
declare const index_d$2_roundDuration: typeof roundDuration;
declare const index_d$2_rounderTimes: typeof rounderTimes;
declare const index_d$2_run: typeof run;
declare const index_d$2_shareOf: typeof shareOf;
declare const index_d$2_shortened: typeof shortened;
declare const index_d$2_shrunkTitle: typeof shrunkTitle;
declare const index_d$2_signatureOf: typeof signatureOf;
declare const index_d$2_simplerFaults: typeof simplerFaults;
declare const index_d$2_simplerWaits: typeof simplerWaits;
declare const index_d$2_smallerNumbers: typeof smallerNumbers;
declare const index_d$2_statisticOf: typeof statisticOf;
declare const index_d$2_stoppedNode: typeof stoppedNode;
declare const index_d$2_streams: typeof streams;
declare const index_d$2_strictly: typeof strictly;
declare const index_d$2_sumOfExcused: typeof sumOfExcused;
declare const index_d$2_summarise: typeof summarise;
declare const index_d$2_traceLine: typeof traceLine;
declare const index_d$2_validateBounds: typeof validateBounds;
declare const index_d$2_waitedIn: typeof waitedIn;
declare const index_d$2_withCause: typeof withCause;
declare const index_d$2_withHeadlines: typeof withHeadlines;
declare const index_d$2_withIntervals: typeof withIntervals;
declare const index_d$2_withKnownHooks: typeof withKnownHooks;
declare const index_d$2_withMeasuresCheckedAtEnd: typeof withMeasuresCheckedAtEnd;
declare const index_d$2_withProcesses: typeof withProcesses;
declare const index_d$2_withoutFaultSteps: typeof withoutFaultSteps;
declare const index_d$2_withoutRestarts: typeof withoutRestarts;
declare const index_d$2_witnessSearch: typeof witnessSearch;
declare const index_d$2_wordsWithin: typeof wordsWithin;
declare const index_d$2_worldFidelity: typeof worldFidelity;
declare namespace index_d$2 {
  export { index_d$2_ACTOR as ACTOR, index_d$2_ANYTHING as ANYTHING, index_d$2_ANY_CLIENT as ANY_CLIENT, index_d$2_AttemptCounter as AttemptCounter, index_d$2_BASIC_STEPS as BASIC_STEPS, index_d$2_BUILT_IN as BUILT_IN, index_d$2_BranchedRun as BranchedRun, index_d$2_ChosenSteps as ChosenSteps, index_d$2_ClientWaits as ClientWaits, index_d$2_CoverageSet as CoverageSet, index_d$2_DEFAULT_DISK_MODEL as DEFAULT_DISK_MODEL, LEADER as DEFAULT_RECEIVER, index_d$2_DEPLOYMENT_COMPLETES as DEPLOYMENT_COMPLETES, index_d$2_DISK_MODELS as DISK_MODELS, index_d$2_DURATION_PATTERN as DURATION_PATTERN, index_d$2_DecisiveEventSearch as DecisiveEventSearch, index_d$2_Explainer as Explainer, index_d$2_FAULTS as FAULTS, index_d$2_FAULT_KEYS as FAULT_KEYS, index_d$2_FAULT_KINDS as FAULT_KINDS, index_d$2_FaultPeriods as FaultPeriods, index_d$2_HOUR as HOUR, index_d$2_HiddenState as HiddenState, index_d$2_HistoryError as HistoryError, index_d$2_ImpureProcessError as ImpureProcessError, index_d$2_LONGEST_DURATION as LONGEST_DURATION, index_d$2_LinearizabilityWatch as LinearizabilityWatch, index_d$2_LocatedError as LocatedError, index_d$2_MILLISECOND as MILLISECOND, index_d$2_MINUTE as MINUTE, index_d$2_MOST_PARTS as MOST_PARTS, index_d$2_NO_CRASH as NO_CRASH, index_d$2_NO_STORM as NO_STORM, index_d$2_OPERATION_KINDS as OPERATION_KINDS, index_d$2_OPERATION_STEPS as OPERATION_STEPS, index_d$2_OUT_OF_MEMORY as OUT_OF_MEMORY, index_d$2_OrderSearch as OrderSearch, index_d$2_PEER as PEER, index_d$2_PROGRAM_ENDED as PROGRAM_ENDED, index_d$2_REQUESTS_DELIVERED as REQUESTS_DELIVERED, index_d$2_RepeatedDraws as RepeatedDraws, index_d$2_RunawayError as RunawayError, index_d$2_SEARCH_LIMIT as SEARCH_LIMIT, index_d$2_SECOND as SECOND, index_d$2_SESSION_PHASES as SESSION_PHASES, index_d$2_SHARE_EXPECTED as SHARE_EXPECTED, index_d$2_SHARE_PATTERN as SHARE_PATTERN, index_d$2_SLOW_RECOVERY as SLOW_RECOVERY, index_d$2_SearchError as SearchError, index_d$2_SearchWorker as SearchWorker, index_d$2_Shrinker as Shrinker, index_d$2_SpecError as SpecError, index_d$2_StateLog as StateLog, index_d$2_Stream as Stream, index_d$2_TRACE_SCHEMA as TRACE_SCHEMA, index_d$2_TermLeaders as TermLeaders, index_d$2_TraceError as TraceError, index_d$2_TraceWriter as TraceWriter, index_d$2_TrialWatch as TrialWatch, index_d$2_UNDECIDED as UNDECIDED, index_d$2_UNENDED_OUTAGE as UNENDED_OUTAGE, index_d$2_UnseenState as UnseenState, index_d$2_VeiledTrial as VeiledTrial, index_d$2_WORLD_FIDELITY as WORLD_FIDELITY, index_d$2_World as World, always$1 as always, index_d$2_atOnce as atOnce, index_d$2_beginReplay as beginReplay, index_d$2_boundsOf as boundsOf, index_d$2_buildFault as buildFault, index_d$2_calmerProfiles as calmerProfiles, index_d$2_checkInSlices as checkInSlices, index_d$2_checkLinearizability as checkLinearizability, index_d$2_clientObserver as clientObserver, index_d$2_compareAndSetRegister as compareAndSetRegister, index_d$2_complaintAboutBounds as complaintAboutBounds, index_d$2_conditionMonitor as conditionMonitor, index_d$2_continuedDigest as continuedDigest, index_d$2_counterOf as counterOf, index_d$2_createWorld as createWorld, index_d$2_defineExcuse as defineExcuse, index_d$2_defineSystem as defineSystem, index_d$2_descriptorOf as descriptorOf, index_d$2_digestOfPayload as digestOfPayload, index_d$2_digestOfText as digestOfText, index_d$2_digestWith as digestWith, index_d$2_drawFault as drawFault, index_d$2_drawnFrom as drawnFrom, index_d$2_eachTried as eachTried, index_d$2_effectOf as effectOf, index_d$2_endsConnection as endsConnection, index_d$2_farFewerItems as farFewerItems, index_d$2_faultKey as faultKey, index_d$2_faultName as faultName, index_d$2_faultWord as faultWord, index_d$2_fewerItems as fewerItems, index_d$2_fewestNeeded as fewestNeeded, index_d$2_fieldsOf as fieldsOf, index_d$2_firstOf as firstOf, index_d$2_followedBy as followedBy, index_d$2_formatDuration as formatDuration, index_d$2_formatOutageFault as formatOutageFault, index_d$2_inTurn as inTurn, index_d$2_inputShrinker as inputShrinker, index_d$2_intervalsOf as intervalsOf, index_d$2_isDefinedSystem as isDefinedSystem, index_d$2_isFaultKey as isFaultKey, index_d$2_isFrozenWrite as isFrozenWrite, index_d$2_isLinkOf as isLinkOf, index_d$2_isLowerLimit as isLowerLimit, index_d$2_isObjective as isObjective, index_d$2_isObjectiveId as isObjectiveId, index_d$2_isParticipant as isParticipant, index_d$2_isPlannedOperation as isPlannedOperation, index_d$2_isSettling as isSettling, index_d$2_isShare as isShare, index_d$2_isShrunk as isShrunk, index_d$2_isValueField as isValueField, index_d$2_joined as joined, index_d$2_keyValueStore as keyValueStore, index_d$2_kindOfFailure as kindOfFailure, index_d$2_lengthOf as lengthOf, index_d$2_limitsOf as limitsOf, index_d$2_lookAlikeIn as lookAlikeIn, index_d$2_mapNodes as mapNodes, index_d$2_maxBurst as maxBurst, index_d$2_meets as meets, index_d$2_messageState as messageState, index_d$2_microsOf as microsOf, index_d$2_microsOfText as microsOfText, index_d$2_missedBy as missedBy, index_d$2_moment as moment, index_d$2_namesMember as namesMember, index_d$2_nearbyInput as nearbyInput, index_d$2_nodesOfFault as nodesOfFault, index_d$2_objectiveFamily as objectiveFamily, index_d$2_objectiveId as objectiveId, index_d$2_objectiveProperties as objectiveProperties, index_d$2_objectivesOf as objectivesOf, index_d$2_outagesIn as outagesIn, index_d$2_overInTime as overInTime, index_d$2_overlapOf as overlapOf, index_d$2_parseDuration as parseDuration, index_d$2_parseFigure as parseFigure, index_d$2_parseInSlices as parseInSlices, index_d$2_parseShare as parseShare, index_d$2_parseTrace as parseTrace, index_d$2_phaseOf as phaseOf, index_d$2_plannedOperation as plannedOperation, index_d$2_prolonged as prolonged, index_d$2_propertiesOf as propertiesOf, index_d$2_propertiesUnder as propertiesUnder, index_d$2_propertyIdOf as propertyIdOf, index_d$2_readDuration as readDuration, index_d$2_readObjectives as readObjectives, index_d$2_redrawn as redrawn, index_d$2_register as register, index_d$2_repeated as repeated, index_d$2_replayTrace as replayTrace, index_d$2_requestsForObjectives as requestsForObjectives, index_d$2_retimed as retimed, index_d$2_roundDuration as roundDuration, index_d$2_rounderTimes as rounderTimes, index_d$2_run as run, index_d$2_shareOf as shareOf, index_d$2_shortened as shortened, index_d$2_shrunkTitle as shrunkTitle, index_d$2_signatureOf as signatureOf, index_d$2_simplerFaults as simplerFaults, index_d$2_simplerWaits as simplerWaits, index_d$2_smallerNumbers as smallerNumbers, index_d$2_statisticOf as statisticOf, index_d$2_stoppedNode as stoppedNode, index_d$2_streams as streams, index_d$2_strictly as strictly, index_d$2_sumOfExcused as sumOfExcused, index_d$2_summarise as summarise, index_d$2_traceLine as traceLine, index_d$2_validateBounds as validateBounds, index_d$2_waitedIn as waitedIn, index_d$2_withCause as withCause, index_d$2_withHeadlines as withHeadlines, index_d$2_withIntervals as withIntervals, index_d$2_withKnownHooks as withKnownHooks, index_d$2_withMeasuresCheckedAtEnd as withMeasuresCheckedAtEnd, index_d$2_withProcesses as withProcesses, index_d$2_withoutFaultSteps as withoutFaultSteps, index_d$2_withoutRestarts as withoutRestarts, index_d$2_witnessSearch as witnessSearch, index_d$2_wordsWithin as wordsWithin, index_d$2_worldFidelity as worldFidelity };
  export type { index_d$2_Absence as Absence, index_d$2_AcceptedFailure as AcceptedFailure, index_d$2_AcceptedResult as AcceptedResult, index_d$2_Activity as Activity, index_d$2_AdjustedSetting as AdjustedSetting, index_d$2_AlikeAttempts as AlikeAttempts, index_d$2_AnsweredRequest as AnsweredRequest, index_d$2_AnyForm as AnyForm, index_d$2_ArmableFault as ArmableFault, index_d$2_AttemptKind as AttemptKind, index_d$2_Attempts as Attempts, index_d$2_Attention as Attention, index_d$2_AwaitedState as AwaitedState, index_d$2_BadWindow as BadWindow, index_d$2_Bound as Bound, index_d$2_BoundName as BoundName, index_d$2_Branch as Branch, index_d$2_Calibration as Calibration, index_d$2_CatalogueEntry as CatalogueEntry, index_d$2_Cause as Cause, index_d$2_Cell as Cell, index_d$2_ChosenInput as ChosenInput, index_d$2_ClientTerms as ClientTerms, index_d$2_ClientWait as ClientWait, index_d$2_ClockFormat as ClockFormat, index_d$2_ClockProfile as ClockProfile, index_d$2_Clue as Clue, index_d$2_Column as Column, index_d$2_CommonScenario as CommonScenario, index_d$2_CompareAndSetInput as CompareAndSetInput, index_d$2_CompareAndSetOutput as CompareAndSetOutput, index_d$2_Consensus as Consensus, index_d$2_ConsensusOperations as ConsensusOperations, index_d$2_Counter as Counter, index_d$2_Coverage as Coverage, index_d$2_DefinedSystem as DefinedSystem, index_d$2_DeploymentSteps as DeploymentSteps, index_d$2_Descriptor as Descriptor, Disk$1 as Disk, index_d$2_DiskModel as DiskModel, index_d$2_DiskMoment as DiskMoment, index_d$2_DiskProfile as DiskProfile, index_d$2_Disturbance as Disturbance, index_d$2_Divergence as Divergence, index_d$2_DownServers as DownServers, index_d$2_Duration as Duration, index_d$2_EventOrder as EventOrder, index_d$2_Excuse as Excuse, index_d$2_ExcusedChecks as ExcusedChecks, index_d$2_ExpectedService as ExpectedService, index_d$2_FailedAttempts as FailedAttempts, index_d$2_Failing as Failing, index_d$2_FailureRate as FailureRate, index_d$2_FailureShare as FailureShare, index_d$2_Fault as Fault, index_d$2_FaultEffect as FaultEffect, index_d$2_FaultField as FaultField, index_d$2_FaultKey as FaultKey, index_d$2_FaultLimits as FaultLimits, index_d$2_FaultName as FaultName, index_d$2_FaultPlan as FaultPlan, index_d$2_FaultSelection as FaultSelection, index_d$2_FaultText as FaultText, index_d$2_FaultTrigger as FaultTrigger, index_d$2_FaultWord as FaultWord, index_d$2_Features as Features, index_d$2_FieldDraws as FieldDraws, index_d$2_FieldType as FieldType, index_d$2_FieldValues as FieldValues, index_d$2_FileDiagnostic as FileDiagnostic, index_d$2_FileMistake as FileMistake, index_d$2_Finding as Finding, index_d$2_FindingSection as FindingSection, index_d$2_Given as Given, index_d$2_Headline as Headline, index_d$2_HeadlineRole as HeadlineRole, index_d$2_History as History, index_d$2_HistoryEvent as HistoryEvent, index_d$2_HostOutbox as HostOutbox, index_d$2_ImpureCall as ImpureCall, index_d$2_Ink as Ink, Input$1 as Input, index_d$2_InputParts as InputParts, index_d$2_InputReduction as InputReduction, index_d$2_InvariantDetails as InvariantDetails, index_d$2_InvariantView as InvariantView, index_d$2_InvariantWithMemory as InvariantWithMemory, index_d$2_KeyValueInput as KeyValueInput, index_d$2_KeyValueOutput as KeyValueOutput, index_d$2_KnownBugs as KnownBugs, index_d$2_LaterRestarts as LaterRestarts, index_d$2_LimitedStatistic as LimitedStatistic, index_d$2_LinearizabilityOptions as LinearizabilityOptions, index_d$2_LinearizabilityResult as LinearizabilityResult, index_d$2_LinearizabilityVerdict as LinearizabilityVerdict, index_d$2_LinkCondition as LinkCondition, index_d$2_LinkRef as LinkRef, index_d$2_LinkView as LinkView, index_d$2_ListOf as ListOf, index_d$2_Measure as Measure, index_d$2_MeasureLimit as MeasureLimit, Micros$1 as Micros, index_d$2_MicrosRange as MicrosRange, index_d$2_Monitor as Monitor, index_d$2_NamedOutbox as NamedOutbox, index_d$2_NamedProcess as NamedProcess, index_d$2_Narrator as Narrator, index_d$2_NetworkProfile as NetworkProfile, index_d$2_NodeConfiguration as NodeConfiguration, index_d$2_NodeDefinition as NodeDefinition, index_d$2_NodeIndex as NodeIndex, index_d$2_NodeRef as NodeRef, index_d$2_NodeSettings as NodeSettings, index_d$2_NodeSpec as NodeSpec, index_d$2_NodeVersion as NodeVersion, NonMember$1 as NonMember, index_d$2_Objectives as Objectives, index_d$2_ObligationResult as ObligationResult, index_d$2_Obligations as Obligations, index_d$2_Operation as Operation, index_d$2_OperationKind as OperationKind, index_d$2_OperatorAnswers as OperatorAnswers, index_d$2_OrderedStep as OrderedStep, index_d$2_Outage as Outage, Outbox$1 as Outbox, index_d$2_Paint as Paint, index_d$2_Part as Part, index_d$2_Participants as Participants, index_d$2_Pass as Pass, index_d$2_PeerCondition as PeerCondition, index_d$2_PlannedOperation as PlannedOperation, index_d$2_Process as Process, index_d$2_ProcessName as ProcessName, index_d$2_ProcessTypes as ProcessTypes, index_d$2_ProgramHabits as ProgramHabits, index_d$2_ProgramProfile as ProgramProfile, index_d$2_ProgramRecord as ProgramRecord, index_d$2_ProgramTiming as ProgramTiming, index_d$2_PropertyFamily as PropertyFamily, index_d$2_PropertyInfo as PropertyInfo, index_d$2_PropertyKind as PropertyKind, index_d$2_PropertyResult as PropertyResult, index_d$2_PropertyTier as PropertyTier, index_d$2_PropertyWithWorkload as PropertyWithWorkload, index_d$2_ReadFile as ReadFile, index_d$2_Reading as Reading, index_d$2_Recovery as Recovery, index_d$2_Reduction as Reduction, index_d$2_RefusedRequest as RefusedRequest, index_d$2_RegisterInput as RegisterInput, index_d$2_RegisterOutput as RegisterOutput, index_d$2_Remark as Remark, index_d$2_Replay as Replay, index_d$2_ReplayInProgress as ReplayInProgress, index_d$2_ReportFormatters as ReportFormatters, index_d$2_ReportLayout as ReportLayout, index_d$2_ReportText as ReportText, index_d$2_Reporter as Reporter, index_d$2_RequestWithResponse as RequestWithResponse, index_d$2_RunAccount as RunAccount, index_d$2_RunCounts as RunCounts, index_d$2_RunFacts as RunFacts, index_d$2_RunFinder as RunFinder, index_d$2_RunFindings as RunFindings, index_d$2_RunObserver as RunObserver, index_d$2_RunResult as RunResult, index_d$2_RunSpan as RunSpan, index_d$2_RunSpec as RunSpec, index_d$2_RunningStep as RunningStep, index_d$2_Scalar as Scalar, index_d$2_ScalarState as ScalarState, index_d$2_ScenarioCatalogue as ScenarioCatalogue, index_d$2_ScenarioChoices as ScenarioChoices, index_d$2_ScenarioForm as ScenarioForm, index_d$2_Search as Search, index_d$2_SearchBounds as SearchBounds, index_d$2_SearchCourse as SearchCourse, index_d$2_SearchDefaults as SearchDefaults, index_d$2_SearchParameters as SearchParameters, index_d$2_SearchProgress as SearchProgress, index_d$2_SearchSetup as SearchSetup, index_d$2_SearchSubject as SearchSubject, index_d$2_SearchTask as SearchTask, index_d$2_SearchTaskResponse as SearchTaskResponse, index_d$2_SequentialModel as SequentialModel, index_d$2_ServedClient as ServedClient, index_d$2_ServedCount as ServedCount, index_d$2_ServedOperations as ServedOperations, index_d$2_ServerStart as ServerStart, index_d$2_ServiceChoices as ServiceChoices, index_d$2_ServiceLevel as ServiceLevel, index_d$2_SessionPhase as SessionPhase, index_d$2_Setting as Setting, index_d$2_SettingLine as SettingLine, index_d$2_SettingValues as SettingValues, index_d$2_Settings as Settings, index_d$2_SettlingProcess as SettlingProcess, index_d$2_Share as Share, index_d$2_SkippedItem as SkippedItem, index_d$2_Sliced as Sliced, index_d$2_SlowestOperation as SlowestOperation, index_d$2_Span as Span, index_d$2_StateDefinition as StateDefinition, index_d$2_StateFields as StateFields, index_d$2_StateParts as StateParts, index_d$2_StateView as StateView, index_d$2_StatedNetwork as StatedNetwork, index_d$2_StatedObjectives as StatedObjectives, index_d$2_StatedSettings as StatedSettings, index_d$2_StepObserver as StepObserver, index_d$2_StoryEntry as StoryEntry, index_d$2_Streams as Streams, index_d$2_StrikePoint as StrikePoint, index_d$2_Subsystem as Subsystem, index_d$2_Summary as Summary, index_d$2_System as System, index_d$2_SystemDefinition as SystemDefinition, index_d$2_SystemInput as SystemInput, index_d$2_SystemModule as SystemModule, index_d$2_SystemParts as SystemParts, index_d$2_SystemRun as SystemRun, index_d$2_SystemScenario as SystemScenario, index_d$2_SystemWithForm as SystemWithForm, index_d$2_SystemWords as SystemWords, index_d$2_TaskAnswer as TaskAnswer, index_d$2_TimedFault as TimedFault, index_d$2_TimedRequest as TimedRequest, index_d$2_ToldAction as ToldAction, index_d$2_Trace as Trace, index_d$2_TraceEvent as TraceEvent, index_d$2_TraceEvents as TraceEvents, index_d$2_TraceFooter as TraceFooter, index_d$2_TraceHeader as TraceHeader, index_d$2_TraceSink as TraceSink, index_d$2_TraceText as TraceText, index_d$2_TracedAction as TracedAction, index_d$2_Trial as Trial, index_d$2_TrialOutcome as TrialOutcome, index_d$2_UnservedOperations as UnservedOperations, index_d$2_Variables as Variables, index_d$2_Variation as Variation, index_d$2_Version as Version, index_d$2_VersionState as VersionState, index_d$2_Violation as Violation, index_d$2_ViolationDetail as ViolationDetail, index_d$2_Watch as Watch, index_d$2_WatchOptions as WatchOptions, index_d$2_WithServiceFaults as WithServiceFaults, index_d$2_Workload as Workload, index_d$2_WorkloadRun as WorkloadRun, index_d$2_WorldCounts as WorldCounts, index_d$2_WorldProfile as WorldProfile, index_d$2_WorldView as WorldView, index_d$2_WorstClients as WorstClients, index_d$2_WriteGap as WriteGap };
}

type InitialFiles = Readonly<Record<string, string | Uint8Array>>;

interface Vocabulary {
    readonly payload: (payload: unknown) => string;
    readonly request?: (body: unknown) => string | undefined;
    readonly isRoutine?: (payload: unknown) => boolean;
    readonly isFault?: (note: unknown) => boolean;
    readonly isAnswer?: (payload: unknown) => boolean;
    readonly note: (note: unknown) => string;
    readonly logLine?: (note: unknown) => string | undefined;
    readonly story?: () => Narrator | undefined;
    readonly action?: (action: unknown) => string | undefined;
    readonly hasFailed?: (action: unknown) => boolean;
    readonly timer?: (name: string) => string | undefined;
}

type PointKind = 'function' | 'catch' | 'statement' | 'case' | 'true' | 'false' | 'operand-false' | 'operand-true' | 'equal' | 'off-by-one' | 'unparsed';
interface CodePoint {
    readonly kind: PointKind;
    readonly file: string;
    readonly path?: string;
    readonly line: number;
    readonly text: string;
    readonly owner: number;
    readonly within?: number;
    readonly isUnreferenced?: true;
    readonly isPackage?: true;
}

type ColumnShifts = readonly (readonly [
    line: number,
    column: number,
    length: number,
    oldLength: number
])[];

interface InstrumentedText {
    readonly code: string;
    readonly shifts: ColumnShifts;
}
interface CodeMeter {
    readonly add: (file: string, pointsOf: (name: string, first: number) => readonly CodePoint[]) => number;
    readonly instrument: (file: string, text: string) => InstrumentedText | null;
    readonly addPackage?: (name: string, isMeasured: boolean) => void;
    readonly probes: {
        hit(index: number): void;
    };
}

interface AuditedRun {
    readonly definition: NormalDefinition;
    readonly system: ConfiguredSystem;
    readonly input: SystemInput;
    readonly scope: DefinitionScope;
    readonly hasRequests: boolean;
    readonly lengthensOutages: boolean;
}
interface WithAudit {
    readonly audit: (this: void, run: AuditedRun) => Audit;
}

interface ProgramProcess extends SettlingProcess<ProcessTypes>, Partial<WithServiceFaults>, Partial<WithAudit> {
    readonly sharedFiles?: InitialFiles;
    readonly schemaFiles?: () => readonly string[];
    readonly goVersion?: () => string | undefined;
    readonly hasRealTls?: true;
    readonly load: (folderOf?: FolderOf, earlier?: EarlierRelease, patched?: PatchedFiles) => Promise<string>;
    readonly measure?: (meter: CodeMeter) => Promise<void>;
    readonly habits: (state: unknown) => ObservedBehaviour;
    readonly hasLoaded: (state: unknown) => boolean;
}
type PatchedFiles = ReadonlyMap<string, string>;
type FolderOf = (error: Error) => string | undefined;
interface EarlierRelease {
    readonly program: (path: string) => Promise<string | null>;
    readonly files: (path: string) => Promise<string | null>;
}
interface ObservedBehaviour {
    readonly delays: readonly number[];
    readonly syncsFiles: boolean;
    readonly changesFiles?: boolean;
    readonly connects?: boolean;
    readonly dependencies?: readonly number[];
    readonly functions?: readonly string[];
    readonly port?: number | null;
    readonly clockRereads?: number;
}

type ProgramRequest = CallRequest | HttpRequest$1;
interface CallRequest {
    readonly call: string;
    readonly with?: readonly unknown[];
    readonly whenLoaded?: boolean;
}
interface HttpRequest$1 {
    readonly url: string;
    readonly method?: string;
    readonly headers?: Readonly<Record<string, string>>;
    readonly json?: unknown;
    readonly body?: string;
    readonly timeout?: Duration | number;
    readonly expectedStatus?: number;
    readonly as?: string;
}
interface HttpResponse$1<Body = unknown> {
    readonly status?: number;
    readonly body?: Body;
    readonly error?: string;
    readonly method?: string;
    readonly url?: string;
}

interface ProgramOptions {
    readonly next?: string;
    readonly args?: readonly string[];
    readonly cwd?: string;
    readonly addons?: readonly string[];
    readonly replace?: Readonly<Record<string, string>>;
    readonly env?: Readonly<Record<string, string>>;
    readonly state?: (exports: never) => unknown;
    readonly coverage?: readonly string[];
    readonly files?: InitialFiles;
    readonly envFile?: string | readonly string[];
    readonly restartAfter?: Duration;
    readonly restart?: Duration | false;
    readonly tolerate?: readonly (string | RegExp)[];
    readonly machine?: string;
    readonly mounts?: Readonly<Record<string, string>>;
}

declare function program(file: string, options?: ProgramOptions): ProgramProcess;
interface HttpClientOptions extends Pick<ProgramOptions, 'env' | 'files'> {
    readonly cookies?: boolean;
    readonly login?: HttpRequest$1;
    readonly headers?: Readonly<Record<string, string>>;
}
declare function httpClient(options?: HttpClientOptions): ProgramProcess;

interface GoProgramOptions extends Pick<ProgramOptions, 'args' | 'env' | 'files' | 'restartAfter' | 'restart' | 'tolerate'> {
    readonly state?: (reported: never) => unknown;
    readonly coverage?: readonly string[];
}
declare function goProgram(folder: string, options?: GoProgramOptions): ProgramProcess;

type MigrationOptions = Pick<ProgramOptions, 'args' | 'env' | 'envFile' | 'files'>;
declare function migration(path: string, options?: MigrationOptions): ProgramProcess;

interface SharedDiskOptions {
    readonly files?: InitialFiles;
}
declare function sharedDisk(options?: SharedDiskOptions): ProgramProcess;

interface MigrateCommand {
    readonly command: string;
    readonly cwd?: string;
    readonly env?: Readonly<Record<string, string>>;
    readonly envFile?: string | readonly string[];
}

interface PostgresReplicaOptions {
    readonly replicaOf?: string;
    readonly lag?: Duration;
    readonly synchronous?: boolean;
    readonly failover?: Duration;
    readonly replicas?: boolean;
}

interface PostgresOptions extends PostgresReplicaOptions {
    readonly database?: string;
    readonly schema?: string | readonly string[];
    readonly migrate?: string | MigrateCommand;
    readonly state?: string;
    readonly invariants?: Readonly<Record<string, string>>;
    readonly localhost?: number;
}
declare function postgres(options?: PostgresOptions): ProgramProcess;

interface MariadbOptions {
    readonly database: string;
    readonly schema?: string | readonly string[];
    readonly migrate?: string | MigrateCommand;
    readonly state?: string;
    readonly invariants?: Readonly<Record<string, string>>;
    readonly localhost?: number;
}
declare function mariadb(options: MariadbOptions): ProgramProcess;

interface MongodbQuery {
    readonly collection: string;
    readonly filter?: Readonly<Record<string, unknown>>;
    readonly pipeline?: readonly Readonly<Record<string, unknown>>[];
}

interface MongodbOptions {
    readonly database?: string;
    readonly members?: readonly string[];
    readonly replicaSet?: string;
    readonly users?: Readonly<Record<string, string>>;
    readonly localhost?: number;
    readonly state?: MongodbQuery;
    readonly invariants?: Readonly<Record<string, MongodbQuery>>;
}
declare function mongodb(options?: MongodbOptions): ProgramProcess;

interface PgbouncerOptions {
    readonly to: string;
    readonly mode?: 'session' | 'transaction' | 'statement';
    readonly settings?: Readonly<Record<string, string | number>>;
}
declare function pgbouncer(options: PgbouncerOptions): ProgramProcess;

interface HaproxyOptions {
    readonly config: string;
}
declare function haproxy(options: HaproxyOptions): ProgramProcess;

interface RedisSentinelOptions {
    readonly monitor: string;
    readonly name?: string;
    readonly quorum?: number;
    readonly downAfter?: Duration;
    readonly failoverTimeout?: Duration;
}
declare function redisSentinel(options: RedisSentinelOptions): ProgramProcess;

interface RedisOptions {
    readonly appendOnly?: 'always' | 'everysec' | false;
    readonly state?: Readonly<Record<string, string>>;
    readonly localhost?: number;
    readonly replicaOf?: string;
    readonly replicas?: boolean;
}
declare function redis(options?: RedisOptions): ProgramProcess;

type Parsed = ReturnType<typeof JSON.parse>;
interface ServiceRequest<State = unknown> {
    readonly method: string;
    readonly path: string;
    readonly params: Readonly<Record<string, string>>;
    readonly query: Readonly<Record<string, string>>;
    readonly search?: string;
    readonly headers: Readonly<Record<string, string>>;
    readonly body: Parsed;
    readonly bytes: Uint8Array;
    readonly state: State;
    readonly now: number;
    readonly id: (prefix?: string) => string;
    readonly webhook: (event: unknown, url?: string) => void;
}
interface ServiceAnswer {
    readonly status?: number;
    readonly headers?: Readonly<Record<string, string>>;
    readonly body?: unknown;
}
type Route<State> = (request: ServiceRequest<State>) => ServiceAnswer;
type Routes<State> = Readonly<Record<string, Route<State>>>;

interface OpenApiState {
    readonly calls: {
        readonly operation: string;
        readonly path: string;
        readonly body: ServiceRequest['body'];
    }[];
}

declare const REQUEST_FAULTS: readonly ['rateLimit', 'error', 'lostAnswer', 'slowAnswer'];
declare const WEBHOOK_FAULTS: readonly ['lateWebhook', 'repeatedWebhook', 'reorderedWebhook'];
type ServiceFault = (typeof REQUEST_FAULTS)[number] | (typeof WEBHOOK_FAULTS)[number];
type Mishap = ServiceFault;

type WebhookHeaders = (body: string, now: number) => Readonly<Record<string, string>>;

interface Refusal$1 {
    readonly reason: 'rateLimit' | 'error' | 'noRoute' | 'keyInUse' | 'keyOfAnother';
    readonly status: number;
    readonly message: string;
}

interface CommonServiceOptions {
    readonly host?: string | readonly string[];
    readonly faults?: readonly ServiceFault[];
    readonly mishaps?: readonly ServiceFault[];
    readonly quota?: {
        readonly requests: number;
        readonly per: Duration;
    };
}
interface HttpServiceOptions<State extends object = object> extends CommonServiceOptions {
    readonly state?: State;
    readonly routes?: Routes<State>;
    readonly openapi?: string;
    readonly idempotencyKey?: string | false;
    readonly webhooks?: string;
    readonly webhookHeaders?: WebhookHeaders;
    readonly refusal?: (refusal: Refusal$1) => ServiceAnswer;
}
declare function httpService<State extends object = OpenApiState>(options: HttpServiceOptions<State>): ProgramProcess;

interface IgnoreOptions {
    readonly ignoreParameters?: readonly string[];
}

interface PaymentServiceOptions extends CommonServiceOptions, IgnoreOptions {
    readonly webhooks?: string;
    readonly webhookSecret?: string;
}
declare function paymentService(options?: PaymentServiceOptions): ProgramProcess;

type Metadata = Readonly<Record<string, string>>;
interface BaseObject {
    readonly id: string;
    readonly created: number;
    metadata: Metadata;
}
interface MonetaryObject extends BaseObject {
    readonly amount: number;
    readonly currency: string;
}
interface Customer extends BaseObject {
    readonly object: 'customer';
    readonly email: string | null;
    readonly name: string | null;
    readonly default_source: string | null;
}
interface Charge extends MonetaryObject {
    readonly object: 'charge';
    readonly status: 'succeeded' | 'failed';
    readonly paid: boolean;
    readonly customer: string | null;
    readonly description: string | null;
    readonly payment_intent: string | null;
    captured: boolean;
    amount_captured: number;
    amount_refunded: number;
    refunded: boolean;
}
interface PaymentIntent extends MonetaryObject {
    readonly object: 'payment_intent';
    readonly client_secret: string;
    capture_method: string;
    readonly customer: string | null;
    readonly description: string | null;
    status: 'requires_payment_method' | 'requires_confirmation' | 'requires_capture' | 'succeeded' | 'canceled';
    payment_method: string | null;
    amount_received: number;
    latest_charge: string | null;
    last_payment_error: {
        readonly type: string;
        readonly code: string;
        readonly decline_code: string;
    } | null;
    next_action: {
        readonly type: string;
    } | null;
}
interface Refund extends MonetaryObject {
    readonly object: 'refund';
    readonly status: 'succeeded';
    readonly charge: string;
    readonly payment_intent: string | null;
}
interface PaymentState {
    readonly customers: Customer[];
    readonly paymentIntents: PaymentIntent[];
    readonly charges: Charge[];
    readonly refunds: Refund[];
}

interface SmtpServiceOptions {
    readonly host?: string | readonly string[];
    readonly faults?: readonly ServiceFault[];
    readonly auth?: boolean;
}
declare function smtpService(options?: SmtpServiceOptions): ProgramProcess;

interface MailMessage {
    readonly from: string;
    readonly to: readonly string[];
    readonly subject: string;
    readonly text: string;
    readonly html: string;
    readonly headers: Readonly<Record<string, string>>;
    readonly attachments: readonly {
        readonly filename: string;
        readonly contentType: string;
        readonly size: number;
    }[];
    readonly receivedAt: number;
}
interface SmtpState {
    readonly messages: readonly MailMessage[];
}

type StorageServiceOptions = CommonServiceOptions & IgnoreOptions;
declare function storageService(options?: StorageServiceOptions): ProgramProcess;

interface StorageState {
    readonly objects: Record<string, {
        readonly size: number;
        readonly etag: string;
        readonly text?: string;
    }>;
}

declare function sometimes$1(sentence: string): PropertyFamily<ProcessTypes>;

declare function linearizable<State, Input, Output>(model: SequentialModel<State, Input, Output>): PropertyFamily<ProcessTypes>;

interface JudgedResult extends RunResult {
    readonly complete: boolean;
    readonly undecided: readonly string[];
    readonly warnings: readonly string[];
}

declare function runSystem(system: DefinedSystem, seed: number | string): Promise<JudgedResult>;

declare function inTheEnd<State = unknown, Response = ReturnType<typeof JSON.parse>>(description: string, check: (world: InvariantView<State, Response>) => boolean | InvariantDetails | null): PropertyFamily<ProcessTypes>;

type Ask = string | ProgramRequest;

interface QuietOptions {
    readonly at?: readonly string[];
    readonly recoversWithin?: Duration;
    readonly quiet?: Duration;
}
type DeadlineOptions = Pick<QuietOptions, 'recoversWithin' | 'quiet'>;

interface AnswersOptions extends QuietOptions {
    readonly ask?: Ask;
    readonly mayWait?: readonly string[];
}
declare function answersInTheEnd(options?: AnswersOptions): PropertyWithWorkload;

interface ConfirmedIsKeptOptions extends QuietOptions {
    readonly write: Ask;
    readonly read: Ask;
    readonly inOrder?: boolean;
    readonly mayLose?: Duration;
}
declare function confirmedIsKept(options: ConfirmedIsKeptOptions): PropertyWithWorkload;

interface LinearizableStoreOptions {
    readonly write: Ask;
    readonly read: Ask;
    readonly at?: readonly string[];
}
declare function linearizableStore(options: LinearizableStoreOptions): PropertyWithWorkload;

interface ConvergesOptions extends QuietOptions {
    readonly write?: Ask;
    readonly read?: Ask;
}
declare function converges(options?: ConvergesOptions): PropertyWithWorkload;

interface JobOptions extends QuietOptions {
    readonly submit: Ask;
}
declare function doneAtLeastOnce(options: JobOptions): PropertyWithWorkload;
declare function doneAtMostOnce(options?: Partial<JobOptions>): PropertyWithWorkload;

declare function noLeaks(options?: DeadlineOptions): PropertyWithWorkload;

declare function noServerErrors(): PropertyWithWorkload;

interface OneOwnerOptions extends Pick<QuietOptions, 'at'> {
    readonly ask?: Ask;
    readonly atMost?: number;
}
declare function oneOwner(options?: OneOwnerOptions): PropertyWithWorkload;

declare function experiment(system: DefinedSystem, data: object): DefinedSystem;

interface FlowRequestOptions {
    readonly headers?: Readonly<Record<string, string>>;
    readonly json?: unknown;
    readonly body?: string;
}
interface FlowResponse<Body = unknown> {
    readonly status: number;
    readonly headers: Readonly<Record<string, string>>;
    readonly body: Body;
}
type Flow = (send: <Body = unknown>(method: string, url: string, options?: FlowRequestOptions) => Promise<FlowResponse<Body>>) => Promise<unknown>;

declare const SIGNALS: readonly ['SIGTERM', 'SIGKILL'];
type Signal = (typeof SIGNALS)[number];

interface HttpAnswer {
    readonly status: number;
    readonly ok: boolean;
    readonly headers: {
        get(name: string): string | null;
    };
    readonly text: () => Promise<string>;
    readonly json: () => Promise<unknown>;
}
interface FetchOptions {
    readonly method?: string;
    readonly headers?: Readonly<Record<string, string>>;
    readonly body?: string;
    readonly timeout?: Duration;
}
type ScriptFault = Fault | WithText<Fault>;
type WithText<F> = {
    readonly [K in keyof F]: K extends 'for' | 'up' | 'down' ? F[K] | Duration : K extends 'latency' ? readonly [min: Micros$1 | Duration, max: Micros$1 | Duration] : F[K];
};
type Group = string | readonly string[];
interface ScriptWorld {
    readonly start: (name: string, node: ProgramProcess) => Promise<void>;
    readonly fetch: (url: string, options?: FetchOptions) => Promise<HttpAnswer>;
    readonly call: (node: string, name: string, ...values: readonly unknown[]) => Promise<unknown>;
    readonly sleep: (time: Duration | number) => Promise<void>;
    readonly until: (condition: () => unknown, timeout?: Duration) => Promise<void>;
    readonly partition: (...groups: readonly Group[]) => Promise<void>;
    readonly isolate: (node: string) => Promise<void>;
    readonly heal: () => Promise<void>;
    readonly crash: (node: string) => Promise<void>;
    readonly restart: (node: string) => Promise<void>;
    readonly kill: (node: string, signal?: Signal) => Promise<void>;
    readonly upgrade: (node: string) => Promise<void>;
    readonly downgrade: (node: string) => Promise<void>;
    readonly pause: (node: string, time: Duration) => Promise<void>;
    readonly inject: (fault: ScriptFault) => Promise<void>;
    readonly state: (node: string) => unknown;
    readonly logs: (node: string) => readonly string[];
    readonly now: Micros$1;
}

interface SimulateOptions {
    readonly properties?: readonly PropertyFamily<ProcessTypes>[];
    readonly timeout?: Duration;
    readonly diskModel?: DiskModel;
    readonly requireComplete?: boolean;
}
declare function simulate(seed: number | string, script: (world: ScriptWorld) => Promise<unknown>, options?: SimulateOptions): Promise<JudgedResult>;

declare function timeOfDay(world: {
    clock(node: string): Micros$1;
}, node: string): number;

type index_d$1_AcceptedFailure = AcceptedFailure;
type index_d$1_AcceptedResult = AcceptedResult;
type index_d$1_AnsweredRequest<Response = unknown> = AnsweredRequest<Response>;
type index_d$1_AnswersOptions = AnswersOptions;
type index_d$1_Ask = Ask;
type index_d$1_AwaitedState = AwaitedState;
type index_d$1_ClockFormat = ClockFormat;
type index_d$1_ClockProfile = ClockProfile;
type index_d$1_ConfirmedIsKeptOptions = ConfirmedIsKeptOptions;
type index_d$1_Consensus = Consensus;
type index_d$1_ConsensusOperations = ConsensusOperations;
type index_d$1_ConvergesOptions = ConvergesOptions;
type index_d$1_DefinedSystem = DefinedSystem;
type index_d$1_DeploymentSteps = DeploymentSteps;
type index_d$1_DiskModel = DiskModel;
type index_d$1_DiskProfile = DiskProfile;
type index_d$1_Duration = Duration;
type index_d$1_EventOrder = EventOrder;
type index_d$1_Fault = Fault;
type index_d$1_FaultLimits = FaultLimits;
type index_d$1_FaultName = FaultName;
type index_d$1_FaultPlan = FaultPlan;
type index_d$1_FaultSelection = FaultSelection;
type index_d$1_FetchOptions = FetchOptions;
type index_d$1_Finding = Finding;
type index_d$1_Flow = Flow;
type index_d$1_FlowRequestOptions = FlowRequestOptions;
type index_d$1_FlowResponse<Body = unknown> = FlowResponse<Body>;
type index_d$1_GoProgramOptions = GoProgramOptions;
type index_d$1_HaproxyOptions = HaproxyOptions;
type index_d$1_Headline = Headline;
type index_d$1_History<Input, Output> = History<Input, Output>;
type index_d$1_HistoryError = HistoryError;
declare const index_d$1_HistoryError: typeof HistoryError;
type index_d$1_HistoryEvent<Input, Output> = HistoryEvent<Input, Output>;
type index_d$1_HttpAnswer = HttpAnswer;
type index_d$1_HttpClientOptions = HttpClientOptions;
type index_d$1_HttpServiceOptions<State extends object = object> = HttpServiceOptions<State>;
type index_d$1_InputParts<Body = unknown> = InputParts<Body>;
type index_d$1_InvariantDetails = InvariantDetails;
type index_d$1_InvariantView<State, Response = unknown> = InvariantView<State, Response>;
type index_d$1_InvariantWithMemory<State, Memory, Response = Parsed$2> = InvariantWithMemory<State, Memory, Response>;
type index_d$1_JobOptions = JobOptions;
type index_d$1_JudgedResult = JudgedResult;
type index_d$1_LinearizabilityOptions<State = never> = LinearizabilityOptions<State>;
type index_d$1_LinearizabilityResult<Input, Output, State = unknown> = LinearizabilityResult<Input, Output, State>;
type index_d$1_LinearizabilityVerdict = LinearizabilityVerdict;
type index_d$1_LinearizabilityWatch<State, Input, Output> = LinearizabilityWatch<State, Input, Output>;
declare const index_d$1_LinearizabilityWatch: typeof LinearizabilityWatch;
type index_d$1_LinearizableStoreOptions = LinearizableStoreOptions;
type index_d$1_LinkRef = LinkRef;
declare const index_d$1_MILLISECOND: typeof MILLISECOND;
declare const index_d$1_MINUTE: typeof MINUTE;
type index_d$1_MailMessage = MailMessage;
type index_d$1_MariadbOptions = MariadbOptions;
type index_d$1_MicrosRange = MicrosRange;
type index_d$1_MigrateCommand = MigrateCommand;
type index_d$1_MigrationOptions = MigrationOptions;
type index_d$1_Mishap = Mishap;
type index_d$1_MongodbOptions = MongodbOptions;
type index_d$1_MongodbQuery = MongodbQuery;
type index_d$1_Monitor<T extends ProcessTypes> = Monitor<T>;
type index_d$1_NetworkProfile = NetworkProfile;
type index_d$1_NodeDefinition = NodeDefinition;
type index_d$1_NodeIndex = NodeIndex;
type index_d$1_NodeRef = NodeRef;
type index_d$1_NodeSpec<T extends ProcessTypes> = NodeSpec<T>;
type index_d$1_Objectives = Objectives;
type index_d$1_OneOwnerOptions = OneOwnerOptions;
type index_d$1_OpenApiState = OpenApiState;
type index_d$1_Operation<Input, Output> = Operation<Input, Output>;
type index_d$1_OrderedStep = OrderedStep;
type index_d$1_PaymentServiceOptions = PaymentServiceOptions;
type index_d$1_PaymentState = PaymentState;
type index_d$1_PgbouncerOptions = PgbouncerOptions;
type index_d$1_PostgresOptions = PostgresOptions;
type index_d$1_PostgresReplicaOptions = PostgresReplicaOptions;
type index_d$1_ProcessTypes = ProcessTypes;
type index_d$1_ProgramOptions = ProgramOptions;
type index_d$1_ProgramRequest = ProgramRequest;
type index_d$1_PropertyFamily<T extends ProcessTypes> = PropertyFamily<T>;
type index_d$1_PropertyInfo = PropertyInfo;
type index_d$1_PropertyKind = PropertyKind;
type index_d$1_PropertyResult = PropertyResult;
type index_d$1_PropertyTier = PropertyTier;
type index_d$1_RedisOptions = RedisOptions;
type index_d$1_RedisSentinelOptions = RedisSentinelOptions;
type index_d$1_ReportFormatters = ReportFormatters;
type index_d$1_Reporter = Reporter;
type index_d$1_RequestWithResponse<Response = unknown> = RequestWithResponse<Response>;
type index_d$1_RunFinder = RunFinder;
type index_d$1_RunResult = RunResult;
type index_d$1_RunSpan = RunSpan;
type index_d$1_RunSpec<T extends ProcessTypes> = RunSpec<T>;
declare const index_d$1_SECOND: typeof SECOND;
type index_d$1_ScriptWorld = ScriptWorld;
type index_d$1_SearchBounds = SearchBounds;
type index_d$1_SearchDefaults = SearchDefaults;
type index_d$1_SequentialModel<State, Input, Output> = SequentialModel<State, Input, Output>;
type index_d$1_ServiceAnswer = ServiceAnswer;
type index_d$1_ServiceFault = ServiceFault;
type index_d$1_ServiceRequest<State = unknown> = ServiceRequest<State>;
type index_d$1_Setting = Setting;
type index_d$1_SettingValues<S extends DeclaredSettings = Settings> = SettingValues<S>;
type index_d$1_Settings = Settings;
type index_d$1_SharedDiskOptions = SharedDiskOptions;
type index_d$1_SimulateOptions = SimulateOptions;
type index_d$1_SmtpServiceOptions = SmtpServiceOptions;
type index_d$1_SmtpState = SmtpState;
type index_d$1_SpecError = SpecError;
declare const index_d$1_SpecError: typeof SpecError;
type index_d$1_StateFields = StateFields;
type index_d$1_StateView<State> = StateView<State>;
type index_d$1_StatedNetwork = StatedNetwork;
type index_d$1_StatedObjectives = StatedObjectives;
type index_d$1_StorageServiceOptions = StorageServiceOptions;
type index_d$1_StorageState = StorageState;
type index_d$1_Subsystem = Subsystem;
type index_d$1_System<T extends ProcessTypes> = System<T>;
type index_d$1_SystemDefinition = SystemDefinition;
type index_d$1_SystemInput = SystemInput;
type index_d$1_SystemParts<S extends DeclaredSettings = Settings> = SystemParts<S>;
type index_d$1_SystemWords = SystemWords;
type index_d$1_TimedFault = TimedFault;
type index_d$1_TimedRequest = TimedRequest;
type index_d$1_Violation = Violation;
type index_d$1_ViolationDetail = ViolationDetail;
type index_d$1_WorldProfile = WorldProfile;
type index_d$1_WorldView<T extends ProcessTypes> = WorldView<T>;
declare const index_d$1_answersInTheEnd: typeof answersInTheEnd;
declare const index_d$1_checkLinearizability: typeof checkLinearizability;
declare const index_d$1_compareAndSetRegister: typeof compareAndSetRegister;
declare const index_d$1_confirmedIsKept: typeof confirmedIsKept;
declare const index_d$1_converges: typeof converges;
declare const index_d$1_defineSystem: typeof defineSystem;
declare const index_d$1_doneAtLeastOnce: typeof doneAtLeastOnce;
declare const index_d$1_doneAtMostOnce: typeof doneAtMostOnce;
declare const index_d$1_experiment: typeof experiment;
declare const index_d$1_goProgram: typeof goProgram;
declare const index_d$1_haproxy: typeof haproxy;
declare const index_d$1_httpClient: typeof httpClient;
declare const index_d$1_httpService: typeof httpService;
declare const index_d$1_inTheEnd: typeof inTheEnd;
declare const index_d$1_keyValueStore: typeof keyValueStore;
declare const index_d$1_linearizable: typeof linearizable;
declare const index_d$1_linearizableStore: typeof linearizableStore;
declare const index_d$1_mariadb: typeof mariadb;
declare const index_d$1_migration: typeof migration;
declare const index_d$1_mongodb: typeof mongodb;
declare const index_d$1_noLeaks: typeof noLeaks;
declare const index_d$1_noServerErrors: typeof noServerErrors;
declare const index_d$1_oneOwner: typeof oneOwner;
declare const index_d$1_paymentService: typeof paymentService;
declare const index_d$1_pgbouncer: typeof pgbouncer;
declare const index_d$1_postgres: typeof postgres;
declare const index_d$1_program: typeof program;
declare const index_d$1_redis: typeof redis;
declare const index_d$1_redisSentinel: typeof redisSentinel;
declare const index_d$1_register: typeof register;
declare const index_d$1_run: typeof run;
declare const index_d$1_runSystem: typeof runSystem;
declare const index_d$1_sharedDisk: typeof sharedDisk;
declare const index_d$1_simulate: typeof simulate;
declare const index_d$1_smtpService: typeof smtpService;
declare const index_d$1_storageService: typeof storageService;
declare const index_d$1_timeOfDay: typeof timeOfDay;
declare namespace index_d$1 {
  export { index_d$1_HistoryError as HistoryError, index_d$1_LinearizabilityWatch as LinearizabilityWatch, index_d$1_MILLISECOND as MILLISECOND, index_d$1_MINUTE as MINUTE, Stream as RandomSource, index_d$1_SECOND as SECOND, index_d$1_SpecError as SpecError, always$1 as always, index_d$1_answersInTheEnd as answersInTheEnd, index_d$1_checkLinearizability as checkLinearizability, index_d$1_compareAndSetRegister as compareAndSetRegister, index_d$1_confirmedIsKept as confirmedIsKept, index_d$1_converges as converges, index_d$1_defineSystem as defineSystem, index_d$1_doneAtLeastOnce as doneAtLeastOnce, index_d$1_doneAtMostOnce as doneAtMostOnce, index_d$1_experiment as experiment, index_d$1_goProgram as goProgram, index_d$1_haproxy as haproxy, index_d$1_httpClient as httpClient, index_d$1_httpService as httpService, index_d$1_inTheEnd as inTheEnd, index_d$1_keyValueStore as keyValueStore, index_d$1_linearizable as linearizable, index_d$1_linearizableStore as linearizableStore, index_d$1_mariadb as mariadb, index_d$1_migration as migration, index_d$1_mongodb as mongodb, index_d$1_noLeaks as noLeaks, index_d$1_noServerErrors as noServerErrors, index_d$1_oneOwner as oneOwner, index_d$1_paymentService as paymentService, index_d$1_pgbouncer as pgbouncer, index_d$1_postgres as postgres, index_d$1_program as program, index_d$1_redis as redis, index_d$1_redisSentinel as redisSentinel, index_d$1_register as register, index_d$1_run as run, index_d$1_runSystem as runSystem, index_d$1_sharedDisk as sharedDisk, index_d$1_simulate as simulate, index_d$1_smtpService as smtpService, sometimes$1 as sometimes, index_d$1_storageService as storageService, index_d$1_timeOfDay as timeOfDay };
  export type { index_d$1_AcceptedFailure as AcceptedFailure, index_d$1_AcceptedResult as AcceptedResult, index_d$1_AnsweredRequest as AnsweredRequest, index_d$1_AnswersOptions as AnswersOptions, index_d$1_Ask as Ask, index_d$1_AwaitedState as AwaitedState, index_d$1_ClockFormat as ClockFormat, index_d$1_ClockProfile as ClockProfile, index_d$1_ConfirmedIsKeptOptions as ConfirmedIsKeptOptions, index_d$1_Consensus as Consensus, index_d$1_ConsensusOperations as ConsensusOperations, index_d$1_ConvergesOptions as ConvergesOptions, index_d$1_DefinedSystem as DefinedSystem, index_d$1_DeploymentSteps as DeploymentSteps, Disk$1 as Disk, index_d$1_DiskModel as DiskModel, index_d$1_DiskProfile as DiskProfile, index_d$1_Duration as Duration, index_d$1_EventOrder as EventOrder, index_d$1_Fault as Fault, index_d$1_FaultLimits as FaultLimits, index_d$1_FaultName as FaultName, index_d$1_FaultPlan as FaultPlan, index_d$1_FaultSelection as FaultSelection, index_d$1_FetchOptions as FetchOptions, index_d$1_Finding as Finding, index_d$1_Flow as Flow, index_d$1_FlowRequestOptions as FlowRequestOptions, index_d$1_FlowResponse as FlowResponse, index_d$1_GoProgramOptions as GoProgramOptions, index_d$1_HaproxyOptions as HaproxyOptions, index_d$1_Headline as Headline, index_d$1_History as History, index_d$1_HistoryEvent as HistoryEvent, index_d$1_HttpAnswer as HttpAnswer, index_d$1_HttpClientOptions as HttpClientOptions, HttpResponse$1 as HttpResponse, index_d$1_HttpServiceOptions as HttpServiceOptions, Input$1 as Input, index_d$1_InputParts as InputParts, index_d$1_InvariantDetails as InvariantDetails, index_d$1_InvariantView as InvariantView, index_d$1_InvariantWithMemory as InvariantWithMemory, index_d$1_JobOptions as JobOptions, index_d$1_JudgedResult as JudgedResult, index_d$1_LinearizabilityOptions as LinearizabilityOptions, index_d$1_LinearizabilityResult as LinearizabilityResult, index_d$1_LinearizabilityVerdict as LinearizabilityVerdict, index_d$1_LinearizableStoreOptions as LinearizableStoreOptions, index_d$1_LinkRef as LinkRef, index_d$1_MailMessage as MailMessage, index_d$1_MariadbOptions as MariadbOptions, Micros$1 as Micros, index_d$1_MicrosRange as MicrosRange, index_d$1_MigrateCommand as MigrateCommand, index_d$1_MigrationOptions as MigrationOptions, index_d$1_Mishap as Mishap, index_d$1_MongodbOptions as MongodbOptions, index_d$1_MongodbQuery as MongodbQuery, index_d$1_Monitor as Monitor, index_d$1_NetworkProfile as NetworkProfile, index_d$1_NodeDefinition as NodeDefinition, index_d$1_NodeIndex as NodeIndex, index_d$1_NodeRef as NodeRef, index_d$1_NodeSpec as NodeSpec, index_d$1_Objectives as Objectives, index_d$1_OneOwnerOptions as OneOwnerOptions, index_d$1_OpenApiState as OpenApiState, index_d$1_Operation as Operation, index_d$1_OrderedStep as OrderedStep, NamedOutbox as Outbox, index_d$1_PaymentServiceOptions as PaymentServiceOptions, index_d$1_PaymentState as PaymentState, index_d$1_PgbouncerOptions as PgbouncerOptions, index_d$1_PostgresOptions as PostgresOptions, index_d$1_PostgresReplicaOptions as PostgresReplicaOptions, NamedProcess as Process, index_d$1_ProcessTypes as ProcessTypes, ProgramProcess as ProgramNode, index_d$1_ProgramOptions as ProgramOptions, index_d$1_ProgramRequest as ProgramRequest, index_d$1_PropertyFamily as PropertyFamily, index_d$1_PropertyInfo as PropertyInfo, index_d$1_PropertyKind as PropertyKind, index_d$1_PropertyResult as PropertyResult, index_d$1_PropertyTier as PropertyTier, index_d$1_RedisOptions as RedisOptions, index_d$1_RedisSentinelOptions as RedisSentinelOptions, index_d$1_ReportFormatters as ReportFormatters, index_d$1_Reporter as Reporter, index_d$1_RequestWithResponse as RequestWithResponse, index_d$1_RunFinder as RunFinder, index_d$1_RunResult as RunResult, index_d$1_RunSpan as RunSpan, index_d$1_RunSpec as RunSpec, index_d$1_ScriptWorld as ScriptWorld, index_d$1_SearchBounds as SearchBounds, index_d$1_SearchDefaults as SearchDefaults, index_d$1_SequentialModel as SequentialModel, index_d$1_ServiceAnswer as ServiceAnswer, index_d$1_ServiceFault as ServiceFault, index_d$1_ServiceRequest as ServiceRequest, index_d$1_Setting as Setting, index_d$1_SettingValues as SettingValues, index_d$1_Settings as Settings, index_d$1_SharedDiskOptions as SharedDiskOptions, index_d$1_SimulateOptions as SimulateOptions, index_d$1_SmtpServiceOptions as SmtpServiceOptions, index_d$1_SmtpState as SmtpState, index_d$1_StateFields as StateFields, index_d$1_StateView as StateView, index_d$1_StatedNetwork as StatedNetwork, index_d$1_StatedObjectives as StatedObjectives, index_d$1_StorageServiceOptions as StorageServiceOptions, index_d$1_StorageState as StorageState, index_d$1_Subsystem as Subsystem, index_d$1_System as System, index_d$1_SystemDefinition as SystemDefinition, index_d$1_SystemInput as SystemInput, index_d$1_SystemParts as SystemParts, index_d$1_SystemWords as SystemWords, index_d$1_TimedFault as TimedFault, index_d$1_TimedRequest as TimedRequest, index_d$1_Violation as Violation, index_d$1_ViolationDetail as ViolationDetail, index_d$1_WorldProfile as WorldProfile, index_d$1_WorldView as WorldView };
}

declare const always: (sentence: string, condition: unknown, details?: unknown) => void;
declare const sometimes: (sentence: string, condition: unknown, details?: unknown) => void;
declare const reachable: (sentence: string, details?: unknown) => void;
declare const note: (observation: unknown) => void;
interface StartedOperation {
    readonly ok: (result?: unknown) => void;
    readonly fail: () => void;
}
declare const operation: (input: unknown) => StartedOperation;
declare const done: (job: string | number) => void;
interface Ownership {
    readonly end: (this: void) => void;
}
declare const owning: (name?: string) => Ownership;

type assert_d_Ownership = Ownership;
type assert_d_StartedOperation = StartedOperation;
declare const assert_d_always: typeof always;
declare const assert_d_done: typeof done;
declare const assert_d_note: typeof note;
declare const assert_d_operation: typeof operation;
declare const assert_d_owning: typeof owning;
declare const assert_d_reachable: typeof reachable;
declare const assert_d_sometimes: typeof sometimes;
declare namespace assert_d {
  export { assert_d_always as always, assert_d_done as done, assert_d_note as note, assert_d_operation as operation, assert_d_owning as owning, assert_d_reachable as reachable, assert_d_sometimes as sometimes };
  export type { assert_d_Ownership as Ownership, assert_d_StartedOperation as StartedOperation };
}

type NodeId = number;
type Micros = number;
type Input<Message, Request> = {
    readonly kind: 'receive';
    readonly from: NodeId;
    readonly message: Message;
} | {
    readonly kind: 'timer';
    readonly timer: number;
} | {
    readonly kind: 'request';
    readonly id: number;
    readonly body: Request;
};
type Disk<Durable> = {
    readonly kind: 'durable';
    readonly durable: Durable;
} | {
    readonly kind: 'blank';
} | {
    readonly kind: 'corrupt';
};
interface Outbox<Message, Durable, Response, Note> {
    readonly send: (to: NodeId, message: Message) => void;
    readonly save: (durable: Durable) => void;
    readonly setTimer: (timer: number, min: Micros, max: Micros) => void;
    readonly clearTimer: (timer: number) => void;
    readonly respond: (request: number, body: Response) => void;
    readonly note: (observation: Note) => void;
    readonly halt: (reason: string) => void;
}

type LogIndex = number;

type Suffrage = 'voter' | 'staging' | 'learner';
interface Member {
    readonly id: NodeId;
    readonly incarnation: number;
    readonly suffrage: Suffrage;
}
interface RemovedMember {
    readonly id: NodeId;
    readonly incarnation: number;
}
interface Configuration {
    readonly index: LogIndex;
    readonly members: readonly Member[];
    readonly removed: readonly RemovedMember[];
}
type MembershipChange = {
    readonly kind: 'add';
    readonly id: NodeId;
    readonly incarnation: number;
    readonly as: 'staging' | 'learner';
} | {
    readonly kind: 'promote';
    readonly id: NodeId;
} | {
    readonly kind: 'demote';
    readonly id: NodeId;
} | {
    readonly kind: 'remove';
    readonly id: NodeId;
};

interface MachineTypes {
    readonly State: unknown;
    readonly Command: unknown;
    readonly Result: unknown;
    readonly Query: unknown;
    readonly Answer: unknown;
}
interface Applied<M extends MachineTypes> {
    readonly state: M['State'];
    readonly result: M['Result'];
}
interface Machine<M extends MachineTypes> {
    readonly initial: M['State'];
    readonly apply: (state: M['State'], command: M['Command']) => Applied<M>;
    readonly query: (state: M['State'], query: M['Query']) => M['Answer'];
}

interface Session<M extends MachineTypes> {
    readonly id: number;
    readonly sequence: number;
    readonly result: M['Result'] | undefined;
    readonly usedAt: LogIndex;
}
type Sessions<M extends MachineTypes> = readonly Session<M>[];

type Term = number;
type Entry<M extends MachineTypes> = {
    readonly kind: 'noop';
    readonly term: Term;
} | {
    readonly kind: 'command';
    readonly term: Term;
    readonly session: number;
    readonly sequence: number;
    readonly command: M['Command'];
} | {
    readonly kind: 'open-session';
    readonly term: Term;
} | {
    readonly kind: 'configuration';
    readonly term: Term;
    readonly members: readonly Member[];
    readonly removed: readonly RemovedMember[];
};
interface Log<M extends MachineTypes> {
    readonly baseIndex: LogIndex;
    readonly baseTerm: Term;
    readonly entries: readonly Entry<M>[];
    readonly length: number;
}
interface Snapshot<M extends MachineTypes> {
    readonly index: LogIndex;
    readonly term: Term;
    readonly configuration: Configuration;
    readonly machine: M['State'];
    readonly sessions: Sessions<M>;
}
interface Durable<M extends MachineTypes> {
    readonly incarnation: number;
    readonly term: Term;
    readonly vote: number;
    readonly log: Log<M>;
    readonly snapshot: Snapshot<M>;
    readonly removed: boolean;
}

type RaftMessage<M extends MachineTypes> = VoteRequest | VoteResponse | AppendRequest<M> | AppendResponse | SnapshotRequest<M> | TimeoutNow;
interface VoteRequest {
    readonly kind: 'vote';
    readonly term: Term;
    readonly to: number;
    readonly incarnation: number;
    readonly preVote: boolean;
    readonly transfer: boolean;
    readonly lastIndex: LogIndex;
    readonly lastTerm: Term;
    readonly keptToLeader?: boolean;
}
interface VoteResponse {
    readonly kind: 'vote-response';
    readonly term: Term;
    readonly to: number;
    readonly incarnation: number;
    readonly preVote: boolean;
    readonly granted: boolean;
    readonly removedAt: LogIndex;
}
interface AppendRequest<M extends MachineTypes> {
    readonly kind: 'append';
    readonly term: Term;
    readonly to: number;
    readonly round: number;
    readonly sentAt: Micros;
    readonly prevIndex: LogIndex;
    readonly prevTerm: Term;
    readonly entries: readonly Entry<M>[];
    readonly commit: LogIndex;
}
interface AppendResponse {
    readonly kind: 'append-response';
    readonly term: Term;
    readonly incarnation: number;
    readonly round: number;
    readonly sentAt: Micros;
    readonly success: boolean;
    readonly index: LogIndex;
    readonly conflictTerm: Term;
    readonly conflictIndex: LogIndex;
}
interface SnapshotRequest<M extends MachineTypes> {
    readonly kind: 'snapshot';
    readonly term: Term;
    readonly to: number;
    readonly round: number;
    readonly sentAt: Micros;
    readonly snapshot: Snapshot<M>;
}
interface TimeoutNow {
    readonly kind: 'timeout-now';
    readonly term: Term;
    readonly to: number;
}

type RaftNote = {
    readonly kind: 'pre-candidate';
    readonly term: Term;
} | {
    readonly kind: 'candidate';
    readonly term: Term;
    readonly transfer: boolean;
} | {
    readonly kind: 'leadership-gained';
    readonly term: Term;
} | {
    readonly kind: 'leadership-lost';
    readonly term: Term;
    readonly reason: 'higher-term' | 'check-quorum' | 'transfer-failed';
} | {
    readonly kind: 'leader-known';
    readonly term: Term;
    readonly leader: NodeId;
} | {
    readonly kind: 'configuration';
    readonly configuration: Configuration;
    readonly committed: boolean;
} | {
    readonly kind: 'truncated';
    readonly from: LogIndex;
} | {
    readonly kind: 'compacted';
    readonly index: LogIndex;
} | {
    readonly kind: 'snapshot-installed';
    readonly index: LogIndex;
    readonly from: NodeId;
} | {
    readonly kind: 'transfer-started';
    readonly term: Term;
    readonly target: NodeId;
} | {
    readonly kind: 'removed';
    readonly index: LogIndex;
};

interface RaftOptions {
    readonly heartbeatInterval: Micros;
    readonly heartbeatTimeout: Micros;
    readonly voteGuard?: 'timeout' | 'known-leader';
    readonly electionTimeout: Micros;
    readonly leaderLeaseTimeout: Micros;
    readonly clockDriftPpm: number;
    readonly reads: 'lease' | 'read-index';
    readonly maxAppendEntries: number;
    readonly maxInflight: number;
    readonly snapshotThreshold: number;
    readonly trailingLogs: number;
    readonly maxPending: number;
    readonly maxSessions: number;
    readonly maxApplyBatch: number;
    readonly applyDelay: Micros;
}

type RaftRequest<M extends MachineTypes> = {
    readonly kind: 'open-session';
    readonly tag: number;
    readonly client?: number;
} | {
    readonly kind: 'command';
    readonly tag: number;
    readonly session: number;
    readonly sequence: number;
    readonly command: M['Command'];
} | {
    readonly kind: 'read';
    readonly tag: number;
    readonly query: M['Query'];
} | {
    readonly kind: 'change';
    readonly tag: number;
    readonly change: MembershipChange;
} | {
    readonly kind: 'transfer';
    readonly tag: number;
    readonly target: NodeId | null;
};
type Refusal = 'NOT_LEADER' | 'BUSY' | 'UNKNOWN_OUTCOME' | 'CHANGE_IN_PROGRESS' | 'NOT_CAUGHT_UP' | 'TRANSFER_FAILED' | 'SESSION_EXPIRED' | 'STALE_SEQUENCE' | 'INCARNATION_REMOVED' | 'INVALID_CHANGE';
type RaftResponse<M extends MachineTypes> = {
    readonly kind: 'session';
    readonly tag: number;
    readonly session: number;
} | {
    readonly kind: 'result';
    readonly tag: number;
    readonly index: LogIndex;
    readonly result: M['Result'];
} | {
    readonly kind: 'answer';
    readonly tag: number;
    readonly index: LogIndex;
    readonly answer: M['Answer'];
} | {
    readonly kind: 'changed';
    readonly tag: number;
    readonly index: LogIndex;
} | {
    readonly kind: 'transferred';
    readonly tag: number;
} | {
    readonly kind: 'refused';
    readonly tag: number;
    readonly reason: Refusal;
    readonly leader: NodeId | null;
};

interface RaftState<M extends MachineTypes> {
    readonly fixed: Fixed<M>;
    readonly durable: Durable<M>;
    readonly configuration: Configuration;
    readonly role: Role<M>;
    readonly leader: NodeId;
    readonly heardAt: Micros;
    readonly commit: LogIndex;
    readonly replica: Replica<M>;
}
interface Fixed<M extends MachineTypes> {
    readonly self: NodeId;
    readonly options: RaftOptions;
    readonly machine: Machine<M>;
    readonly lease: Micros;
}
interface Replica<M extends MachineTypes> {
    readonly applied: LogIndex;
    readonly machine: M['State'];
    readonly sessions: Sessions<M>;
}
type Role<M extends MachineTypes> = Follower | PreCandidate | Candidate | Leader<M>;
interface Follower {
    readonly kind: 'follower';
    readonly transfer: Transfer | null;
}
interface PreCandidate {
    readonly kind: 'pre-candidate';
    readonly granted: readonly NodeId[];
}
interface Candidate {
    readonly kind: 'candidate';
    readonly transfer: boolean;
    readonly granted: readonly NodeId[];
}
interface Leader<M extends MachineTypes> {
    readonly kind: 'leader';
    readonly progress: readonly (Progress | undefined)[];
    readonly firstIndex: LogIndex;
    readonly electedAt: Micros;
    readonly round: number;
    readonly quorumSentAt: Micros;
    readonly transfer: Transfer | null;
    readonly leaseForfeited: boolean;
    readonly proposals: readonly Proposal[];
    readonly reads: readonly PendingRead<M>[];
}
interface Progress {
    readonly incarnation: number;
    readonly mode: 'probe' | 'replicate' | 'snapshot';
    readonly match: LogIndex;
    readonly next: LogIndex;
    readonly inflight: readonly LogIndex[];
    readonly window?: number | undefined;
    readonly ackedRound: number;
    readonly ackedSentAt: Micros;
    readonly sentAt: Micros;
    readonly since: Micros;
    readonly membershipChange: CatchingUp | WithheldConfiguration | Leaving | null;
}
interface CatchingUp {
    readonly kind: 'catching-up';
    readonly target: LogIndex;
    readonly since: Micros;
}
interface WithheldConfiguration {
    readonly kind: 'withheld';
    readonly before: LogIndex;
    readonly removed: boolean;
}
interface Leaving {
    readonly kind: 'leaving';
    readonly index: LogIndex;
    readonly since: Micros;
}
interface Transfer {
    readonly target: NodeId;
    readonly request: number;
    readonly tag: number;
    readonly announced: boolean;
}
interface Requester$1 {
    readonly request: number;
    readonly tag: number;
    readonly client?: number;
}
interface Proposal extends Requester$1 {
    readonly index: LogIndex;
    readonly kind: 'command' | 'open-session' | 'change';
}
interface PendingRead<M extends MachineTypes> {
    readonly request: number;
    readonly tag: number;
    readonly query: M['Query'];
    readonly index: LogIndex;
    readonly round: number;
}

declare const RAFT_DEFAULTS: RaftOptions;

declare function initialDurable<M extends MachineTypes>(members: readonly Member[], incarnation: number, machine: Machine<M>): Durable<M>;

declare class InvariantViolation extends Error {
    readonly name = "InvariantViolation";
}

declare function isLeader<M extends MachineTypes>(state: RaftState<M>): boolean;
declare function activeConfiguration<M extends MachineTypes>(state: RaftState<M>): Configuration;
declare function isMember<M extends MachineTypes>(state: RaftState<M>, id?: NodeId): boolean;
declare function isVoter<M extends MachineTypes>(state: RaftState<M>, id?: NodeId): boolean;
declare function lastIndex<M extends MachineTypes>(state: RaftState<M>): LogIndex;

type RaftInput<M extends MachineTypes> = Input<RaftMessage<M>, RaftRequest<M>>;
type RaftOutbox<M extends MachineTypes> = Outbox<RaftMessage<M>, Durable<M>, RaftResponse<M>, RaftNote>;
interface RaftProcess<M extends MachineTypes> {
    readonly timers: readonly string[];
    readonly start: (self: NodeId, disk: Disk<Durable<M>>, incarnation: number, now: Micros, out: RaftOutbox<M>) => RaftState<M>;
    readonly step: (state: RaftState<M>, input: RaftInput<M>, now: Micros, out: RaftOutbox<M>) => RaftState<M>;
    readonly propose: (state: RaftState<M>, commands: readonly M['Command'][], now: Micros, out: RaftOutbox<M>) => RaftState<M>;
}

declare function raft<M extends MachineTypes>(options: RaftOptions, machine: Machine<M>): RaftProcess<M>;

declare function optionErrors(options: RaftOptions): readonly string[];
declare function validateOptions(options: RaftOptions): void;

type Key = number;
type Value = number | null;
type KeyValueState = readonly Value[];
type KeyValueCommand = {
    readonly kind: 'put';
    readonly key: Key;
    readonly value: number;
} | {
    readonly kind: 'cas';
    readonly key: Key;
    readonly expected: Value;
    readonly value: number;
};
type KeyValueResult = {
    readonly kind: 'put';
    readonly previous: Value;
} | {
    readonly kind: 'cas';
    readonly swapped: boolean;
    readonly previous: Value;
};
interface KeyValue {
    readonly State: KeyValueState;
    readonly Command: KeyValueCommand;
    readonly Result: KeyValueResult;
    readonly Query: {
        readonly kind: 'get';
        readonly key: Key;
    };
    readonly Answer: Value;
}
declare const keyValueMachine: Machine<KeyValue>;

interface StatusRecord {
    readonly online: boolean;
    readonly incarnation: number;
}
type StatusRecords = readonly (StatusRecord | undefined)[];
type StatusCause = 'observed' | 'elected' | 'sync' | 'repair';
interface StatusCommand {
    readonly kind: 'status';
    readonly node: NodeId;
    readonly incarnation: number;
    readonly online: boolean;
    readonly cause: StatusCause;
    readonly evidenceAge: Micros;
}
interface StatusAudit {
    readonly number: number;
    readonly node: NodeId;
    readonly before: 'online' | 'offline' | 'unknown';
    readonly after: 'online' | 'offline';
    readonly cause: StatusCause;
    readonly evidenceAge: Micros;
}
interface ReplicatedState {
    readonly store: KeyValueState;
    readonly status: StatusRecords;
    readonly audit: readonly StatusAudit[];
    readonly audited: number;
    readonly bound: readonly (BoundMember | undefined)[];
}
interface BoundMember {
    readonly incarnation: number;
    readonly address: string;
}
interface BoundCommand {
    readonly kind: 'bound';
    readonly node: NodeId;
    readonly incarnation: number;
    readonly address: string;
}
interface BoundResult {
    readonly kind: 'bound';
    readonly changed: boolean;
}
interface StatusResult {
    readonly kind: 'status';
    readonly changed: boolean;
}
interface Replicated {
    readonly State: ReplicatedState;
    readonly Command: KeyValueCommand | StatusCommand | BoundCommand;
    readonly Result: KeyValueResult | StatusResult | BoundResult;
    readonly Query: KeyValue['Query'];
    readonly Answer: KeyValue['Answer'];
}

interface SessionCluster {
    readonly cluster?: number;
}
type ClientRequest = Extract<RaftRequest<Replicated>, {
    readonly kind: 'open-session' | 'read';
}> | (Extract<RaftRequest<Replicated>, {
    readonly kind: 'command';
}> & SessionCluster);
type ClientResponse = Extract<RaftResponse<Replicated>, {
    readonly kind: 'result' | 'answer' | 'refused';
}> | (Extract<RaftResponse<Replicated>, {
    readonly kind: 'session';
}> & SessionCluster);

interface Contact {
    readonly node: NodeId;
    readonly address: string;
    readonly incarnation: number;
    readonly cluster: number;
}
interface Introduction {
    readonly deployment: string;
    readonly address: string;
    readonly incarnation: number;
    readonly cluster: number;
}
interface Hello extends Introduction {
    readonly kind: 'hello';
}
interface HelloResponse extends Introduction {
    readonly kind: 'hello-answer';
    readonly contacts: readonly Hint[];
}
interface Lookup {
    readonly kind: 'lookup';
    readonly deployment: string;
}
interface Register {
    readonly kind: 'register';
    readonly deployment: string;
    readonly address: string;
}
interface LookupResponse {
    readonly kind: 'lookup-answer';
    readonly contacts: readonly Hint[];
}
interface Hint {
    readonly node: NodeId;
    readonly address: string;
    readonly deployment: string;
}
type DiscoveryMessage = Hello | HelloResponse | Lookup | LookupResponse | Register;
interface DiscoverySettings {
    readonly deployment: string;
    readonly seeds: readonly NodeId[];
    readonly services: readonly NodeId[];
    readonly bootstrapExpect: number;
    readonly retry: {
        readonly min: Micros;
        readonly max: Micros;
    };
}
type DiscoveryNote = {
    readonly kind: 'contact-refused';
    readonly node: NodeId;
    readonly code: ContactRefusal;
    readonly message: string;
} | {
    readonly kind: 'hints-refused';
    readonly from: NodeId;
    readonly count: number;
    readonly message: string;
} | {
    readonly kind: 'rival-cluster';
    readonly node: NodeId;
    readonly known: number;
    readonly cluster: number;
};
type ContactRefusal = 'OTHER_DEPLOYMENT' | 'MALFORMED_ADDRESS' | 'MALFORMED_IDENTITY' | 'ADDRESS_TAKEN';

interface DiscoveredNode {
    readonly node: NodeId;
    readonly contact: Contact | null;
    readonly missed: number;
    readonly refused: ContactRefusal | null;
}
interface DiscoveryState {
    readonly known: readonly DiscoveredNode[];
    readonly rounds: number;
    readonly backoff: Micros;
    readonly repairing: boolean;
}

interface EvictionSettings {
    readonly after: Micros | null;
    readonly minimumVoters: number;
}
interface Eviction {
    readonly id: NodeId;
    readonly incarnation: number;
    readonly at: Micros;
    readonly wasVoter: boolean;
    readonly voters: number;
}
interface EvictionState {
    readonly requested: Eviction | null;
    readonly recent: readonly Eviction[];
}

interface LastContact {
    readonly disk: number;
    readonly at: Micros;
    readonly formerDisk: number;
    readonly formerAt: Micros;
}

interface InitialMember {
    readonly node: NodeId;
    readonly incarnation: number;
    readonly address: string;
}
interface InitialConfiguration {
    readonly cluster: number;
    readonly founders: readonly InitialMember[];
}
interface Acceptance {
    readonly ballot: Ballot;
    readonly charter: InitialConfiguration;
}
interface BootstrapPrepare {
    readonly kind: 'founding-prepare';
    readonly to: number;
    readonly deployment: string;
    readonly expect: number;
    readonly ballot: Ballot;
}
interface BootstrapPromise {
    readonly kind: 'founding-promise';
    readonly ballot: Ballot;
    readonly incarnation: number;
    readonly address: string;
    readonly accepted: Acceptance | null;
}
interface BootstrapAccept {
    readonly kind: 'founding-accept';
    readonly to: number;
    readonly deployment: string;
    readonly expect: number;
    readonly ballot: Ballot;
    readonly charter: InitialConfiguration;
}
interface BootstrapAccepted {
    readonly kind: 'founding-accepted';
    readonly ballot: Ballot;
    readonly incarnation: number;
}
interface BootstrapRejection {
    readonly kind: 'founding-outbid';
    readonly ballot: Ballot;
    readonly promised: Ballot;
}
interface BootstrapChosen {
    readonly kind: 'founding-chosen';
    readonly to: number;
    readonly charter: InitialConfiguration;
}
interface BootstrapChosenAck {
    readonly kind: 'founding-chosen-ack';
    readonly cluster: number;
    readonly incarnation: number;
}
type BootstrapMessage = BootstrapPrepare | BootstrapPromise | BootstrapAccept | BootstrapAccepted | BootstrapRejection | BootstrapChosen | BootstrapChosenAck;
interface InitRequest {
    readonly kind: 'init';
}
type InitRefusal = 'ALREADY_INITIALIZED' | 'FOUNDING_UNDECIDED' | 'RESERVED' | 'CLUSTER_EXISTS';
type BootstrapResponse = {
    readonly kind: 'init-done';
    readonly cluster: number;
} | {
    readonly kind: 'init-refused';
    readonly code: InitRefusal;
    readonly message: string;
};
type BootstrapNote = {
    readonly kind: 'founding-chosen';
    readonly charter: InitialConfiguration;
} | {
    readonly kind: 'founding-mismatch';
    readonly from: NodeId;
    readonly deployment: string;
    readonly expect: number;
} | {
    readonly kind: 'founding-conflict';
    readonly known: number;
    readonly told: number;
};
interface Ballot {
    readonly round: number;
    readonly node: NodeId;
    readonly incarnation: number;
}
interface BootstrapDurable {
    readonly promised: Ballot;
    readonly accepted: Acceptance | null;
    readonly decided: InitialConfiguration | null;
    readonly untold: readonly NodeId[];
}

interface PaxosAttempt {
    readonly ballot: Ballot;
    readonly promised: readonly InitialMember[];
    readonly highestAccepted: Acceptance | null;
    readonly proposal: InitialConfiguration | null;
    readonly accepted: readonly NodeId[];
    readonly rejected: boolean;
}
interface BootstrapState {
    readonly durable: BootstrapDurable;
    readonly attempt: PaxosAttempt | null;
    readonly highestRound: number;
    readonly backoff: Micros;
    readonly armed: boolean;
    readonly ready: boolean;
}

type SwimState = 'alive' | 'suspect' | 'dead';
interface GossipUpdate extends Contact {
    readonly standing: SwimState;
    readonly refutation: number;
}
interface Relay {
    readonly node: NodeId;
    readonly sequence: number;
}
interface Gossip {
    readonly deployment: string;
    readonly sequence: number;
    readonly rumours: readonly GossipUpdate[];
}
interface GossipPing extends Gossip {
    readonly kind: 'gossip-ping';
    readonly relay: Relay | null;
}
interface GossipAck extends Gossip {
    readonly kind: 'gossip-ack';
    readonly relay: Relay | null;
}
interface GossipPingRequest extends Gossip {
    readonly kind: 'gossip-ping-request';
    readonly target: NodeId;
}
type GossipMessage = GossipPing | GossipAck | GossipPingRequest;
interface GossipSettings {
    readonly probeInterval: Micros;
    readonly probeTimeout: Micros;
    readonly indirectProbes: number;
    readonly suspicionIntervals: number;
    readonly forgetAfter: Micros;
}
interface GossipEntry {
    readonly update: GossipUpdate;
    readonly since: Micros;
    readonly transmissions: number;
}
interface GossipProbe {
    readonly target: NodeId;
    readonly sequence: number;
    readonly startedAt: Micros;
    readonly indirect: boolean;
    readonly acked: boolean;
}
interface GossipState {
    readonly own: GossipUpdate;
    readonly entries: readonly GossipEntry[];
    readonly probe: GossipProbe | null;
    readonly sequence: number;
    readonly lastProbed: NodeId;
    readonly lastProbedLost: NodeId;
    readonly lastRotated: NodeId;
}
interface GossipNote {
    readonly kind: 'gossip';
    readonly node: NodeId;
    readonly standing: SwimState | 'forgotten';
}

interface ForwardingSettings {
    readonly timeout: Micros;
    readonly retryInterval: Micros;
}
interface PendingForward<Payload> {
    readonly request: number;
    readonly tag: number;
    readonly forwardId: number;
    readonly payload: Payload;
    readonly deadline: Micros;
    readonly retryAt: Micros;
    readonly contactAttempts: number;
    readonly hintedLeader: NodeId;
    readonly hintedTerm: number;
    readonly hintedCluster: number;
    readonly cluster: number;
    readonly sentTerm: number;
    readonly firstLeader: NodeId;
    readonly firstTerm: number;
    readonly succeededAt: number;
    readonly unchanged: boolean;
}
interface ForwardingState<Payload> {
    readonly count: number;
    readonly pending: readonly PendingForward<Payload>[];
}
interface Redirect {
    readonly ask: number;
    readonly leader: NodeId;
    readonly term: number;
    readonly cluster: number;
}
interface Requester {
    readonly from: NodeId;
    readonly forwardId: number;
}
interface CachedResponse<Response> extends Requester {
    readonly response: Response;
}
interface ResponseCache<Response> {
    readonly term: number;
    readonly entries: readonly CachedResponse<Response>[];
}

type ClusterId = number;
interface JoinParams {
    readonly node: NodeId;
    readonly address: string;
    readonly suffrage: 'voter' | 'learner';
}
type JoinLayer = 'network' | 'state' | 'consistency';
type JoinCheckData = {
    readonly layer: 'network';
    readonly api: boolean;
} | {
    readonly layer: 'state';
    readonly cluster: ClusterId;
    readonly incarnation: number;
} | {
    readonly layer: 'consistency';
    readonly address: string;
    readonly version: string;
    readonly deployment: string;
    readonly founding: boolean;
    readonly clusterInView: ClusterId;
};
type ReservationRefusal = 'initialised' | 'founding' | 'reserved' | 'exhausted';
type BindingRefusal = 'elsewhere' | 'expired';
type JoinMessage = {
    readonly kind: 'join-ask';
    readonly ask: number;
    readonly term: number;
    readonly cluster?: number;
    readonly question: JoinParams;
    readonly disk: number;
} | ({
    readonly kind: 'join-redirect';
} & Redirect) | {
    readonly kind: 'join-done';
    readonly ask: number;
    readonly index: number;
    readonly repeated: boolean;
} | {
    readonly kind: 'join-refused';
    readonly ask: number;
    readonly term: number;
    readonly refusal: JoinRefusal;
} | {
    readonly kind: 'join-check';
    readonly cluster: ClusterId;
    readonly join: number;
    readonly layer: JoinLayer;
} | {
    readonly kind: 'join-finding';
    readonly join: number;
    readonly finding: JoinCheckData;
    readonly disk: number;
} | {
    readonly kind: 'join-reserve';
    readonly cluster: ClusterId;
    readonly join: number;
} | {
    readonly kind: 'join-reserved';
    readonly cluster: ClusterId;
    readonly join: number;
    readonly ticket: number;
} | {
    readonly kind: 'join-not-reserved';
    readonly join: number;
    readonly why: ReservationRefusal;
    readonly disk: number;
} | {
    readonly kind: 'join-release';
    readonly cluster: ClusterId;
    readonly ticket: number;
} | {
    readonly kind: 'join-bind';
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly index: number;
    readonly members: readonly NodeId[];
} | {
    readonly kind: 'join-bound';
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly address: string;
} | {
    readonly kind: 'join-not-bound';
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly why: BindingRefusal;
    readonly disk: number;
} | {
    readonly kind: 'join-standing';
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly index: number;
} | {
    readonly kind: 'join-removed';
    readonly cluster: ClusterId;
    readonly ticket: number;
};
interface Reservation {
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly join: number;
    readonly expiresAt: Micros;
}
interface JoinDurable {
    readonly incarnation: number;
    readonly serial: number;
    readonly reservation: Reservation | null;
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly index: number;
    readonly contacts: readonly NodeId[];
    readonly voted: boolean;
}
type JoinRefusalCode = 'UNREACHABLE' | 'ALREADY_INITIALIZED' | 'TOPOLOGY_CONFLICT' | 'JOIN_IN_PROGRESS' | 'NO_LEADER' | 'CHANGE_IN_PROGRESS' | 'TIMEOUT' | 'INVALID_ADDRESS';
interface JoinRefusal {
    readonly code: JoinRefusalCode;
    readonly found: string;
    readonly remedy: string;
}
interface JoinRequest {
    readonly kind: 'join';
    readonly tag: number;
    readonly node: NodeId;
    readonly address: string;
    readonly suffrage: 'voter' | 'learner';
}
interface JoinResponse {
    readonly kind: 'joined';
    readonly tag: number;
    readonly outcome: JoinOutcome;
}
type JoinOutcome = {
    readonly kind: 'joined';
    readonly index: number;
    readonly repeated: boolean;
} | {
    readonly kind: 'refused';
    readonly refusal: JoinRefusal;
};
type JoinStep = JoinLayer | 'reservation' | 'entry' | 'binding';
type JoinNote = {
    readonly kind: 'join-audit';
    readonly cluster: ClusterId;
    readonly join: number;
    readonly node: NodeId;
    readonly layer: JoinStep;
    readonly outcome: 'passed' | 'refused' | 'unknown';
    readonly found: string;
    readonly remedy: string;
} | {
    readonly kind: 'join-ended';
    readonly cluster: ClusterId;
    readonly join: number;
    readonly node: NodeId;
    readonly outcome: 'joined' | 'repeated' | JoinRefusalCode;
    readonly found: string;
    readonly remedy: string;
} | {
    readonly kind: 'join-reservation';
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly event: 'granted' | 'superseded' | 'released' | 'expired';
} | {
    readonly kind: 'join-binding';
    readonly cluster: ClusterId;
    readonly ticket: number;
    readonly event: 'bound' | 'unbound';
} | {
    readonly kind: 'join-given-up';
    readonly cluster: ClusterId;
    readonly node: NodeId;
    readonly ticket: number;
    readonly found: string;
};
interface JoinSettings {
    readonly timeout: Micros;
    readonly retryInterval: Micros;
    readonly stepTimeout: Micros;
    readonly bindTimeout: Micros;
    readonly reservationTime: Micros;
    readonly standingInterval: Micros;
    readonly parseAddress: (text: string) => string | null;
}

interface JoinJob {
    readonly join: number;
    readonly params: JoinParams;
    readonly requesters: readonly Requester[];
    readonly step: JoinStep;
    readonly deadline: Micros;
    readonly retryAt: Micros;
    readonly ticket: number;
    readonly proposed: boolean;
}
interface UnboundMember {
    readonly node: NodeId;
    readonly ticket: number;
    readonly deadline: Micros;
    readonly retryAt: Micros;
    readonly address: string | null;
    readonly failure: BindingRefusal | 'late' | null;
}
interface LeaderJoinState {
    readonly term: number;
    readonly count: number;
    readonly job: JoinJob | null;
    readonly unbound: readonly UnboundMember[];
    readonly responses: ResponseCache<JoinOutcome>;
}

interface JoinTarget {
    readonly durable: JoinDurable;
    readonly nextQueryAt: Micros;
}

type ForwardedJoins = ForwardingState<JoinParams>;
interface JoiningState {
    readonly forwarding: ForwardedJoins;
    readonly leading: LeaderJoinState;
    readonly target: JoinTarget;
    readonly wakeAt: Micros;
}

type OperatorVerb = {
    readonly verb: 'remove';
    readonly node: NodeId;
} | {
    readonly verb: 'transfer-leadership';
    readonly to: NodeId | null;
} | {
    readonly verb: 'set-suffrage';
    readonly node: NodeId;
    readonly suffrage: 'voter' | 'learner';
};
type OperatorRefusalCode = 'NO_LEADER' | 'TIMEOUT' | 'BUSY' | 'CHANGE_IN_PROGRESS' | 'NOT_CAUGHT_UP' | 'NOT_A_MEMBER' | 'INVALID_CHANGE' | 'TRANSFER_FAILED';
interface OperatorRefusal {
    readonly code: OperatorRefusalCode;
    readonly found: string;
    readonly remedy: string;
}
type OperatorOutcome = {
    readonly kind: 'done';
    readonly index: number;
    readonly unchanged: boolean;
} | {
    readonly kind: 'refused';
    readonly refusal: OperatorRefusal;
};
interface OperateRequest {
    readonly kind: 'operate';
    readonly tag: number;
    readonly wish: OperatorVerb;
}
interface OperateResponse {
    readonly kind: 'operated';
    readonly tag: number;
    readonly outcome: OperatorOutcome;
}
type OperateMessage = {
    readonly kind: 'operate-ask';
    readonly ask: number;
    readonly term: number;
    readonly cluster?: number;
    readonly firstLeader: NodeId;
    readonly wish: OperatorVerb;
} | ({
    readonly kind: 'operate-redirect';
} & Redirect) | {
    readonly kind: 'operate-done';
    readonly ask: number;
    readonly index: number;
    readonly unchanged: boolean;
} | {
    readonly kind: 'operate-refused';
    readonly ask: number;
    readonly term: number;
    readonly refusal: OperatorRefusal;
};
interface OperateSettings extends ForwardingSettings {
    readonly leaderTimeout: Micros;
}
interface OperateNote {
    readonly kind: 'operator-wish';
    readonly wish: OperatorVerb;
    readonly outcome: OperatorOutcome;
}

interface ActiveOperation {
    readonly token: number;
    readonly requester: Requester;
    readonly operation: OperatorVerb;
    readonly deadline: Micros;
    readonly retryAt: Micros;
    readonly waiting: boolean;
    readonly hasChangedConfiguration: boolean;
    readonly lacksVoters: boolean;
}
interface LeaderOperations {
    readonly term: number;
    readonly count: number;
    readonly operations: readonly ActiveOperation[];
    readonly responses: ResponseCache<OperatorOutcome>;
}

interface OperatingState {
    readonly forwarding: ForwardingState<OperatorVerb>;
    readonly serving: LeaderOperations;
    readonly wakeAt: Micros;
}

interface PreferredSettings {
    readonly preferredLeaderDelay: Micros;
}
interface PreferredState {
    readonly candidate: NodeId;
    readonly since: Micros;
    readonly backoff: number;
    readonly attemptedAt: Micros;
}

interface MembershipState {
    readonly discovery: DiscoveryState;
    readonly bootstrap: BootstrapState;
    readonly gossip: GossipState;
    readonly joining: JoiningState;
    readonly operating: OperatingState;
    readonly eviction: EvictionState;
    readonly preference: PreferredState;
    readonly lastContacts: readonly (LastContact | undefined)[];
    readonly leaseSince: Micros;
    readonly isOwnJoinPending: boolean;
    readonly apiDownUntil: Micros;
}
interface MembershipDurable {
    readonly founding: BootstrapDurable | null;
    readonly joining: JoinDurable;
}
type MembershipMessage = DiscoveryMessage | BootstrapMessage | GossipMessage | JoinMessage | OperateMessage;
type MembershipRequest = InitRequest | JoinRequest | OperateRequest;

type JoinTimes = Omit<JoinSettings, 'parseAddress'>;
interface ControllerSettings {
    readonly raft: RaftOptions;
    readonly heartbeat: HeartbeatSettings;
    readonly stateSyncInterval: Micros;
    readonly leaderless: LeaderlessSettings;
    readonly address: string;
    readonly discovery: DiscoverySettings;
    readonly gossip: GossipSettings;
    readonly joinAs: 'voter' | 'learner';
    readonly join: JoinTimes;
    readonly operate: OperateSettings;
    readonly eviction: EvictionSettings;
    readonly preferredLeader: boolean;
    readonly preference: PreferredSettings;
    readonly forwarding?: boolean;
    readonly version: string;
}
interface HeartbeatSettings {
    readonly interval: Micros;
    readonly baseTimeout: Micros;
    readonly dynamicAdjustment: boolean;
}
interface LeaderlessSettings {
    readonly warnAfter: Micros;
    readonly criticalAfter: Micros;
    readonly settledAfter: Micros;
}

interface LinkHistory {
    readonly slowFor: Micros;
    readonly countedAt: Micros;
    readonly wasPrompt: boolean;
}

interface StatusHeartbeat {
    readonly kind: 'heartbeat';
    readonly incarnation: number;
    readonly to: number;
    readonly sentAt: Micros;
    readonly echo: Micros;
    readonly latest: Micros;
    readonly held: Micros;
    readonly preferred: boolean;
    readonly view: LeaderView | null;
}
interface LeaderView {
    readonly term: Term;
    readonly online: readonly (boolean | undefined)[];
}
interface SyncRequest {
    readonly kind: 'sync-request';
    readonly nodes: readonly NodeId[];
    readonly periodic: boolean;
    readonly ages: readonly Micros[];
}
interface SyncResponse {
    readonly kind: 'sync-response';
    readonly sentAt: Micros;
    readonly view: LeaderView;
}
type StatusMessage = StatusHeartbeat | SyncRequest | SyncResponse;
interface StatusState {
    readonly peers: readonly (PeerStatus | undefined)[];
    readonly leaderReport: LeaderReport | null;
    readonly view: LeaderView | null;
    readonly pace: Pace;
    readonly expiresAt: Micros;
    readonly proposed: readonly (ProposedStatus | undefined)[];
    readonly syncRequested: readonly (boolean | undefined)[];
}
interface Pace {
    readonly beatAt: Micros;
    readonly catchingUp: boolean;
}
interface LeaderReport {
    readonly from: NodeId;
    readonly view: LeaderView;
    readonly unlisted?: {
        readonly sentAt: Micros;
        readonly expiresAt: Micros;
    };
}
interface ProposedStatus {
    readonly online: boolean;
    readonly at: Micros;
}
interface PeerStatus {
    readonly incarnation: number;
    readonly online: boolean;
    readonly provenAt: Micros;
    readonly awaitedAt: Micros;
    readonly delay: number;
    readonly history?: LinkHistory | undefined;
    readonly heardSentAt: Micros;
    readonly lastSentAt: Micros;
    readonly lastAt: Micros;
    readonly viewSentAt: Micros;
    readonly isPreferred: boolean;
}

interface ConnectRequest {
    readonly kind: 'connect';
    readonly tag: number;
    readonly tls?: true;
}
interface ConnectResponse {
    readonly kind: 'connected';
    readonly tag: number;
    readonly tls?: true;
}
interface HttpRequest {
    readonly kind: 'http';
    readonly tag: number;
    readonly method: string;
    readonly target: string;
}
interface HttpResponse {
    readonly kind: 'http-response';
    readonly tag: number;
    readonly status: 200 | 404 | 405 | 429 | 503;
    readonly allow: string | null;
    readonly body: HealthBody | null;
}
interface HealthBody {
    readonly data: HealthData;
    readonly raft: {
        readonly isLeader: boolean;
        readonly isRaftEnabled: true;
    } | null;
}
interface HealthData {
    readonly checks: readonly HealthCheck[];
    readonly healthy: boolean;
}
interface HealthCheck {
    readonly id: string;
    readonly healthy: boolean;
    readonly lastCheckTime?: number;
    readonly lastCheckDuration?: number;
}

type ClusterEventType = 'peer.connected' | 'peer.disconnected' | 'peer.not_member' | 'members.changed' | 'leadership.gained' | 'leadership.lost' | 'state.has_leader' | 'state.is_leaderless' | 'state.ro' | 'state.rw';
interface ClusterPeer {
    readonly id: NodeId;
    readonly addr: string;
    readonly version: string;
    readonly apiAddresses: Readonly<Record<string, readonly ApiAddress[]>> | null;
    readonly isPreferredLeader: boolean;
}
interface ApiAddress {
    readonly url: string;
    readonly version: string;
}
interface ClusterEvent {
    readonly eventType: ClusterEventType;
    readonly source: NodeId;
    readonly at: Micros;
    readonly index?: number;
    readonly peers?: readonly ClusterPeer[];
    readonly leader?: NodeId;
}
interface ClusterView {
    readonly id: NodeId;
    readonly term: number;
    readonly isLeader: boolean;
    readonly leader: NodeId;
    readonly index: number;
    readonly members: readonly ClusterPeer[];
    readonly connected: readonly ClusterPeer[];
    readonly isReadOnly: boolean;
    readonly nonMembers: readonly NonMember[];
}
interface NonMember {
    readonly id: NodeId;
    readonly since: Micros;
}

interface MembersRequest {
    readonly kind: 'list-members';
    readonly tag: number;
}
interface MembersResponse {
    readonly kind: 'members';
    readonly tag: number;
    readonly members: readonly ListedMember[];
}
interface ListedMember {
    readonly id: NodeId;
    readonly addr: string;
    readonly isVoter: boolean;
    readonly isLeader: boolean;
    readonly version: string;
    readonly isConnected: boolean;
    readonly isPreferredLeader: boolean;
    readonly isSelf: boolean;
    readonly raftConnCount: number;
}

type ForwardMessage = {
    readonly kind: 'forward';
    readonly cluster: number;
    readonly request: ClientRequest;
} | {
    readonly kind: 'forward-response';
    readonly response: ClientResponse;
};
interface PendingRequest$1 {
    readonly id: number;
    readonly request: ClientRequest;
    readonly tag: number;
    readonly cluster: number;
    readonly deadline: Micros;
    readonly response: ClientResponse | null;
}
interface ForwardedRequests {
    readonly count: number;
    readonly pending: readonly PendingRequest$1[];
}

type LeaderlessLevel = 'none' | 'warning' | 'critical';
interface LeaderlessEpisode {
    readonly since: Micros;
    readonly length: Micros;
    readonly level: LeaderlessLevel;
}
interface LeaderlessState {
    readonly since: Micros;
    readonly leaderSeenAt: Micros;
    readonly level: LeaderlessLevel;
    readonly history: readonly LeaderlessEpisode[];
}

type ControllerMessage = RaftMessage<Replicated> | StatusMessage | MembershipMessage | ForwardMessage;
type ControllerRequest = ClientRequest | Extract<RaftRequest<Replicated>, {
    readonly kind: 'change' | 'transfer';
}> | ConnectRequest | HttpRequest | ListRequest | MembersRequest | MembershipRequest | ApiOutage;
interface ApiOutage {
    readonly kind: 'api-outage';
    readonly for: Micros;
}
type MembershipResponse = BootstrapResponse | JoinResponse | OperateResponse;
type ControllerResponse = ClientResponse | Extract<RaftResponse<Replicated>, {
    readonly kind: 'changed' | 'transferred';
}> | ConnectResponse | HttpResponse | ListResponse | MembersResponse | MembershipResponse;
interface ListRequest {
    readonly kind: 'list-controllers';
    readonly tag: number;
}
interface ListResponse {
    readonly kind: 'controllers';
    readonly tag: number;
    readonly controllers: readonly ListedController[];
}
interface ListedController {
    readonly id: NodeId;
    readonly incarnation: number;
    readonly suffrage: Suffrage;
    readonly isPreferredLeader: boolean;
    readonly isVoter: boolean;
    readonly isLeader: boolean;
    readonly isSelf: boolean;
    readonly online: boolean;
    readonly local: boolean;
    readonly cluster: boolean;
}
type MembershipNote = DiscoveryNote | BootstrapNote | GossipNote | JoinNote | OperateNote | {
    readonly kind: 'evicted';
    readonly node: NodeId;
    readonly incarnation: number;
    readonly silentFor: Micros;
} | {
    readonly kind: 'preferred-handover';
    readonly to: NodeId;
};
type ControllerNote = RaftNote | MembershipNote | {
    readonly kind: 'local-status';
    readonly node: NodeId;
    readonly online: boolean;
    readonly age: Micros;
} | {
    readonly kind: 'audit';
    readonly audit: StatusAudit;
} | {
    readonly kind: 'leaderless';
    readonly level: 'warning' | 'critical';
    readonly timeSinceLeader: Micros;
} | {
    readonly kind: 'leaderless-ended';
    readonly episode: LeaderlessEpisode;
} | {
    readonly kind: 'cluster-event';
    readonly event: ClusterEvent;
};

interface AwaitedCommit {
    readonly node: NodeId;
    readonly index: LogIndex;
}

interface ControllerState {
    readonly fixed: ControllerFixed;
    readonly raft: RaftState<Replicated>;
    readonly status: StatusState;
    readonly leaderless: LeaderlessState;
    readonly membership: MembershipState;
    readonly cluster: number;
    readonly saved: MembershipDurable;
    readonly settled: LogIndex;
    readonly view: ClusterView | null;
    readonly forwarded?: ForwardedRequests | undefined;
    readonly awaited?: readonly AwaitedCommit[] | undefined;
}
interface ControllerFixed {
    readonly settings: ControllerSettings;
    readonly process: RaftProcess<Replicated>;
    readonly startIncarnation: number;
}
interface ControllerDurable {
    readonly raft: Durable<Replicated>;
    readonly membership: MembershipDurable;
    readonly settled: LogIndex;
}

declare function listMembers(state: ControllerState): readonly ListedMember[];

declare function listControllers(state: ControllerState): readonly ListedController[];

type ClientOperation = OperationBody & {
    readonly route?: {
        readonly via: NodeIndex;
        readonly followsHints: boolean;
    };
};
type OperationBody = {
    readonly kind: 'operation';
    readonly op: 'put';
    readonly key: Key;
    readonly value: number;
} | {
    readonly kind: 'operation';
    readonly op: 'cas';
    readonly key: Key;
    readonly expected: Value;
    readonly value: number;
} | {
    readonly kind: 'operation';
    readonly op: 'get';
    readonly key: Key;
} | {
    readonly kind: 'operation';
    readonly op: 'change';
    readonly change: MembershipChange;
} | {
    readonly kind: 'operation';
    readonly op: 'transfer';
    readonly target: NodeIndex | null;
} | {
    readonly kind: 'operation';
    readonly op: 'verb';
    readonly verb: OperatorCommand;
};
type OperatorCommand = Omit<JoinRequest, 'tag'> | Omit<OperateRequest, 'tag'>;
type CommandRefusal = JoinRefusalCode | OperatorRefusalCode;
type ClientOutcome = {
    readonly kind: 'outcome';
    readonly status: 'written';
    readonly index: number;
    readonly result: Replicated['Result'];
} | {
    readonly kind: 'outcome';
    readonly status: 'read';
    readonly index: number;
    readonly value: Value;
} | {
    readonly kind: 'outcome';
    readonly status: 'done';
} | {
    readonly kind: 'outcome';
    readonly status: 'unknown';
    readonly reason: Refusal | CommandRefusal | 'TIMEOUT';
} | {
    readonly kind: 'outcome';
    readonly status: 'failed';
    readonly reason: Refusal | CommandRefusal | 'OVERLOADED' | 'TIMEOUT';
};
interface PendingOperation {
    readonly request: number;
    readonly operation: ClientOperation;
    readonly arrivedAt: Micros$1;
}
interface ClientState {
    readonly fixed: ClientFixed;
    readonly operations: readonly PendingOperation[];
    readonly server: number;
    readonly session: number;
    readonly cluster?: number;
    readonly sequence: number;
    readonly tag: number;
    readonly sends: number;
    readonly phase: 'idle' | 'opening-session' | 'asking';
}
interface ClientFixed {
    readonly self: NodeIndex;
    readonly incarnation: number;
    readonly servers: readonly NodeIndex[];
    readonly attemptTimeout: Micros$1;
    readonly backoff: readonly [min: Micros$1, max: Micros$1];
    readonly patience: Micros$1;
    readonly maxQueue: number;
}

declare const BALANCER_MODES: readonly ['tcp', 'http'];
type BalancerMode = (typeof BALANCER_MODES)[number];
declare const BALANCE_ALGORITHMS: readonly ['roundrobin', 'static-rr', 'leastconn', 'first', 'source', 'random'];
interface BalancerSettings {
    readonly inter: Micros$1;
    readonly fastinter?: Micros$1;
    readonly downinter?: Micros$1;
    readonly fall: number;
    readonly rise: number;
    readonly timeout?: Micros$1;
    readonly connectTimeout?: Micros$1;
    readonly handshakes?: true;
    readonly checkSsl?: boolean;
    readonly ssl?: boolean;
    readonly mode: BalancerMode;
    readonly check?: 'tcp';
    readonly balance?: Exclude<(typeof BALANCE_ALGORITHMS)[number], 'roundrobin' | 'static-rr'>;
    readonly draws?: number;
    readonly shutdownSessions?: true;
    readonly retries?: number;
    readonly redispatch?: number;
}

type Handshake = 'tcp' | 'tls';

type ServerHealth = number;

interface BalancerState {
    readonly fixed: BalancerFixed;
    readonly backends: readonly Backend[];
    readonly connections: readonly Connection[];
    readonly turn: number;
    readonly tag: number;
}
interface BalancerFixed {
    readonly servers: readonly NodeIndex[];
    readonly settings: BalancerSettings;
    readonly incarnation?: number;
}
interface Backend {
    readonly health: ServerHealth;
    readonly check: number;
    readonly connected: boolean;
    readonly handshake?: Handshake;
}
interface Connection {
    readonly client: NodeIndex;
    readonly server: number;
    readonly clientTag: number;
    readonly tag: number;
    readonly refused: boolean;
    readonly pending?: PendingRequest;
}
type ForwardedRequest = RaftRequest<Replicated> | JoinRequest | OperateRequest;
interface PendingRequest {
    readonly request: ForwardedRequest;
    readonly retries: number;
    readonly retryAt: Micros$1 | null;
    readonly refusedBy: number;
    readonly opening?: {
        readonly handshake: Handshake;
        readonly deadline: Micros$1 | null;
    };
}
interface BalancerRefusal {
    readonly kind: 'balancer-refusal';
    readonly tag: number;
    readonly reason: 'NO_SERVER' | 'CLOSED';
}

type ServiceKind = 'dns' | 'registry';
declare const LIES: readonly ['stale', 'partial', 'missing', 'silent', 'wrong'];
type Lie = (typeof LIES)[number];
interface LieRequest {
    readonly kind: 'lie';
    readonly lie: Lie;
    readonly nodes: readonly NodeIndex[];
    readonly for: Micros$1;
}
interface ServiceFixed {
    readonly kind: ServiceKind;
    readonly deployment: string;
    readonly addresses: readonly string[];
    readonly named: number;
    readonly lifetime: Micros$1;
}
interface Registration {
    readonly node: NodeIndex;
    readonly at: Micros$1;
}
interface ServiceState {
    readonly service: ServiceFixed;
    readonly registered: readonly Registration[];
    readonly lying: Pick<LieRequest, 'lie' | 'nodes'> | null;
    readonly truthSince: Micros$1;
}

interface ConnectionRefused {
    readonly kind: 'connection-refused';
    readonly tag: number;
}

type MembershipPayload = MembershipMessage | MembershipRequest | MembershipResponse;

interface MemberTypes {
    readonly State: RaftState<Replicated>;
    readonly Durable: Durable<Replicated>;
    readonly Message: RaftMessage<Replicated>;
    readonly Request: RaftRequest<Replicated>;
    readonly Response: RaftResponse<Replicated>;
    readonly Note: RaftNote;
}
interface ClientTypes {
    readonly State: ClientState;
    readonly Durable: never;
    readonly Message: RaftRequest<Replicated> | RaftResponse<Replicated> | Extract<MembershipPayload, {
        readonly kind: 'join' | 'joined' | 'operate' | 'operated';
    }>;
    readonly Request: ClientOperation;
    readonly Response: ClientOutcome;
    readonly Note: never;
}
interface ControllerTypes {
    readonly State: ControllerState;
    readonly Durable: ControllerDurable;
    readonly Message: ControllerMessage;
    readonly Request: ControllerRequest;
    readonly Response: ControllerResponse;
    readonly Note: ControllerNote;
}
interface BalancerTypes {
    readonly State: BalancerState;
    readonly Durable: never;
    readonly Message: ConnectRequest | ConnectResponse | HttpRequest | HttpResponse | BalancerRefusal;
    readonly Request: never;
    readonly Response: never;
    readonly Note: never;
}
interface ServiceTypes {
    readonly State: ServiceState;
    readonly Durable: never;
    readonly Message: Extract<ControllerMessage, {
        readonly kind: 'lookup' | 'lookup-answer' | 'register' | 'hello';
    }>;
    readonly Request: LieRequest;
    readonly Response: never;
    readonly Note: never;
}
interface ClusterTypes {
    readonly State: MemberTypes['State'] | ControllerTypes['State'] | ClientTypes['State'] | BalancerTypes['State'] | ServiceTypes['State'] | {
        readonly foreign: ControllerState;
    };
    readonly Durable: MemberTypes['Durable'] | ControllerTypes['Durable'];
    readonly Message: MemberTypes['Message'] | ControllerTypes['Message'] | ClientTypes['Message'] | BalancerTypes['Message'] | ConnectionRefused;
    readonly Request: MemberTypes['Request'] | ControllerTypes['Request'] | ClientTypes['Request'] | ServiceTypes['Request'];
    readonly Response: MemberTypes['Response'] | ControllerTypes['Response'] | ClientTypes['Response'];
    readonly Note: MemberTypes['Note'] | ControllerTypes['Note'];
}
declare function asController(state: ClusterTypes['State'] | undefined): ControllerState | undefined;

type OperatorAction = {
    readonly kind: 'join';
    readonly node: NodeRef;
    readonly as?: 'learner';
    readonly via?: NodeRef;
    readonly address?: string;
} | {
    readonly kind: 'init';
    readonly node: NodeRef;
} | {
    readonly kind: 'apiDown';
    readonly node: NodeRef;
    readonly for: Micros$1;
} | {
    readonly kind: 'remove';
    readonly node: NodeRef;
    readonly via?: NodeRef;
} | {
    readonly kind: 'promote';
    readonly node: NodeRef;
    readonly via?: NodeRef;
} | {
    readonly kind: 'demote';
    readonly node: NodeRef;
    readonly via?: NodeRef;
} | {
    readonly kind: 'transfer';
    readonly to?: NodeRef;
    readonly via?: NodeRef;
};

type ClusterProperty = PropertyFamily<ProcessTypes> | PropertyFamily<ClusterTypes>;
interface PlannedRun {
    readonly seed: number | string;
    readonly nodes: number;
    readonly spares?: number;
    readonly duration: Micros$1 | Duration;
    readonly plan: FaultPlan;
}
interface ControllerCluster extends DefinedSystem {
    readonly specOf: (run: PlannedRun) => RunSpec<ProcessTypes>;
}
interface RunningController {
    readonly name: string;
    readonly state: ControllerState;
}
declare function controllersOf(world: StateView<unknown>): readonly RunningController[];

interface ControllerClusterOptions {
    readonly properties: readonly ClusterProperty[];
    readonly scenario?: string;
    readonly features?: boolean;
}
declare function controllerCluster(options: ControllerClusterOptions): ControllerCluster;

type controllers_ClusterProperty = ClusterProperty;
type controllers_ClusterTypes = ClusterTypes;
type controllers_ControllerCluster = ControllerCluster;
type controllers_ControllerClusterOptions = ControllerClusterOptions;
type controllers_ControllerNote = ControllerNote;
type controllers_ControllerState = ControllerState;
type controllers_ListedController = ListedController;
type controllers_ListedMember = ListedMember;
type controllers_OperatorAction = OperatorAction;
type controllers_PlannedRun = PlannedRun;
type controllers_RunningController = RunningController;
declare const controllers_asController: typeof asController;
declare const controllers_controllerCluster: typeof controllerCluster;
declare const controllers_controllersOf: typeof controllersOf;
declare const controllers_listControllers: typeof listControllers;
declare const controllers_listMembers: typeof listMembers;
declare namespace controllers {
  export { controllers_asController as asController, controllers_controllerCluster as controllerCluster, controllers_controllersOf as controllersOf, controllers_listControllers as listControllers, controllers_listMembers as listMembers };
  export type { controllers_ClusterProperty as ClusterProperty, controllers_ClusterTypes as ClusterTypes, controllers_ControllerCluster as ControllerCluster, controllers_ControllerClusterOptions as ControllerClusterOptions, controllers_ControllerNote as ControllerNote, controllers_ControllerState as ControllerState, controllers_ListedController as ListedController, controllers_ListedMember as ListedMember, controllers_OperatorAction as OperatorAction, controllers_PlannedRun as PlannedRun, controllers_RunningController as RunningController };
}

declare const MAX_COMMAND_BYTES = 1048576;
declare class CommandTooLargeError extends RangeError {
    readonly code = "COMMAND_TOO_LARGE";
    readonly bytes: number;
    constructor(what: string, bytes: number);
}

declare function createIdentities(folder: string, names: readonly string[]): Promise<void>;

declare const MEMBER_DEFAULTS: RaftOptions;

type RaftErrorCode = 'NO_LEADER' | 'UNKNOWN_OUTCOME' | 'COMMAND_FAILED' | 'CANNOT_START' | 'HALTED' | 'STOPPED';
declare class RaftError extends Error {
    readonly code: RaftErrorCode;
    constructor(code: RaftErrorCode, message: string);
}

interface StreamingMachineTypes extends MachineTypes {
    readonly Item: unknown;
}
interface StreamingMachine<M extends StreamingMachineTypes> {
    readonly restore: (items: AsyncIterable<M['Item']>) => Promise<M['State']>;
    readonly apply: (state: M['State'], command: M['Command']) => M['Result'];
    readonly query: (state: M['State'], query: M['Query']) => M['Answer'];
    readonly snapshot: (state: M['State']) => Iterable<M['Item']> | AsyncIterable<M['Item']>;
}

interface NodeStatus {
    readonly term: number;
    readonly isLeader: boolean;
    readonly hasLeader: boolean;
    readonly commitIndex: number;
    readonly appliedIndex: number;
    readonly logEntries: number;
    readonly voters: number;
    readonly learners: number;
    readonly peers: number;
    readonly certificateSecondsLeft: number;
}

interface MemberSettings<M extends MachineTypes> {
    readonly machine: Machine<M>;
    readonly folder: string;
    readonly identity: {
        readonly cert: string;
        readonly key: string;
        readonly ca: string;
    };
    readonly members: Readonly<Record<string, string>>;
    readonly join?: boolean;
    readonly learners?: readonly string[];
    readonly listen?: string;
    readonly timeout?: Duration | number;
    readonly onLeader?: (leader: string | null) => void;
    readonly log?: (line: string) => void;
    readonly raft?: RaftOverrides;
}
type RaftOverrides = {
    readonly [K in keyof RaftOptions]?: K extends `${string}${'Interval' | 'Timeout' | 'Delay'}` ? RaftOptions[K] | Duration : RaftOptions[K];
};
interface StreamingMemberSettings<M extends StreamingMachineTypes> extends Omit<MemberSettings<M>, 'machine'> {
    readonly machine: StreamingMachine<M>;
}
interface MemberMetrics extends NodeStatus {
    readonly saves: number;
    readonly saveSeconds: number;
    readonly refusedConnections: number;
    readonly release: string;
}
interface RaftMember<M extends MachineTypes> {
    readonly name: string;
    readonly leader: string | null;
    readonly voters: readonly string[];
    readonly learners: readonly string[];
    readonly stopped: Promise<void>;
    readonly propose: (command: M['Command']) => Promise<M['Result']>;
    readonly read: (query: M['Query']) => Promise<M['Answer']>;
    watch(query: M['Query'], onChange: (response: M['Answer']) => void): () => void;
    readonly metrics: () => MemberMetrics;
    readonly promote: (name: string) => Promise<void>;
    readonly demote: (name: string) => Promise<void>;
    readonly transferLeadership: (name?: string) => Promise<void>;
    readonly remove: (name: string) => Promise<void>;
    readonly backup: (file: string) => Promise<void>;
    readonly stop: () => Promise<void>;
}

interface RecoveryPlan {
    readonly text: string;
    readonly term: number;
    readonly index: number;
    readonly dropped: readonly string[];
}
interface Recovered extends RecoveryPlan {
    readonly kept: string | null;
}
type ConfirmRecovery = (plan: RecoveryPlan) => boolean | Promise<boolean>;

type RecoverySettings = Pick<MemberSettings<MachineTypes>, 'folder' | 'identity'> & Partial<Pick<MemberSettings<MachineTypes>, 'members'>>;
declare function recoverMember(settings: RecoverySettings, confirm: ConfirmRecovery): Promise<Recovered | null>;
declare function restoreMember(settings: RecoverySettings, backup: string, confirm: ConfirmRecovery): Promise<Recovered | null>;

declare function startMember<M extends StreamingMachineTypes>(settings: StreamingMemberSettings<M>): Promise<RaftMember<M>>;
declare function startMember<M extends MachineTypes>(settings: MemberSettings<M>): Promise<RaftMember<M>>;

type raft_d_Applied<M extends MachineTypes> = Applied<M>;
type raft_d_CommandTooLargeError = CommandTooLargeError;
declare const raft_d_CommandTooLargeError: typeof CommandTooLargeError;
type raft_d_Configuration = Configuration;
type raft_d_ConfirmRecovery = ConfirmRecovery;
type raft_d_Durable<M extends MachineTypes> = Durable<M>;
type raft_d_Entry<M extends MachineTypes> = Entry<M>;
type raft_d_InvariantViolation = InvariantViolation;
declare const raft_d_InvariantViolation: typeof InvariantViolation;
type raft_d_KeyValue = KeyValue;
type raft_d_KeyValueCommand = KeyValueCommand;
type raft_d_KeyValueResult = KeyValueResult;
type raft_d_Log<M extends MachineTypes> = Log<M>;
type raft_d_LogIndex = LogIndex;
declare const raft_d_MAX_COMMAND_BYTES: typeof MAX_COMMAND_BYTES;
declare const raft_d_MEMBER_DEFAULTS: typeof MEMBER_DEFAULTS;
type raft_d_Machine<M extends MachineTypes> = Machine<M>;
type raft_d_MachineTypes = MachineTypes;
type raft_d_Member = Member;
type raft_d_MemberMetrics = MemberMetrics;
type raft_d_MemberSettings<M extends MachineTypes> = MemberSettings<M>;
type raft_d_MembershipChange = MembershipChange;
declare const raft_d_RAFT_DEFAULTS: typeof RAFT_DEFAULTS;
type raft_d_RaftError = RaftError;
declare const raft_d_RaftError: typeof RaftError;
type raft_d_RaftErrorCode = RaftErrorCode;
type raft_d_RaftInput<M extends MachineTypes> = RaftInput<M>;
type raft_d_RaftMember<M extends MachineTypes> = RaftMember<M>;
type raft_d_RaftMessage<M extends MachineTypes> = RaftMessage<M>;
type raft_d_RaftNote = RaftNote;
type raft_d_RaftOptions = RaftOptions;
type raft_d_RaftOutbox<M extends MachineTypes> = RaftOutbox<M>;
type raft_d_RaftProcess<M extends MachineTypes> = RaftProcess<M>;
type raft_d_RaftRequest<M extends MachineTypes> = RaftRequest<M>;
type raft_d_RaftResponse<M extends MachineTypes> = RaftResponse<M>;
type raft_d_RaftState<M extends MachineTypes> = RaftState<M>;
type raft_d_Recovered = Recovered;
type raft_d_RecoveryPlan = RecoveryPlan;
type raft_d_RecoverySettings = RecoverySettings;
type raft_d_Refusal = Refusal;
type raft_d_Role<M extends MachineTypes> = Role<M>;
type raft_d_Snapshot<M extends MachineTypes> = Snapshot<M>;
type raft_d_StreamingMachine<M extends StreamingMachineTypes> = StreamingMachine<M>;
type raft_d_StreamingMachineTypes = StreamingMachineTypes;
type raft_d_StreamingMemberSettings<M extends StreamingMachineTypes> = StreamingMemberSettings<M>;
type raft_d_Suffrage = Suffrage;
type raft_d_Term = Term;
declare const raft_d_activeConfiguration: typeof activeConfiguration;
declare const raft_d_createIdentities: typeof createIdentities;
declare const raft_d_initialDurable: typeof initialDurable;
declare const raft_d_isLeader: typeof isLeader;
declare const raft_d_isMember: typeof isMember;
declare const raft_d_isVoter: typeof isVoter;
declare const raft_d_keyValueMachine: typeof keyValueMachine;
declare const raft_d_lastIndex: typeof lastIndex;
declare const raft_d_optionErrors: typeof optionErrors;
declare const raft_d_raft: typeof raft;
declare const raft_d_recoverMember: typeof recoverMember;
declare const raft_d_restoreMember: typeof restoreMember;
declare const raft_d_startMember: typeof startMember;
declare const raft_d_validateOptions: typeof validateOptions;
declare namespace raft_d {
  export { raft_d_CommandTooLargeError as CommandTooLargeError, raft_d_InvariantViolation as InvariantViolation, raft_d_MAX_COMMAND_BYTES as MAX_COMMAND_BYTES, raft_d_MEMBER_DEFAULTS as MEMBER_DEFAULTS, raft_d_RAFT_DEFAULTS as RAFT_DEFAULTS, raft_d_RaftError as RaftError, raft_d_activeConfiguration as activeConfiguration, raft_d_createIdentities as createIdentities, raft_d_initialDurable as initialDurable, raft_d_isLeader as isLeader, raft_d_isMember as isMember, raft_d_isVoter as isVoter, raft_d_keyValueMachine as keyValueMachine, raft_d_lastIndex as lastIndex, raft_d_optionErrors as optionErrors, raft_d_raft as raft, raft_d_recoverMember as recoverMember, raft_d_restoreMember as restoreMember, raft_d_startMember as startMember, raft_d_validateOptions as validateOptions };
  export type { raft_d_Applied as Applied, raft_d_Configuration as Configuration, raft_d_ConfirmRecovery as ConfirmRecovery, raft_d_Durable as Durable, raft_d_Entry as Entry, raft_d_KeyValue as KeyValue, raft_d_KeyValueCommand as KeyValueCommand, raft_d_KeyValueResult as KeyValueResult, raft_d_Log as Log, raft_d_LogIndex as LogIndex, raft_d_Machine as Machine, raft_d_MachineTypes as MachineTypes, raft_d_Member as Member, raft_d_MemberMetrics as MemberMetrics, raft_d_MemberSettings as MemberSettings, raft_d_MembershipChange as MembershipChange, raft_d_RaftErrorCode as RaftErrorCode, raft_d_RaftInput as RaftInput, raft_d_RaftMember as RaftMember, raft_d_RaftMessage as RaftMessage, raft_d_RaftNote as RaftNote, raft_d_RaftOptions as RaftOptions, raft_d_RaftOutbox as RaftOutbox, raft_d_RaftProcess as RaftProcess, raft_d_RaftRequest as RaftRequest, raft_d_RaftResponse as RaftResponse, raft_d_RaftState as RaftState, raft_d_Recovered as Recovered, raft_d_RecoveryPlan as RecoveryPlan, raft_d_RecoverySettings as RecoverySettings, raft_d_Refusal as Refusal, raft_d_Role as Role, raft_d_Snapshot as Snapshot, raft_d_StreamingMachine as StreamingMachine, raft_d_StreamingMachineTypes as StreamingMachineTypes, raft_d_StreamingMemberSettings as StreamingMemberSettings, raft_d_Suffrage as Suffrage, raft_d_Term as Term };
}

interface Gate<D, T extends ProcessTypes> {
    readonly of: fc.Arbitrary<D>;
    readonly spec: (input: D) => RunSpec<T>;
    readonly runs?: number;
    readonly budget?: string;
    readonly shrinkRuns?: number;
    readonly shrinkFor?: string;
    readonly seed?: number | string;
    readonly examples?: readonly D[];
    readonly exercise?: readonly string[];
    readonly requireComplete?: boolean;
    readonly accept?: readonly AcceptedFailure[];
    readonly vocabulary?: Vocabulary;
}
interface GateSummary {
    readonly runs: number;
    readonly exercised: Readonly<Record<string, number>>;
    readonly hashes: readonly string[];
}

interface SystemGate {
    readonly runs?: number;
    readonly budget?: string;
    readonly shrinkFor?: string;
    readonly nearbyRuns?: number;
    readonly seed?: number | string;
    readonly exercise?: readonly string[];
    readonly requireComplete?: boolean;
}

interface DrawnParts {
    readonly plan?: FaultPlan;
    readonly settings?: Readonly<Record<string, number | string | boolean>>;
    readonly profile?: WorldProfile;
}

interface DrawnGate extends SystemGate {
    readonly of?: fc.Arbitrary<DrawnParts>;
}
declare function gate$1(name: string, system: DefinedSystem | string, options?: DrawnGate): void;
declare function gate$1<D, T extends ProcessTypes>(given: Gate<D, T>): GateSummary;

interface ExploreOptions extends SearchBounds {
    readonly for?: string;
    readonly depth?: number;
    readonly memory?: string;
    readonly strategy?: 'both' | 'breadth' | 'walks';
    readonly seed?: number | string;
    readonly properties?: readonly string[];
    readonly requireComplete?: boolean;
}
interface Explored {
    readonly isComplete: boolean;
    readonly states: number;
    readonly depth: number;
    readonly unchecked: readonly string[];
}
declare function explore(system: DefinedSystem, options?: ExploreOptions): Promise<Explored>;

interface DocumentedInput {
    readonly seed: number;
    readonly plan: FaultPlan;
    readonly features?: readonly string[];
    readonly trials?: boolean;
}

interface DocumentedPropertiesOptions {
    readonly config?: string;
    readonly nodes?: number;
    readonly runs?: number;
    readonly shrinkFor?: string;
    readonly conformance?: boolean;
    readonly acceptance?: boolean;
}
declare function documentedProperties(options?: DocumentedPropertiesOptions): Gate<DocumentedInput, ProcessTypes>;

declare class Counterexample extends Error {
    constructor(lines: readonly string[], from: (...values: never[]) => unknown);
    saying(lines: readonly string[]): this;
}

type FaultKind = FaultName;
interface FaultPlanOptions {
    readonly nodes: readonly string[];
    readonly span: Micros$1 | Duration;
    readonly timeout?: Micros$1 | Duration;
    readonly favourites?: readonly NodeRef[];
    readonly near?: readonly (Micros$1 | Duration)[];
    readonly messageKinds?: readonly string[];
    readonly kinds?: readonly FaultKind[];
    readonly driftPpm?: number;
    readonly atMost?: number;
}

declare function faultPlans(options: FaultPlanOptions, requests?: fc.Arbitrary<readonly TimedRequest[]>): fc.Arbitrary<FaultPlan>;

interface ScheduleOptions {
    readonly nodes: readonly NodeRef[];
    readonly bodies: fc.Arbitrary<unknown>;
    readonly span: Micros$1 | Duration;
    readonly atMost?: number;
}
declare function schedules(options: ScheduleOptions): fc.Arbitrary<readonly TimedRequest[]>;

interface WorldOptions {
    readonly latency?: Micros$1 | Duration;
    readonly loss?: number;
    readonly duplicate?: number;
    readonly reorder?: boolean;
    readonly diskLatency?: Micros$1 | Duration;
    readonly driftPpm?: number;
}
declare function networkProfiles(options?: WorldOptions): fc.Arbitrary<NetworkProfile>;
declare function diskProfiles(options?: WorldOptions): fc.Arbitrary<DiskProfile>;
declare function clockProfiles(options?: WorldOptions): fc.Arbitrary<ClockProfile>;
declare function worldProfiles(options?: WorldOptions): fc.Arbitrary<WorldProfile>;
declare function seeds(): fc.Arbitrary<number>;

type index_d_Counterexample = Counterexample;
declare const index_d_Counterexample: typeof Counterexample;
type index_d_DocumentedInput = DocumentedInput;
type index_d_DocumentedPropertiesOptions = DocumentedPropertiesOptions;
type index_d_DrawnGate = DrawnGate;
type index_d_DrawnParts = DrawnParts;
type index_d_ExploreOptions = ExploreOptions;
type index_d_Explored = Explored;
declare const index_d_FAULT_KINDS: typeof FAULT_KINDS;
type index_d_FaultKind = FaultKind;
type index_d_FaultPlanOptions = FaultPlanOptions;
type index_d_Gate<D, T extends ProcessTypes> = Gate<D, T>;
type index_d_GateSummary = GateSummary;
type index_d_ScheduleOptions = ScheduleOptions;
type index_d_SystemGate = SystemGate;
type index_d_Vocabulary = Vocabulary;
type index_d_WorldOptions = WorldOptions;
declare const index_d_clockProfiles: typeof clockProfiles;
declare const index_d_diskProfiles: typeof diskProfiles;
declare const index_d_documentedProperties: typeof documentedProperties;
declare const index_d_explore: typeof explore;
declare const index_d_faultPlans: typeof faultPlans;
declare const index_d_networkProfiles: typeof networkProfiles;
declare const index_d_schedules: typeof schedules;
declare const index_d_seeds: typeof seeds;
declare const index_d_worldProfiles: typeof worldProfiles;
declare namespace index_d {
  export { index_d_Counterexample as Counterexample, index_d_FAULT_KINDS as FAULT_KINDS, index_d_clockProfiles as clockProfiles, index_d_diskProfiles as diskProfiles, index_d_documentedProperties as documentedProperties, index_d_explore as explore, index_d_faultPlans as faultPlans, gate$1 as gate, index_d_networkProfiles as networkProfiles, index_d_schedules as schedules, index_d_seeds as seeds, index_d_worldProfiles as worldProfiles };
  export type { index_d_DocumentedInput as DocumentedInput, index_d_DocumentedPropertiesOptions as DocumentedPropertiesOptions, index_d_DrawnGate as DrawnGate, index_d_DrawnParts as DrawnParts, index_d_ExploreOptions as ExploreOptions, index_d_Explored as Explored, index_d_FaultKind as FaultKind, index_d_FaultPlanOptions as FaultPlanOptions, index_d_Gate as Gate, index_d_GateSummary as GateSummary, index_d_ScheduleOptions as ScheduleOptions, index_d_SystemGate as SystemGate, index_d_Vocabulary as Vocabulary, index_d_WorldOptions as WorldOptions };
}

declare function gate(name: string, system: DefinedSystem | string, options?: SystemGate): void;

type nodeTest_d_SystemGate = SystemGate;
declare const nodeTest_d_gate: typeof gate;
declare namespace nodeTest_d {
  export { nodeTest_d_gate as gate };
  export type { nodeTest_d_SystemGate as SystemGate };
}

export { assert_d as assert, controllers, index_d$1 as lockstep, nodeTest_d as nodeTest, raft_d as raft, index_d$2 as sim, index_d as vitest };
interface Stream extends today.Stream {}
interface Shrinker<C, F> extends today.Shrinker<C, F> {}
interface DeclaredCluster extends consensus.DeclaredCluster {}
