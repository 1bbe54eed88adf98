name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: '17 3 * * 1'

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # Each commit gets .ci/run. Once a week, and when started by hand, each step of .ci/full gets a machine too.
  plan:
    runs-on: ubuntu-24.04
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: |
          {
            echo run
            if [[ $GITHUB_EVENT_NAME == schedule || $GITHUB_EVENT_NAME == workflow_dispatch ]]; then
              .ci/full --list | awk '{ print "full", $1 }'
            fi
          } | jq -Rnr '"commands=" + ([inputs] | tojson)' >> "$GITHUB_OUTPUT"

  ci:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.plan.outputs.commands) }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.command == 'run' && 60 || 300 }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests build earlier releases from the history
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install Maven 3.10
        run: |
          mvn -B -ntp -N -Denforcer.skip dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$RUNNER_TEMP"
          echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
      - name: Keep the jars of the releases
        uses: actions/cache@v6
        with:
          path: ~/.cache/troupe/releases
          key: releases-${{ hashFiles('dev/compatibility/build-releases') }}
      - name: Make room for MariaDB, which conflicts with the runner's MySQL
        run: sudo apt-get update && sudo apt-get remove -y mysql-server-core-8.0
      - name: Allow user namespaces, which Ubuntu restricts, for small volumes and real networks
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - if: matrix.command == 'full s3' || matrix.command == 'full kubernetes'
        uses: mamba-org/setup-micromamba@v3
      - run: .ci/${{ matrix.command }}
      - name: Keep Troupe's own artifacts out of the cache
        run: rm -rf ~/.m2/repository/io/troupe
      - name: Keep the test reports, which have the seeds
        if: failure() || cancelled() # a job that runs out of time has not printed its steps' output
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ strategy.job-index }}
          path: |
            **/target/surefire-reports
            **/target/test.log
            target/ci
