# The manual as a static site. Build it with bin/site.
site_name: ha
site_description: A high-availability cluster manager for Linux
site_dir: target/site
use_directory_urls: false
dev_addr: 127.0.0.1:8000

# The hooks add the pages outside docs/, so all paths below are relative to the repository's root.
hooks:
  - bin/lib/site_hooks.py
watch:
  - README.md
  - SECURITY.md
  - config-examples

theme:
  name: material
  font: false # The default fonts would be loaded from an outside host.
  features:
    - navigation.tabs
    - navigation.top
    - search.highlight

plugins:
  - search

markdown_extensions:
  - sane_lists
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3

nav:
  - Home: README.md
  - Tutorials:
      - docs/TUTORIAL-DEMO.md
      - docs/TUTORIAL-WEB-SERVICE.md
      - docs/TUTORIAL-VM.md
      - docs/TUTORIAL-DRBD-XEN.md
  - How-to guides:
      - Set up:
          - docs/INSTALL.md
          - docs/FENCING.md
          - docs/REDFISH.md
          - docs/FENCE-TESTING.md
          - docs/WITNESS.md
          - docs/VOLUMES.md
          - docs/DISK-FAILURES.md
          - docs/STORAGE.md
          - docs/VM-COMMANDS.md
          - docs/VIRTUAL-MACHINES.md
          - docs/VM-CHECKS.md
          - docs/PACEMAKER.md
      - Operate:
          - docs/OPERATING.md
          - docs/SERVICES.md
          - docs/CONSOLE.md
          - docs/ALERTS.md
          - docs/MONITORING.md
          - docs/DOCTOR.md
          - docs/HARDWARE.md
          - docs/OUTAGES.md
          - docs/JOBS.md
      - Maintain:
          - docs/MAINTENANCE.md
          - docs/POWER-FAILURE.md
          - docs/UPS.md
          - docs/NODES.md
          - docs/UPGRADE.md
          - docs/BACKUP.md
  - Concepts:
      - docs/CONCEPTS.md
      - docs/DETECTION.md
      - docs/AGREEMENT.md
      - docs/LIMITS.md
      - docs/PERFORMANCE.md
      - docs/GLOSSARY.md
  - Reference:
      - docs/REQUIREMENTS.md
      - docs/CLI.md
      - docs/CONFIGURATION.md
      - config-examples/README.md
      - docs/AGENTS.md
      - docs/PARAMETERS.md
      - docs/API.md
      - docs/CODES.md
      - docs/FILES.md
      - docs/PCS-CRM.md
      - docs/SCHEDULER-DIFFERENCES.md
  - Troubleshooting:
      - docs/TROUBLESHOOTING.md
      - docs/HOST-PROBLEMS.md
  - Security:
      - SECURITY.md
      - docs/ACCESS.md
      - docs/KEYS.md
  - Development:
      - docs/ARCHITECTURE.md
      - docs/CONTRIBUTING.md
      - config-examples/plugin-example/README.md
      - Checklists:
          - docs/checklists/new-agent.md
          - docs/checklists/new-command.md
          - docs/checklists/new-constraint.md
      - Testing:
          - docs/SIMULATION.md
          - docs/SPECIFICATIONS.md
          - docs/FUZZING.md
          - docs/LAB.md
      - Design decisions:
          - docs/adr/0001-record-architecture-decisions.md
          - docs/adr/0002-dependencies.md
          - docs/adr/0003-deterministic-core.md
          - docs/adr/0004-beats-beside-jgroups.md
          - docs/adr/0005-agreement.md
          - docs/adr/0006-telling-ocfs2-of-a-departure.md
          - docs/adr/0007-rolling-upgrade.md
          - docs/adr/0008-a-command-that-starts-at-once.md
          - docs/adr/0009-a-key-for-each-node.md
          - docs/adr/0010-typed-vms-and-recorded-operations.md
