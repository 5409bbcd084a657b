name: Full tier

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/debian.yml
    with:
      name: full
      # Each night, the money simulation starts at a seed from the date.
      command: >-
        bash .ci/install-test-dependencies full && bash .ci/base-images &&
        mvn -B -ntp verify -Pfull -Dtallygate.test.fail-on-skip=true -Dmoney.seed="$(date -u +%Y%m%d)0000"
      minutes: 350
