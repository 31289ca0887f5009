package ha.cli.command;

import ha.cli.CommandCatalog;
import ha.cli.Context;
import ha.cli.VersionCommand;
import ha.cli.backup.BackupCommand;
import ha.cli.backup.RestoreCommand;
import ha.cli.explain.ExplainCommand;
import ha.cli.importing.ImportCommand;
import ha.cli.report.ReportCommand;
import ha.cli.setup.InitCommand;
import ha.cli.setup.JoinCommand;
import ha.cli.simulate.SimulateCommand;
import java.util.List;
import picocli.CommandLine;

/** The commands that come with {@code hactl}; each is made only when it is meant. */
public final class BuiltInCommands implements CommandCatalog {
  private static final List<String> NAMES =
      List.of(
          "init",
          "join",
          "status",
          "explain",
          "history",
          "audit",
          "why-rebooted",
          "console",
          "metrics",
          "alerts",
          "report",
          "check",
          "simulate",
          "import",
          "apply",
          "config",
          "migrate",
          "start",
          "stop",
          "restart",
          "cleanup",
          "standby",
          "unstandby",
          "maintenance",
          "upgrade",
          "ticket",
          "fence",
          "quorum",
          "key",
          "backup",
          "restore",
          "agents",
          "agent",
          "drbd",
          "completion",
          "version");

  @Override
  public List<String> names() {
    return NAMES;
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
      case "history" -> new HistoryCommand(context);
      case "why-rebooted" -> new WhyRebootedCommand(context);
      case "audit" -> new AuditCommand(context);
      case "console" -> new ConsoleCommand(context);
      case "metrics" -> new MetricsCommand(context);
      case "alerts" ->
          new CommandLine(new AlertsCommand(context)).addSubcommand(new AlertsTestCommand(context));
      case "report" -> new ReportCommand(context);
      case "check" -> new CheckCommand(context);
      case "simulate" -> new SimulateCommand(context).spec();
      case "import" -> new ImportCommand(context);
      case "apply" -> new ApplyCommand(context);
      case "config" ->
          CommandGroup.CONFIG.with(
              new ConfigShowCommand(context),
              new ConfigDiffCommand(context),
              new ConfigHistoryCommand(context),
              new ConfigRollbackCommand(context));
      case "migrate" -> new MigrateCommand(context).spec();
      case "start" -> new StartCommand(context);
      case "stop" -> new StopCommand(context);
      case "restart" -> new RestartCommand(context);
      case "cleanup" -> new CleanupCommand(context);
      case "standby" -> new StandbyCommand(context);
      case "unstandby" -> new UnstandbyCommand(context);
      case "maintenance" -> new MaintenanceCommand(context);
      case "upgrade" -> new UpgradeCommand(context);
      case "ticket" -> TicketOrderCommand.group(context);
      case "fence" -> fence(context);
      case "quorum" ->
          new CommandLine(new QuorumCommand(context)).addSubcommand(new LeadAloneCommand(context));
      case "key" -> key(context);
      case "backup" -> new BackupCommand(context);
      case "restore" -> new RestoreCommand(context);
      case "agents" ->
          CommandGroup.AGENTS.with(
              new AgentsListCommand(context),
              new AgentsShowCommand(context),
              new AgentsTestCommand(context));
      case "agent" -> CommandGroup.AGENT.with(new AgentRunCommand(context));
      case "drbd" ->
          CommandGroup.DRBD.with(
              new DrbdStatusCommand(context),
              new DrbdResolveCommand(context),
              new DrbdFencePeerCommand(context));
      case "completion" -> new CompletionCommand(context);
      case "version" -> new VersionCommand(context);
      default -> throw new IllegalArgumentException("no command " + name);
    };
  }

  private static Object key(Context context) {
    return CommandGroup.KEY.with(
        new KeyShowCommand(context), new KeyAcceptCommand(context), new KeyRenewCommand(context));
  }

  private static CommandLine fence(Context context) {
    return CommandGroup.FENCE.with(
        new FenceHistoryCommand(context),
        new FenceConfirmCommand(context),
        new FenceTestCommand(context),
        new FenceNowCommand(context),
        new FencePasswordCommand(context),
        CommandGroup.FENCE_DISK.with(
            new FenceDiskCreateCommand(context),
            new FenceDiskListCommand(context),
            new FenceDiskClearCommand(context)));
  }
}
