import { committedConfiguration } from '../../../core/raft/index.ts';
import type { MembershipMessage, MembershipNote } from '../../../core/controller/index.ts';
import { diskOf, asController, asForeign } from '../../raft-cluster/types.ts';
import type { Member, Reporter, View } from '../cluster.ts';
import { memberOf } from '../log-reading.ts';
import { isInitialised } from './initialised.ts';
import type { Promises } from './promises.ts';
import { BEFORE_ENTRY, STEPS, JoinProgress } from './join-progress.ts';
import type { Audit } from './join-progress.ts';

type Ended = Extract<MembershipNote, { kind: 'join-ended' }>;
type Check = Extract<MembershipMessage, { kind: 'join-check' }>;
type Answer = Extract<MembershipMessage, { kind: 'join-finding' | 'join-reserved' }>;

/** How leaders conduct joins: what they note, and what the world has seen of it. */
export class JoinChecks {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly promises: Promises;
  /** By leader: the join that it conducts, or conducted last. */
  private readonly joins: (JoinProgress | undefined)[] = [];

  constructor(view: View, report: Reporter, promises: Promises) {
    this.view = view;
    this.report = report;
    this.promises = promises;
  }

  /** The ticket by which this leader's present join goes on; -1 for none. */
  ticketOf(leader: number, target: number): number {
    const progress = this.joins[leader];
    return progress?.target === target ? progress.ticket : -1;
  }

  /** A leader asks a node for a check. */
  asks(leader: number, target: number, { join, layer }: Check): void {
    const progress = this.progressOf(leader, join, target);
    const due = STEPS[progress.passed];
    if (due === layer && !progress.over) return;
    this.violate('join-order', leader, target, `asks ${this.name(target)} for its ${layer} out of order`, {
      expected: progress.over ? 'no further check' : `the check of ${due ?? 'nothing'}`,
      seen: `${layer}, ${told(progress)}`,
    });
  }

  /** A node says what it is: what it really is, is on its disk. */
  says(target: number, leader: number, message: Answer): void {
    if (message.kind !== 'join-finding' || message.finding.layer !== 'state') return;
    const progress = this.joins[leader];
    if (progress?.join !== message.join || progress.target !== target) return;
    if (asForeign(this.view.state(target)) !== undefined) return;
    const disk = diskOf(this.view.durable(target));
    if (disk === undefined || !isInitialised(disk)) progress.blank = true;
    else progress.saidAs = disk.raft.incarnation;
  }

  /** The answer of a node arrives at a leader. */
  heard(leader: number, target: number, message: Answer): void {
    const progress = this.joins[leader];
    if (progress?.join !== message.join || progress.target !== target) return;
    const job = asController(this.view.state(leader))?.membership.joining.leading.job;
    if (job?.join === message.join) {
      const { suffrage, address } = job.question;
      const own = asController(this.view.state(target))?.fixed.settings.address ?? address;
      progress.asked = suffrage;
      if (own !== address) progress.wrongAddress = address;
    }
    if (message.kind === 'join-reserved') {
      progress.hear('reservation');
      if (progress.ticket < 0) progress.ticket = message.ticket;
    } else progress.hear(message.finding.layer);
  }

  /** A leader notes how a step went. */
  audited(leader: number, audit: Audit): void {
    const { join, node, layer, outcome, found, remedy } = audit;
    const progress = this.progressOf(leader, join, node);
    this.report.exercise('join-order');
    const due = STEPS[progress.passed];
    if (layer !== due || progress.over) {
      this.violate('join-order', leader, node, `notes ${layer} ${outcome} of ${this.name(node)}'s join`, {
        expected: progress.over ? 'no check after the join was aborted' : `${due ?? 'nothing'} next`,
        seen: `${layer}, ${told(progress)}`,
      });
    }
    if (outcome === 'passed') {
      this.passes(leader, progress, audit);
      progress.passed += 1;
      return;
    }
    if (layer === 'state' && !progress.blank) this.report.exercise('join-rejects-initialised');
    progress.over = true;
    this.report.exercise('join-refusals-explained');
    if (found !== '' && remedy.endsWith('.')) return;
    this.violate('join-refusals-explained', leader, node, `refuses ${this.name(node)} without a reason`, {
      expected: 'the finding, and a hint in a full sentence',
      seen: `found '${found}', remedy '${remedy}'`,
    });
  }

  private passes(leader: number, progress: JoinProgress, { layer, node }: Audit): void {
    // A leader that is asked to join itself sends no question.
    if (node === leader) return;
    this.report.exercise('join-rejects-unreachable');
    if (STEPS.indexOf(layer) < BEFORE_ENTRY && !progress.hasHeard(layer)) {
      const who = this.name(node);
      this.violate(
        'join-rejects-unreachable',
        leader,
        node,
        `passes ${layer} of ${who}, which has not responded`,
        {
          expected: 'a response that has arrived during this join',
          seen: 'none',
        },
      );
    }
    if (layer !== 'state') return;
    this.report.exercise('join-rejects-initialised');
    if (progress.blank) return;
    if (this.isMember(leader, node, progress.saidAs)) {
      progress.repeated = true;
      return;
    }
    this.violate(
      'join-rejects-initialised',
      leader,
      node,
      `accepts the node ${this.name(node)}, which is already initialized`,
      {
        expected: 'ALREADY_INITIALIZED',
        seen: 'its state passed',
      },
    );
  }

  /**
   * Whether this incarnation of the node is a member in the committed configuration that the leader knows. The node may have
   * lost its disk since it said so.
   */
  private isMember(leader: number, node: number, incarnation: number): boolean {
    const state = asController(this.view.state(leader));
    if (state === undefined) return false;
    // Who is being removed is a member until that is committed.
    return memberOf(committedConfiguration(state.raft), node)?.incarnation === incarnation;
  }

  /** A leader notes how a join ended. */
  ended(leader: number, { cluster, join, node, outcome, found, remedy }: Ended): void {
    const refused = outcome !== 'joined' && outcome !== 'repeated';
    const progress = this.joins[leader];
    const current = join >= 0 && progress?.join === join && progress.target === node ? progress : undefined;
    if (refused) {
      this.report.exercise('join-refusals-explained');
      // What no check was made for, or no join begun for, has no audit of its own.
      const audited = join < 0 || outcome === 'INVALID_ADDRESS' || current?.over === true;
      if (!audited || found === '' || !remedy.endsWith('.')) {
        this.violate(
          'join-refusals-explained',
          leader,
          node,
          `ends a join with ${outcome} without saying why`,
          {
            expected: 'an audit of what was checked, what was found, and what to do',
            seen: `found '${found}', remedy '${remedy}'${audited ? '' : ', no audit'}`,
          },
        );
      }
      if (outcome !== 'TIMEOUT' && outcome !== 'NO_LEADER' && current !== undefined && current.ticket >= 0) {
        this.promises.refuses(leader, cluster, node, current.ticket);
      }
    } else if (outcome === 'repeated' && current !== undefined) {
      this.report.exercise('join-order');
      if (current.passed !== 2) {
        this.violate('join-order', leader, node, `calls ${this.name(node)}'s join a repetition`, {
          expected: 'network and state passed, and nothing else',
          seen: told(current),
        });
      }
      this.repeats(leader, node, current);
    } else if (outcome === 'joined' && current?.passed !== STEPS.length) {
      this.violate('join-order', leader, node, `calls ${this.name(node)} joined`, {
        expected: `passed: ${STEPS.join(', ')}`,
        seen: current === undefined ? 'no such join' : told(current),
      });
    }
    if (current !== undefined) current.over = true;
  }

  /** A leader says that nothing need be done: the node is what it was to become, or staging, on the way to a voter. */
  private repeats(leader: number, node: number, { asked, wrongAddress }: JoinProgress): void {
    const state = asController(this.view.state(leader));
    if (state === undefined || asked === null) return;
    const what = `calls ${this.name(node)} joined already`;
    if (wrongAddress !== null) {
      const wrong = {
        expected: 'ALREADY_INITIALIZED',
        seen: `success for ${wrongAddress}, which is not its address`,
      };
      this.violate('join-rejects-initialised', leader, node, what, wrong);
    }
    const suffrage = memberOf(committedConfiguration(state.raft), node)?.suffrage;
    if ((suffrage === 'staging' ? 'voter' : suffrage) === asked) return;
    const wrong = { expected: `a ${asked} already, as requested`, seen: suffrage ?? 'not a member' };
    this.violate('join-rejects-initialised', leader, node, what, wrong);
  }

  /** A leader has put a member into its configuration. */
  entered(leader: number, member: Member): void {
    const { id, incarnation, suffrage } = member;
    const who = this.name(id);
    this.report.exercise('join-enters-as-learner');
    this.report.exercise('join-order');
    this.report.exercise('join-rejects-unreachable');
    this.report.exercise('join-rejects-initialised');
    if (suffrage === 'voter') {
      this.violate('join-enters-as-learner', leader, id, `adds ${who} directly as a voter`, {
        expected: 'a learner, or one that is to catch up',
        seen: suffrage,
      });
    }
    const progress = this.joins[leader];
    if (progress === undefined || progress.target !== id || progress.over || progress.passed < BEFORE_ENTRY) {
      this.violate('join-order', leader, id, `proposes ${who} as a member`, {
        expected: `passed: ${STEPS.slice(0, BEFORE_ENTRY).join(', ')}`,
        seen: progress?.target === id ? told(progress) : 'no join of this node',
      });
      return;
    }
    if (progress.unheard !== undefined) {
      this.violate(
        'join-rejects-unreachable',
        leader,
        id,
        `proposes ${who} as a member, which has not responded`,
        {
          expected: 'responses to all checks, during this join',
          seen: `none for ${progress.unheard}`,
        },
      );
    }
    if (!progress.blank) {
      this.violate(
        'join-rejects-initialised',
        leader,
        id,
        `proposes ${who} as a member, which was initialised`,
        {
          expected: 'a node that is blank when its state is checked',
          seen: 'an initialised one',
        },
      );
    }
    const cluster = asController(this.view.state(leader))?.cluster ?? 0;
    if (progress.ticket !== incarnation || this.promises.isRefused(cluster, id, incarnation)) {
      this.violate(
        'join-atomic',
        leader,
        id,
        `proposes ${who} under a ticket that is not its reservation's`,
        {
          expected: `ticket ${progress.ticket} of a join that is not refused`,
          seen: `incarnation ${incarnation}`,
        },
      );
    }
  }

  private progressOf(leader: number, join: number, target: number): JoinProgress {
    const known = this.joins[leader];
    if (known?.join === join && known.target === target) return known;
    const progress = new JoinProgress(join, target);
    this.joins[leader] = progress;
    return progress;
  }

  private name(node: number): string {
    return this.view.name(node);
  }

  private violate(
    property: string,
    node: number,
    target: number,
    what: string,
    { expected, seen }: { readonly expected: string; readonly seen: string },
  ): void {
    const message = `${this.name(node)} ${what}.`;
    this.report.violate(property, { node, others: [target], message, expected, seen });
  }
}

function told({ passed, over }: JoinProgress): string {
  const steps = STEPS.slice(0, passed).join(', ');
  return `${steps === '' ? 'nothing' : steps} passed${over ? ', and over' : ''}`;
}
