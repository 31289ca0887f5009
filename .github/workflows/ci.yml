# Checked with actionlint, but never run on GitHub.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  stage:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, analysis, unit, specs, simulation, slow, system, hosts]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      # The stages install Debian's packages, and need mounts, namespaces and loop devices.
      image: node:26-bookworm
      options: --privileged --init --volume /dev:/dev
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - if: matrix.stage == 'lint'
        uses: mamba-org/setup-micromamba@v2
      - run: .ci/stage ${{ matrix.stage }}
      - if: matrix.stage == 'unit'
        run: .ci/stage coverage
