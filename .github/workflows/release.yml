name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  manifest:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - name: Check that the tag matches the version
        run: test "$GITHUB_REF_NAME" = "v$(jq -r .version package.json)"
      - name: Check that package.json has `repository` and `bugs`, for the Marketplace page
        run: jq --exit-status '.repository and .bugs' package.json

  test:
    needs: manifest
    uses: ./.github/workflows/ci.yml

  release:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v7
        with:
          name: packages
      - name: Draft a release with the tested packages
        run: |
          awk '/^## /{ section++; next } section == 1' CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" reading-group.vsix reading-group-*.tgz --draft --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
