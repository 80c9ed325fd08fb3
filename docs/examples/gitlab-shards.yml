# To be included in .gitlab-ci.yml; a schedule of the project starts it. docs/guides/many-machines.md explains it.
.lockstep:
  image: node:26
  before_script:
    - npm ci

lockstep-part:
  extends: .lockstep
  stage: test
  parallel: 16
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    # Each pipeline tries other seeds, and all of its machines divide the same range.
    - first=$((CI_PIPELINE_IID * 1000000))
    - npx --no-install lockstep --system ./lockstep/tickets.ts --seeds "$first..$((first + 159999))" --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL"
  # A failure that a part has found is one of the whole campaign: the job below reports it.
  allow_failure:
    exit_codes: 1
  artifacts:
    when: always
    paths: [reports/out]

lockstep:
  extends: .lockstep
  stage: test
  needs: [lockstep-part]
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  script:
    - npx --no-install lockstep merge reports/out --report --junit results.xml
  artifacts:
    when: always
    paths: [reports/out]
    reports:
      junit: results.xml
