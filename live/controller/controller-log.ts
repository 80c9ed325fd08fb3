import { clusterEventJson, leaderlessLine, logLineText } from '../../core/controller/index.ts';
import type { ControllerNote, LogLine } from '../../core/controller/index.ts';
import type { Micros, NodeIndex } from '../../sim/index.ts';

/** How nodes and times are written. */
interface LogWords {
  readonly nameOf: (node: NodeIndex) => string;
  /** See {@link OwnClock.epoch}. */
  readonly epoch: () => Micros;
}

/** Writes what a controller observes, as OpenZiti does: cluster events as JSON, and the leaderless warning as a line. */
export class ControllerLog {
  private readonly words: LogWords;
  private readonly write: (line: string) => void;

  constructor(words: LogWords, write: (line: string) => void) {
    this.words = words;
    this.write = write;
  }

  /** A line of the log, about something besides the process. */
  line(level: LogLine['level'], component: string, message: string): void {
    this.print({ level, component, fields: {}, message });
  }

  note(observation: ControllerNote): void {
    if (observation.kind === 'cluster-event') {
      const { nameOf, epoch } = this.words;
      const { event } = observation;
      // In the simulation, clients are served at the same address. Here a controller does not know where others serve them.
      const peers = event.peers?.map((peer) => ({ ...peer, apiAddresses: null }));
      this.write(clusterEventJson(peers === undefined ? event : { ...event, peers }, epoch(), nameOf));
    } else if (observation.kind === 'leaderless') {
      const { level, timeSinceLeader } = observation;
      this.print(leaderlessLine(level, timeSinceLeader));
    }
  }

  /** With the time of day where OpenZiti has the time since the start: so the logs of several machines can be compared. */
  private print(line: LogLine): void {
    this.write(`[${new Date().toISOString()}] ${logLineText(line)}`);
  }
}
