import type { Finding, NodeIndex } from '../../sim/index.ts';
import { formatList } from '../../sim/format/text/enumeration.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { contextOf } from '../system/prepare.ts';
import type { ClusterMonitor, View, ClusterContext } from '../properties/cluster.ts';
import { Absences } from './absences.ts';

/** Watches a run for one thing that there is to say of it. */
export interface Watcher extends ClusterMonitor {
  /** Asked once, when the run is over. */
  findings(): readonly Finding[];
}

/** What watchers of a run have in common. */
export class Facts {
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

  /** The names of nodes in a sentence. */
  names(nodes: readonly NodeIndex[]): string {
    return formatList(nodes.map(this.name));
  }

  /** `subjects`: the nodes that the text names. */
  finding(kind: string, subjects: readonly NodeIndex[], text: string, remedy?: string): Finding {
    return { kind, subjects: subjects.map(this.name), text, ...(remedy !== undefined && { remedy }) };
  }
}
