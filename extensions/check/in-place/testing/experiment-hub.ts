import { onTestFinished, vi } from 'vitest';
import type { DatabaseKind } from '../../agent/messages/messages.ts';
import { Workspace } from '../hub/workspace.ts';
import { OpenHub } from './open-hub.ts';

/** A hub for one test, whose connections count as those of an experiment while `isExperimenting` is set. */
export class ExperimentHub extends OpenHub {
  isExperimenting = false;
  readonly blocked: string[] = [];

  constructor(kind: DatabaseKind, serverPort: number, isDisposable: boolean) {
    super(kind, serverPort, { isDisposable });
    const frozen = vi
      .spyOn(Workspace.prototype, 'isFrozen', 'get')
      .mockImplementation(() => this.isExperimenting);
    onTestFinished(() => frozen.mockRestore());
    vi.spyOn(this.hub, 'blocked').mockImplementation((_workspace, text) => void this.blocked.push(text));
  }
}
