name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  full:
    uses: ./.github/workflows/full.yml

  docker:
    uses: ./.github/workflows/docker.yml

  publish:
    needs: [test, full, docker]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - uses: stCarolas/setup-maven@v5
        with: { maven-version: 3.10.3 }
      - name: Build the archives
        run: |
          version=${GITHUB_REF_NAME#v}
          echo "VERSION=$version" >> "$GITHUB_ENV"
          mvn -B -ntp -Prelease -DskipTests package
          test -f "gateway/target/tallygate-$version.tar.gz" || { echo "The tag differs from the version in pom.xml."; exit 1; }
          awk -v heading="## $version" '/^## / { wanted = ($0 == heading); next } wanted' CHANGELOG.md > "$RUNNER_TEMP/notes.md"
      - name: Build the image, and send a payment through it
        run: |
          docker build -t "tallygate:$VERSION" .
          TALLYGATE_IMAGE="tallygate:$VERSION" bash .ci/docker
          docker save "tallygate:$VERSION" | gzip > "gateway/target/tallygate-$VERSION-image.tar.gz"
          (cd gateway/target && sha256sum tallygate-*.tar.gz > SHA256SUMS)
      - name: Publish the release
        run: >
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Tallygate $VERSION" --notes-file "$RUNNER_TEMP/notes.md"
          gateway/target/tallygate-*.tar.gz gateway/target/SHA256SUMS
