import { clusterEventJson, logLineText } from '../../../core/controller/index.ts';
import type { ControllerNote, LogLine } from '../../../core/controller/index.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import { lineOf } from './note-lines.ts';

/** The functions that convert node ids and local times for the log. */
interface LogFormatters {
  readonly nameOf: (node: NodeIndex) => string;
  /** Returns the wall-clock time at which the local clock read 0, in microseconds since 1970. */
  readonly epoch: () => Micros;
}

/** Writes a controller's log in OpenZiti's format: cluster events as JSON, and everything else as text lines. */
export class ControllerLog {
  private readonly formatters: LogFormatters;
  private readonly write: (line: string) => void;

  constructor(formatters: LogFormatters, write: (line: string) => void) {
    this.formatters = formatters;
    this.write = write;
  }

  /** Logs a message from a component outside the controller's state machine, such as the network. */
  line(level: LogLine['level'], component: string, message: string): void {
    this.print({ level, component, fields: {}, message });
  }

  note(observation: ControllerNote): void {
    if (observation.kind === 'cluster-event') {
      const { nameOf, epoch } = this.formatters;
      const { event } = observation;
      // API addresses are omitted: unlike a simulated controller, a real one does not know where its peers
      // serve clients.
      const peers = event.peers?.map((peer) => ({ ...peer, apiAddresses: null }));
      this.write(clusterEventJson(peers === undefined ? event : { ...event, peers }, epoch(), nameOf));
    } else {
      const line = lineOf(observation, this.formatters.nameOf);
      if (line !== null) this.print(line);
    }
  }

  /**
   * Writes a log line with the wall-clock time, so that logs of several machines can be compared. OpenZiti
   * prints the time since the start instead.
   */
  private print(line: LogLine): void {
    // A line can quote what another node or an operator has sent.
    const text = logLineText(line).replace(
      /\p{Cc}/gu,
      (control) => `\\x${control.charCodeAt(0).toString(16).padStart(2, '0')}`,
    );
    this.write(`[${new Date().toISOString()}] ${text}`);
  }
}
