name: Run on Debian with the test servers

on:
  workflow_call:
    inputs:
      name: { type: string, required: true }
      command: { type: string, required: true }
      minutes: { type: number, required: true }

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.minutes }}
    container:
      image: debian:12
      # The full tier mounts file systems.
      options: --init --privileged
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends bzip2 ca-certificates curl git libatomic1 procps python3
      - uses: actions/checkout@v5
      # The workspace belongs to the runner's user, and tests ask Git for the tracked files.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - uses: stCarolas/setup-maven@v5
        with: { maven-version: 3.10.3 }
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sh -c "$COMMAND"
        env:
          COMMAND: ${{ inputs.command }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ inputs.name }}
          path: "**/target/*-reports*/"
