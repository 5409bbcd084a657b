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
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - if: runner.os == 'macOS'
        run: brew install mariadb
      - run: mvn -B -ntp verify

  ci:
    uses: ./.github/workflows/debian.yml
    with:
      command: bash .ci/run
      minutes: 60
