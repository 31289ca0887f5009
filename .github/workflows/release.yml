# Builds the unsigned packages of a tag. SECURITY.md describes how to sign and publish them.
# Checked with actionlint, but never run on GitHub.
name: Packages

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: packaging/release
      - name: Check that the tag matches the version in the POMs
        run: test "v$(cat packaging/target/ha/lib/version)" = "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          if-no-files-found: error
          path: |
            packaging/target/*.deb
            packaging/target/*.rpm
            packaging/target/*.tar.gz
            packaging/target/*.cdx.json
            packaging/target/SHA256SUMS
