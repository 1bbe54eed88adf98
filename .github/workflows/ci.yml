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
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 110
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests build earlier releases from the history
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version is the default. JDK 25 is for dev/setups/run.
          java-version: |
            25
            17
          cache: maven
      - name: Keep the jars of the releases
        uses: actions/cache@v4
        with:
          path: ~/.cache/troupe/releases
          key: releases-${{ hashFiles('dev/compatibility/build-releases', 'dev/compatibility/src/test/resources/offered/*/scope.txt') }}
      - name: Make room for MariaDB, which conflicts with the runner's MySQL
        run: sudo apt-get update && sudo apt-get remove -y mysql-server-core-8.0
      - run: JDK_25_HOME="$JAVA_HOME_25_X64" .ci/run
      - name: Once a week, and when started by hand, run the rest too
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: |
          sudo apt-get update && sudo apt-get install -y iproute2 nftables gcc
          # The profile network needs user namespaces, which Ubuntu restricts.
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          JDK_25_HOME="$JAVA_HOME_25_X64" .ci/full
      - name: Keep Troupe's own artifacts out of the cache
        run: rm -rf ~/.m2/repository/io/troupe
      - name: Keep the test reports, which have the seeds
        if: failure() || cancelled() # a job that runs out of time has not printed its steps' output
        uses: actions/upload-artifact@v6
        with:
          name: test-reports
          path: |
            **/target/surefire-reports
            **/target/test.log
            target/ci
