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
  AnsweredRequest,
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
  SystemWords,
  Subsystem,
  StateFields,
  ClockFormat,
} from '../sim/index.ts';

// Programs.
export { httpClient, program } from '../programs/runtime/program.ts';
export { goProgram } from '../programs/go/go-program.ts';
export type { GoProgramOptions } from '../programs/go/go-program.ts';
export { migration } from '../programs/deployment/migration.ts';
export type { MigrationOptions } from '../programs/deployment/migration.ts';
export type { DeploymentSteps } from '../sim/index.ts';
export { sharedDisk } from '../programs/os/machines/shared-disk.ts';
export type { SharedDiskOptions } from '../programs/os/machines/shared-disk.ts';

// Databases.
export { postgres } from '../programs/databases/postgres/postgres.ts';
export type { PostgresOptions } from '../programs/databases/postgres/postgres.ts';
export type { PostgresReplicaOptions } from '../programs/databases/postgres/replication/options.ts';
export { mariadb } from '../programs/databases/mariadb/mariadb.ts';
export type { MariadbOptions } from '../programs/databases/mariadb/mariadb.ts';
export { mongodb } from '../programs/databases/mongodb/mongodb.ts';
export type { MongodbOptions } from '../programs/databases/mongodb/mongodb.ts';
export type { MongodbQuery } from '../programs/databases/mongodb/query.ts';
export { pgbouncer } from '../programs/databases/pgbouncer/pgbouncer.ts';
export type { PgbouncerOptions } from '../programs/databases/pgbouncer/pgbouncer.ts';
export { haproxy } from '../programs/databases/haproxy/haproxy.ts';
export type { HaproxyOptions } from '../programs/databases/haproxy/haproxy.ts';
export { redisSentinel } from '../programs/databases/redis/sentinel.ts';
export type { RedisSentinelOptions } from '../programs/databases/redis/sentinel.ts';
export { redis } from '../programs/databases/redis/redis.ts';
export type { RedisOptions } from '../programs/databases/redis/redis.ts';

// Mock services.
export { httpService } from '../programs/services/http-service.ts';
export type { HttpServiceOptions } from '../programs/services/http-service.ts';
export type { Mishap, ServiceFault } from '../programs/services/service-faults.ts';
export type { ServiceAnswer, ServiceRequest } from '../programs/services/routes.ts';
export type { OpenApiState } from '../programs/services/openapi/operations.ts';
export { paymentService } from '../programs/services/payments/payment-service.ts';
export type { PaymentServiceOptions } from '../programs/services/payments/payment-service.ts';
export type { PaymentState } from '../programs/services/payments/payment-objects.ts';
export { smtpService } from '../programs/services/smtp/smtp-service.ts';
export type { SmtpServiceOptions } from '../programs/services/smtp/smtp-service.ts';
export type { MailMessage, SmtpState } from '../programs/services/smtp/mail-message.ts';
export type { MigrateCommand } from '../programs/databases/shared/migration/migration.ts';
export { storageService } from '../programs/services/storage/storage-service.ts';
export type { StorageServiceOptions } from '../programs/services/storage/storage-service.ts';
export type { StorageState } from '../programs/services/storage/storage-state.ts';

// Requests and properties of programs.
export type { HttpResponse, ProgramRequest } from '../programs/runtime/requests/request-types.ts';
export { sometimes } from '../programs/properties/assertions.ts';
export { linearizable } from '../programs/properties/linearizable.ts';

// Runs.
export { runSystem } from '../programs/runtime/run-system.ts';
export type { JudgedResult } from '../programs/runtime/judged-run.ts';

// Ready-made properties.
export { inTheEnd } from '../programs/properties/recovery/in-the-end.ts';
export { answersInTheEnd } from '../programs/properties/ready-made/answers-in-the-end.ts';
export type { AnswersOptions } from '../programs/properties/ready-made/answers-in-the-end.ts';
export { confirmedIsKept } from '../programs/properties/ready-made/confirmed-is-kept.ts';
export type { ConfirmedIsKeptOptions } from '../programs/properties/ready-made/confirmed-is-kept.ts';
export { linearizableStore } from '../programs/properties/ready-made/linearizable-store.ts';
export type { LinearizableStoreOptions } from '../programs/properties/ready-made/linearizable-store.ts';
export { converges } from '../programs/properties/ready-made/converges.ts';
export type { ConvergesOptions } from '../programs/properties/ready-made/converges.ts';
export { doneAtLeastOnce, doneAtMostOnce } from '../programs/properties/ready-made/jobs.ts';
export type { JobOptions } from '../programs/properties/ready-made/jobs.ts';
export { noLeaks } from '../programs/properties/ready-made/no-leaks.ts';
export { noServerErrors } from '../programs/properties/ready-made/no-server-errors.ts';
export { oneOwner } from '../programs/properties/ready-made/one-owner.ts';
export type { OneOwnerOptions } from '../programs/properties/ready-made/one-owner.ts';
export type { Ask } from '../programs/properties/ready-made/request-template.ts';

// Checks without invariants.
export { experiment } from '../experiments/kept-experiment.ts';
export type { Flow, FlowRequestOptions, FlowResponse } from '../experiments/flow/flow.ts';

// Scripted tests.
export { simulate } from '../programs/script/simulate.ts';
export type { SimulateOptions } from '../programs/script/simulate.ts';
export type { FetchOptions, HttpAnswer, ScriptWorld } from '../programs/script/script-world.ts';

// Programs.
export { timeOfDay } from '../programs/runtime/time-of-day.ts';
export type { ProgramProcess as ProgramNode } from '../programs/runtime/loadable-process.ts';
export type { HttpClientOptions } from '../programs/runtime/program.ts';
export type { ProgramOptions } from '../programs/runtime/program-options.ts';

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
