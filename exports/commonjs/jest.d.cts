import type * as Gates from '../../dist/gates/runners/node-test.js' with { 'resolution-mode': 'import' };

/** Declares a jest test that runs a system, or a scenario by its name or path, with many seeds. */
export declare const gate: typeof Gates.gate;
export type SystemGate = Gates.SystemGate;
