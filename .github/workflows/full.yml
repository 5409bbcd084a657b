name: Full tier

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/debian.yml
    with:
      command: bash .ci/install-test-dependencies && mvn -B -ntp verify -Pfull
      minutes: 240
