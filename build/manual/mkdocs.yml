# For build/site. Tested with Debian 12's MkDocs 1.4.2 and Material 8.2.5.
site_name: Quorate
copyright: Apache-2.0
use_directory_urls: false # so that links work between files
theme:
  name: material
  custom_dir: theme
  font: false # or it would fetch fonts from another host
  icon: {logo: material/lan}
  features: [navigation.tabs, navigation.top]
  palette: {primary: indigo, accent: indigo}
extra: {homepage: index.html} # or the logo would lead to a listing of the directory
plugins:
  - search: {separator: '[\s\-.,:/()]+'}
markdown_extensions:
  - toc: {permalink: true, toc_depth: 3}
  - pymdownx.highlight: {guess_lang: false}
  - pymdownx.superfences
nav:
  - Start:
      - Overview: README.md
      - In brief: start/quorate.md
      - How it works: start/how-it-works.md
      - start/tutorial.md
      - start/sample-runs.md
      - start/libraries.md
      - start/glossary.md
  - Test:
      - test/runs.md
      - test/explain.md
      - test/view.md
      - test/trace.md
      - test/testkit.md
      - test/servers.md
      - test/protocols.md
      - test/explore.md
      - test/experiments.md
      - test/campaigns.md
      - test/checkers.md
      - test/simulator.md
  - Run:
      - run/services.md
      - run/deterministic.md
      - run/tcp.md
      - run/listen.md
      - run/recipes.md
      - run/operate.md
      - run/qualify.md
      - run/attach.md
      - run/live.md
      - run/machines.md
      - run/doctor.md
      - run/rare-limits.md
  - Files:
      - files/fabric-file.md
      - files/import.md
      - files/fault-file.md
      - files/workload.md
      - files/flows.md
      - files/networks.md
      - files/pipeline.md
      - files/sampling.md
  - Guarantees:
      - guarantees/replication.md
      - guarantees/recovery.md
      - guarantees/consensus.md
      - guarantees/durability.md
      - guarantees/security.md
      - guarantees/limits.md
      - guarantees/releases.md
      - guarantees/changelog.md
      - guarantees/benchmarks.md
  - Built on it:
      - built-on/core.md
      - built-on/nodes.md
      - built-on/operations.md
      - built-on/store.md
      - built-on/etcd-api.md
      - built-on/etcd-flags.md
      - built-on/controller.md
      - built-on/controller-api.md
      - built-on/controller-switches.md
      - built-on/logical-networks.md
      - built-on/switch-apps.md
      - built-on/trunk.md
  - Internals:
      - internals/architecture.md
      - internals/wire-format.md
      - internals/openflow.md
      - internals/raw-ports.md
      - internals/fast-path.md
      - internals/controller-simulator.md
      - internals/commit-cost.md
      - internals/service-hosts.md
      - internals/older-releases.md
      - internals/live-runs.md
      - internals/testing.md
      - internals/extending.md
  - Reference:
      - reference/commands.md
      - reference/keys.md
      - reference/summary.md
      - reference/results.md
      - reference/levels.md
      - reference/scopes.md
      - reference/javadoc.md
      - reference/planted-bugs.md
      - reference/replica-host.md
