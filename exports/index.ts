/**
 * The main entry point: define a system of nodes, with its workload, faults and properties, and run it in the
 * simulation. Start with {@link defineSystem}, {@link program} and {@link always}.
 *
 * ```ts
 * import { always, defineSystem, httpClient, program } from 'lockstep';
 *
 * export default defineSystem({
 *   nodes: { server: program('./server.ts'), ann: httpClient() },
 *   requests: { ann: [{ url: 'http://server:8080/orders', json: { item: 'lamp' } }] },
 *   properties: [always('no 500', ({ responses }) => responses.every(({ response }) => response.status !== 500))],
 * });
 * ```
 */

// Time.
export type { Duration, Micros } from '../sim/index.ts';
export { MILLISECOND, MINUTE, SECOND } from '../sim/index.ts';

// Pure processes.
export type {
  Disk,
  Input,
  NamedOutbox as Outbox,
  NamedProcess as Process,
  NodeIndex,
  ProcessTypes,
} from '../sim/index.ts';

// Networks, disks and clocks.
export type {
  ClockProfile,
  AwaitedState,
  DiskModel,
  DiskProfile,
  NetworkProfile,
  NodeSpec,
  RunSpan,
  StatedNetwork,
  System,
  WorldProfile,
} from '../sim/index.ts';

// Systems and invariants.
export { always, defineSystem } from '../sim/index.ts';
export type {
  RequestWithResponse,
  Consensus,
  ConsensusOperations,
  DefinedSystem,
  InputParts,
  InvariantDetails,
  InvariantView,
  InvariantWithMemory,
  FaultLimits,
  FaultSelection,
  SearchBounds,
  SearchDefaults,
  NodeDefinition,
  Objectives,
  Finding,
  RunFinder,
  Setting,
  SettingValues,
  Settings,
  StatedObjectives,
  StateView,
  SystemDefinition,
  SystemParts,
  Stream as RandomSource,
  SystemInput,
  ReportFormatters,
  Subsystem,
  StateFields,
  ClockFormat,
} from '../sim/index.ts';

// Programs.
export { httpClient, program } from '../extensions/programs/runtime/program.ts';
export { goProgram } from '../extensions/programs/go/go-program.ts';
export type { GoProgramOptions } from '../extensions/programs/go/go-program.ts';
export { migration } from '../extensions/programs/deployment/migration.ts';
export type { MigrationOptions } from '../extensions/programs/deployment/migration.ts';
export type { DeploymentSteps } from '../sim/index.ts';
export { sharedDisk } from '../extensions/programs/os/machines/shared-disk.ts';
export type { SharedDiskOptions } from '../extensions/programs/os/machines/shared-disk.ts';

// Databases.
export { postgres } from '../extensions/programs/databases/postgres/postgres.ts';
export type { PostgresOptions } from '../extensions/programs/databases/postgres/postgres.ts';
export type { PostgresReplicaOptions } from '../extensions/programs/databases/postgres/replication/options.ts';
export { mariadb } from '../extensions/programs/databases/mariadb/mariadb.ts';
export type { MariadbOptions } from '../extensions/programs/databases/mariadb/mariadb.ts';
export { mongodb } from '../extensions/programs/databases/mongodb/mongodb.ts';
export type { MongodbOptions } from '../extensions/programs/databases/mongodb/mongodb.ts';
export type { MongodbQuery } from '../extensions/programs/databases/mongodb/query.ts';
export { pgbouncer } from '../extensions/programs/databases/pgbouncer/pgbouncer.ts';
export type { PgbouncerOptions } from '../extensions/programs/databases/pgbouncer/pgbouncer.ts';
export { haproxy } from '../extensions/programs/databases/haproxy/haproxy.ts';
export type { HaproxyOptions } from '../extensions/programs/databases/haproxy/haproxy.ts';
export { redisSentinel } from '../extensions/programs/databases/redis/sentinel.ts';
export type { RedisSentinelOptions } from '../extensions/programs/databases/redis/sentinel.ts';
export { redis } from '../extensions/programs/databases/redis/redis.ts';
export type { RedisOptions } from '../extensions/programs/databases/redis/redis.ts';

// Mock services.
export { httpService } from '../extensions/programs/services/http-service.ts';
export type { HttpServiceOptions } from '../extensions/programs/services/http-service.ts';
export type { ServiceFault } from '../extensions/programs/services/service-faults.ts';
export type { ServiceAnswer, ServiceRequest } from '../extensions/programs/services/routes.ts';
export type { OpenApiState } from '../extensions/programs/services/openapi/operations.ts';
export { paymentService } from '../extensions/programs/services/payments/payment-service.ts';
export type { PaymentServiceOptions } from '../extensions/programs/services/payments/payment-service.ts';
export type { PaymentState } from '../extensions/programs/services/payments/payment-objects.ts';
export { smtpService } from '../extensions/programs/services/smtp/smtp-service.ts';
export type { SmtpServiceOptions } from '../extensions/programs/services/smtp/smtp-service.ts';
export type { MailMessage, SmtpState } from '../extensions/programs/services/smtp/mail-message.ts';
export type { MigrateCommand } from '../extensions/programs/databases/shared/migration/migration.ts';
export { storageService } from '../extensions/programs/services/storage/storage-service.ts';
export type { StorageServiceOptions } from '../extensions/programs/services/storage/storage-service.ts';
export type { StorageState } from '../extensions/programs/services/storage/storage-state.ts';

// Requests and properties of programs.
export type { HttpResponse, ProgramRequest } from '../extensions/programs/runtime/requests/request-types.ts';
export { sometimes } from '../extensions/programs/properties/assertions.ts';
export { linearizable } from '../extensions/programs/properties/linearizable.ts';

// Runs.
export { runSystem } from '../extensions/programs/runtime/run-system.ts';
export type { JudgedResult } from '../extensions/programs/runtime/judged-run.ts';

// Ready-made properties.
export { inTheEnd } from '../extensions/programs/properties/recovery/in-the-end.ts';
export { answersInTheEnd } from '../extensions/programs/properties/ready-made/answers-in-the-end.ts';
export type { AnswersOptions } from '../extensions/programs/properties/ready-made/answers-in-the-end.ts';
export { confirmedIsKept } from '../extensions/programs/properties/ready-made/confirmed-is-kept.ts';
export type { ConfirmedIsKeptOptions } from '../extensions/programs/properties/ready-made/confirmed-is-kept.ts';
export { linearizableStore } from '../extensions/programs/properties/ready-made/linearizable-store.ts';
export type { LinearizableStoreOptions } from '../extensions/programs/properties/ready-made/linearizable-store.ts';
export { converges } from '../extensions/programs/properties/ready-made/converges.ts';
export type { ConvergesOptions } from '../extensions/programs/properties/ready-made/converges.ts';
export { doneAtLeastOnce, doneAtMostOnce } from '../extensions/programs/properties/ready-made/jobs.ts';
export type { JobOptions } from '../extensions/programs/properties/ready-made/jobs.ts';
export { noLeaks } from '../extensions/programs/properties/ready-made/no-leaks.ts';
export { noServerErrors } from '../extensions/programs/properties/ready-made/no-server-errors.ts';
export { oneOwner } from '../extensions/programs/properties/ready-made/one-owner.ts';
export type { OneOwnerOptions } from '../extensions/programs/properties/ready-made/one-owner.ts';
export type { Ask } from '../extensions/programs/properties/ready-made/request-template.ts';

// Checks without invariants.
export { experiment } from '../extensions/check/experiments/kept-experiment.ts';
export type { Flow, FlowRequestOptions, FlowResponse } from '../extensions/check/experiments/flow/flow.ts';

// Scripted tests.
export { simulate } from '../extensions/programs/script/simulate.ts';
export type { SimulateOptions } from '../extensions/programs/script/simulate.ts';
export type { FetchOptions, HttpAnswer, ScriptWorld } from '../extensions/programs/script/script-world.ts';

// Programs.
export { timeOfDay } from '../extensions/programs/runtime/time-of-day.ts';
export type { ProgramProcess as ProgramNode } from '../platform/programs/loadable-process.ts';
export type { HttpClientOptions } from '../extensions/programs/runtime/program.ts';
export type { ProgramOptions } from '../extensions/programs/runtime/program-options.ts';

// Faults and plans.
export type {
  EventOrder,
  OrderedStep,
  Fault,
  FaultName,
  FaultPlan,
  LinkRef,
  MicrosRange,
  NodeRef,
  TimedFault,
  TimedRequest,
} from '../sim/index.ts';

// Runs.
export { SpecError, run } from '../sim/index.ts';
export type {
  AcceptedFailure,
  AcceptedResult,
  PropertyResult,
  RunResult,
  RunSpec,
  Violation,
} from '../sim/index.ts';

// Monitors.
export type {
  EventTime,
  Headline,
  Monitor,
  PropertyFamily,
  PropertyInfo,
  PropertyKind,
  PropertyTier,
  Reporter,
  ViolationDetail,
  WorldView,
} from '../sim/index.ts';

// Linearizability.
export {
  HistoryError,
  LinearizabilityWatch,
  checkLinearizability,
  compareAndSetRegister,
  keyValueStore,
  register,
} from '../sim/index.ts';
export type {
  History,
  HistoryEvent,
  LinearizabilityOptions,
  LinearizabilityResult,
  LinearizabilityVerdict,
  Operation,
  SequentialModel,
} from '../sim/index.ts';
