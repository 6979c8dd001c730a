# Cascade's gate for merge requests (docs/guide/ci.md). Set CASCADE_IMAGE to the image in your registry.
# With a masked variable CASCADE_TOKEN, a token with the scope api, it also keeps one comment up to date.
cascade:
  image:
    name: $CASCADE_IMAGE
    entrypoint: [""]
  # GitLab starts no pipeline for jobs of .post alone, so this job only joins those that your own jobs start.
  # A merge request pipeline with nothing but Cascade would count in place of the branch pipeline with your tests.
  # If the project has no other job, set the stage to test.
  stage: .post
  needs: [] # starts at once
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH # a whole audit; GitLab compares reports with this branch
    - if: $CI_COMMIT_BRANCH # also without a merge request: opening one starts no new branch pipeline
      variables:
        CASCADE_TARGET: refs/heads/$CI_DEFAULT_BRANCH # is fetched, while a runner's origin/main may be old
  interruptible: true
  variables:
    CASCADE_REPORTS: cascade-reports
  script:
    - CASCADE_BASELINE=${CASCADE_BASELINE:-${CASCADE_TARGET:-}} /opt/cascade/integrations/gate
  artifacts:
    when: always
    paths: [cascade-reports/]
    reports:
      junit: cascade-reports/junit.xml
      codequality: cascade-reports/code-quality.json
