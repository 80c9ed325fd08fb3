import type { RunningProgram } from '../../runtime/running-program.ts';
import { recordCommittedWrite } from '../shared/committed-writes.ts';
import type { DatabaseData } from './database-data.ts';
import { encodeMessage } from './messages.ts';
import type { Message } from './messages.ts';
import type { Session } from './session.ts';

/** The range of the server's response delay, in microseconds of virtual time. */
const SERVICE_MICROS = [50, 2000] as const;

/** Sends the server's messages to its clients, after a seeded service time. */
export class Responder {
  private readonly data: DatabaseData;
  private readonly program: RunningProgram;
  private readonly release: (send: () => void) => void;

  /** Creates a responder. `release` is called when a response is due, and can delay it further. */
  constructor(data: DatabaseData, program: RunningProgram, release: Responder['release']) {
    this.data = data;
    this.program = program;
    this.release = release;
  }

  send(session: Session, messages: readonly Message[]): void {
    const { kernel } = this.program;
    const { socket, backend } = session;
    const bytes = Buffer.concat(messages.map(encodeMessage));
    const isOver = backend?.isClosed === true;
    const service = kernel.random.int(...SERVICE_MICROS) + this.syncMicros(session);
    // Responses on a connection stay in order.
    session.respondsAt = Math.max(kernel.now + service, session.respondsAt + 1);
    const send = (): void => {
      if (socket.destroyed) return;
      if (bytes.length > 0) socket.write(bytes);
      if (isOver) socket.end();
    };
    kernel.after(session.respondsAt - kernel.now, () => this.release(send));
  }

  /**
   * Returns the time to sync the session's commit to disk before it is acknowledged, or 0 if it wrote no WAL.
   */
  private syncMicros({ backend }: Session): number {
    const machine = this.data.server?.machine;
    if (machine === undefined || backend === null || !machine.process(backend.pid).hasLogged) return 0;
    machine.clear(backend.pid, 'logged');
    this.data.server?.markWritten();
    // The text of a statement does not show the writes of the functions that it calls.
    recordCommittedWrite(this.program);
    return this.program.files.disk.syncMicros();
  }
}
