/* Runs a user's command in a throwaway view, with temporary servers whose contents can be read. */

export type { DatabaseContents } from '../databases/shared/contents/contents.ts';
export type { HasTestServer, Snapshot, TestServer } from '../databases/shared/contents/test-server.ts';
export { openGateway } from '../databases/shared/migration/gateway.ts';
export type { Gateway } from '../databases/shared/migration/gateway.ts';
export type { Migration } from '../databases/shared/migration/migration.ts';
export { MIGRATION_OUTPUT, inheritedEnv, runInSandbox } from '../databases/shared/migration/run-migration.ts';
export { Sandbox } from '../databases/shared/migration/sandbox.ts';
export type { SandboxLaunch, SandboxResult } from '../databases/shared/migration/sandbox.ts';
export { bundleScript } from '../databases/shared/migration/script.ts';
export { createServerFolder } from '../databases/shared/server-folder.ts';
export { discardMail } from '../services/smtp/mail-sink.ts';
export { NoViewError, explainViewErrors } from '../view/no-view-error.ts';
export { LAUNCHER_NAME, openView } from '../view/open-view.ts';
export { REAL_FILES_WARNING, REAL_MACHINE, isMachineDisposable } from '../view/view.ts';
export type { View } from '../view/view.ts';
export { refillStatements } from '../databases/shared/contents/refill.ts';
