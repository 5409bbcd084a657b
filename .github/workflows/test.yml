name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # What a newcomer runs: nothing is installed but a JDK and Maven.
  default:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - uses: stCarolas/setup-maven@v5
        with: { maven-version: 3.10.3 }
      - run: mvn -B -ntp verify

  ci:
    uses: ./.github/workflows/debian.yml
    with:
      name: ci
      command: bash .ci/run
      minutes: 45

  full:
    strategy:
      fail-fast: false
      matrix:
        job: [tests, mysql, packaged]
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.job }}
      command: bash .ci/full ${{ matrix.job }}
      minutes: 45
