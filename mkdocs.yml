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
  - CHANGELOG.md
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
  - Contents: docs/README.md
  - Owner's guide:
      - docs/owner/plan.md
      - docs/owner/install.md
      - docs/owner/first-vm.md
      - docs/owner/import.md
      - docs/owner/daily-work.md
      - docs/owner/backups.md
      - docs/owner/restore.md
      - docs/owner/alerts-and-ups.md
      - docs/owner/drill.md
      - docs/owner/patch-and-upgrade.md
      - docs/owner/replace-hardware.md
      - docs/owner/problems.md
  - More about VMs:
      - Tutorials:
          - docs/tutorials/demo.md
          - docs/tutorials/backup-and-restore.md
          - docs/tutorials/xen-on-drbd.md
      - Virtual machines:
          - docs/guides/vms/create-and-change.md
          - docs/guides/vms/migrate-and-stop.md
          - docs/guides/vms/placement.md
          - docs/guides/vms/balance.md
          - docs/guides/vms/images.md
          - docs/guides/vms/uefi-and-tpm.md
          - docs/guides/vms/snapshots.md
          - docs/guides/vms/change-servers.md
          - docs/guides/vms/checks.md
          - docs/guides/vms/network-failures.md
          - docs/guides/vms/disk-files.md
          - docs/guides/vms/xen-and-libvirt.md
      - Backups:
          - docs/guides/vms/backups.md
          - docs/guides/vms/offsite.md
          - docs/guides/vms/restore.md
          - docs/guides/operations/backup.md
      - Storage:
          - docs/guides/storage/volumes.md
          - docs/guides/storage/disk-failures.md
          - docs/guides/storage/one-server.md
      - Fencing:
          - docs/guides/fencing/configure.md
          - docs/guides/fencing/nas.md
          - docs/guides/fencing/witness.md
          - docs/guides/fencing/redfish.md
          - docs/guides/fencing/test-devices.md
          - docs/guides/fencing/takeover-window.md
      - Servers:
          - docs/guides/operations/maintenance.md
          - docs/guides/operations/power-failure.md
          - docs/guides/operations/nodes.md
          - docs/guides/operations/upgrade.md
          - docs/guides/host-problems.md
      - Console and access:
          - docs/guides/operations/web-console.md
          - docs/guides/operations/tokens.md
          - docs/guides/operations/access.md
          - docs/guides/operations/keys.md
          - docs/guides/operations/jobs.md
      - Monitoring:
          - docs/guides/monitoring/alerts.md
          - docs/guides/monitoring/prometheus.md
          - docs/guides/monitoring/doctor.md
          - docs/guides/monitoring/hardware.md
          - docs/guides/monitoring/outages.md
  - Services and Pacemaker:
      - Services:
          - docs/tutorials/web-service.md
          - docs/guides/install.md
          - docs/guides/operations/services.md
          - docs/guides/operations/status-and-control.md
          - docs/guides/operations/simulate.md
          - docs/guides/storage/manual-setup.md
          - docs/guides/troubleshooting.md
      - Pacemaker:
          - docs/guides/migrate-from-pacemaker.md
          - docs/reference/pcs-and-crm.md
          - docs/reference/scheduler-differences.md
  - Reference:
      - Commands and settings:
          - docs/reference/requirements.md
          - docs/reference/commands.md
          - docs/reference/configuration.md
          - config-examples/README.md
          - config-examples/ansible/README.md
          - docs/reference/agents.md
          - docs/reference/agent-parameters.md
          - docs/reference/api.md
          - docs/reference/codes.md
          - docs/reference/files.md
          - CHANGELOG.md
      - Concepts:
          - docs/concepts/overview.md
          - docs/concepts/failure-detection.md
          - docs/concepts/quorum.md
          - docs/concepts/single-failures.md
          - docs/concepts/safety-rules.md
          - docs/concepts/limits.md
          - SECURITY.md
          - docs/concepts/performance.md
          - docs/concepts/glossary.md
  - Development:
      - Code:
          - docs/development/architecture.md
          - docs/development/membership-protocol.md
          - docs/development/contributing.md
          - config-examples/plugin-example/README.md
          - docs/development/checklists/new-agent.md
          - docs/development/checklists/new-command.md
          - docs/development/checklists/new-job.md
          - docs/development/checklists/new-constraint.md
      - Testing:
          - docs/development/simulation.md
          - docs/development/specifications.md
          - docs/development/fuzzing.md
          - lab/README.md
          - docs/development/labs.md
          - docs/development/measurements.md
          - docs/development/component-tests.md
      - Design decisions:
          - docs/development/adr/0001-record-architecture-decisions.md
          - docs/development/adr/0002-dependencies.md
          - docs/development/adr/0003-deterministic-core.md
          - docs/development/adr/0004-beats-beside-jgroups.md
          - docs/development/adr/0005-agreement.md
          - docs/development/adr/0006-telling-ocfs2-of-a-departure.md
          - docs/development/adr/0007-rolling-upgrade.md
          - docs/development/adr/0008-a-command-that-starts-at-once.md
          - docs/development/adr/0009-a-key-for-each-node.md
          - docs/development/adr/0010-typed-vms-and-recorded-operations.md
          - docs/development/adr/0011-takeover-window.md
          - docs/development/adr/0012-snapshots-below-drbd.md
          - docs/development/adr/0013-the-last-server.md
          - docs/development/adr/0014-differential-backups.md
          - docs/development/adr/0015-vm-placement.md
          - docs/development/adr/0016-resume-before-the-fence.md
