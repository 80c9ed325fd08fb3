# yaml-language-server: $schema=schema/scenario.schema.json
name: swarm
summary: everything at once, drawn anew for each seed; safety always holds, and after the chaos the cluster recovers
requirements: [C2, C3, C4, S0.3, S0.7]
system: either
chaos:
  swarm: true
duration: 20s..5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest, snapshot-fold,
  snapshot-sessions, snapshot-configuration, configuration-discipline, truncation-discipline,
  one-answer-200, lease-covered, lease-sound, vote-guard, transfer-ends, leader-returns, leader-stays,
  promoted-when-caught-up, removal-is-final, leader-steps-down, recovers, acknowledged-is-durable,
  exactly-once, read-index-sound, read-your-writes, linearizable, answered, leader-changed, leader-fell,
  election-contested, partition-healed, log-truncated, log-compacted, snapshot-installed,
  configuration-changed, learner-promoted, member-removed, transfer-done, read-by-lease, read-by-index,
  command-retried, outcome-unknown, restarted-with-disk, restarted-blank, isolated-leader-asked,
  changes-raced, world-fidelity, writes-are-prompt, reads-are-prompt, transfers-are-prompt,
  elections-are-prompt, no-needless-messages, no-needless-saves, work-gets-done,
  # Checked, but not required, because few seeds have controllers.
  controllers-are-prompt, not controllers-are-prompt
  ]
