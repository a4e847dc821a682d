name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # Some tests read the commits of the releases.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Maven 3.10
        run: |
          curl -fsSL https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz | tar xz -C "$RUNNER_TEMP"
          echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
      - run: ./test
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends redis-server
      - name: The README's simulated Redis, on the runner's kernel and C library
        run: ./quorate run fabrics/wan-three.yaml --faults faults/hosts-fail.yaml --duration 3s --workload redis:think=20ms --server examples/servers/redis/serve

  lint:
    runs-on: ubuntu-latest
    container: debian:12 # Other versions of clang-format and of gcc's analyzer have other findings.
    timeout-minutes: 15
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git libatomic1
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$PWD"
      - run: build/lint
