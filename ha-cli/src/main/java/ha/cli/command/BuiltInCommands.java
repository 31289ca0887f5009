package ha.cli.command;

import ha.cli.CommandCatalog;
import ha.cli.Context;
import ha.cli.VersionCommand;
import ha.cli.command.agent.AgentsCommands;
import ha.cli.command.backup.BackupCommand;
import ha.cli.command.backup.RestoreCommand;
import ha.cli.command.completion.CompletionCommand;
import ha.cli.command.config.ApplyCommand;
import ha.cli.command.config.CheckCommand;
import ha.cli.command.config.ConfigCommands;
import ha.cli.command.config.ImportCommand;
import ha.cli.command.config.ResourceEditCommands;
import ha.cli.command.control.CancelCommand;
import ha.cli.command.control.HardwareAcceptCommand;
import ha.cli.command.control.KeyCommands;
import ha.cli.command.control.MaintenanceCommand;
import ha.cli.command.control.MigrateCommand;
import ha.cli.command.control.QuorumCommands;
import ha.cli.command.control.ResourceCommands;
import ha.cli.command.control.ShutdownCommand;
import ha.cli.command.control.StandbyCommands;
import ha.cli.command.control.TicketCommands;
import ha.cli.command.control.TokenCommands;
import ha.cli.command.doctor.DoctorCommand;
import ha.cli.command.drbd.DrbdFencePeerCommand;
import ha.cli.command.drbd.DrbdResolveCommand;
import ha.cli.command.drbd.DrbdStatusCommand;
import ha.cli.command.fence.FenceCommands;
import ha.cli.command.inspect.AlertsCommands;
import ha.cli.command.inspect.AuditCommand;
import ha.cli.command.inspect.ConsoleCommand;
import ha.cli.command.inspect.HistoryCommand;
import ha.cli.command.inspect.MetricsCommand;
import ha.cli.command.inspect.OutagesCommand;
import ha.cli.command.inspect.StatusCommand;
import ha.cli.command.inspect.WhyRebootedCommand;
import ha.cli.command.server.DrillCommand;
import ha.cli.command.server.PatchCommand;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.upgrade.UpgradeCommand;
import ha.cli.command.vm.ImageCommands;
import ha.cli.command.vm.VmCommands;
import ha.cli.command.volume.JobsCommand;
import ha.cli.command.volume.VolumeCommands;
import ha.cli.report.ReportCommand;
import ha.cli.setup.InitCommand;
import ha.cli.setup.JoinCommand;
import ha.cli.situation.ExplainCommand;
import ha.cli.situation.SimulateCommand;
import java.util.List;

/** The built-in commands of {@code hactl}. Each is created on demand. */
public final class BuiltInCommands implements CommandCatalog {
  private static final List<HelpGroup> GROUPS =
      List.of(
          group("Set up the cluster", "init join drill"),
          group("Run VMs", "vm start stop restart migrate image volume jobs"),
          group("Monitor", "status doctor console history outages alerts metrics"),
          group(
              "Maintain the servers",
              "patch standby unstandby maintenance upgrade shutdown hardware node"),
          group(
              "Find and fix problems",
              "explain why-rebooted cleanup cancel fence quorum drbd report"),
          group(
              "Change the configuration",
              "config check apply simulate resource import agents ticket"),
          group("Control access", "token key audit"),
          group("Other commands", "completion version"));

  private static HelpGroup group(String task, String names) {
    return new HelpGroup(task, List.of(names.split(" ", -1)));
  }

  @Override
  public List<HelpGroup> groups() {
    return GROUPS;
  }

  @Override
  public List<String> aliases(String name) {
    return name.equals("migrate") ? List.of("move") : List.of();
  }

  @Override
  public Object create(String name, Context context) {
    return switch (name) {
      case "init" -> new InitCommand(context);
      case "join" -> new JoinCommand(context);
      case "status" -> new StatusCommand(context).spec();
      case "explain" -> new ExplainCommand(context).spec();
      case "doctor" -> new DoctorCommand(context);
      case "history" -> new HistoryCommand(context);
      case "outages" -> new OutagesCommand(context);
      case "why-rebooted" -> new WhyRebootedCommand(context);
      case "audit" -> new AuditCommand(context);
      case "console" -> new ConsoleCommand(context);
      case "metrics" -> new MetricsCommand(context);
      case "alerts" -> new AlertsCommands(context).group();
      case "report" -> new ReportCommand(context);
      case "check" -> new CheckCommand(context);
      case "simulate" -> new SimulateCommand(context).spec();
      case "import" -> new ImportCommand(context);
      case "apply" -> new ApplyCommand(context);
      case "config" -> new ConfigCommands(context).group();
      case "resource" -> new ResourceEditCommands(context).group();
      case "vm" -> new VmCommands(context).group();
      case "image" -> new ImageCommands(context).group();
      case "volume" -> new VolumeCommands(context).group();
      case "jobs" -> new JobsCommand(context).group();
      case "migrate" -> new MigrateCommand(context).spec();
      case "start" -> new ResourceCommands(context).new Start();
      case "stop" -> new ResourceCommands(context).new Stop();
      case "restart" -> new ResourceCommands(context).new Restart();
      case "cleanup" -> new ResourceCommands(context).new Cleanup();
      case "cancel" -> new CancelCommand(context);
      case "standby" -> new StandbyCommands(context).new Standby();
      case "unstandby" -> new StandbyCommands(context).new Unstandby();
      case "maintenance" -> new MaintenanceCommand(context);
      case "patch" -> new PatchCommand(context);
      case "drill" -> new DrillCommand(context);
      case "shutdown" -> new ShutdownCommand(context);
      case "upgrade" -> new UpgradeCommand(context);
      case "ticket" -> TicketCommands.group(context);
      case "fence" -> new FenceCommands(context).group();
      case "hardware" -> HardwareAcceptCommand.group(context);
      case "quorum" -> new QuorumCommands(context).group();
      case "key" -> new KeyCommands(context).group();
      case "token" -> new TokenCommands(context).group();
      case "node" -> node(context);
      case "agents" -> new AgentsCommands(context).group();
      case "drbd" -> drbd(context);
      case "completion" -> new CompletionCommand(context);
      case "version" -> new VersionCommand(context);
      default -> throw new IllegalArgumentException("no command " + name);
    };
  }

  private static Object node(Context context) {
    return CommandGroup.of(
        "node",
        "Back up and restore the cluster's own files on this node.",
        "use the subcommand 'backup' or 'restore'",
        new BackupCommand(context),
        new RestoreCommand(context));
  }

  private static Object drbd(Context context) {
    return CommandGroup.of(
        "drbd",
        "Show and repair DRBD volumes.",
        "use the subcommand 'status', 'resolve' or 'fence-peer'",
        new DrbdStatusCommand(context),
        new DrbdResolveCommand(context),
        new DrbdFencePeerCommand(context));
  }
}
