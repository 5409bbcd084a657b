# A workflow of its own, so that a release does not wait for it.
name: Test on macOS

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: macos-${{ github.ref }}
  cancel-in-progress: true

jobs:
  default:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - uses: stCarolas/setup-maven@v5
        with: { maven-version: 3.10.3 }
      - run: brew install mariadb
      - run: mvn -B -ntp verify '-Dtests.selected=!full & !nightly'
