# Publishes a tag v<version of pom.xml> in this repository's own releases and container registry (docs/guide/install.md).
name: Release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']
permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  zip:
    needs: test
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: '25'}
      - run: .github/install-maven
      - run: mvn -B package -DskipTests
      - uses: actions/upload-artifact@v4
        with: {name: zip, path: emulator-cli/target/cascade-*.zip, if-no-files-found: error}

  archive:
    needs: zip
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: '25'}
      - run: .github/install-maven
      - uses: actions/download-artifact@v4
        with: {name: zip, path: target/zip}
      - run: packaging/archive target/zip/cascade-*.zip
      - name: Run it elsewhere
        run: |
          tar -xzf target/dist/*.tar.gz -C "$RUNNER_TEMP" --strip-components 1
          "$RUNNER_TEMP/bin/cascade" run three-services
      - name: Test the starter of a JVM program
        timeout-minutes: 15
        working-directory: ${{ runner.temp }}
        run: |
          /bin/bash bin/cascade doctor # bash 3.2 on macOS
          /bin/bash bin/cascade init tickets --program
          mvn -B test -f tickets/pom.xml
      - uses: actions/upload-artifact@v4
        with: {name: '${{ matrix.runner }}', path: target/dist/*.tar.gz, if-no-files-found: error}

  publish:
    needs: archive
    runs-on: ubuntu-24.04
    permissions: {contents: write, packages: write}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: {path: target/dist, merge-multiple: true}
      - run: sudo apt-get -q update && sudo apt-get -qy install mmdebstrap debian-archive-keyring umoci skopeo
      - run: packaging/image target/dist/cascade-*-linux-x64.tar.gz
      - run: packaging/publish target/dist
        env:
          GH_TOKEN: ${{ github.token }}
