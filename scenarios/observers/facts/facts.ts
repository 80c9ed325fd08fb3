import type { Finding, NodeIndex } from '../../../sim/index.ts';
import { formatList } from '../../../sim/format/text/enumeration.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { contextOf } from '../../system/prepare.ts';
import type { ClusterMonitor, View, ClusterContext } from '../../properties/cluster.ts';
import { Absences } from './absences.ts';

/**
 * A monitor that observes a run for one kind of finding: something that an operator should know about even if
 * the run passed, such as a full disk.
 */
export interface FindingWatcher extends ClusterMonitor {
  /** Returns the findings. It is called once, after the run. */
  findings(): readonly Finding[];
}

/** The context that the watchers of a run share. */
export class FindingContext {
  readonly view: View;
  readonly context: ClusterContext;
  readonly generated: GeneratedRun;
  readonly absences: Absences;
  readonly name: (node: NodeIndex) => string;

  constructor(view: View, generated: GeneratedRun) {
    this.name = (node) => view.name(node);
    this.view = view;
    this.context = contextOf(generated);
    this.generated = generated;
    this.absences = new Absences(view);
  }

  /** Formats the names of nodes as a list for a sentence. */
  names(nodes: readonly NodeIndex[]): string {
    return formatList(nodes.map(this.name));
  }
}
