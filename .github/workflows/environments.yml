name: Other languages and dates

on:
  schedule:
    - cron: "47 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  default-tier:
    strategy:
      fail-fast: false
      matrix:
        environment: [chinese, future]
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.environment }}
      command: bash .ci/run-in ${{ matrix.environment }}
      minutes: 45
